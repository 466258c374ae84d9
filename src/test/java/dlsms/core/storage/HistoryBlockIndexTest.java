package dlsms.core.storage;

import static dlsms.core.storage.LibraryRecordsContract.reservation;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.HistoryQuery;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryBlockIndexTest {
    private final HistoryBlockIndex index = new HistoryBlockIndex();
    private final List<Integer> blocksRead = new ArrayList<>();
    private final List<Integer> deleted = new ArrayList<>();
    private int reservationsRead;

    @Test
    void laterSearchesReadOnlyTheBlocksOfTheirPeriod() {
        assertThat(findAtTimeOf(1_999, 10_000)).containsExactly(reservation(1_999));
        blocksRead.clear();

        assertThat(findAtTimeOf(2_000, 10_000)).containsExactly(reservation(2_000));
        assertThat(blocksRead).containsExactly(2_000);
    }

    @Test
    void skippedBlocksCountTowardsTheLimitSoThatResultsDoNotChange() {
        assertThat(findAtTimeOf(2_999, 2_000)).isEmpty();
        assertThat(findAtTimeOf(2_999, 2_000)).isEmpty();
        assertThat(blocksRead).containsExactly(4_000, 3_000);
    }

    @Test
    void deletedReservationsDoNotCountTowardsTheLimit() {
        findAtTimeOf(2_999, 2_000);
        deleted.add(4_500);
        index.remove(reservation(4_500));

        assertThat(findAtTimeOf(2_999, 2_000)).containsExactly(reservation(2_999));
    }

    @Test
    void laterSearchesReadOnlyTheReservationsOfTheirSeats() {
        findAtTimeOf(2_000, 10_000);
        reservationsRead = 0;

        index.search(
                this::read,
                new HistoryQuery(Set.of(new SeatId(999)), reservation(2_000).slot(), Instant.MIN, 4_999, 10_000),
                _ -> {});

        assertThat(reservationsRead).isZero();
    }

    @Test
    void searchIsIncompleteIfItsLimitEndsItBeforeTheStartOfThePeriod() {
        assertThat(index.search(this::read, queryFor(2_999, 2_000), _ -> {})).isFalse();
        assertThat(index.search(this::read, queryFor(3_500, 2_000), _ -> {})).isTrue();
        assertThat(index.search(this::read, queryFor(0, 5_000), _ -> {})).isTrue();
    }

    @Test
    void searchStopsAtReservationsThatWereMadeTooEarlyForThePeriod() {
        Reservation newest = reservation(4_999);
        var query = new HistoryQuery(Set.of(), newest.slot(), newest.created().plusSeconds(1), 4_999, 10_000);

        assertThat(index.search(this::read, query, _ -> {})).isTrue();
        assertThat(blocksRead).containsExactly(4_000);
    }

    private List<Reservation> findAtTimeOf(int number, int searchedMax) {
        List<Reservation> found = new ArrayList<>();
        index.search(this::read, queryFor(number, searchedMax), found::add);
        return found;
    }

    private static HistoryQuery queryFor(int number, int searchedMax) {
        Reservation wanted = reservation(number);
        return new HistoryQuery(Set.of(wanted.seat()), wanted.slot(), Instant.MIN, 4_999, searchedMax);
    }

    private List<Reservation> read(ReservationId first, ReservationId last, Predicate<ReservationId> filter) {
        blocksRead.add(first.value());
        List<Reservation> found = IntStream.rangeClosed(first.value(), last.value())
                .filter(number -> !deleted.contains(number) && filter.test(new ReservationId(number)))
                .mapToObj(LibraryRecordsContract::reservation)
                .toList();
        reservationsRead += found.size();
        return found;
    }
}
