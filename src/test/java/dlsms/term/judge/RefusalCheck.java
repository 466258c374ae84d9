package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Objects when a quota refuses what the judge's own {@link Usage} allows. It also sees the other checks' dry runs, so
 * that a wrong refusal can't excuse a wasted seat.
 */
final class RefusalCheck {

    private final Observations observations;

    /** Time at one of several seats, which may replace a reservation. */
    private record Request(UserId user, List<SeatId> seats, List<Slot> slots, Optional<Reservation> replaced) {

        Request(UserId user, SeatId seat, Slot slot) {
            this(user, List.of(seat), List.of(slot), Optional.empty());
        }

        Request(Reservation replaced, SeatId seat, Slot slot) {
            this(replaced.user(), List.of(seat), List.of(slot), Optional.of(replaced));
        }
    }

    RefusalCheck(Observations observations) {
        this.observations = observations;
    }

    void check(LibraryCommand command, Outcome outcome) {
        if (outcome instanceof Outcome.Rejected why) {
            if (why.refusal() == Refusal.SEAT_TURNOVER) {
                requestOf(command).ifPresent(request -> checkTurnover(command, request));
            }
            if (why.refusal() == Refusal.OPEN_TOO_LONG) {
                requestOf(command).ifPresent(request -> checkHeldTime(command, request));
            }
            for (Quota quota : Quota.ALL) {
                if (quota.refusal == why.refusal()
                        && !observations.excuses(Exemption.MOVE_EXCEEDS_QUOTA, isMoveBeyond(quota, command))) {
                    requestOf(command).ifPresent(request -> check(quota, request));
                }
            }
        }
    }

    private void checkTurnover(LibraryCommand command, Request request) {
        if (Stream.concat(Stream.of(request), possibleMoves(command)).noneMatch(this::entersTurnover)) {
            observations.report(
                    Promise.LIMITS_HOLD, "turnover_minutes refuses what it allows", request.user(), command);
        }
    }

    private boolean entersTurnover(Request request) {
        return request.seats().stream()
                .anyMatch(seat -> request.slots().stream()
                        .anyMatch(slot -> observations.turnovers.excludes(request.user(), seat, slot)));
    }

    private void checkHeldTime(LibraryCommand command, Request request) {
        Duration requested = request.slots().stream()
                .map(slot -> slot.from(observations.now()).length())
                .reduce(Duration.ZERO, Duration::plus);
        Instant start = request.slots().getFirst().start();
        Predicate<Reservation> isKept = each -> !request.replaced().equals(Optional.of(each));
        for (SeatId seat : request.seats()) {
            Duration held = observations.heldTime(request.user(), seat, start, isKept);
            int max = observations.settings(request.user(), seat, start).upperLimit(BookingRule.OPEN_MINUTES_MAX);
            if (held.plus(requested).compareTo(Duration.ofMinutes(max)) > 0) {
                return;
            }
        }
        observations.report(Promise.LIMITS_HOLD, "open_minutes_max refuses what it allows", request.user(), command);
    }

    /** Accepting an offer may move the rest of a longer reservation to that seat, under its quota and turnovers. */
    private Stream<Request> possibleMoves(LibraryCommand command) {
        if (!(command instanceof LibraryCommand.Reserve asked)
                || observations.state.offersOf(asked.seat()).stream()
                        .noneMatch(entry -> entry.user().equals(asked.user()))) {
            return Stream.empty();
        }
        return observations.state.reservationsOf(asked.user()).stream()
                .filter(own -> own.status().isOpen() && own.slot().overlaps(asked.slot()))
                .map(own -> new Request(
                        own, asked.seat(), own.slot().union(asked.slot()).from(observations.now())));
    }

    private boolean isMoveBeyond(Quota quota, LibraryCommand command) {
        return possibleMoves(command)
                .anyMatch(move -> windows(
                                quota,
                                move,
                                move.seats().getFirst(),
                                move.slots().getFirst())
                        .stream()
                        .anyMatch(window -> observations.usage.exceeds(window, usesWith(move, window), true)));
    }

