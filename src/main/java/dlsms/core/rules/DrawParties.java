package dlsms.core.rules;

import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.state.SeatState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Groups the entries of a draw that have people in common. They share one lot, so that a party has one chance however
 * many of its members enter. Sharing a lot doesn't change an entry's own chance, so nobody can harm others by naming
 * them as guests.
 */
final class DrawParties {

    /** For each user, another member of the group with a lower number. */
    private final Map<Integer, Integer> lower = new TreeMap<>();

    DrawParties(List<DrawEntry> entries) {
        for (DrawEntry entry : entries) {
            for (Guest guest : entry.wish().party().guests()) {
                int one = lowest(entry.user().value());
                int other = lowest(guest.user().value());
                if (one != other) {
                    lower.put(Math.max(one, other), Math.min(one, other));
                }
            }
        }
    }

    /** Returns the number of the entry's lot. */
    int lotOf(DrawEntry entry) {
        return lowest(entry.user().value());
    }

    private int lowest(int user) {
        int lowest = user;
        while (lower.containsKey(lowest)) {
            lowest = lower.get(lowest);
        }
        for (int member = user; member != lowest; ) {
            member = lower.put(member, lowest);
        }
        return lowest;
    }

    /** Returns a room that one of the wish's guests has at that time, and to which they have invited its user. */
    static Optional<Reservation> room(SeatState state, SeatWish wish) {
        List<Guest> guests = wish.party().guests();
        if (guests.isEmpty()) {
            return Optional.empty();
        }
        return state.parties().invitationsOf(wish.user()).stream()
                .filter(room -> room.slot().overlaps(wish.slot())
                        && !room.party().guest(wish.user()).orElseThrow().hasDeclined()
                        && guests.stream().anyMatch(guest -> guest.user().equals(room.user())))
                .findFirst();
    }
}
