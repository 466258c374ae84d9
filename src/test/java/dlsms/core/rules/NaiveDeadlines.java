package dlsms.core.rules;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Party;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Reservation.Status;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.Proof;
import dlsms.core.seat.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Outages, postponed deadlines and automatic check-ins in the {@link NaiveLibrary} model, from level 3 on. */
final class NaiveDeadlines {

    private static final Duration GRACE = Duration.ofMinutes(15);

    private final NaiveLibrary library;
    private Optional<Instant> outageEnd = Optional.empty();

    NaiveDeadlines(NaiveLibrary library) {
        this.library = library;
    }

    void outageEnded(Instant now) {
        if (library.isAtLevelThree()) {
            outageEnd = Optional.of(now);
        }
    }

    Outcome timeSetBack(Outcome outcome, Instant to) {
        if (outcome instanceof Outcome.Done) {
            outageEnd = outageEnd.map(end -> min(end, to));
        }
        return outcome;
    }

    private Stream<Instant> outagesAfter(Instant moment) {
        return outageEnd.stream().filter(moment::isBefore);
    }

    /** Returns when the user entered the building, if that checks the reservation in at its start. */
    Optional<Instant> entered(Reservation reservation) {
        if (!library.isAtLevelThree()
                || reservation.status() != Status.CONFIRMED
                || NaiveParties.isPending(reservation)) {
            return Optional.empty();
        }
        return library.user(reservation.user())
                .flatMap(user -> user.standing().history().passage())
                .filter(passage -> passage.entered() && passage.branch().equals(library.branchOf(reservation.seat())))
                .map(Passage::time)
                .filter(time -> time.isBefore(reservation.slot().end())
                        && time.plus(Duration.ofHours(12)).isAfter(begin(reservation)));
    }

    Optional<Reservation> checkedIn(Reservation reservation, Instant moment, Instant now) {
        return entered(reservation)
                .filter(any -> !moment.isBefore(reservation.slot().start()))
                .map(time -> min(now, max(time, begin(reservation))))
                .map(since -> library.replace(reservation.checkedInAt(since, Optional.of(Proof.GATE))));
    }

    boolean needsNoCheckIn(Reservation reservation) {
        return reservation.status() == Status.CONFIRMED
                && !NaiveParties.isPending(reservation)
                && (reservation.details().noCheckIn()
                        || library.book.of(reservation).isOn(BookingRule.NO_CHECK_IN));
    }

    Optional<Reservation> started(Reservation reservation, Instant now) {
        return Optional.of(reservation)
                .filter(each ->
                        needsNoCheckIn(each) && !now.isBefore(each.slot().start()))
                .map(each -> library.replace(
                        each.with(each.details().withNoCheckIn(true)).checkedInAt(min(now, begin(each)))));
    }

    Reservation extended(Reservation reservation, Instant now) {
        if (!library.isAtLevelThree()) {
            return reservation;
        }
        if (reservation.isAway()) {
            return postponed(
                    reservation,
                    outagesAfter(Instant.MIN)
                            .map(end -> min(
                                    end.plus(GRACE),
                                    end.plus(library.times
                                            .awayTime(reservation, end)
                                            .orElse(GRACE)))));
        }
        if (reservation.status() != Status.CONFIRMED) {
            return reservation;
        }
        Party old = reservation.party();
        UnaryOperator<Instant> later = deadline ->
                outagesAfter(reservation.created()).map(end -> end.plus(GRACE)).reduce(deadline, NaiveDeadlines::max);
        var party = new Party(
                old.people(),
                old.guests(),
                old.confirmationsNeeded(),
                old.confirmBy().map(later),
                old.approveBy().map(later),
                old.approved());
        Reservation extended = reservation.with(reservation.details().with(party));
        return now.isBefore(reservation.slot().start())
                ? extended
                : postponed(
                        extended,
                        Stream.concat(
                                windowEnds(reservation),
                                party
                                        .approveBy()
                                        .filter(any -> reservation
                                                .details()
                                                .stay()
                                                .start()
                                                .isEmpty())
                                        .stream()));
    }

    boolean wasCutShort(Reservation reservation) {
        Stream<Instant> extended = Stream.of(NaiveLibrary.releasedAt(reservation))
                .filter(begin(reservation).plus(window(reservation))::isBefore);
        return library.isAtLevelThree()
                && Stream.concat(windowEnds(reservation), extended)
                        .anyMatch(reservation.slot().end()::isBefore);
    }

    /** Returns the new end of an expired offer that was open during an outage. */
    Optional<Instant> offerEnd(WaitlistEntry entry, Instant now) {
        return outagesAfter(entry.notified().orElseThrow())
                .map(end ->
                        min(end.plus(GRACE), entry.offer().orElseThrow().slot().end()))
                .filter(now::isBefore)
                .findFirst();
    }

    Reservation approved(Reservation reservation, Instant now) {
        return library.isAtLevelThree() && now.isAfter(NaiveLibrary.stayStart(reservation))
                ? reservation.withCheckInDeadline(Optional.of(now.plus(window(reservation))))
                : reservation;
    }

    Reservation confirmed(Reservation reservation, Instant now) {
        Duration window = window(reservation);
        Instant begin = max(
                NaiveLibrary.stayStart(reservation),
                NaiveChanges.origin(reservation).created());
        Instant deadline = min(now.plus(window), begin.plus(window.multipliedBy(2)));
        return library.isAtLevelThree()
                        && now.isAfter(NaiveLibrary.stayStart(reservation))
                        && deadline.isAfter(NaiveLibrary.releasedAt(reservation))
                ? reservation.withCheckInDeadline(Optional.of(deadline))
                : reservation;
    }

    private Stream<Instant> windowEnds(Reservation reservation) {
        Instant end = reservation.slot().end();
        Stream<Instant> openings = library
                .hours
                .closes(
                        reservation.seat(),
                        new Slot(begin(reservation), min(NaiveLibrary.releasedAt(reservation), end)))
                .map(closes ->
                        library.hours.opensAfter(reservation.seat(), closes).orElse(end))
                .stream();
        return Stream.concat(openings, outagesAfter(begin(reservation))).map(from -> from.plus(window(reservation)));
    }

    private Duration window(Reservation reservation) {
        int minutes = library.book.of(reservation).number(BookingRule.CHECK_IN_LATE_MINUTES);
        return minutes == 0 ? GRACE : Duration.ofMinutes(minutes);
    }

    private static Reservation postponed(Reservation reservation, Stream<Instant> candidates) {
        return candidates
                .map(each -> min(each, reservation.slot().end()))
                .filter(NaiveLibrary.releasedAt(reservation)::isBefore)
                .max(Comparator.naturalOrder())
                .map(deadline -> reservation.withCheckInDeadline(Optional.of(deadline)))
                .orElse(reservation);
    }

    private static Instant begin(Reservation reservation) {
        return max(reservation.slot().start(), reservation.created());
    }

    static Instant min(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static Instant max(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
