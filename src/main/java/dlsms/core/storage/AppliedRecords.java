package dlsms.core.storage;

import dlsms.core.codec.LevelCodec;
import dlsms.core.model.NameRetention;
import dlsms.core.model.UpgradeHold;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.state.Retention;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Micros;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.AppliedRecord;
import java.util.Optional;

/** Encodes an {@link AppliedState} for the disk. */
public final class AppliedRecords {

    private AppliedRecords() {}

    /** Reads the newest applied state. */
    public static AppliedState read(RocksFolder database) {
        return decode(database.get(ColumnFamily.META, MetaKey.APPLIED));
    }

    /** Returns {@link AppliedState#NONE} if there is no record. */
    static AppliedState decode(Optional<byte[]> found) {
        return found.map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.APPLIED, record, AppliedRecord.parser()))
                .map(AppliedRecords::decode)
                .orElse(AppliedState.NONE);
    }

    private static AppliedState decode(AppliedRecord record) {
        return new AppliedState(
                new LogPosition(record.getTerm(), record.getIndex()),
                record.getStamp(),
                record.getEventsHash(),
                new LastIds(
                        record.getLastUserId(),
                        record.getLastSeatId(),
                        record.getLastReservationId(),
                        record.getLastWaitlistId()),
                // Records written before retention existed contain 0, which means that nothing has been deleted.
                new Retention(
                        record.getRetentionDays(),
                        Math.max(1, record.getNextKeptReservationId()),
                        new NameRetention(record.getKeepNamesDays(), Micros.toInstant(record.getNamesDroppedBefore()))),
                LevelCodec.decode(record.getLevel()),
                UpgradeHold.decode(record.getUpgradeHold()),
                new LatestTimeReset(record.getSetBackIndex(), record.getSetBackStamp()),
                Micros.toInstant(record.getOutageEnd()),
                record.getLastReservationBelowLevelThree());
    }

    /**
     * Frames the record so that a level 0 release rejects it if the cluster's level is above 0. Such a release would
     * otherwise ignore the level and diverge from the other nodes.
     */
    public static byte[] encodeFramed(AppliedRecord record) {
        // A level that this release doesn't know is above 0 too.
        boolean isLevelStored = Level.of(record.getLevel())
                .map(level -> level.has(Behaviour.STORED_LEVEL))
                .orElse(true);
        return isLevelStored
                ? Frame.wrapAboveLevelZero(MetaKey.APPLIED, record.toByteArray())
                : Frame.wrap(MetaKey.APPLIED, record.toByteArray());
    }

    static byte[] encodeFramed(AppliedState applied) {
        return encodeFramed(encode(applied));
    }

    static AppliedRecord encode(AppliedState applied) {
        return AppliedRecord.newBuilder()
                .setIndex(applied.position().index())
                .setTerm(applied.position().term())
                .setStamp(applied.stampMicros())
                .setEventsHash(applied.eventsHash())
                .setLastUserId(applied.lastIds().user())
                .setLastSeatId(applied.lastIds().seat())
                .setLastReservationId(applied.lastIds().reservation())
                .setLastWaitlistId(applied.lastIds().waitlist())
                .setRetentionDays(applied.retention().days())
                .setNextKeptReservationId(applied.retention().oldestKept())
                .setKeepNamesDays(applied.retention().names().days())
                .setNamesDroppedBefore(Micros.of(applied.retention().names().droppedBefore()))
                .setLevel(applied.level().number())
                .setUpgradeHold(applied.upgradeHold().encode())
                .setSetBackIndex(applied.setBack().index())
                .setSetBackStamp(applied.setBack().stampMicros())
                .setOutageEnd(Micros.of(applied.outageEnd()))
                .setLastReservationBelowLevelThree(applied.lastReservationBelowLevelThree())
                .build();
    }
}
