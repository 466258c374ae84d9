package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Seat;
import dlsms.core.seat.Stay;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reserving several seats at once, and changing reservations, in the {@link NaiveLibrary} model. */
final class NaiveChanges {

    private final NaiveLibrary library;

    NaiveChanges(NaiveLibrary library) {
        this.library = library;
    }

    /** Reserves the seats one by one. If one is refused, the earlier reservations are rolled back. */
    Outcome reserveSeveral(Actor actor, Instant now, SeatCommand.ReserveSeveral command) {
        if (command.wanted().size() > 100) {
            return Refusal.limitReached("reservationsAtOnceMax", 100);
        }
        List<Reservation> made = new ArrayList<>();
        for (SeatCommand.SeatTime wanted : command.wanted()) {
            var reserve = new SeatCommand.Reserve(command.user(), wanted.seat(), wanted.slot(), false, command.party());
            Outcome outcome = library.reserving.reserveOne(actor, now, reserve);
            if (!(outcome instanceof Outcome.Reserved(Reservation next))) {
                made.forEach(each -> library.reservations.removeLast());
                return ((Outcome.Rejected) outcome).ofItem(made.size() + 1);
            }
            made.add(next);
        }
        if (library.isAtLevelThree() && made.size() > 1) {
            Optional<ReservationId> first = Optional.of(made.getFirst().id());
            made.replaceAll(each -> library.replace(each.with(each.details().withSeries(first))));
        }
        library.waitlist.taken(made, now);
        return new Outcome.ReservedSeveral(made);
    }

    Outcome changeEnd(Actor actor, Instant now, SeatCommand.ChangeEnd command) {
        return open(actor, now, command.reservation(), Refusal.CANNOT_EXTEND, old -> {
            Instant end = command.end();
            if (end.isAfter(old.slot().end())) {
                return extend(actor, now, old, end);
            }
            if (!end.isAfter(old.slot().start())) {
                return Refusal.END_NOT_AFTER_START.rejected();
            }
            if (end.isBefore(old.slot().end())) {
                if (!now.isBefore(end)) {
                    return Refusal.ALREADY_OVER.rejected();
                }
                Optional<Outcome> refused =
                        shorteningRefused(actor, now, old, old.until(end).slot());
                if (refused.isPresent()) {
                    return refused.get();
                }
                library.replace(old.until(end));
                library.waitlist.tellAWaiter(old.in(new Slot(end, old.slot().end())), now);
            }
            return new Outcome.Changed(old.until(end));
        });
    }

    private Optional<Outcome> shorteningRefused(Actor actor, Instant now, Reservation old, Slot shorter) {
        if (actor.staff() || old.status() != Status.CONFIRMED) {
            return Optional.empty();
        }
        return library.times
                .tooLateToCancel(actor, now, old)
                .or(() -> library.times.wrongForm(now, new SeatCommand.Reserve(old.user(), old.seat(), shorter)))
                .or(() -> NaiveBookingRules.tooShort(library.book.of(old), shorter));
    }

