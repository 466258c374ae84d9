package dlsms.core.rules.context;

import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The changes of the current decision that aren't applied to the state yet. */
public final class PartialDecision {

    private final SortedSet<WaitlistId> handledEntries = new TreeSet<>();
    private final List<WaitlistEntry> entriesWithOffers = new ArrayList<>();
    private final List<Reservation> newReservations = new ArrayList<>();
    private final SortedSet<SeatId> reportedSeats = new TreeSet<>();
    private final SortedMap<UserId, User> users = new TreeMap<>();

    /**
     * Records that the waitlist entry has been processed, so that its user is not notified again and no seat is held.
     */
    public void markHandled(WaitlistEntry entry) {
        handledEntries.add(entry.id());
    }

    public void markNotified(WaitlistEntry entry) {
        markHandled(entry);
        entry.offer().ifPresent(any -> entriesWithOffers.add(entry));
    }

    /** Returns the user's waitlist entries that have an offer. */
    public Stream<WaitlistEntry> offersTo(LibraryState state, UserId user) {
        return Stream.concat(
                state.waitlistOf(user).stream().filter(entry -> entry.offer().isPresent() && !isHandled(entry)),
                entriesWithOffers.stream().filter(entry -> entry.user().equals(user)));
    }

    public boolean isHandled(WaitlistEntry entry) {
        return handledEntries.contains(entry.id());
    }

    /** Returns whether the seat is held for a waiting user during any part of the slot. */
    public boolean isHeld(LibraryState state, SeatId seat, Slot slot) {
        return entriesWithOffers.stream()
                        .flatMap(entry -> entry.offer().stream())
                        .anyMatch(offer -> offer.held()
                                && offer.seat().equals(seat)
                                && offer.slot().overlaps(slot))
                || state.heldOffers(seat, slot).anyMatch(entry -> !isHandled(entry));
    }

    public void addReservations(List<Reservation> reservations) {
        newReservations.addAll(reservations);
    }

    /** Returns the parts of the slot in which the seat has no new reservation. */
    public List<Slot> unreservedParts(SeatId seat, Slot slot) {
        return slot.withoutAll(newReservations.stream()
                .filter(each -> each.seat().equals(seat))
                .map(Reservation::slot)
                .toList());
    }

    /** Returns whether the seat has neither a new reservation nor an exclusive offer during the slot. */
    public boolean isUnclaimed(LibraryState state, SeatId seat, Slot slot) {
        return newReservations.stream()
                        .noneMatch(
                                each -> each.seat().equals(seat) && each.slot().overlaps(slot))
                && Stream.concat(entriesWithOffers.stream(), state.offersOf(seat).stream())
                        .flatMap(entry -> entry.offer().stream())
                        .noneMatch(offer -> !offer.isPassedOn()
                                && offer.seat().equals(seat)
                                && offer.slot().overlaps(slot));
    }

    public void markReported(SeatId seat) {
        reportedSeats.add(seat);
    }

    public boolean isReported(SeatId seat) {
        return reportedSeats.contains(seat);
    }

    public void putUser(User user) {
        users.put(user.id(), user);
    }

    public Optional<User> user(LibraryState state, UserId id) {
        return Optional.ofNullable(users.get(id)).or(() -> state.user(id));
    }
}
