package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.port.DiskException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status.Code;

/** Translates RocksDB's exceptions into {@link DiskException} or {@link CorruptDataException}. */
final class RocksFailures {

    private RocksFailures() {}

    static RuntimeException readFailure(String subject, RocksDBException e) {
        // A missing database file means corrupt data, not a failing disk.
        boolean isDiskFailure = code(e) == Code.IOError && !e.getMessage().contains("No such file");
        String message = subject + " can't be read: " + oneLine(e);
        return isDiskFailure ? new DiskException(message, e) : new CorruptDataException(message, e);
    }

    static RuntimeException writeFailure(RocksDBException e) {
        if (code(e) == Code.Corruption) {
            return new CorruptDataException("the database can't be written: " + oneLine(e), e);
        }
        return new DiskException("the disk can't be written: " + oneLine(e), e);
    }

    private static Code code(RocksDBException e) {
        return e.getStatus() == null ? Code.Undefined : e.getStatus().getCode();
    }

    private static String oneLine(RocksDBException e) {
        return e.getMessage().replaceAll("\\s+", " ").strip();
    }
}