    private Outcome extend(Actor actor, Instant now, Reservation old, Instant end) {
        var whole =
                new SeatCommand.Reserve(old.user(), old.seat(), old.until(end).slot());
        var added = new SeatCommand.Reserve(
                old.user(), old.seat(), new Slot(old.slot().end(), end));
        if (library.hours.isTooLong(old.seat(), whole.slot(), now)) {
            return Refusal.TOO_LONG.rejected(24);
        }
        NaiveRules rules = library.book.of(old).binding(actor);
        boolean isUndecided =
                old.status() == Status.CONFIRMED && old.party().approveBy().isPresent();
        if (rules.isOn(BookingRule.APPROVAL_HOURS) && !isUndecided) {
            return Refusal.APPROVAL_NEEDED.rejected();
        }
        boolean counts = library.isAtLevelThree()
                && !actor.staff()
                && !old.slot().start().isAfter(now);
        int extensions = old.details().extensions() + (counts ? 1 : 0);
        if (counts && extensions > rules.value(BookingRule.EXTENSIONS_MAX).orElse(1_000)) {
            return Refusal.EXTENDED_ENOUGH.rejected(rules.number(BookingRule.EXTENSIONS_MAX));
        }
        return NaiveTimes.tooEarlyToExtend(rules, extendedFrom(rules, old, end), now)
                .or(() -> actor.staff() ? Optional.empty() : library.times.wrongForm(now, whole))
                .or(() -> tooLong(rules, old, added.slot(), now))
                .or(() -> library.reserving.taken(actor, added))
                .or(() -> actor.staff() ? Optional.empty() : library.rules.barred(old.user(), old.seat(), now))
                .or(() -> library.rules.wrongGroup(rules, old.user()))
                .or(() -> library.parties.busyGuest(
                        actor, now, old.in(rules.isOn(BookingRule.LIMITS_FOR_GUESTS) ? whole.slot() : added.slot())))
                .or(() -> actor.staff() ? Optional.empty() : library.rules.hasSeatThen(now, rules, added, others(old)))
                .or(() -> actor.staff()
                        ? Optional.empty()
                        : library.rules.tooClose(now, whole, others(old), NaiveWay.changing(old)))
                .or(() -> library.hours.refused(actor, now, whole, others(old), NaiveWay.changing(old)))
                .orElseGet(() -> {
                    Reservation extended =
                            library.replace(old.until(end).with(old.details().withExtensions(extensions)));
                    library.waitlist.taken(List.of(extended), now);
                    return new Outcome.Changed(extended);
                });
    }

    /**
     * Returns the time near which an extension may be requested. For extra time, this is the end of the longest regular
     * stay.
     */
    private static Instant extendedFrom(NaiveRules rules, Reservation old, Instant end) {
        Instant usual = NaiveLibrary.stayStart(old).plusSeconds(60L * rules.number(BookingRule.MINUTES_MAX));
        return rules.isOn(BookingRule.EXTRA_MINUTES) && usual.isAfter(old.slot().end()) && usual.isBefore(end)
                ? usual
                : old.slot().end();
    }

    private Optional<Outcome> tooLateToMoveIn(Actor actor, Instant now, Reservation old, SeatCommand.Reserve wanted) {
        NaiveRules rules = library.book.of(wanted).binding(actor);
        boolean sitsDown = old.status() == Status.CHECKED_IN && !rules.isOn(BookingRule.RESERVATION_NEEDED);
        return sitsDown
                        || library.book.isSameLimit(BookingRule.RESERVE_BEFORE_MINUTES, old, wanted.seat())
                                && library.book.isSameLimit(BookingRule.RESERVE_BEFORE_DAYS, old, wanted.seat())
                ? Optional.empty()
                : library.times.tooLateToAsk(rules, NaiveWay.RESERVES, wanted, now);
    }

    private List<Reservation> others(Reservation old) {
        return library.reservations.stream()
                .filter(each -> !each.id().equals(old.id()))
                .toList();
    }

    private Optional<Outcome> tooLong(NaiveRules rules, Reservation old, Slot added, Instant now) {
        long minutes = NaiveLibrary.stayStart(old).until(added.end()).toMinutes();
        int max = rules.value(BookingRule.MINUTES_MAX).orElse(1_000_000);
        int extra = old.status() == Status.CHECKED_IN ? rules.number(BookingRule.EXTRA_MINUTES) : 0;
        if (minutes > max + extra) {
            return Optional.of(Refusal.LONGER_THAN_ALLOWED.rejected(max + extra));
        }
        Seat seat = library.seat(old.seat()).orElseThrow();
        boolean othersWait = library.waitlist.entries.stream()
                .filter(each -> each.notified().isEmpty() && !each.user().equals(old.user()))
                .filter(each -> each.seat().equals(Optional.of(seat.id())) || NaiveWaitlist.isForPlace(each, seat))
                .filter(each -> !library.isAtLevelThree()
                        || library.rules.barred(each.user(), seat.id(), now).isEmpty())
                .anyMatch(each -> each.span().isPresent()
                        ? each.span().get().overlaps(added)
                        : each.desired().stream().allMatch(added::contains));
        return minutes > max && othersWait ? Optional.of(Refusal.OTHERS_WAIT.rejected(max)) : Optional.empty();
    }

