package dlsms.bench;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * A watcher of a branch that receives compressed events like a browser but parses only their ids. Confined to one event
 * loop.
 */
final class LiveStream extends SimpleChannelInboundHandler<ByteBuf> {

    /** How many compressed bytes of an event to read. The id is near the start. */
    private static final int READ_BYTES = 256;

    private static final int GZIP_HEADER_BYTES = 10;

    private static final Pattern ID = Pattern.compile("id: ([0-9]+)\n");

    /** Caches the first bytes and the id of the last event, since all streams of an event loop get the same events. */
    static final class LastEvent {
        private byte[] prefix = {};
        private long id;
    }

    private final LastEvent last;
    private final LongConsumer onEventId;
    private final Inflater inflater = new Inflater(true);
    private final byte[] prefix = new byte[READ_BYTES];
    private final StringBuilder line = new StringBuilder();
    private boolean isBody;
    private boolean isFirstChunk = true;
    private int prefixLength;
    private long remainingBytes;

    /** @param seen called with the id of each event */
    LiveStream(LastEvent last, LongConsumer seen) {
        this.last = last;
        this.onEventId = seen;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf data) {
        while (data.isReadable()) {
            if (remainingBytes > 0) {
                readChunk(data);
            } else {
                onCharacter((char) data.readByte());
            }
        }
    }

    /** Consumes one character of the HTTP headers or of a chunk size line. */
    private void onCharacter(char next) {
        if (next != '\n') {
            line.append(next);
            return;
        }
        String text = line.toString().strip();
        line.setLength(0);
        if (isBody && !text.isEmpty()) {
            remainingBytes = Long.parseLong(text, 16);
            prefixLength = 0;
        }
        isBody |= text.isEmpty();
    }

    private void readChunk(ByteBuf data) {
        int kept = (int) Math.min(Math.min(READ_BYTES - prefixLength, remainingBytes), data.readableBytes());
        data.readBytes(prefix, prefixLength, kept);
        prefixLength += kept;
        remainingBytes -= kept;
        int skipped = (int) Math.min(remainingBytes, data.readableBytes());
        data.skipBytes(skipped);
        remainingBytes -= skipped;
        if (remainingBytes == 0) {
            finishEvent();
        }
    }

    private void finishEvent() {
        int from = isFirstChunk ? GZIP_HEADER_BYTES : 0;
        isFirstChunk = false;
        if (prefixLength == last.prefix.length
                && Arrays.equals(prefix, 0, prefixLength, last.prefix, 0, prefixLength)) {
            onEventId.accept(last.id);
            return;
        }
        byte[] text = new byte[READ_BYTES];
        try {
            inflater.reset();
            inflater.setInput(prefix, from, prefixLength - from);
            int size = inflater.inflate(text);
            Matcher id = ID.matcher(new String(text, 0, size, StandardCharsets.UTF_8));
            if (id.find()) {
                last.prefix = Arrays.copyOf(prefix, prefixLength);
                last.id = Long.parseLong(id.group(1));
                onEventId.accept(last.id);
            }
        } catch (DataFormatException e) {
            onEventId.accept(0); // a part of a large event
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        inflater.end();
        onEventId.accept(-1);
    }
}
