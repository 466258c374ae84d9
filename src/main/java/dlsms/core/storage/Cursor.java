package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import java.util.Arrays;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Iterates over one column family. An unreadable record causes an exception and is never skipped. Not thread-safe. */
public final class Cursor implements AutoCloseable {

    private final ColumnFamily family;
    private final RocksIterator iterator;
    private final Runnable onClose;

    Cursor(ColumnFamily family, RocksIterator iterator, Runnable onClose) {
        this.family = family;
        this.iterator = iterator;
        this.onClose = onClose;
    }

    public Cursor seekToFirst() {
        iterator.seekToFirst();
        return this;
    }

    Cursor seekToLast() {
        iterator.seekToLast();
        return this;
    }

    /** Moves to {@code key}, or to the next key if it doesn't exist. */
    Cursor seek(byte[] key) {
        iterator.seek(key);
        return this;
    }

    /** Moves to {@code key}, or to the previous key if it doesn't exist. */
    Cursor seekAtOrBefore(byte[] key) {
        iterator.seekForPrev(key);
        return this;
    }

    public void next() {
        iterator.next();
    }

    void previous() {
        iterator.prev();
    }

    /**
     * Returns whether the cursor is at a record.
     *
     * @throws CorruptDataException if it stopped at an unreadable record rather than at the end
     */
    public boolean isValid() {
        if (iterator.isValid()) {
            return true;
        }
        try {
            // An iterator becomes invalid both at the end and at a damaged block. Only its status tells the two apart.
            iterator.status();
            return false;
        } catch (RocksDBException e) {
            throw RocksFailures.readFailure(family.label(), e);
        }
    }

    boolean isAtKeyWithPrefix(byte[] prefix) {
        if (!isValid()) {
            return false;
        }
        byte[] key = iterator.key();
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    public byte[] key() {
        return iterator.key();
    }

    public byte[] value() {
        return iterator.value();
    }

    @Override
    public void close() {
        iterator.close();
        onClose.run();
    }
}
