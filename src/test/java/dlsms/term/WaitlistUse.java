package dlsms.term;

import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** How a student joins and leaves the waitlist, and takes, puts off or ignores its offers. */
final class WaitlistUse {

    private static final Duration STAY_MIN = Duration.ofMinutes(15);

    private final UserView pages;
    private final Person person;
    private final SimulatedService service;
    private final Consumer<Reservation> onTaken;
    private final Deque<PersonalNotice> postponedOffers = new ArrayDeque<>();

    /** @param onTaken gets the reservation that an accepted offer has given */
    WaitlistUse(UserView pages, Consumer<Reservation> onTaken) {
        this.onTaken = onTaken;
        this.pages = pages;
        this.person = pages.person();
        this.service = pages.service();
    }

    void act(SeededRandom dice) {
        if (!postponedOffers.isEmpty() && dice.chance(12)) {
            PersonalNotice offer = postponedOffers.remove();
            entryOf(offer).ifPresent(entry -> take(entry, offer.seat().orElseThrow()));
        }
    }

    /** Waits for a desk, an area or the branch: mostly for the period, or else for its start or for any time. */
    void join(Slot period, SeededRandom dice) {
        join(pages.usableSeats(), period, 40, dice);
    }

    /** Like {@link #join}, but mostly for a desk that somebody else has then, if there is one. */
    void joinForTakenDesk(Slot period, SeededRandom dice) {
        List<Seat> taken = pages.usableSeats().stream()
                .filter(seat -> !pages.isFree(seat.id(), period))
                .toList();
        join(taken.isEmpty() ? pages.usableSeats() : taken, period, 70, dice);
    }

    private void join(List<Seat> seats, Slot period, double namingChance, SeededRandom dice) {
        dice.anyOf(seats).filter(seat -> !seat.isRoom()).ifPresent(desk -> {
            boolean namesDesk = !person.needs().isEmpty() || dice.chance(namingChance);
            boolean namesPeriod = dice.chance(70);
            var join = new LibraryCommand.JoinWaitlist(
                    person.id(),
                    namesDesk ? Optional.of(desk.id()) : Optional.empty(),
                    person.branch(),
                    namesPeriod || dice.chance(50) ? Optional.of(period.start()) : Optional.empty(),
                    namesPeriod ? Optional.of(period.end()) : Optional.empty(),
                    namesDesk || dice.chance(60) ? "" : desk.area());
            boolean usesOriginalApi = !namesPeriod && join.area().isEmpty() && dice.chance(25);
            send(usesOriginalApi ? join : join.keepingPosition());
        });
    }

    /** Removes many of the entries that are no longer of use, and a few of the others. */
    void tidyUp(SeededRandom dice) {
        for (WaitlistEntry entry : pages.waitlistEntries()) {
            if (dice.chance(entry.end().filter(service.now()::isBefore).isPresent() ? 4 : 40)) {
                send(new LibraryCommand.LeaveWaitlist(entry.id()));
            }
        }
    }

    void answer(PersonalNotice offer, SeededRandom dice) {
        entryOf(offer).ifPresent(entry -> {
            if (dice.chance(person.kind() == Person.Kind.FORGETFUL ? 30 : 65)) {
                take(entry, offer.seat().orElseThrow());
            } else if (dice.chance(35)) {
                postponedOffers.add(offer);
            } else if (dice.chance(20)) {
                send(new LibraryCommand.LeaveWaitlist(entry.id()));
            }
        });
    }

    private Optional<WaitlistEntry> entryOf(PersonalNotice offer) {
        return pages.waitlistEntries().stream()
                .filter(entry -> offer.since().equals(Optional.of(entry.created())))
                .max(Comparator.comparing(entry -> entry.notified().orElse(Instant.EPOCH)));
    }

    /** Takes the seat, and gives up the one that the student has for that time, unless the system has moved it. */
    private void take(WaitlistEntry entry, SeatId seat) {
        Slot slot = entry.requestedPeriod()
                .orElseGet(() -> periodToAskFor(entry))
                .from(service.now().plusSeconds(1))
                .from(entry.offer().map(offer -> offer.slot().start()).orElse(Instant.EPOCH));
        List<Reservation> replaced = pages.agenda().stream()
                .filter(each -> each.slot().overlaps(slot))
                .toList();
        if (slot.length().compareTo(STAY_MIN) < 0 || !replaced.stream().allMatch(this::canGiveUp)) {
            return;
        }
        PartyRequest party = person.kind() == Person.Kind.HOST ? person.party() : PartyRequest.ALONE;
        if (!(send(new LibraryCommand.Reserve(person.id(), seat, slot, false, party)) instanceof Outcome.Rejected)) {
            pages.agenda().stream()
                    .filter(each -> each.seat().equals(seat) && each.slot().overlaps(slot))
                    .forEach(onTaken);
            replaced.forEach(old -> pages.current(old)
                    .ifPresent(open -> send(
                            open.checkedIn().isPresent()
                                    ? new LibraryCommand.End(open.id())
                                    : new LibraryCommand.Cancel(open.id()))));
        }
    }

    /** Returns up to two hours from the desired moment, within the offer. */
    private Slot periodToAskFor(WaitlistEntry entry) {
        Optional<Slot> offered = entry.offer().map(Offer::slot);
        Instant start = entry.desired()
                .or(() -> offered.map(Slot::start))
                .filter(service.now()::isBefore)
                .orElse(service.now());
        var wanted = new Slot(start, start.plus(Duration.ofHours(2)));
        return offered.filter(wanted::overlaps).map(wanted::intersection).orElse(wanted);
    }

    private boolean canGiveUp(Reservation own) {
        return !pages.seat(own.seat()).isRoom()
                && own.user().equals(person.id())
                && (own.checkedIn().isPresent()
                        || own.slot().start().isAfter(service.now().plus(SimulatedTerm.STEP)));
    }

    private Outcome send(LibraryCommand command) {
        return service.send(person.actor(), command);
    }
}