    Outcome move(Actor actor, Instant now, SeatCommand.Move command) {
        return open(actor, now, command.reservation(), Refusal.CANNOT_MOVE, old -> {
            if (!command.time().orElse(old.slot()).equals(old.slot())) {
                return moveInTime(
                        actor, now, old, command.seat(), command.time().get());
            }
            if (old.seat().equals(command.seat())) {
                return new Outcome.Changed(old);
            }
            var wish = new PartyWish(old.party().people(), old.party().guests());
            var wanted = new SeatCommand.Reserve(old.user(), command.seat(), NaiveClosing.rest(old, now), false, wish);
            return library.reserving
                    .refused(actor, now, wanted, others(old), NaiveWay.changing(old))
                    .or(() -> library.book.of(wanted).binding(actor).isOn(BookingRule.LIMITS_FOR_GUESTS)
                            ? library.parties.busyGuest(
                                    actor, now, continued(library, actor, old, wanted.seat(), wanted.slot(), now))
                            : Optional.empty())
                    .or(() -> tooLateToMoveIn(actor, now, old, wanted))
                    .or(() -> library.book.isSameLimit(BookingRule.CANCEL_BEFORE_MINUTES, old, command.seat())
                            ? Optional.empty()
                            : library.times.tooLateToCancel(actor, now, old))
                    .or(() -> escapesPenalty(actor, now, old, command.seat()))
                    .orElseGet(() -> move(actor, now, old, wanted, command.proof()));
        });
    }

    private Optional<Outcome> escapesPenalty(Actor actor, Instant now, Reservation old, SeatId to) {
        NaiveRules rules = library.book.of(old).binding(actor);
        String names = (rules.isOn(BookingRule.LATE_CANCEL_COUNTS)
                        ? "LATE_CANCEL_COUNTS|NO_SHOWS_MAX|PAUSE_ONLY_HERE|"
                        : "")
                + (rules.isOn(BookingRule.NO_SHOWS_USE_QUOTA) ? "NO_SHOWS_USE_QUOTA|(DAY|WEEK|MONTH|TERM)_.*_MAX" : "");
        boolean isLate = old.status() == Status.CONFIRMED
                && !NaiveParties.isPending(old)
                && !old.slot().start().isAfter(now)
                && !library.proofs.wereScreensOff(old, now);
        return Stream.of(BookingRule.values())
                .filter(rule -> isLate
                        && rule.name().matches(names)
                        && rules.setFor(rule).isPresent())
                .filter(rule -> !library.book.isSameLimit(rule, old, to))
                .findFirst()
                .map(any -> Refusal.CHECK_IN_FIRST.rejected());
    }

