package dlsms.integration.sheet.limits;

import java.io.IOException;
import java.io.Reader;

/** Limits how much a parser may read for one token, so that it never buffers a huge token completely. */
public final class TokenLimitReader extends Reader {

    /** The largest single read. A token can exceed the limit by about this much before it is detected. */
    private static final int READ_CHARS_MAX = 4_096;

    private final Reader delegate;
    private final FileLimit limit;
    private int tokenChars;

    public TokenLimitReader(Reader delegate, FileLimit limit) {
        this.delegate = delegate;
        this.limit = limit;
    }

    public void startToken() {
        tokenChars = 0;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        ReadBudget.throwIfInterrupted();
        limit.check(tokenChars);
        int charsRead = delegate.read(buffer, offset, Math.min(length, READ_CHARS_MAX));
        tokenChars += Math.max(0, charsRead);
        return charsRead;
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }
}
