package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.RuleBook;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BookingRulesTest {

    private final Library library = Library.open();

    private Outcome set(String branch, String area, Map<BookingRule, Integer> values) {
        return library.does(new LibraryCommand.SetBookingRules(new Scope(branch, area), new TreeMap<>(values)));
    }

    private void set(BookingRule rule, int value) {
        set("", "", Map.of(rule, value));
    }

    private Slot slot(int fromMinutes, int untilMinutes) {
        Instant now = library.now();
        return new Slot(now.plus(Duration.ofMinutes(fromMinutes)), now.plus(Duration.ofMinutes(untilMinutes)));
    }

    private Outcome reserve(int seat, Slot slot) {
        return library.does(student(1), new LibraryCommand.Reserve(new UserId(1), new SeatId(seat), slot));
    }

    @Test
    void mostSpecificRuleApplies() {
        set("", "", Map.of(BookingRule.MINUTES_MAX, 60, BookingRule.MINUTES_MIN, 10));
        set("Main", "", Map.of(BookingRule.MINUTES_MAX, 120));
        set("Main", "Silent", Map.of(BookingRule.MINUTES_MAX, 180));

        RuleBook book = library.state.rules();
        assertThat(book.at(new Scope("Main", "Silent"), library.now()).value(BookingRule.MINUTES_MAX))
                .contains(180);
        assertThat(book.at(new Scope("Main", "Silent"), library.now()).value(BookingRule.MINUTES_MIN))
                .contains(10);
        assertThat(book.at(new Scope("Main", "Other"), library.now()).value(BookingRule.MINUTES_MAX))
                .contains(120);
        assertThat(book.at(new Scope("Other", "Silent"), library.now()).value(BookingRule.MINUTES_MAX))
                .contains(60);
        assertThat(reserve(1, slot(0, 181))).isEqualTo(Refusal.LONGER_THAN_ALLOWED.rejected(180));
        assertThat(reserve(1, slot(0, 180))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void settingRulesReplacesAllRulesInThatScope() {
        set("Main", "", Map.of(BookingRule.MINUTES_MIN, 30));
        set("main ", "", Map.of(BookingRule.MINUTES_MAX, 60));
        assertThat(library.state.rules().all())
                .containsExactly(new BookingRules(
                        1,
                        new Scope("Main", ""),
                        new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, 60)),
                        RuleTerms.NONE,
                        new TreeMap<>(Map.of(BookingRule.MINUTES_MAX, library.now()))));

        set("Main", "", Map.of());
        assertThat(library.state.rules().all()).isEmpty();
        assertThat(set("Nowhere", "", Map.of())).isEqualTo(Refusal.BRANCH_UNKNOWN.rejected());
        assertThat(library.does(student(1), new LibraryCommand.SetBookingRules(Scope.ALL, new TreeMap<>())))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
    }

    @Test
    void tooShortOrMisalignedReservationsAreRefused() {
        set(BookingRule.MINUTES_MIN, 30);
        assertThat(reserve(1, slot(0, 29))).isEqualTo(Refusal.TOO_SHORT.rejected(30));
        set(BookingRule.START_STEP_MINUTES, 15);
        assertThat(reserve(1, slot(20, 90)))
                .isEqualTo(Refusal.START_BETWEEN_STEPS
                        .rejected(15)
                        .retryableFrom(slot(30, 90).start()));
        assertThat(reserve(1, slot(30, 90))).isInstanceOf(Outcome.Reserved.class);
        library.later(Duration.ofMinutes(7));
        library.allowManySeats();
        assertThat(reserve(2, slot(0, 60))).as("at once").isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void refusalOfAnEarlyRequestSaysWhenToRetry() {
        set(BookingRule.AHEAD_HOURS_MAX, 24);
        Slot tomorrow = slot(25 * 60, 26 * 60);
        assertThat(reserve(1, tomorrow))
                .isEqualTo(Refusal.NOT_OPEN_YET
                        .rejected(24)
                        .retryableFrom(library.now().plus(Duration.ofHours(1))));
        library.later(Duration.ofHours(1));
        assertThat(reserve(1, tomorrow)).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void simultaneousSeatLimitRefusesOverlappingReservations() {
        set(BookingRule.SEATS_AT_A_TIME_MAX, 1);
        reserve(1, slot(0, 60));
        assertThat(reserve(2, slot(30, 90))).isEqualTo(Refusal.HAS_SEAT_THEN.rejected(slot(0, 60), 1));
        assertThat(reserve(2, slot(60, 90))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void openReservationsPerUserAreLimited() {
        set(BookingRule.OPEN_RESERVATIONS_MAX, 2);
        reserve(1, slot(0, 60));
        reserve(1, slot(120, 180));
        assertThat(reserve(1, slot(240, 300)))
                .isEqualTo(Refusal.TOO_MANY_OPEN
                        .rejected(2)
                        .retryableFrom(slot(0, 60).end()));
        assertThat(library.reserve(1, 1, slot(240, 300)))
                .as("staff are not bound")
                .isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void checkInDeadlineCountsFromNowIfTheSlotHasStarted() {
        set(BookingRule.CHECK_IN_LATE_MINUTES, 20);
        var reservation = ((Outcome.Reserved) reserve(1, slot(-20, 100))).reservation();
        assertThat(reservation.checkInDeadline()).contains(library.now().plus(Duration.ofMinutes(20)));
        library.later(Duration.ofMinutes(19));
        library.tick();
        assertThat(library.status(reservation)).contains(Reservation.Status.CONFIRMED);
        library.later(Duration.ofMinutes(1));
        library.tick();
        assertThat(library.status(reservation)).isEqualTo(Optional.of(Reservation.Status.NO_SHOW));
    }

    @Test
    void earlyCheckInIsAllowedWithinTheConfiguredMinutes() {
        set(BookingRule.CHECK_IN_EARLY_MINUTES, 10);
        var reservation = ((Outcome.Reserved) reserve(1, slot(11, 60))).reservation();
        assertThat(library.checkIn(reservation))
                .isEqualTo(Refusal.TOO_EARLY_TO_CHECK_IN
                        .rejected()
                        .retryableFrom(library.now().plusSeconds(60)));
        library.later(Duration.ofMinutes(1));
        assertThat(library.checkIn(reservation)).isInstanceOf(Outcome.CheckedIn.class);
    }

    @Test
    void extensionCannotExceedTheMaximumDuration() {
        set(BookingRule.MINUTES_MAX, 60);
        var reservation = ((Outcome.Reserved) reserve(1, slot(0, 50))).reservation();
        var longer = new LibraryCommand.ChangeEnd(reservation.id(), slot(0, 61).end());
        assertThat(library.does(student(1), longer)).isEqualTo(Refusal.LONGER_THAN_ALLOWED.rejected(60));
        assertThat(library.does(longer)).isInstanceOf(Outcome.Changed.class);
    }
}
