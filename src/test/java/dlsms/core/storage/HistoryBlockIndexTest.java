package dlsms.core.storage;

import static dlsms.core.storage.LibraryRecordsContract.reservation;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Guest;
import dlsms.core.model.HistoryQuery;
import dlsms.core.model.Party;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryBlockIndexTest {
    private final HistoryBlockIndex index = new HistoryBlockIndex(1);
    private final List<Integer> blocksRead = new ArrayList<>();
    private final List<Integer> deleted = new ArrayList<>();
    private Runnable duringRead = () -> {};

    @Test
    void laterSearchesDoNotReadTheDisk() {
        assertThat(findAtTimeOf(1_999, 10_000)).containsExactly(summary(1_999));
        blocksRead.clear();

        assertThat(findAtTimeOf(2_000, 10_000)).containsExactly(summary(2_000));
        assertThat(blocksRead).isEmpty();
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

        assertThat(findAtTimeOf(2_999, 2_000)).containsExactly(summary(2_999));
    }

    @Test
    void searchSkipsOtherSeats() {
        var query = new HistoryQuery(Set.of(new SeatId(999)), reservation(2_000).slot(), Instant.MIN, 4_999, 10_000);
        List<ReservationSummary> found = new ArrayList<>();

        index.search(this::read, query, found::add);

        assertThat(found).isEmpty();
    }

    @Test
    void writesDuringTheFirstReadWinOverWhatItReads() {
        Reservation forgiven = reservation(4_500).with(Reservation.Status.CANCELLED);
        duringRead = () -> {
            index.add(forgiven);
            index.remove(reservation(4_501));
        };

        assertThat(findAtTimeOf(4_500, 1)).containsExactly(ReservationSummary.of(forgiven));
        assertThat(findAtTimeOf(4_501, 1)).isEmpty();
    }

    @Test
    void blockWhoseReservationsWereAllDeletedTakesNewOnes() {
        findAtTimeOf(4_500, 1);
        IntStream.range(4_000, 5_000).forEach(number -> index.remove(reservation(number)));
        assertThat(findAtTimeOf(4_500, 1)).isEmpty();

        index.add(reservation(4_500));

        assertThat(findAtTimeOf(4_500, 1)).containsExactly(summary(4_500));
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

    @Test
    void invitationsAreFoundInAllBlocksAndFollowTheWrites() {
        var guest = new UserId(77);
        duringRead = () -> index.add(withGuest(1_500, guest));
        assertThat(index.findInvitations(this::read, guest, 4_999)).containsExactly(new ReservationId(1_500));
        blocksRead.clear();

        index.add(withGuest(4_200, guest));
        index.add(withGuest(4_200, guest));
        index.add(withGuest(4_300, new UserId(78)));

        assertThat(index.findInvitations(this::read, guest, 4_999))
                .containsExactly(new ReservationId(4_200), new ReservationId(1_500));
        assertThat(blocksRead).isEmpty();
    }

    private static Reservation withGuest(int number, UserId guest) {
        Reservation plain = reservation(number);
        var party = new Party(2, List.of(Guest.invited(guest, false)), 0, Optional.empty(), Optional.empty(), false);
        return plain.with(plain.details().with(party));
    }

    private static ReservationSummary summary(int number) {
        return ReservationSummary.of(reservation(number));
    }

    private List<ReservationSummary> findAtTimeOf(int number, int searchedMax) {
        List<ReservationSummary> found = new ArrayList<>();
        index.search(this::read, queryFor(number, searchedMax), found::add);
        return found;
    }

    private static HistoryQuery queryFor(int number, int searchedMax) {
        Reservation wanted = reservation(number);
        return new HistoryQuery(Set.of(wanted.seat()), wanted.slot(), Instant.MIN, 4_999, searchedMax);
    }

    private void read(ReservationId first, ReservationId last, Consumer<Reservation> consumer) {
        blocksRead.add(first.value());
        duringRead.run();
        IntStream.rangeClosed(first.value(), last.value())
                .filter(number -> !deleted.contains(number))
                .mapToObj(LibraryRecordsContract::reservation)
                .forEach(consumer);
    }
}