    Outcome undo(Actor actor, Instant now, SeatCommand.Undo command) {
        return library.own(actor, now, command.reservation(), old -> {
            Instant end = old.details().stay().resumableUntil().orElse(now);
            Party party = old.party().guests().stream()
                    .map(Guest::user)
                    .filter(guest -> library.user(guest).stream().allMatch(NaiveAccountEnds::isErased))
                    .reduce(old.party(), Party::without, (one, other) -> other);
            boolean wasThere = old.checkedIn().isPresent();
            boolean isLate = Stream.concat(
                            Stream.of(NaiveLibrary.releasedAt(old)), NaiveParties.deadlines(party).stream())
                    .anyMatch(deadline -> !wasThere && !deadline.isAfter(now));
            if (!end.isAfter(now) || isLate) {
                return Refusal.CANNOT_UNDO.rejected();
            }
            var wanted = new SeatCommand.Reserve(
                    old.user(), old.seat(), NaiveClosing.rest(old.until(end), now), false, party.wish());
            var details = new ReservationDetails(
                    Optional.of(origin(old)),
                    old.details().proof(),
                    old.details().uncounted(),
                    Optional.empty(),
                    Optional.empty(),
                    party,
                    Stay.WHOLE,
                    old.details().series(),
                    false,
                    old.details().extensions(),
                    library.book.of(wanted).isOn(BookingRule.NO_CHECK_IN),
                    Optional.empty(),
                    old.details().roomAnswer());
            Reservation made = library.continuing(old, library.made(wanted, now).with(details), now);
            Optional<Proof> proof = library.proofs.proof(actor, now, made, command.proof());
            return library.reserving
                    .refused(actor, now, wanted, library.reservations, NaiveWay.changing(old))
                    .or(() -> wasThere
                                    || old.details()
                                                    .stay()
                                                    .givenBack()
                                                    .orElseThrow()
                                                    .until(now)
                                                    .toMinutes()
                                            <= 15
                            ? Optional.empty()
                            : library.times.tooLateToAsk(
                                    library.book.of(old).binding(actor), NaiveWay.RESERVES, wanted, now))
                    .or(() -> library.parties.busyGuest(actor, now, made))
                    .or(() -> wasThere ? library.proofs.refused(made, proof) : Optional.empty())
                    .orElseGet(() -> {
                        library.periods.takeBack(library.replace(library.continued(old)));
                        Reservation resumed = library.add(
                                wasThere
                                        ? made.checkedInAt(now, proof.or(details::proof))
                                        : made.withCheckInDeadline(Optional.of(NaiveLibrary.releasedAt(old))));
                        library.waitlist.taken(List.of(resumed), now);
                        library.charges.refund(old);
                        if (!wasThere && library.book.of(old).isOn(BookingRule.LATE_CANCEL_COUNTS)) {
                            library.noShows.forgive(NaiveClosing.since(old, old.created()));
                        }
                        return new Outcome.Changed(resumed);
                    });
        });
    }

    private Outcome moveInTime(Actor actor, Instant now, Reservation old, SeatId seat, Slot time) {
        if (old.status() == Status.CHECKED_IN || !now.isBefore(old.slot().start())) {
            return Refusal.ALREADY_BEGUN.rejected();
        }
        Slot slot = time.contains(now) ? new Slot(now, time.end()) : time;
        var wish = new PartyWish(old.party().people(), old.party().guests());
        var wanted = new SeatCommand.Reserve(old.user(), seat, slot, false, wish);
        return library.times
                .tooLateToCancel(actor, now, old)
                .or(() -> library.reserving.refused(actor, now, wanted, others(old), NaiveWay.changing(old)))
                .or(() -> library.times.tooLateToAsk(
                        library.book.of(wanted).binding(actor), NaiveWay.RESERVES, wanted, now))
                .or(() -> actor.staff() ? Optional.empty() : library.times.wrongForm(now, wanted))
                .or(() -> library.parties.busyGuest(actor, now, continued(library, actor, old, seat, slot, now)))
                .orElseGet(() -> {
                    Reservation made = continued(library, actor, old, seat, slot, now);
                    Optional<Instant> confirmBy = old.party()
                            .confirmBy()
                            .filter(any -> library.book.of(wanted).isOn(BookingRule.CONFIRM_MINUTES));
                    Party party = actor.staff() ? old.party() : library.parties.party(actor, now, wanted, confirmBy);
                    return moved(now, old, made.with(made.details().with(party)));
                });
    }

