package dlsms.net.gate;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A connection on the public port. Reports the start and end of each stream, and resets half-closed streams. Confined
 * to the connection's thread.
 */
final class Connection extends ChannelInboundHandlerAdapter {

    /** The interval between checks of a connection. A new connection is closed if nothing arrives within this time. */
    static final long CHECK_INTERVAL_SECONDS = 10;

    private final BoundedCount watchCounter = new BoundedCount(Limit.WATCHES_PER_CONNECTION);
    private boolean hasReceivedData;
    private List<Http2Stream> halfClosedStreams = List.of();

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive(); // adds gRPC's own handler to the pipeline
        var http2 = context.pipeline().get(Http2ConnectionHandler.class);
        if (http2 == null) {
            context.close(); // the connection is already closed
            return;
        }
        http2.connection().addListener(new StreamListener(context, http2));
        var periodicCheck = context.executor()
                .scheduleWithFixedDelay(
                        () -> checkConnection(context, http2),
                        CHECK_INTERVAL_SECONDS,
                        CHECK_INTERVAL_SECONDS,
                        TimeUnit.SECONDS);
        context.channel().closeFuture().addListener(closed -> periodicCheck.cancel(false));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        hasReceivedData = true;
        context.fireChannelRead(message);
    }

    private void checkConnection(ChannelHandlerContext context, Http2ConnectionHandler http2) {
        if (!hasReceivedData) {
            context.close();
            return;
        }
        List<Http2Stream> previousStreams = halfClosedStreams;
        halfClosedStreams = findHalfClosedStreams(http2.connection());
        halfClosedStreams.stream()
                .filter(previousStreams::contains)
                .forEach(stream -> resetStream(context, http2, stream, Http2Error.NO_ERROR));
        context.flush();
    }

    /**
     * Returns the half-closed streams, which the server has closed but the client has not. They will see no further
     * activity.
     */
    private static List<Http2Stream> findHalfClosedStreams(Http2Connection connection) {
        var streams = new ArrayList<Http2Stream>();
        try {
            connection.forEachActiveStream(stream -> {
                if (stream.state() == Http2Stream.State.HALF_CLOSED_LOCAL) {
                    streams.add(stream);
                }
                return true;
            });
        } catch (Http2Exception e) {
            throw new IllegalStateException("the visitor throws nothing", e);
        }
        return streams;
    }

    private static void resetStream(
            ChannelHandlerContext context, Http2ConnectionHandler http2, Http2Stream stream, Http2Error error) {
        var handlerContext = context.pipeline().context(http2);
        if (handlerContext != null) {
            http2.resetStream(handlerContext, stream.id(), error.code(), handlerContext.newPromise());
        }
    }

    /** Observes each stream on the connection's thread, before its headers are processed. */
    private final class StreamListener extends Http2ConnectionAdapter {

        private final ChannelHandlerContext context;
        private final Http2ConnectionHandler http2;
        private final Http2Connection.PropertyKey key;

        StreamListener(ChannelHandlerContext context, Http2ConnectionHandler http2) {
            this.context = context;
            this.http2 = http2;
            this.key = http2.connection().newKey();
        }

        @Override
        public void onStreamAdded(Http2Stream stream) {
            Runnable reset = () -> context.executor().execute(() -> {
                resetStream(context, http2, stream, Http2Error.ENHANCE_YOUR_CALM);
                context.flush();
            });
            stream.setProperty(key, HttpStream.begin(context.channel().remoteAddress(), watchCounter, reset));
        }

        @Override
        public void onStreamClosed(Http2Stream stream) {
            HttpStream httpStream = stream.getProperty(key);
            if (httpStream != null) {
                httpStream.notifyEnded();
            }
        }
    }
}
