package dlsms.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.handler.ssl.SslHandler;
import java.nio.channels.ClosedChannelException;
import java.util.function.Function;

/** Detects by the first byte of a connection whether the peer uses TLS. Nothing is sent before that byte arrives. */
final class OptionalTlsHandler extends ChannelDuplexHandler {

    /**
     * The type of a TLS handshake record, which is the first byte of a TLS connection. No HTTP request begins with this
     * byte.
     */
    private static final int TLS_HANDSHAKE_TYPE = 22;

    private final Function<Channel, SslHandler> sslHandlerFactory;
    private PendingWriteQueue pendingWrites;

    OptionalTlsHandler(Function<Channel, SslHandler> sslHandlerFactory) {
        this.sslHandlerFactory = sslHandlerFactory;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        pendingWrites = new PendingWriteQueue(context);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        pendingWrites.add(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        // Writes are held back until the peer's first byte has arrived.
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (!bytes.isReadable()) {
            bytes.release();
            return;
        }
        ChannelPipeline pipeline = context.pipeline();
        if (bytes.getByte(bytes.readerIndex()) == TLS_HANDSHAKE_TYPE) {
            pipeline.addBefore(context.name(), null, sslHandlerFactory.apply(context.channel()));
        }
        pendingWrites.removeAndWriteAll();
        context.flush();
        pipeline.remove(this);
        pipeline.fireChannelRead(bytes);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        pendingWrites.removeAndFailAll(new ClosedChannelException());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        pendingWrites.removeAndFailAll(new ClosedChannelException());
        context.fireChannelInactive();
    }
}
