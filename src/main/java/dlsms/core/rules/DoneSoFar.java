package dlsms.core.rules;

import dlsms.core.seat.Reservation;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The changes of the current decision that aren't applied to the state yet. */
final class DoneSoFar {

    private final SortedSet<WaitlistId> hadTheirTurn = new TreeSet<>();
    private final List<WaitlistEntry> offered = new ArrayList<>();
    private final List<Reservation> made = new ArrayList<>();
    private final SortedSet<SeatId> reported = new TreeSet<>();
    private final SortedMap<UserId, User> users = new TreeMap<>();

    /** Records that the waitlist entry has had its turn, so that its user is not notified again and no seat is held. */
    void hadTurn(WaitlistEntry entry) {
        hadTheirTurn.add(entry.id());
    }

    void told(WaitlistEntry entry) {
        hadTurn(entry);
        entry.offer().ifPresent(any -> offered.add(entry));
    }

    /** Returns the user's waitlist entries that have an offer. */
    Stream<WaitlistEntry> offersTo(SeatState state, UserId user) {
        return Stream.concat(
                state.waitlistOf(user).stream().filter(entry -> entry.offer().isPresent() && !hasHadTurn(entry)),
                offered.stream().filter(entry -> entry.user().equals(user)));
    }

    boolean hasHadTurn(WaitlistEntry entry) {
        return hadTheirTurn.contains(entry.id());
    }

    /** Returns whether the seat is held for a waiting user during any part of the slot. */
    boolean isHeld(SeatState state, SeatId seat, Slot slot) {
        return offered.stream()
                        .flatMap(entry -> entry.offer().stream())
                        .anyMatch(offer -> offer.held()
                                && offer.seat().equals(seat)
                                && offer.slot().overlaps(slot))
                || state.heldOffers(seat, slot).anyMatch(entry -> !hasHadTurn(entry));
    }

    void reserved(List<Reservation> reservations) {
        made.addAll(reservations);
    }

    /** Returns whether the seat has neither a new reservation nor an offer during the slot. */
    boolean isUnclaimed(SeatState state, SeatId seat, Slot slot) {
        return made.stream()
                        .noneMatch(
                                each -> each.seat().equals(seat) && each.slot().overlaps(slot))
                && Stream.concat(offered.stream(), state.offersOf(seat).stream())
                        .flatMap(entry -> entry.offer().stream())
                        .noneMatch(offer ->
                                offer.seat().equals(seat) && offer.slot().overlaps(slot));
    }

    void reported(SeatId seat) {
        reported.add(seat);
    }

    boolean isReported(SeatId seat) {
        return reported.contains(seat);
    }

    void changed(User user) {
        users.put(user.id(), user);
    }

    Optional<User> user(SeatState state, UserId id) {
        return Optional.ofNullable(users.get(id)).or(() -> state.user(id));
    }
}
