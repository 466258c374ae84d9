package dlsms.bench;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One HTTP/2 connection with TLS, as a browser has to a site. Confined to its event loop. */
final class Http2Link {
    /** Chromium's flow control window of a stream. */
    private static final int WINDOW_BYTES = 6 << 20;

    private final Map<Integer, Receiver> receivers = new HashMap<>();
    private final Http2ConnectionHandler http2;
    private final Channel channel;
    private final Future<Channel> handshake;

    /** Receives one response. */
    interface Receiver {
        void onHeaders(Http2Headers headers);

        void onData(ByteBuf data);

        /** Is called exactly once. */
        void onEnd(boolean isComplete);
    }

    /** A server on loopback, and the event loop of all connections to it. */
    record Target(EventLoop loop, SslContext trust, int port) {}

    Http2Link(Target target, InetAddress from) {
        // Without a peer name, the handler never resumes another student's TLS session.
        SslHandler tls = target.trust().newHandler(ByteBufAllocator.DEFAULT);
        tls.setHandshakeTimeout(Phone.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        http2 = new Http2ConnectionHandlerBuilder()
                .server(false)
                .validateHeaders(false)
                .gracefulShutdownTimeoutMillis(0)
                .initialSettings(Http2Settings.defaultSettings().initialWindowSize(WINDOW_BYTES))
                .frameListener(new Frames())
                .build();
        channel = new NioSocketChannel();
        channel.pipeline().addLast(new FlushConsolidationHandler(256, true), tls, http2, new CloseOnError());
        handshake = tls.handshakeFuture();
        target.loop().register(channel);
        channel.connect(new InetSocketAddress("127.0.0.1", target.port()), new InetSocketAddress(from, 0))
                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        channel.closeFuture()
                .addListener(closed -> List.copyOf(receivers.keySet()).forEach(id -> end(id, false)));
    }

    /**
     * Returns the TLS settings of a client, which uses BoringSSL if bin/bench has provided it.
     *
     * @param certificate the server's own. Trusting it directly saves a signature check for each connection
     */
    static SslContext clientSslContext(Path certificate) throws IOException {
        return SslContextBuilder.forClient()
                .trustManager(certificate.toFile())
                .endpointIdentificationAlgorithm(null)
                .protocols("TLSv1.3")
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        "h2"))
                .build();
    }

    boolean isUsable() {
        return channel.isOpen() && !http2.connection().goAwayReceived();
    }

    void send(Http2Headers headers, String body, Receiver receiver) {
        handshake.addListener(done -> {
            if (done.isSuccess() && isUsable()) {
                write(headers, body, receiver);
            } else {
                receiver.onEnd(false);
            }
        });
    }

    private void write(Http2Headers headers, String body, Receiver receiver) {
        ChannelHandlerContext context = channel.pipeline().context(http2);
        int id = http2.connection().local().incrementAndGetNextStreamId();
        receivers.put(id, receiver);
        http2.encoder().writeHeaders(context, id, headers, 0, body.isEmpty(), context.newPromise());
        if (!body.isEmpty()) {
            ByteBuf bytes = ByteBufUtil.writeUtf8(context.alloc(), body);
            http2.encoder().writeData(context, id, bytes, 0, true, context.newPromise());
        }
        channel.flush();
    }

    private void end(int id, boolean isComplete) {
        Optional.ofNullable(receivers.remove(id)).ifPresent(receiver -> receiver.onEnd(isComplete));
    }

    /** Closes the socket at once. A graceful shutdown of thousands of connections could outlast the event loop. */
    void close() {
        channel.pipeline().firstContext().close();
    }

    private final class Frames extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int id,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast) {
            deliver(id, isLast, receiver -> receiver.onHeaders(headers));
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isLast) {
            int consumed = data.readableBytes() + padding;
            deliver(id, isLast, receiver -> receiver.onData(data));
            return consumed;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int id, long error) {
            end(id, false);
        }

        private void deliver(int id, boolean isLast, Consumer<Receiver> frame) {
            Optional.ofNullable(receivers.get(id)).ifPresent(frame);
            if (isLast) {
                end(id, true);
            }
        }
    }

    /** Closes a broken connection, which fails its requests. */
    private static final class CloseOnError extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable error) {
            context.close();
        }
    }
}
