package dlsms.core.rules;

import dlsms.core.seat.AccountStanding;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.ReservationDetails;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Stay;
import dlsms.core.seat.User;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Check-ins at screens and gates in the {@link NaiveLibrary} model. */
final class NaiveArrivals {

    private final NaiveLibrary library;

    /**
     * A scan or gate passage.
     *
     * @param known the user's reservations in that branch or area, before the command
     */
    private record Arrival(Proof proof, Instant time, Instant now, List<Reservation> known) {}

    NaiveArrivals(NaiveLibrary library) {
        this.library = library;
    }

    Outcome decide(Actor actor, Instant now, PresenceCommand command) {
        Outcome notAllowed = Refusal.NOT_ALLOWED.rejected();
        return switch (command) {
            case PresenceCommand.Arrive scan -> actor.mayActFor(scan.user()) ? arrive(actor, now, scan) : notAllowed;
            case PresenceCommand.PassGate pass -> actor.staff() ? pass(now, pass) : notAllowed;
            case PresenceCommand.ReportEmpty report -> library.proofs.report(actor, now, report);
            case PresenceCommand.SeeScreen(Scope at) -> actor.staff() ? library.places.resume(at, now) : notAllowed;
            case PresenceCommand.SuspendPresence(Scope at) ->
                actor.staff() ? library.places.suspend(at, now) : notAllowed;
        };
    }

    private Outcome arrive(Actor actor, Instant now, PresenceCommand.Arrive command) {
        List<Reservation> own = known(command.user(), command.place(), command.recent());
        List<Reservation> known = library.kept().stream()
                .filter(each -> own.contains(each)
                        || each.status().isOpen()
                                && library.parties.mayCheckIn(command.user(), each)
                                && NaivePlaces.isIn(library.areaOf(each.seat()), command.place()))
                .toList();
        List<User> users = List.copyOf(library.users);
        List<Reservation> before = List.copyOf(library.reservations);
        List<Reservation> changed = arrived(new Arrival(Proof.CODE, earlier(command.time(), now), now, known));
        List<Reservation> there = Stream.concat(known.stream(), changed.stream())
                .filter(each -> NaiveProofs.isThere(each, now))
                .sorted(Comparator.comparing(Reservation::id))
                .toList();
        boolean isForgiven = !users.equals(library.users) || !before.equals(library.reservations);
        if (!there.isEmpty() || isForgiven) {
            return new Outcome.ReservedSeveral(there);
        }
        return known.stream()
                .filter(each ->
                        each.status().isOpen() && now.isBefore(each.slot().end()))
                .min(Comparator.comparing(each -> each.slot().start()))
                .flatMap(next -> whyNot(actor, now, next))
                .orElse(Refusal.NOTHING_DUE.rejected());
    }

    private Optional<Outcome> whyNot(Actor actor, Instant now, Reservation next) {
        Instant from = library.rules.checkInFrom(next);
        return NaiveParties.pending(actor, next)
                .or(() -> library.proofs.refused(next, Optional.of(Proof.CODE)))
                .or(() -> now.isBefore(from)
                        ? Optional.of(Refusal.TOO_EARLY_TO_CHECK_IN.rejected().from(from))
                        : Optional.empty());
    }

