package dlsms.server;

import dlsms.core.backup.ActivityArchive;
import dlsms.core.backup.Backup;
import dlsms.feature.cluster.Backups;
import dlsms.feature.cluster.Projections;
import dlsms.integration.projection.ActivityExport;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/** A backup of the state, followed by the activity log from PostgreSQL. Not thread-safe. */
final class BackupWithActivity implements Backups.Source {

    private final Backups.Source state;
    private final Projections projections;
    private final Supplier<ActivityExport> exportStarter;

    /** Empty while the state is being read. */
    private Optional<ActivityExport> export = Optional.empty();

    private ByteBuffer unsent = ByteBuffer.wrap(ActivityArchive.header());
    private boolean isTrailerReached;

    BackupWithActivity(Backups.Source state, Projections projections, Supplier<ActivityExport> exportStarter) {
        this.state = state;
        this.projections = projections;
        this.exportStarter = exportStarter;
    }

    @Override
    public Optional<byte[]> next() {
        if (export.isEmpty()) {
            Optional<byte[]> piece = state.next();
            if (piece.isPresent()) {
                return piece;
            }
            export = Optional.of(exportStarter.get());
            state.close();
        }
        if (!unsent.hasRemaining()) {
            if (isTrailerReached) {
                return Optional.empty();
            }
            Optional<String> block = projections.exportNextBlock(export.orElseThrow());
            isTrailerReached = block.isEmpty();
            unsent = ByteBuffer.wrap(block.map(ActivityArchive::encodeBlock).orElseGet(ActivityArchive::trailer));
        }
        byte[] piece = new byte[Math.min(unsent.remaining(), Backup.PIECE_BYTES_MAX)];
        unsent.get(piece);
        return Optional.of(piece);
    }

    @Override
    public void close() {
        if (export.isEmpty()) {
            state.close();
        }
    }
}
