package dlsms.core.rules.administration;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.Retention;
import dlsms.core.rules.Library;
import dlsms.core.rules.Limits;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the retention of past reservations. */
class HistoryTest {

    private final Library library = Library.open();

    private Outcome keep(int days) {
        return library.does(new LibraryCommand.SetRetention(days));
    }

    private List<Integer> drop() {
        int before = library.events.size();
        assertThat(library.does(Actor.SYSTEM, new LibraryCommand.DropHistory())).isEqualTo(new Outcome.Done());
        return library.events.stream()
                .skip(before)
                .filter(LibraryEvent.HistoryDropped.class::isInstance)
                .flatMap(event -> ((LibraryEvent.HistoryDropped) event).reservations().stream())
                .map(reservation -> reservation.id().value())
                .toList();
    }

    private Reservation cancelled(int from, int to) {
        Reservation reservation = library.reserved(1, 1, Library.hours(from, to));
        library.cancel(reservation);
        return reservation;
    }

    @Test
    void historyIsKeptForeverByDefault() {
        cancelled(1, 2);
        library.later(Duration.ofDays(3_000));
        assertThat(drop()).isEmpty();
        assertThat(library.state.retention()).isEqualTo(Retention.FOREVER);
    }

    @Test
    void reservationsOlderThanTheRetentionPeriodAreDeleted() {
        Reservation old = cancelled(1, 2);
        cancelled(30, 31);
        assertThat(keep(2)).isEqualTo(new Outcome.RetentionSet(2));
        library.waitUntil(Library.hour(50).minusNanos(1_000));
        assertThat(drop()).isEmpty();
        library.waitUntil(Library.hour(50));
        assertThat(drop()).containsExactly(1);
        assertThat(library.cancel(old)).isEqualTo(Refusal.RESERVATION_UNKNOWN.rejected());
        assertThat(library.state.retention()).isEqualTo(new Retention(2, 2));
        assertThat(drop()).isEmpty();
    }

    /** Reservations are deleted in ID order, so one far in the future delays the deletion of all newer ones. */
    @Test
    void openReservationIsNeverDeletedAndDelaysDeletionOfLaterOnes() {
        Reservation open = library.reserved(1, 1, Library.hours(20, 21));
        cancelled(1, 2);
        keep(1);
        library.waitUntil(Library.hour(300));
        assertThat(drop()).as("nobody has ticked: it still reads CONFIRMED").isEmpty();
        library.tick();
        assertThat(library.status(open)).contains(Reservation.Status.NO_SHOW);
        assertThat(drop()).containsExactly(1, 2);
        assertThat(library.state.retention().oldestKept()).isEqualTo(3);
    }

    @Test
    void completedReservationIsDeletedEvenIfStillInMemory() {
        var slow = Library.open(Limits.evicting(0));
        slow.does(new LibraryCommand.SetRetention(1));
        Reservation used = slow.reserved(1, 1, Library.hours(0, 1));
        slow.checkIn(used);
        slow.waitUntil(Library.hour(26));
        slow.tick();
        assertThat(slow.state.liveReservationCount()).isEqualTo(1);
        slow.does(new LibraryCommand.DropHistory());
        assertThat(slow.state.liveReservationCount()).isZero();
        assertThat(slow.status(used)).isEmpty();
    }

    @Test
    void deletionsPerLogEntryAreLimited() {
        var small = Library.open(Limits.evicting(9)); // this policy has droppedPerEntryMax = 2
        IntStream.range(0, 5).forEach(i -> small.cancel(small.reserved(1, 1, Library.hours(i, i + 1))));
        small.does(new LibraryCommand.SetRetention(1));
        small.later(Duration.ofDays(9));
        for (int next : List.of(3, 5, 6, 6)) {
            small.does(new LibraryCommand.DropHistory());
            assertThat(small.state.retention().oldestKept()).isEqualTo(next);
        }
    }

    @Test
    void onlyStaffCanSetRetentionAndOnlyWithinLimits() {
        assertThat(library.does(Library.student(1), new LibraryCommand.SetRetention(1)))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(library.does(Library.student(1), new LibraryCommand.DropHistory()))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        assertThat(keep(-1)).isEqualTo(Refusal.limitReached("retentionDaysMax", 36_500));
        assertThat(keep(36_501)).isEqualTo(Refusal.limitReached("retentionDaysMax", 36_500));
        assertThat(keep(36_500)).isEqualTo(new Outcome.RetentionSet(36_500));
        assertThat(keep(0)).isEqualTo(new Outcome.RetentionSet(0));
    }

    @Test
    void settingTheSameRetentionAgainEmitsNoEvent() {
        keep(7);
        int before = library.events.size();
        assertThat(keep(7)).isEqualTo(new Outcome.RetentionSet(7));
        assertThat(library.events).hasSize(before);
    }

    @Test
    void stateHashIncludesRetention() {
        long before = library.state.hash();
        keep(7);
        long kept = library.state.hash();
        assertThat(kept).isNotEqualTo(before);
        library.state.restore(new Retention(7, 2));
        assertThat(library.state.hash()).isNotEqualTo(kept);
    }
}
