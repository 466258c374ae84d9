package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.UpgradeHold;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.state.LastLoanIds;
import dlsms.core.model.state.Retention;
import dlsms.core.model.value.Level;
import dlsms.engine.port.NodeTooOldException;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.AppliedRecord;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AppliedRecordsTest {

    private static AppliedState at(Level level, UpgradeHold hold) {
        return new AppliedState(
                new LogPosition(3, 9),
                4,
                5,
                new LastIds(1, 2, 3, 4, new LastLoanIds(5, 6, 7, 8)),
                new Retention(7, 2),
                level,
                hold,
                LatestTimeReset.NEVER,
                Instant.EPOCH,
                0);
    }

    private static Optional<byte[]> stored(AppliedRecord record) {
        return Optional.of(Frame.wrap(MetaKey.APPLIED, record.toByteArray()));
    }

    @Test
    void recordHasAFormatThatTheFirstReleaseRejects() {
        assertThat(AppliedRecords.encodeFramed(at(Level.NEWEST, UpgradeHold.NONE))[0])
                .isEqualTo((byte) 2);
    }

    @Test
    void levelAndUpgradeHoldSurviveARoundTrip() {
        AppliedState applied = at(Level.ONE, new UpgradeHold(8, false));
        assertThat(AppliedRecords.decode(stored(AppliedRecords.encode(applied))))
                .isEqualTo(applied);
    }

    @Test
    void unknownLevelIsReportedAsNodeTooOld() {
        AppliedRecord later = AppliedRecords.encode(at(Level.ONE, UpgradeHold.NONE)).toBuilder()
                .setLevel(Level.NEWEST.number() + 1)
                .build();
        assertThatThrownBy(() -> AppliedRecords.decode(stored(later)))
                .isInstanceOf(NodeTooOldException.class)
                .hasMessageContaining("upgrade it");
    }
}
