package dlsms.core.rules.eligibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.core.model.BookingRule;
import dlsms.core.model.Cause;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.EpisodeGenerator;
import dlsms.core.rules.Library;
import dlsms.core.rules.RuleInvariants;
import dlsms.core.rules.Step;
import dlsms.core.rules.Student;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Checks, from the reservations alone, that no sequence of actions gives a student more than the limits allow. */
class LimitProperties {

    private static final int STEPS_MAX = 300;

    private static final int STAY_MINUTES = 60;
    private static final int DAY_MINUTES = 150;
    private static final int DAY_STAYS = 3;
    private static final int WEEK_MINUTES = 400;

    @Provide
    Arbitrary<List<Step>> steps() {
        return EpisodeGenerator.lists(STEPS_MAX);
    }

    @Property(tries = 200)
    void noStudentExceedsALimit(@ForAll("steps") List<Step> steps) {
        check(steps);
    }

    /** Staff may exceed the limits. Here they extend a stay whose parts are each within the maximum length. */
    @Example
    void checkDetectsAStayThatIsTooLongAfterAMove() {
        Library library = limited();
        var student = new Student(library, new UserId(1));
        Instant end = library.now().plus(Duration.ofMinutes(STAY_MINUTES));
        Reservation first = Campus.accepted(student.sitsDown(new SeatId(1), end));
        library.later(Duration.ofMinutes(30));
        Reservation moved = Campus.accepted(student.moves(first, new SeatId(2)));
        library.does(new LibraryCommand.ChangeEnd(moved.id(), end.plusSeconds(600)));
        assertThatThrownBy(() -> assertWithinLimits(library.reservations(), library.now()))
                .hasMessageContaining("stays in");
    }

    private static Library limited() {
        Library library = RuleInvariants.library();
        var limits = new TreeMap<>(Map.of(
                BookingRule.MINUTES_MAX,
                STAY_MINUTES,
                BookingRule.DAY_MINUTES_MAX,
                DAY_MINUTES,
                BookingRule.DAY_RESERVATIONS_MAX,
                DAY_STAYS,
                BookingRule.WEEK_MINUTES_MAX,
                WEEK_MINUTES,
                BookingRule.SEATS_AT_A_TIME_MAX,
                1,
                BookingRule.AWAY_MINUTES,
                15));
        library.does(new LibraryCommand.SetBookingRules(Scope.ALL, limits));
        return library;
    }

    private static void check(List<Step> steps) {
        Library library = limited();
        var exempt = new TreeSet<ReservationId>();
        for (Step step : steps) {
            step.waitIn(library);
            LibraryCommand command = step.command(library.now(), library.state.lastIds());
            if (!changesTheLimits(command)) {
                boolean isStaff = step.toActor().isStaff()
                        || hasStaffRights(library, step.toActor().user());
                int before = library.events.size();
                library.does(step.toActor(), command);
                library.events.subList(before, library.events.size()).stream()
                        .flatMap(event -> event.recordChange().stream())
                        .filter(changed -> changed.record() instanceof Reservation given
                                && (changed.cause() == Cause.GIVEN_AGAIN
                                        ? hasStaffRights(library, given.user())
                                        : isStaff && (changed.before().isEmpty() || changed.cause() == Cause.EXTENDED)))
                        .forEach(changed -> exempt.add(((Reservation) changed.record()).stayId()));
                library.reservations().stream()
                        .filter(each -> each.status().occupiesSeat() && !exempt.contains(each.stayId()))
                        .collect(Collectors.groupingBy(Reservation::user))
                        .values()
                        .forEach(own -> assertWithinLimits(own, library.now()));
            }
        }
    }

    /** Returns whether the command changes the limits, or the calendar by which they are measured. */
    private static boolean changesTheLimits(LibraryCommand command) {
        return command instanceof LibraryCommand.SetBookingRules
                || command instanceof LibraryCommand.SetTimeBack
                || command instanceof LibraryCommand.RenewTimeZone
                || command instanceof LibraryCommand.SetOpeningHours hours
                        && hours.usual()
                                .filter(usual -> usual.zone().isPresent())
                                .isPresent();
    }

    private static boolean hasStaffRights(Library library, UserId id) {
        return library.state.user(id).filter(User::isPrivileged).isPresent();
    }

    private static void assertWithinLimits(List<Reservation> own, Instant now) {
        assertThat(minutes(own, Reservation::stayId)).as("stays in %s", own).isLessThanOrEqualTo(STAY_MINUTES);
        assertThat(minutes(own, each -> day(each).with(DayOfWeek.MONDAY)))
                .as("weeks in %s", own)
                .isLessThanOrEqualTo(WEEK_MINUTES);
        Set<ReservationId> interrupted = own.stream()
                .filter(each -> each.details().interrupted())
                .map(Reservation::stayId)
                .collect(Collectors.toSet());
        for (Reservation one : own) {
            Instant midnight = day(one).atStartOfDay(ZoneOffset.UTC).toInstant();
            var day = new Slot(midnight, midnight.plus(Duration.ofDays(1)));
            List<Reservation> then =
                    own.stream().filter(each -> each.slot().overlaps(day)).toList();
            assertThat(then.stream()
                            .mapToLong(each ->
                                    each.slot().intersection(day).length().toMinutes())
                            .sum())
                    .as("minutes of %s", then)
                    .isLessThanOrEqualTo(DAY_MINUTES);
            assertThat(then.stream()
                            .map(Reservation::stayId)
                            .distinct()
                            .filter(stay -> !interrupted.contains(stay))
                            .count())
                    .as("number of %s", then)
                    .isLessThanOrEqualTo(DAY_STAYS);
            assertThat(own.stream()
                            .filter(each -> each.status().isOpen()
                                    && each.slot().contains(one.slot().from(now).start())
                                    && one.slot().end().isAfter(now)
                                    && one.status().isOpen())
                            .count())
                    .as("seats at a time in %s", own)
                    .isLessThanOrEqualTo(1);
        }
    }

    private static long minutes(List<Reservation> own, Function<Reservation, Object> group) {
        return own.stream()
                .collect(Collectors.groupingBy(
                        group,
                        Collectors.summingLong(each -> each.slot().length().toMinutes())))
                .values()
                .stream()
                .reduce(0L, Math::max);
    }

    private static LocalDate day(Reservation reservation) {
        return LocalDate.ofInstant(reservation.slot().start(), ZoneOffset.UTC);
    }
}
