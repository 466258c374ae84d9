package dlsms.core.rules.penalties;

import static dlsms.core.rules.Library.hours;
import static dlsms.core.rules.Library.student;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Library;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests no-shows, suspensions, and changes that staff make to accounts. */
class NoShowTest {

    private static final UserId ANN = new UserId(1);

    private final Library library = Library.open();

    @BeforeEach
    void suspendAfterThreeNoShows() {
        rules("", Map.of(BookingRule.NO_SHOWS_MAX, 3, BookingRule.NO_SHOW_DAYS, 10, BookingRule.PAUSE_DAYS, 2));
    }

    private void rules(String group, Map<BookingRule, Integer> rules) {
        library.does(new LibraryCommand.SetBookingRules(new Scope("", "", group), new TreeMap<>(rules)));
    }

    private Outcome reserve(Slot slot) {
        return library.does(student(1), new LibraryCommand.Reserve(ANN, new SeatId(1), slot));
    }

    private Slot soon() {
        return new Slot(library.now(), library.now().plus(Duration.ofHours(1)));
    }

    private void misses(int times) {
        for (int time = 0; time < times; time++) {
            library.does(new LibraryCommand.Reserve(ANN, new SeatId(1), soon()));
            library.later(Duration.ofHours(1));
            library.tick();
        }
    }

    private Outcome change(Actor actor, Optional<Role> role, Optional<String> group, Optional<Boolean> blocked) {
        return library.does(
                actor,
                new LibraryCommand.ChangeUser(
                        ANN,
                        UserChange.ofBasicFields(Optional.empty(), role, group).withBlocked(blocked)));
    }

    private AccountDetails standing() {
        return library.state.user(ANN).orElseThrow().details();
    }

    @Test
    void tooManyNoShowsSuspendTheUser() {
        misses(2);
        assertThat(reserve(soon())).isInstanceOf(Outcome.Reserved.class);
        library.later(Duration.ofHours(1));
        library.tick();
        var until = library.now().plus(Duration.ofDays(2));
        assertThat(reserve(soon())).isEqualTo(Refusal.PAUSED.rejected().retryableFrom(until));
        assertThat(library.does(student(1), new LibraryCommand.SitDown(ANN, new SeatId(1), soon().end())))
                .isEqualTo(Refusal.PAUSED.rejected().retryableFrom(until));
        assertThat(library.reserve(1, 1, soon())).as("staff may").isInstanceOf(Outcome.Reserved.class);
        library.waitUntil(until);
        assertThat(standing().noShows()).isEmpty();
        assertThat(reserve(soon())).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void twoNoShowsInOneTickBothCount() {
        library.reserved(1, 1, hours(0, 1));
        library.reserved(1, 1, hours(1, 2));
        library.later(Duration.ofHours(2));
        library.tick();
        assertThat(standing().noShows()).hasSize(2);
    }

    @Test
    void noShowsExpireOrCanBeForgivenByStaff() {
        misses(2);
        library.later(Duration.ofDays(10));
        misses(1);
        assertThat(standing().noShows()).hasSize(1);
        misses(2);
        assertThat(standing().pausedUntil()).isPresent();
        library.does(new LibraryCommand.ChangeUser(
                ANN,
                new UserChange(
                        Optional.empty(),
                        Optional.empty(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        true,
                        Optional.empty(),
                        Optional.empty(),
                        false)));
        assertThat(standing().penalties()).isEqualTo(AccountDetails.NEW.penalties());
        assertThat(reserve(soon())).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void groupRulesOverrideGeneralRules() {
        rules("", Map.of(BookingRule.MINUTES_MAX, 60, BookingRule.MINUTES_MIN, 30));
        rules("Doctoral ", Map.of(BookingRule.MINUTES_MAX, 240));
        assertThat(reserve(hours(1, 4))).isEqualTo(Refusal.LONGER_THAN_ALLOWED.rejected(60));
        change(Library.STAFF, Optional.empty(), Optional.of("doctoral"), Optional.empty());
        assertThat(reserve(Library.minutes(0, 20))).isEqualTo(Refusal.TOO_SHORT.rejected(30));
        assertThat(reserve(hours(1, 4))).isInstanceOf(Outcome.Reserved.class);
    }

    @Test
    void staffCanBlockAndDemoteOthersButNotThemselves() {
        change(Library.STAFF, Optional.empty(), Optional.empty(), Optional.of(true));
        assertThat(reserve(soon())).isEqualTo(Refusal.BLOCKED.rejected());
        assertThat(change(student(1), Optional.of(Role.STAFF), Optional.empty(), Optional.empty()))
                .isEqualTo(Refusal.NOT_ALLOWED.rejected());
        var self = new Actor(ANN, Role.STAFF, "Ann");
        for (Optional<Role> role : List.of(Optional.of(Role.STUDENT), Optional.<Role>empty())) {
            assertThat(change(self, role, Optional.empty(), Optional.of(role.isEmpty())))
                    .isEqualTo(Refusal.OWN_ACCOUNT.rejected());
        }
        assertThat(change(Library.STAFF, Optional.of(Role.STAFF), Optional.empty(), Optional.empty()))
                .isInstanceOf(Outcome.Changed.class);
        assertThat(library.state.user(ANN).orElseThrow().isStaff()).isTrue();
    }
}
