package dlsms.feature.cluster;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Behaviour;
import dlsms.service.BackgroundWrites;
import dlsms.service.Blocking;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Opens backups of this node's whole state. Works without a leader. Thread-safe. */
public final class Backups implements AutoCloseable {

    /** The maximum number of concurrent backups per node. Each backup pins a snapshot of the state on disk. */
    public static final int CONCURRENT_BACKUPS_MAX = 2;

    private final Gateway gateway;
    private final BackgroundWrites backgroundWrites;
    private final Supplier<Source> snapshotOpener;
    private final UnaryOperator<Source> activityAppender;
    private final Semaphore permits = new Semaphore(CONCURRENT_BACKUPS_MAX);
    private final Set<OpenBackup> openBackups = ConcurrentHashMap.newKeySet();

    /**
     * @param snapshotOpener opens a snapshot of the current state; may block on the disk
     * @param activityAppender extends a snapshot with the activity log from PostgreSQL
     */
    public Backups(Gateway gateway, Supplier<Source> snapshotOpener, UnaryOperator<Source> activityAppender) {
        this.activityAppender = activityAppender;
        this.gateway = gateway;
        this.backgroundWrites = new BackgroundWrites(gateway);
        this.snapshotOpener = snapshotOpener;
    }

    /** The bytes of a backup file, read in chunks. Not thread-safe. Reads may block on the disk. */
    public interface Source extends AutoCloseable {

        /** Returns the next chunk, or empty at the end of the backup. */
        Optional<byte[]> next();

        /** Releases the snapshot of the state. */
        @Override
        void close();
    }

    /**
     * Opens a backup, which the caller must close. Fails with Busy if {@link #CONCURRENT_BACKUPS_MAX} backups are open.
     */
    public Source open() {
        return Blocking.compute(() -> tryOpen(false));
    }

    /** Opens a backup for a caller. The access is recorded in the audit log as soon as the cluster has a majority. */
    Source open(Actor caller, boolean withActivity) {
        Source source = Blocking.compute(() -> tryOpen(withActivity));
        var download = new LibraryCommand.Operation("download of a backup", "");
        Blocking.start(() -> backgroundWrites.propose(caller, download, () -> {}));
        return source;
    }

    /** Aborts all open backups, so that the storage can be closed. */
    @Override
    public void close() {
        permits.drainPermits();
        List.copyOf(openBackups).forEach(OpenBackup::close);
    }

    private Source tryOpen(boolean withActivity) {
        if (!permits.tryAcquire()) {
            throw new FailureException(new Failure.Busy("backupsMax"));
        }
        try {
            Source state = snapshotOpener.get();
            boolean addsActivity = withActivity && gateway.machine().level().has(Behaviour.ACTIVITY_IN_BACKUPS);
            var backup = new OpenBackup(addsActivity ? activityAppender.apply(state) : state);
            openBackups.add(backup);
            return backup;
        } catch (RuntimeException e) {
            permits.release();
            throw e;
        }
    }

    /** An open backup. Any thread may close it, even more than once. */
    private final class OpenBackup implements Source {

        private final Source delegate;
        private boolean isClosed;

        OpenBackup(Source delegate) {
            this.delegate = delegate;
        }

        @Override
        public synchronized Optional<byte[]> next() {
            if (isClosed) {
                throw new IllegalStateException("the backup was broken off");
            }
            return delegate.next();
        }

        @Override
        public synchronized void close() {
            if (!isClosed) {
                isClosed = true;
                delegate.close();
                openBackups.remove(this);
                permits.release();
            }
        }
    }
}
