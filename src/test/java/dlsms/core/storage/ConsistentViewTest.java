package dlsms.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a view shows the complete state at one point in time, regardless of concurrent writes. */
class ConsistentViewTest {

    private static final int ENTRIES = 40;

    @TempDir
    Path folder;

    private FilledDatabase filled;

    @BeforeEach
    void open() {
        filled = FilledDatabase.made(folder, "n1");
        filled.fill(ENTRIES - 1, 10);
    }

    @AfterEach
    void close() {
        filled.close();
    }

    /** Returns all records of one type in the view, and checks the sizes of the chunks. */
    private static <R extends StateRecord> List<R> all(ConsistentView moment, int chunk, Class<R> kind) {
        var chunks = new ArrayList<List<StateRecord>>();
        moment.forEachChunk(chunk, chunks::add);
        assertThat(chunks).allMatch(found -> !found.isEmpty() && found.size() <= chunk);
        return chunks.stream()
                .flatMap(List::stream)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private static void assertWhole(ConsistentView moment, int chunk) {
        List<Integer> numbers = IntStream.rangeClosed(1, ENTRIES).boxed().toList();
        assertThat(moment.applied().position().index()).isEqualTo(ENTRIES);
        assertThat(moment.clusterId()).contains("c1");
        List<User> users = all(moment, chunk, User.class);
        assertThat(users).extracting(user -> user.id().value()).isEqualTo(numbers);
        assertThat(users)
                .allMatch(user -> user.passwordHash().isEmpty() && user.name().equals("Alice"));
        List<Seat> seats = all(moment, chunk, Seat.class);
        assertThat(seats).extracting(seat -> seat.id().value()).isEqualTo(numbers);
        List<WaitlistEntry> waiting = all(moment, chunk, WaitlistEntry.class);
        assertThat(waiting).extracting(entry -> entry.id().value()).isEqualTo(numbers);
        List<Reservation> reservations = all(moment, chunk, Reservation.class);
        List<Reservation> expected = IntStream.rangeClosed(2, 2 * ENTRIES + 1)
                .mapToObj(number -> number % 2 == 1
                        ? LibraryRecordsContract.reservation(number)
                        : LibraryRecordsContract.reservation(number).with(Reservation.Status.CANCELLED))
                .toList();
        assertThat(reservations).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void viewReturnsAllRecordsInChunks() {
        try (ConsistentView moment = ConsistentView.open(filled.database)) {
            for (int chunk : List.of(1, 7, ENTRIES, 1_000)) {
                assertWhole(moment, chunk);
            }
            assertThatThrownBy(() -> moment.forEachChunk(0, users -> {})).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void viewDoesNotSeeLaterWrites() {
        try (ConsistentView moment = ConsistentView.open(filled.database)) {
            filled.fill(20, 10);
            filled.database.flush();
            assertWhole(moment, 7);
            try (ConsistentView later = ConsistentView.open(filled.database)) {
                assertThat(later.applied().position().index()).isEqualTo(ENTRIES + 20);
                assertThat(all(later, 100, User.class)).hasSize(ENTRIES + 20);
            }
        }
    }

    /** A slow consumer, such as one that writes to a remote database, must not block the node. */
    @Test
    void slowConsumerDoesNotBlockWritesOrReopening() {
        try (ConsistentView moment = ConsistentView.open(filled.database)) {
            var seen = new ArrayList<StateRecord>();
            assertThatThrownBy(() -> moment.forEachChunk(10, users -> {
                        seen.addAll(users);
                        filled.fill(1, 10);
                        assertThat(new Outbox(filled.database).after(0, 1, 1).entries())
                                .hasSize(1);
                        if (seen.size() == 20) {
                            filled.database.reopen(); // waits for active readers
                        }
                    }))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("opened anew");
            assertThat(seen).hasSize(20);
            assertThatThrownBy(() -> moment.forEachChunk(10, seats -> {})).isInstanceOf(IllegalStateException.class);
        }
        try (ConsistentView again = ConsistentView.open(filled.database)) {
            assertThat(again.applied().position().index()).isEqualTo(ENTRIES + 2);
        }
    }

    @Test
    void numberOfOpenViewsIsLimited() {
        var open = new ArrayList<ConsistentView>();
        for (int i = 0; i < RocksSnapshots.READERS_MAX; i++) {
            open.add(ConsistentView.open(filled.database));
        }
        assertThatThrownBy(() -> ConsistentView.open(filled.database))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("16");
        open.getFirst().close();
        open.getFirst().close();
        ConsistentView.open(filled.database).close();
        open.forEach(ConsistentView::close);
        assertThat(filled.database.<Integer>withFolder(RocksFolder::openSnapshotCount))
                .isZero();
    }

    @Test
    void viewOfAFreshDatabaseIsEmpty() {
        try (var fresh = new FilledDatabase(folder.resolve("fresh"), "n2");
                ConsistentView moment = ConsistentView.open(fresh.database)) {
            assertThat(moment.applied()).isEqualTo(AppliedState.NONE);
            assertThat(moment.clusterId()).isEmpty();
            assertThat(all(moment, 1, User.class)).isEmpty();
            assertThat(all(moment, 1, Reservation.class)).isEmpty();
        }
    }
}