    private Outcome pass(Instant now, PresenceCommand.PassGate command) {
        Optional<User> user = library.user(command.user());
        if (user.isEmpty()) {
            return Refusal.USER_UNKNOWN.rejected();
        }
        Passage passage = command.passage();
        AccountStanding standing = user.get().standing();
        Comparator<Passage> order = Comparator.comparing(Passage::time).thenComparing(Passage::number);
        if (standing.history().passage().stream().anyMatch(last -> order.compare(passage, last) <= 0)) {
            return new Outcome.Done();
        }
        List.copyOf(library.reservations).stream()
                .filter(each -> each.user().equals(command.user()))
                .forEach(each -> library.deadlines.checkedIn(each, earlier(passage.time(), now), now));
        library.replace(user.get().with(standing.with(standing.history().with(passage))));
        List<Reservation> known = known(command.user(), new Scope(passage.branch(), ""), command.recent());
        var arrival = new Arrival(Proof.GATE, earlier(passage.time(), now), now, known);
        return new Outcome.ReservedSeveral(passage.entered() ? arrived(arrival) : left(arrival));
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /**
     * Returns the user's reservations in a branch or area. No-shows and cancellations count only if in {@code recent}.
     */
    private List<Reservation> known(UserId user, Scope place, List<ReservationId> recent) {
        return library.kept().stream()
                .filter(each -> each.user().equals(user) && NaivePlaces.isIn(library.areaOf(each.seat()), place))
                .filter(each -> each.status().blocks() || recent.contains(each.id()))
                .toList();
    }

    /** Applies an arrival, and returns the changed reservations followed by the newly created ones. */
    private List<Reservation> arrived(Arrival arrival) {
        var changed = new ArrayList<Reservation>();
        Instant time = arrival.time();
        List<Reservation> proven = arrival.known().stream()
                .filter(each -> library.proofs.accepts(each, arrival.proof()))
                .toList();
        for (Reservation each : proven) {
            if (each.status() == Status.CONFIRMED && !NaiveParties.isPending(each) && isInTime(arrival, each)) {
                changed.add(library.replace(each.checkedInAt(time, Optional.of(arrival.proof()))));
            } else if (each.isAway() && isBackInTime(arrival, each)) {
                changed.add(library.proofs.cameBack(each));
            } else if (wasThere(arrival, each)) {
                library.noShows.forgive(each);
                if (library.isAtLevelThree() && each.status() == Status.NO_SHOW) {
                    library.replace(each.with(Status.CANCELLED));
                    library.charges.refund(each);
                }
            }
        }
        for (Reservation each : proven) {
            if (each.status() == Status.NO_SHOW && isOwed(arrival, each)) {
                giveAgain(arrival, each).ifPresent(changed::add);
            }
        }
        return changed;
    }

    /** Returns whether a released seat is given back, provided that it is still free. */
    private boolean isOwed(Arrival arrival, Reservation missed) {
        if (!library.isAtLevelThree()) {
            return isInTime(arrival, missed);
        }
        Instant now = arrival.now();
        if (!wasThere(arrival, missed) || !now.isBefore(missed.slot().end())) {
            return false;
        }
        var rest = new SeatCommand.Reserve(missed.user(), missed.seat(), NaiveClosing.rest(missed, now));
        var user = new Actor(
                missed.user(), library.user(missed.user()).orElseThrow().role(), "");
        return user.staff()
                || library.rules
                        .hasSeatThen(now, library.book.of(rest), rest, library.reservations)
                        .or(() -> library.rules.tooMany(now, rest, library.reservations))
                        .or(() -> library.rules.tooClose(now, rest, library.reservations, NaiveWay.RESERVES))
                        .or(() -> library.hours.refused(user, now, rest, library.reservations, NaiveWay.RESTORES))
                        .isEmpty();
    }

    static boolean isByGate(Reservation reservation) {
        return reservation.details().proof().equals(Optional.of(Proof.GATE));
    }

    /** Returns the time from which scans and passages concern a checked-in reservation. */
    private Instant presentSince(Arrival arrival, Reservation there) {
        return library.isAtLevelThree() && arrival.proof() == Proof.GATE && isByGate(there)
                ? Instant.MIN
                : there.checkedIn().orElseThrow();
    }

    private boolean isInTime(Arrival arrival, Reservation due) {
        return !arrival.time().isBefore(due.created())
                && !arrival.time().isBefore(library.rules.checkInFrom(due))
                && arrival.time().isBefore(NaiveLibrary.releasedAt(library.deadlines.extended(due, arrival.now())))
                && arrival.now().isBefore(due.slot().end());
    }

    private boolean isBackInTime(Arrival arrival, Reservation away) {
        Instant since = NaiveProofs.openReport(away).orElse(presentSince(arrival, away));
        return !arrival.time().isBefore(since)
                && arrival.time().isBefore(NaiveLibrary.releasedAt(library.deadlines.extended(away, arrival.now())))
                && arrival.now().isBefore(away.slot().end());
    }

    /** Returns whether the user arrived before losing the seat. Entering through a gate counts for twelve hours. */
    private boolean wasThere(Arrival arrival, Reservation over) {
        Instant time = arrival.time();
        if (over.status() == Status.COMPLETED) {
            return time.isAfter(over.checkedIn().orElse(Instant.MIN))
                    && time.isBefore(over.slot().end());
        }
        Instant first = over.slot().start().minus(Duration.ofHours(arrival.proof() == Proof.GATE ? 12 : 0));
        return over.status() == Status.NO_SHOW
                && (isInTime(arrival, over) || !time.isBefore(first) && time.isBefore(NaiveLibrary.releasedAt(over)));
    }

    private Optional<Reservation> giveAgain(Arrival arrival, Reservation missed) {
        Instant now = arrival.now();
        Slot rest = NaiveClosing.rest(missed, now);
        boolean isOffered = library.waitlist.entries.stream()
                .flatMap(each -> each.offer().stream())
                .anyMatch(offer ->
                        offer.seat().equals(missed.seat()) && offer.slot().overlaps(rest));
        boolean hadItAgain = arrival.known().stream()
                .anyMatch(each -> each.number() > missed.number()
                        && NaiveChanges.origin(each).equals(NaiveChanges.origin(missed)));
        boolean hasAnother = library.reservations.subList(0, library.madeBefore).stream()
                .filter(each ->
                        each.user().equals(missed.user()) && each.status().isOpen())
                .anyMatch(each -> each.slot().overlaps(rest) && each.created().isAfter(arrival.time()));
        if (isOffered
                || library.user(missed.user()).orElseThrow().standing().blocked()
                || hadItAgain
                || hasAnother
                || library.parties
                        .busyGuest(Actor.of(library.user(missed.user()).orElseThrow()), now, missed.in(rest))
                        .isPresent()
                || NaiveClosing.isClosed(library.seat(missed.seat()).orElseThrow(), rest)
                || !library.isFree(missed.seat(), rest)
                || library.full(now).isPresent()) {
            return Optional.empty();
        }
        var details = new ReservationDetails(
                Optional.of(NaiveChanges.origin(missed)),
                Optional.of(arrival.proof()),
                false,
                Optional.empty(),
                Optional.empty(),
                missed.party(),
                Stay.WHOLE,
                missed.details().series(),
                false,
                missed.details().extensions(),
                library.book.of(missed.seat(), missed.user(), rest.start()).isOn(BookingRule.NO_CHECK_IN),
                Optional.empty(),
                missed.details().roomAnswer());
        Reservation made = library.made(new SeatCommand.Reserve(missed.user(), missed.seat(), rest), now);
        if (library.isAtLevelThree()) {
            library.replace(library.continued(missed.with(Status.CANCELLED)));
        }
        return Optional.of(
                library.add(library.continuing(missed, made.checkedInAt(now).with(details), now)));
    }

    /**
     * Starts a break when the user leaves through a gate. If reported late, at least five minutes of the break remain.
     */
    private List<Reservation> left(Arrival passage) {
        var changed = new ArrayList<Reservation>();
        Instant time = passage.time();
        Instant soon = passage.now().plus(Duration.ofMinutes(5));
        for (Reservation each : passage.known()) {
            boolean neverCame = library.isAtLevelThree()
                    && isByGate(each)
                    && time.isBefore(NaiveLibrary.stayStart(each))
                    && !passage.now().isBefore(each.slot().start());
            Optional<Instant> back = library.times
                    .awayTime(each, time)
                    .map(time::plus)
                    .or(() -> Optional.of(time).filter(any -> neverCame))
                    .or(() -> Optional.of(time.plusSeconds(15 * 60))
                            .filter(any -> library.book.of(each).isOn(BookingRule.LEAVING_COUNTS)));
            if (NaiveProofs.isThere(each, passage.now())
                    && !time.isBefore(presentSince(passage, each))
                    && back.isPresent()) {
                boolean isLate = time.isBefore(passage.now()) && back.get().isBefore(soon);
                changed.add(library.replace(each.withCheckInDeadline(isLate ? Optional.of(soon) : back)));
            }
        }
        return changed;
    }
}
