package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import java.util.Arrays;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Iterates over one column family. An unreadable record causes an exception and is never skipped. Not thread-safe. */
final class Cursor implements AutoCloseable {

    private final ColumnFamily family;
    private final RocksIterator iterator;
    private final Runnable whenClosed;

    Cursor(ColumnFamily family, RocksIterator iterator, Runnable whenClosed) {
        this.family = family;
        this.iterator = iterator;
        this.whenClosed = whenClosed;
    }

    Cursor first() {
        iterator.seekToFirst();
        return this;
    }

    Cursor last() {
        iterator.seekToLast();
        return this;
    }

    /** Moves to {@code key}, or to the next key if it doesn't exist. */
    Cursor at(byte[] key) {
        iterator.seek(key);
        return this;
    }

    /** Moves to {@code key}, or to the previous key if it doesn't exist. */
    Cursor atOrBefore(byte[] key) {
        iterator.seekForPrev(key);
        return this;
    }

    void next() {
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
    boolean valid() {
        if (iterator.isValid()) {
            return true;
        }
        try {
            // An iterator becomes invalid both at the end and at a damaged block. Only its status tells the two apart.
            iterator.status();
            return false;
        } catch (RocksDBException e) {
            throw RocksFailures.reading(family.label(), e);
        }
    }

    boolean validWithin(byte[] prefix) {
        if (!valid()) {
            return false;
        }
        byte[] key = iterator.key();
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    byte[] key() {
        return iterator.key();
    }

    byte[] value() {
        return iterator.value();
    }

    @Override
    public void close() {
        iterator.close();
        whenClosed.run();
    }
}
