package dlsms.net.gate;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;

/** Admission control for the public port. Thread-safe. */
public final class Gate {

    private final Permits permits;
    private final TrustedProxies proxies;

    /** @param openFilesMax number of files that the process may open */
    public Gate(TrustedProxies proxies, long openFilesMax) {
        this.proxies = proxies;
        this.permits = new Permits(openFilesMax);
    }

    public Permits permits() {
        return permits;
    }

    /** Installs the handler that counts and limits the port's connections and their streams. */
    public <C extends ServerChannel> C install(C port) {
        port.pipeline().addFirst(new ConnectionLimiter());
        return port;
    }

    /**
     * Takes a permit for the call whose headers are being processed on this thread.
     *
     * @param forwardedFor the value of the {@code x-forwarded-for} header
     */
    public Admission admit(Permits.Kind kind, Optional<String> forwardedFor) {
        Optional<HttpStream> stream = HttpStream.takeCurrent();
        CallerAddress caller = stream.map(httpStream -> proxies.resolveCaller(httpStream.peer(), forwardedFor))
                .orElse(CallerAddress.UNKNOWN);
        Permit permit = permits.acquireStream(kind, caller, stream.map(HttpStream::watchCounter));
        stream.ifPresent(httpStream -> httpStream.onEnd(permit::release));
        return new Admission(caller, permit, stream);
    }

    /**
     * Takes a permit for a call over HTTP/1.1.
     *
     * @param peer remote address of the connection
     */
    public Admission admit(Permits.Kind kind, SocketAddress peer, Optional<String> forwardedFor) {
        CallerAddress caller = proxies.resolveCaller(peer, forwardedFor);
        return new Admission(caller, permits.acquireStream(kind, caller, Optional.empty()), Optional.empty());
    }

    /** Returns the caller's address, as reported by a trusted proxy if there is one. */
    public CallerAddress caller(SocketAddress peer, Optional<String> forwardedFor) {
        return proxies.resolveCaller(peer, forwardedFor);
    }

    /** Takes a permit for reading data from a caller that is not yet identified. Only the byte limits apply. */
    public Permit acquireRead(SocketAddress peer, Optional<String> forwardedFor) {
        return permits.acquireRead(proxies.resolveCaller(peer, forwardedFor));
    }

    /**
     * Takes a permit for a connection. Check {@link Permit#refusingLimit} to see whether the connection must be
     * refused. Either way, release the permit when the connection closes.
     */
    public Permit acquireConnection(SocketAddress peer) {
        return permits.acquireConnection(proxies.resolveCaller(peer, Optional.empty()), isProxy(peer));
    }

    private boolean isProxy(SocketAddress peer) {
        InetAddress address = peer instanceof InetSocketAddress inet ? inet.getAddress() : null;
        return address != null && proxies.contains(address);
    }

    /**
     * An incoming call and its permit.
     *
     * @param stream empty if the call didn't use HTTP/2
     */
    public record Admission(CallerAddress caller, Permit permit, Optional<HttpStream> stream) {}

    /** Admits or closes each new connection before any resources are allocated for it. */
    private final class ConnectionLimiter extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            Channel connection = (Channel) message;
            Permit permit = acquireConnection(connection.remoteAddress());
            if (permit.refusingLimit().isPresent()) {
                permit.release();
                connection.unsafe().closeForcibly();
                return;
            }
            connection.closeFuture().addListener(closed -> permit.release());
            connection.pipeline().addLast(new Connection());
            context.fireChannelRead(connection);
        }
    }
}
