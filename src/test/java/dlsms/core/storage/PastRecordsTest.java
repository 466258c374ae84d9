package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.ReservationCodec;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.engine.raft.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PastRecordsTest {

    @Test
    void rangeOfIdsIsReadOnceAcrossUsersAndCursors(@TempDir Path folder) {
        try (var database = new RocksDatabase(folder, new NodeId("n1"))) {
            var records = new PastRecords(database);
            RocksBatch batch = database.batch();
            for (int id = 1; id <= 5_000; id++) {
                Reservation past = LibraryRecordsContract.reservation(id).with(Reservation.Status.CANCELLED);
                records.moveToHistory(
                        batch,
                        ReservationCodec.encode(past).toBuilder()
                                .setUserId(id % 700)
                                .build());
            }
            database.write(batch);
            List<Integer> found = new ArrayList<>();

            records.forEachBetween(
                    new ReservationId(1_000), new ReservationId(3_999), each -> found.add(each.number()));

            assertThat(found.stream().sorted().toList())
                    .isEqualTo(IntStream.range(1_000, 4_000).boxed().toList());
        }
    }
}