    private Optional<Request> requestOf(LibraryCommand command) {
        Instant now = observations.now();
        return switch (command) {
            case LibraryCommand.Reserve one -> Optional.of(new Request(one.user(), one.seat(), one.slot()));
            case LibraryCommand.SitDown one ->
                Optional.of(new Request(one.user(), one.seat(), new Slot(now, one.end())));
            case LibraryCommand.ReserveAny any -> Optional.of(requestOf(any.criteria(), any.together()));
            case DrawCommand.EnterDraw entry -> Optional.of(requestOf(entry.criteria(), 1));
            case LibraryCommand.ReserveSeveral several ->
                Optional.of(new Request(
                        several.user(),
                        several.items().stream()
                                .map(LibraryCommand.SeatTime::seat)
                                .distinct()
                                .toList(),
                        several.items().stream()
                                .map(LibraryCommand.SeatTime::slot)
                                .toList(),
                        Optional.empty()));
            case LibraryCommand.ChangeEnd change ->
                observations
                        .state
                        .reservation(change.reservation())
                        .map(old -> new Request(
                                old, old.seat(), old.withEnd(change.end()).slot()));
            case LibraryCommand.Move move ->
                observations
                        .state
                        .reservation(move.reservation())
                        .map(old -> new Request(old, move.seat(), move.time().orElse(old.slot())));
            default -> Optional.empty();
        };
    }

    private Request requestOf(SeatCriteria criteria, int together) {
        List<SeatId> seats = observations.state.seats().stream()
                .filter(seat -> criteria.preferences().stream()
                        .anyMatch(each -> each.seat()
                                .map(seat.id()::equals)
                                .orElse(each.place().contains(seat))))
                .map(Seat::id)
                .toList();
        return new Request(criteria.user(), seats, Collections.nCopies(together, criteria.slot()), Optional.empty());
    }

    private void check(Quota quota, Request request) {
        boolean countsLosses = false;
        for (SeatId seat : request.seats()) {
            for (Slot slot : request.slots()) {
                for (Usage.Window window : windows(quota, request, seat, slot)) {
                    List<Usage.Use> uses = usesWith(request, window);
                    if (observations.usage.exceeds(window, uses, true)) {
                        return;
                    }
                    countsLosses |= window.total(uses.stream()) > window.max();
                }
            }
        }
        observations.report(
                countsLosses ? Promise.LOSSES_COST_NOTHING : Promise.LIMITS_HOLD,
                countsLosses
                        ? "a stay that was taken away counts towards " + quota.rule.field()
                        : quota.rule.field() + " refuses what it allows",
                request.user(),
                "seats " + request.seats() + ", " + request.slots());
    }

    /** A slot that lasts into another day must also keep that day's quota. */
    private List<Usage.Window> windows(Quota quota, Request request, SeatId seat, Slot slot) {
        Calendar calendar = observations.calendar(seat);
        Instant midnight = calendar.startOfDay(calendar.day(slot.end().minusMillis(1)));
        return Stream.of(slot, slot.from(observations.now()), quota.period.isEmpty() ? slot.from(midnight) : slot)
                .flatMap(part -> quota.momentsOf(part).stream())
                .distinct()
                .flatMap(moment -> observations.usage.window(quota, request.user(), seat, moment).stream())
                .toList();
    }

    private List<Usage.Use> usesWith(Request request, Usage.Window window) {
        List<Usage.Use> uses = observations.usage.uses(window);
        request.replaced()
                .ifPresent(old -> uses.removeIf(use -> use.stay().equals(old.stayId())
                        && use.slot().end().equals(old.slot().end())));
        for (Slot slot : request.slots()) {
            if (window.includes(slot) || window.includes(slot.from(observations.now()))) {
                ReservationId stay = request.replaced()
                        .filter(old -> old.slot().start().equals(slot.start()))
                        .map(Reservation::stayId)
                        .filter(old -> !observations.excuses(
                                Exemption.TIME_REGAINED, observations.losses.isRegainedAt(old, slot.end())))
                        .orElse(new ReservationId(Integer.MAX_VALUE - uses.size()));
                uses.add(new Usage.Use(stay, slot, Optional.empty()));
            }
        }
        return uses;
    }
}
