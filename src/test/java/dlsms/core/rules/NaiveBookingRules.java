package dlsms.core.rules;

import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Enforces the booking rules in the {@link NaiveLibrary} model. */
final class NaiveBookingRules {

    private final NaiveLibrary library;

    NaiveBookingRules(NaiveLibrary library) {
        this.library = library;
    }

    Optional<Outcome> lost(SeatCommand.Reserve command, Instant now) {
        Instant latest =
                checkInDeadline(command, now).orElse(command.slot().start().plus(library.policy.noShowGrace()));
        return library.isBelowLevelTwo() || command.late() || latest.isAfter(now)
                ? Optional.empty()
                : Optional.of(Refusal.STARTED_TOO_LONG_AGO.rejected(15).from(now));
    }

    Optional<Outcome> refused(
            Actor actor, Instant now, SeatCommand.Reserve command, List<Reservation> others, NaiveWay way) {
        if (actor.staff()) {
            return Optional.empty();
        }
        NaiveRules rules = library.book.of(command);
        Slot slot = command.slot();
        Optional<Reservation> stay = library.changing.filter(
                old -> way.isChange() && !old.slot().start().isAfter(now));
        Instant start = stay.map(NaiveLibrary::stayStart).orElse(slot.start());
        boolean isRest = way.isChange() && !slot.start().isAfter(now);
        return barred(command.user(), command.seat(), now)
                .or(() -> wrongGroup(rules, command.user()))
                .or(() -> library.times.tooLateToAsk(rules, way, command, now))
                .or(() -> isRest ? library.times.notASlot(now, command) : library.times.wrongForm(now, command))
                .or(() -> stay.isPresent() ? Optional.empty() : tooShort(rules, slot))
                .or(() -> rules.value(BookingRule.MINUTES_MAX)
                        .filter(max -> stay.stream()
                                .noneMatch(old -> library.book.isSameLimit(
                                        BookingRule.MINUTES_MAX, command, library.branchOf(old.seat()))))
                        .filter(max -> start.until(slot.end()).toMinutes() > max)
                        .map(Refusal.LONGER_THAN_ALLOWED::rejected))
                .or(() -> library.times.wrongStart(now, command))
                .or(() -> NaiveTimes.tooEarlyToAsk(rules, slot.start(), now))
                .or(() -> way == NaiveWay.WAITS ? Optional.empty() : hasSeatThen(now, rules, command, others))
                .or(() -> tooMany(now, command, others))
                .or(() -> tooClose(now, command, others, way));
    }

    Optional<Outcome> wrongGroup(NaiveRules rules, UserId user) {
        String group = library.user(user).orElseThrow().standing().group();
        List<String> only = rules.list(BookingRule.GROUPS_ONLY);
        if (!only.isEmpty() && !only.contains(group)) {
            return Optional.of(Refusal.ONLY_FOR_GROUPS.rejected("groups_only", String.join(", ", only)));
        }
        List<String> excluded = rules.list(BookingRule.GROUPS_EXCLUDED);
        return excluded.contains(group)
                ? Optional.of(Refusal.NOT_FOR_GROUP.rejected("groups_excluded", String.join(", ", excluded)))
                : Optional.empty();
    }

    static Optional<Outcome> tooShort(NaiveRules rules, Slot slot) {
        return rules.value(BookingRule.MINUTES_MIN)
                .filter(min -> slot.length().toMinutes() < min)
                .map(Refusal.TOO_SHORT::rejected);
    }

    Optional<Outcome> barred(UserId user, SeatId seat, Instant now) {
        AccountStanding standing = library.user(user).orElseThrow().standing();
        if (standing.blocked()) {
            return Optional.of(Refusal.BLOCKED.rejected());
        }
        return standing.pausedUntil()
                .filter(now::isBefore)
                .<Outcome>map(until -> Refusal.PAUSED.rejected().from(until))
                .or(() -> standing.penalties(new Scope(library.branchOf(seat), ""))
                        .pausedUntil()
                        .filter(now::isBefore)
                        .map(until -> Refusal.PAUSED_HERE.rejected().from(until)));
    }

    private static List<Reservation> open(Instant now, UserId user, List<Reservation> reservations) {
        return reservations.stream()
                .filter(each -> each.user().equals(user)
                        && each.status().isOpen()
                        && each.slot().end().isAfter(now))
                .sorted(Comparator.comparing(each -> each.slot().end()))
                .toList();
    }

    Optional<Outcome> hasSeatThen(
            Instant now, NaiveRules rules, SeatCommand.Reserve command, List<Reservation> reservations) {
        List<Reservation> then = open(now, command.user(), reservations).stream()
                .filter(each -> each.slot().overlaps(command.slot()))
                .toList();
        int max = seatsMax(rules);
        if (!library.isBelowLevelTwo()) {
            return hasTooManyAtATime(now, command, max, then, Optional.empty());
        }
        return then.size() < max
                ? Optional.empty()
                : Optional.of(Refusal.HAS_SEAT_THEN.rejected(then.getFirst().slot()));
    }

