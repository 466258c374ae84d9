package dlsms.integration.sheet;

import java.io.IOException;
import java.io.Reader;

/** Limits how much a parser may read for one token, so that it never buffers a huge token completely. */
final class TokenLimitReader extends Reader {

    /** The largest single read. A token can exceed the limit by about this much before it is detected. */
    private static final int READ_CHARS_MAX = 4_096;

    private final Reader text;
    private final FileLimit limit;
    private int tokenChars;

    TokenLimitReader(Reader text, FileLimit limit) {
        this.text = text;
        this.limit = limit;
    }

    void startToken() {
        tokenChars = 0;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        ReadBudget.throwIfInterrupted();
        limit.check(tokenChars);
        int read = text.read(buffer, offset, Math.min(length, READ_CHARS_MAX));
        tokenChars += Math.max(0, read);
        return read;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