    private Outcome move(Actor actor, Instant now, Reservation old, SeatCommand.Reserve wanted, Optional<Proof> shown) {
        Reservation made = continued(library, actor, old, wanted.seat(), wanted.slot(), now);
        Party party = actor.staff()
                ? old.party()
                : library.parties.party(actor, now, wanted, old.party().confirmBy());
        Reservation there = made.with(made.details().with(party));
        if (old.status() != Status.CHECKED_IN) {
            return moved(now, old, there);
        }
        if (!actor.staff() && !NaiveParties.deadlines(party).isEmpty()) {
            return Refusal.RESERVATION_NEEDED.rejected();
        }
        boolean isSameBranch = library.branchOf(old.seat()).equals(library.branchOf(there.seat()));
        boolean isSameArea = library.areaOf(old.seat()).equals(library.areaOf(there.seat()));
        Optional<Proof> proof = old.details()
                .proof()
                .filter(had -> isSameBranch && library.proofs.accepts(there, had))
                .or(() -> library.proofs.proof(actor, now, there, shown));
        return (old.isAway() ? library.proofs.returnRefused(actor, now, old, shown) : Optional.<Outcome>empty())
                .or(() -> isSameArea ? Optional.empty() : library.proofs.refused(there, proof))
                .orElseGet(() -> moved(now, old, there.checkedInAt(now, proof)));
    }

    Outcome moved(Instant now, Reservation old, Reservation there) {
        library.periods.moveOn(NaiveStays.left(old, now), there.seat());
        library.waitlist.taken(List.of(library.add(there)), now);
        Slot freed = old.slot();
        if (!old.seat().equals(there.seat()) || !freed.overlaps(there.slot())) {
            library.waitlist.tellAWaiter(old, now);
            return new Outcome.Changed(there);
        }
        Stream.of(
                        new Slot(freed.start(), there.slot().start()),
                        new Slot(there.slot().end(), freed.end()))
                .filter(part -> part.start().isBefore(part.end()))
                .forEach(part -> library.waitlist.tellAWaiter(old.in(part), now));
        return new Outcome.Changed(there);
    }

    private Outcome open(
            Actor actor, Instant now, ReservationId id, Refusal otherwise, Function<Reservation, Outcome> change) {
        return library.own(
                actor,
                now,
                id,
                reservation -> reservation.status().isOpen()
                        ? change.apply(reservation)
                        : otherwise.rejected(reservation.status()));
    }

    /** Returns the remainder of a reservation, moved to another seat.  */
    static Reservation continued(NaiveLibrary library, Reservation old, SeatId seat, Instant now) {
        return continued(library, Library.STAFF, old, seat, NaiveClosing.rest(old, now), now);
    }

    private static Reservation continued(
            NaiveLibrary library, Actor actor, Reservation old, SeatId seat, Slot slot, Instant now) {
        Reservation made = library.made(new SeatCommand.Reserve(old.user(), seat, slot), now);
        var details = new ReservationDetails(
                library.isBelowLevelTwo() ? Optional.empty() : Optional.of(origin(old)),
                old.details().proof(),
                NaiveWay.changing(old).isUncounted(library.book.of(made)),
                Optional.empty(),
                Optional.empty(),
                old.party(),
                library.continuing(old, made, now).details().stay(),
                old.details().series(),
                NaiveClosing.staysInterrupted(old, slot, now),
                old.details().extensions(),
                made.details().noCheckIn(),
                Optional.empty(),
                old.details().roomAnswer());
        if (old.status() == Status.CHECKED_IN) {
            return made.with(details).checkedInAt(now);
        }
        if (old.slot().start().isAfter(now) || library.isAtLevelThree() && actor.staff()) {
            return made.with(details);
        }
        Instant latest = library.isAtLevelThree() ? NaiveLibrary.releasedAt(made) : Instant.MAX;
        return made.with(details)
                .withCheckInDeadline(Optional.of(NaiveDeadlines.min(NaiveLibrary.releasedAt(old), latest)));
    }

    /** Returns the original reservation of a chain of moves, or this reservation if it was never moved. */
    static ReservationDetails.Origin origin(Reservation reservation) {
        return reservation
                .details()
                .origin()
                .orElse(new ReservationDetails.Origin(reservation.id(), reservation.created()));
    }
}
