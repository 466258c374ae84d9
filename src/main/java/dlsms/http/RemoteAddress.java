package dlsms.http;

import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Converts a connection's remote address from Vert.x's type to the JDK's. */
public final class RemoteAddress {

    private RemoteAddress() {}

    public static InetSocketAddress of(HttpServerRequest request) {
        return of(request.connection().remoteAddress());
    }

    static InetSocketAddress of(io.vertx.core.net.SocketAddress peer) {
        return new InetSocketAddress(InetAddress.ofLiteral(peer.hostAddress()), peer.port());
    }
}
