package dlsms.feature.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.service.grpc.Caller;
import dlsms.service.grpc.GrpcTestNode;
import dlsms.service.grpc.RefusedCall;
import dlsms.wire.library.BackupPiece;
import dlsms.wire.library.BackupRequest;
import dlsms.wire.library.OperatorServiceGrpc;
import io.grpc.Context;
import io.grpc.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a backup is streamed to the caller in pieces. */
class BackupTest {

    private static final int MANY = 2_000;

    private static GrpcTestNode loopback;

    @BeforeAll
    static void start(@TempDir Path folder) {
        loopback = GrpcTestNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        loopback.close();
    }

    @BeforeEach
    void awaitNoOpenBackups() {
        await().until(() -> GrpcTestNode.FakeBackup.OPEN_COUNT.get() == 0);
    }

    @Test
    void allChunksArriveAndTheSnapshotIsReleased() {
        loopback.backupPieces.set(MANY);
        long bytes = 0;
        for (Iterator<BackupPiece> pieces = backup(loopback.staff()); pieces.hasNext(); ) {
            bytes += pieces.next().getData().size();
        }
        assertThat(bytes).isEqualTo((long) MANY * GrpcTestNode.FakeBackup.BYTES);
        await().until(() -> GrpcTestNode.FakeBackup.OPEN_COUNT.get() == 0);
    }

    @Test
    void stalledCallersUseLittleMemoryAndCancellingReleasesTheirSnapshots() {
        loopback.backupPieces.set(MANY);
        List<Context.CancellableContext> callers = new ArrayList<>();
        for (int caller = 0; caller < Backups.CONCURRENT_BACKUPS_MAX; caller++) {
            var context = Context.current().withCancellation();
            callers.add(context);
            context.run(() -> assertThat(backup(loopback.staff()).hasNext()).isTrue());
        }
        assertThat(loopback.api.bytesHeld()).isLessThan(1_000_000);

        var refusal = RefusedCall.of(() -> backup(loopback.staff()).hasNext());
        assertThat(refusal.reason()).isEqualTo("BUSY");
        assertThat(refusal.text()).contains("backupsMax");

        callers.forEach(context -> context.cancel(null));
        await().until(() -> GrpcTestNode.FakeBackup.OPEN_COUNT.get() == 0);
    }

    /** A leak here would permanently lose a backup permit and the disk space that the snapshot holds. */
    @Test
    void cancellingWhileTheSnapshotIsOpeningReleasesIt() throws Exception {
        var left = new CountDownLatch(1);
        loopback.onBackupOpen.set(() -> GrpcTestNode.await(left));
        var context = Context.current().withCancellation();
        Iterator<BackupPiece> pieces = context.call(() -> backup(loopback.staff()));
        await().until(() -> GrpcTestNode.FakeBackup.OPEN_COUNT.get() == 1);
        context.cancel(null);
        assertThat(RefusedCall.codeOf(pieces::hasNext)).isEqualTo(Status.Code.CANCELLED);
        await().until(() -> loopback.api.openStreams() == 0);
        left.countDown();
        loopback.onBackupOpen.set(() -> {});
        await().until(() -> GrpcTestNode.FakeBackup.OPEN_COUNT.get() == 0);
    }

    @Test
    void studentsCannotDownloadABackup() {
        assertThat(RefusedCall.of(() ->
                                backup(loopback.student(GrpcTestNode.ALICE)).hasNext())
                        .reason())
                .isEqualTo("NOT_ALLOWED");
    }

    @Test
    void stoppingTheNodeAbortsTheBackup(@TempDir Path folder) {
        try (var stopping = GrpcTestNode.withSampleData(folder)) {
            stopping.backupPieces.set(MANY);
            Iterator<BackupPiece> pieces = backup(stopping.staff());
            assertThat(pieces.hasNext()).isTrue();

            stopping.backups.close();

            assertThat(GrpcTestNode.FakeBackup.OPEN_COUNT).hasValue(0);
            assertThat(RefusedCall.codeOf(() -> pieces.forEachRemaining(piece -> {})))
                    .isEqualTo(Status.Code.INTERNAL);
        }
    }

    private static Iterator<BackupPiece> backup(Caller caller) {
        return OperatorServiceGrpc.newBlockingStub(caller.channel()).backup(BackupRequest.getDefaultInstance());
    }
}