    /** Refuses a guest who would have too many seats during the meeting. */
    Optional<Outcome> guestHasSeatThen(Instant now, UserId guest, Reservation room, NaiveRules rules) {
        var wanted = new SeatCommand.Reserve(guest, room.seat(), room.slot());
        return hasTooManyAtATime(
                now, wanted, seatsMax(rules), open(now, guest, library.reservations), Optional.of(room));
    }

    private static int seatsMax(NaiveRules rules) {
        return rules.value(BookingRule.SEATS_AT_A_TIME_MAX).orElse(1_000);
    }

    /** Refuses a slot if, at any moment, the user would exceed the strictest limit among the seats they then hold. */
    private Optional<Outcome> hasTooManyAtATime(
            Instant now, SeatCommand.Reserve command, int max, List<Reservation> own, Optional<Reservation> room) {
        Stream<Reservation> meetings = library.reservations.stream()
                .filter(each -> library.isAtLevelThree()
                        && each.status().isOpen()
                        && each.slot().end().isAfter(now))
                .filter(each -> each.party()
                        .guest(command.user())
                        .filter(Guest::hasConfirmed)
                        .isPresent())
                .filter(each -> room.stream().noneMatch(same -> same.stayId().equals(each.stayId())));
        List<Reservation> all = Stream.concat(own.stream().sorted(Comparator.comparing(Reservation::id)), meetings)
                .toList();
        for (Instant piece : NaiveOpeningHours.pieces(command.slot()).toList()) {
            List<Reservation> then =
                    all.stream().filter(each -> each.slot().contains(piece)).toList();
            int least = then.stream()
                    .map(each -> seatsMax(library.book.of(
                            each.seat(), command.user(), each.slot().start())))
                    .reduce(max, Math::min);
            if (then.size() >= least) {
                return Optional.of(
                        Refusal.HAS_SEAT_THEN.rejected(then.getFirst().slot(), least));
            }
        }
        return Optional.empty();
    }

    Optional<Outcome> tooMany(Instant now, SeatCommand.Reserve command, List<Reservation> reservations) {
        BookingRule limit = BookingRule.OPEN_RESERVATIONS_MAX;
        List<Reservation> open = open(now, command.user(), library.book.counted(limit, command, reservations));
        int max = library.book.of(command).value(limit).orElse(1_000_000);
        return open.size() < max
                ? Optional.empty()
                : Optional.of(Refusal.TOO_MANY_OPEN
                        .rejected(max)
                        .from(open.get(open.size() - max).slot().end()));
    }

    Optional<Outcome> tooClose(Instant now, SeatCommand.Reserve command, List<Reservation> others, NaiveWay way) {
        NaiveRules rules = library.book.of(command);
        int gap = way.isUncounted(rules) ? 0 : rules.number(BookingRule.GAP_MINUTES);
        Slot slot = command.slot();
        Optional<Reservation> old = library.changing.filter(any -> way.isChange());
        Instant start = old.filter(each -> !each.slot().start().isAfter(now))
                .map(NaiveLibrary::stayStart)
                .orElse(slot.start());
        return library.book.counted(BookingRule.GAP_MINUTES, command, others).stream()
                .filter(each -> gap > 0
                        && each.status().blocks()
                        && !each.details().uncounted()
                        && !each.details().interrupted())
                .filter(each -> each.slot().end().plus(Duration.ofDays(1)).isAfter(now))
                .filter(each -> old.stream().noneMatch(own -> own.stayId().equals(each.stayId())))
                .filter(each -> !NaiveLibrary.stayStart(each).equals(start))
                .filter(each -> each.slot().end().until(slot.start()).toMinutes() < gap
                        && slot.end().until(each.slot().start()).toMinutes() < gap)
                .findFirst()
                .map(each -> Refusal.GAP_TOO_SHORT.rejected(each.slot(), gap));
    }

    Optional<Instant> checkInDeadline(SeatCommand.Reserve command, Instant now) {
        Instant start = command.slot().start();
        return library.book
                .of(command)
                .value(BookingRule.CHECK_IN_LATE_MINUTES)
                .filter(minutes -> minutes != 0)
                .map(minutes -> (start.isBefore(now) ? now : start).plus(Duration.ofMinutes(minutes)));
    }

    Instant checkInFrom(Reservation reservation) {
        int minutes = library.book.of(reservation).number(BookingRule.CHECK_IN_EARLY_MINUTES);
        return reservation.slot().start().minus(Duration.ofMinutes(minutes));
    }
}
