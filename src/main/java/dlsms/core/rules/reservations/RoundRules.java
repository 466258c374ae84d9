package dlsms.core.rules.reservations;

import dlsms.core.model.Cause;
import dlsms.core.model.DayTotals;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NameRetentionEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.state.AbandonedSeat;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

/**
 * Rules for rounds, in which staff check who sits in an area, and for clearing the seats that nobody returned to.
 *
 * <p>A round adds one row to the area's {@link DayTotals}, on the local day of its start: 1 to {@link Figure#ROUNDS},
 * and its counts to {@link Figure#ROUND_SEATS}, {@link Figure#ROUND_CHECKED_IN}, {@link Figure#ROUND_EMPTY} and {@link
 * Figure#ROUND_UNRESERVED}. The key of each amount is the local hour of the start, so sum over the keys for a day's
 * figures. Empty seats are a part of the checked-in ones, and checked-in plus unreserved seats never exceed the seats.
 * A seat on a break counts only in {@code ROUND_SEATS}. Nothing else about a round is kept, and the totals are never
 * deleted.
 */
final class RoundRules {

    /** A seat that was seen empty longer ago than this is counted, but not reported. */
    private static final Duration SIGHTING_AGE_MAX = Duration.ofHours(1);

    private RoundRules() {}

    /**
     * Reports the empty seats, and counts the round. The outcome lists the reported reservations. Unlike a student's
     * report, a round needs no rule for presence, and may report a seat again within an hour.
     */
    static Decision finish(RuleContext context, PresenceCommand.FinishRound round) {
        return context.withResolvedScope(round.area(), area -> {
            if (area.area().isEmpty()) {
                return Decision.of(Refusal.AREA_UNKNOWN.rejected());
            }
            List<LibraryEvent.Changed> reports = round.emptySeats().stream()
                    .flatMap(seen -> findStillAbsent(context, area, seen).stream())
                    .distinct()
                    .map(absent -> PresenceRules.reportedEmptyEvent(context, absent))
                    .toList();
            List<Reservation> reported =
                    reports.stream().map(each -> (Reservation) each.record()).toList();
            return new Decision(new Outcome.ReservedSeveral(reported), List.copyOf(reports))
                    .with(totalsEvent(context, area, round));
        });
    }

    /** Returns the reservation to report, unless its holder has left or returned since staff saw the seat. */
    private static Optional<Reservation> findStillAbsent(
            RuleContext context, Scope area, PresenceCommand.EmptySeat seen) {
        Instant seenAt = context.notAfterNow(seen.time());
        if (seenAt.plus(SIGHTING_AGE_MAX).isBefore(context.now())) {
            return Optional.empty();
        }
        return context.state()
                .reservation(seen.reservation())
                .filter(held -> hasNotReturned(held, seenAt))
                .map(held -> successor(context, held, seenAt).orElse(held))
                .filter(held -> PresenceRules.isPresent(held)
                        && held.slot().contains(context.now())
                        && area.contains(context.seatOf(held))
                        && hasNotReturned(held, seenAt)
                        && !hasEnteredSince(context, held, seenAt));
    }

    /** Without a break, a gate entry changes only the account. */
    private static boolean hasEnteredSince(RuleContext context, Reservation held, Instant seenAt) {
        String branch = context.seatOf(held).branch();
        return held.members().stream()
                .flatMap(member -> context.state().user(member).stream())
                .flatMap(user -> user.details().history().passage().stream())
                .anyMatch(passage -> !passage.time().isBefore(seenAt) && passage.showsPresence(branch, context.now()));
    }

    private static boolean hasNotReturned(Reservation held, Instant seenAt) {
        return held.details().stay().lastArrival().stream().allMatch(seenAt::isAfter);
    }

    /** Returns the holder's next reservation of the seat, if it has begun without a sign that they are back. */
    private static Optional<Reservation> successor(RuleContext context, Reservation held, Instant seenAt) {
        Instant end = held.slot().end();
        if (context.now().isBefore(end)) {
            return Optional.empty();
        }
        return context.state()
                .findOverlapping(held.seat(), new Slot(end, end.plusMillis(1)))
                .filter(next -> next.user().equals(held.user())
                        && next.checkedIn()
                                .filter(time -> time.equals(end) || time.isBefore(seenAt))
                                .isPresent());
    }

    private static LibraryEvent totalsEvent(RuleContext context, Scope area, PresenceCommand.FinishRound round) {
        LocalDateTime local = context.state().calendars().at(area).toLocal(context.notAfterNow(round.start()));
        var totals = new DayTotals.Accumulator();
        DayTotals.Tally tally = totals.tallyFor(area);
        ObjLongConsumer<Figure> add = (figure, count) -> {
            if (count > 0) {
                tally.add(local.toLocalDate(), figure, local.getHour(), count);
            }
        };
        add.accept(Figure.ROUNDS, 1);
        add.accept(Figure.ROUND_SEATS, round.seatCount());
        add.accept(Figure.ROUND_CHECKED_IN, round.checkedInCount());
        add.accept(Figure.ROUND_EMPTY, round.emptySeats().size());
        add.accept(Figure.ROUND_UNRESERVED, round.unreservedCount());
        return new NameRetentionEvent.TotalsAdded(totals.toList());
    }

    /** Records that staff have cleared a seat. This also succeeds if there is nothing to clear. */
    static Decision clear(RuleContext context, SeatId seat) {
        Optional<SeatSchedule> schedule = context.state().schedule(seat);
        if (schedule.isEmpty()) {
            return Decision.of(Refusal.SEAT_UNKNOWN.rejected());
        }
        List<LibraryEvent> events = AbandonedSeat.of(schedule.get(), context.now()).stream()
                .flatMap(abandoned -> abandoned.reservations().stream())
                .map(RoundRules::clearedEvent)
                .toList();
        return new Decision(new Outcome.Done(), events);
    }

    private static LibraryEvent clearedEvent(Reservation ended) {
        ReservationDetails details = ended.details();
        Reservation cleared =
                ended.with(details.with(details.emptyReport().orElseThrow().withSeatCleared()));
        return LibraryEvent.Changed.updated(Cause.SEAT_CLEARED, ended, cleared);
    }
}
