package dlsms.core.storage;

import dlsms.core.codec.LevelCodec;
import dlsms.core.model.NameRetention;
import dlsms.core.model.UpgradeHold;
import dlsms.core.model.state.LastIds;
import dlsms.core.model.state.LastLoanIds;
import dlsms.core.model.state.Retention;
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
    static AppliedState decode(Optional<byte[]> storedRecord) {
        return storedRecord
                .map(record -> Frame.unwrap(ColumnFamily.META, MetaKey.APPLIED, record, AppliedRecord.parser()))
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
                        record.getLastWaitlistId(),
                        new LastLoanIds(
                                record.getLastLoanPlaceId(),
                                record.getLastLoanId(),
                                record.getLastAllocationId(),
                                record.getLastApplicationId())),
                // Records written before retention existed contain 0, which means that nothing has been deleted.
                new Retention(
                        record.getRetentionDays(),
                        Math.max(1, record.getNextKeptReservationId()),
                        new NameRetention(
                                record.getKeepNamesDays(),
                                Micros.toInstant(record.getNamesDroppedBefore()),
                                record.getKeepNamesForever())),
                LevelCodec.decode(record.getLevel()),
                UpgradeHold.decode(record.getUpgradeHold()),
                new LatestTimeReset(record.getSetBackIndex(), record.getSetBackStamp()),
                Micros.toInstant(record.getOutageEnd()),
                record.getLastReservationBelowLevelThree());
    }

    /** Encodes the record in a frame. */
    public static byte[] encodeFramed(AppliedRecord record) {
        return Frame.wrapWithLevel(MetaKey.APPLIED, record.toByteArray());
    }

    static byte[] encodeFramed(AppliedState appliedState) {
        return encodeFramed(encode(appliedState));
    }

    static AppliedRecord encode(AppliedState appliedState) {
        return AppliedRecord.newBuilder()
                .setIndex(appliedState.position().index())
                .setTerm(appliedState.position().term())
                .setStamp(appliedState.stampMicros())
                .setEventsHash(appliedState.eventsHash())
                .setLastUserId(appliedState.lastIds().user())
                .setLastSeatId(appliedState.lastIds().seat())
                .setLastReservationId(appliedState.lastIds().reservation())
                .setLastWaitlistId(appliedState.lastIds().waitlist())
                .setLastLoanPlaceId(appliedState.lastIds().loans().place())
                .setLastLoanId(appliedState.lastIds().loans().loan())
                .setLastAllocationId(appliedState.lastIds().loans().allocation())
                .setLastApplicationId(appliedState.lastIds().loans().application())
                .setRetentionDays(appliedState.retention().days())
                .setNextKeptReservationId(appliedState.retention().oldestKept())
                .setKeepNamesDays(appliedState.retention().names().days())
                .setNamesDroppedBefore(
                        Micros.of(appliedState.retention().names().droppedBefore()))
                .setKeepNamesForever(appliedState.retention().names().isForeverChosen())
                .setLevel(appliedState.level().number())
                .setUpgradeHold(appliedState.upgradeHold().encode())
                .setSetBackIndex(appliedState.setBack().index())
                .setSetBackStamp(appliedState.setBack().stampMicros())
                .setOutageEnd(Micros.of(appliedState.outageEnd()))
                .setLastReservationBelowLevelThree(appliedState.lastReservationBelowLevelThree())
                .build();
    }
}
