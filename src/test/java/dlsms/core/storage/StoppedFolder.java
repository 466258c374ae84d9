package dlsms.core.storage;

import dlsms.core.codec.ReservationCodec;
import dlsms.core.codec.UserCodec;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Level;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Edits the data folder of the stopped node {@code n1}, to store old data that no command can produce. */
public final class StoppedFolder {

    private StoppedFolder() {}

    public static void changeUser(Path folder, String studentId, UnaryOperator<User> change) {
        edit(folder, (database, batch) -> {
            var state = new LibraryState(Policy.DEFAULT);
            new LibraryStore(database).load(state);
            User user = change.apply(state.userByStudentId(studentId).orElseThrow());
            batch.put(ColumnFamily.USERS, RecordKind.USER.key(user.number()), UserCodec.encode(user));
        });
    }

    /** Overwrites the live or past reservations that have the same ids. */
    public static void replaceReservations(Path folder, List<Reservation> reservations) {
        edit(folder, (database, batch) -> {
            for (Reservation reservation : reservations) {
                byte[] key = RecordKind.RESERVATION.key(reservation.number());
                if (database.get(ColumnFamily.LIVE, key).isPresent()) {
                    batch.put(ColumnFamily.LIVE, key, ReservationCodec.encode(reservation));
                } else {
                    new PastRecords(database).moveToHistory(batch, ReservationCodec.encode(reservation));
                }
            }
        });
    }

    /** Changes only the stored level, so the records must be ones that the level knows. */
    public static void setLevel(Path folder, Level level) {
        edit(folder, (database, batch) -> {
            AppliedState applied = database.withFolder(AppliedRecords::read);
            var changed = new AppliedState(
                    applied.position(),
                    applied.stampMicros(),
                    applied.eventsHash(),
                    applied.lastIds(),
                    applied.retention(),
                    level,
                    applied.upgradeHold(),
                    applied.setBack(),
                    applied.outageEnd(),
                    applied.lastReservationBelowLevelThree());
            batch.put(ColumnFamily.META, MetaKey.APPLIED, AppliedRecords.encodeFramed(changed));
        });
    }

    private static void edit(Path folder, BiConsumer<RocksDatabase, RocksBatch> changes) {
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            RocksBatch batch = database.batch();
            changes.accept(database, batch);
            database.write(batch);
        }
    }
}
