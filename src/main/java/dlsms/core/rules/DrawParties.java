package dlsms.core.rules;

import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.Guest;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Groups the entries of a draw that have people in common. They share one lot, so that a party has one chance however
 * many of its members enter. Sharing a lot doesn't change an entry's own chance, so nobody can harm others by naming
 * them as guests.
 */
final class DrawParties {

    /** Limits the search for a cycle, so that a long chain of entries can't delay the draw. */
    private static final int CIRCLE_MAX = 50;

    /** The wishes with guests, by user. */
    private final Map<UserId, List<SeatWish>> wishes = new TreeMap<>();

    /** For each user, another member of the group with a lower number. */
    private final Map<Integer, Integer> lower = new TreeMap<>();

    DrawParties(List<DrawEntry> entries) {
        for (DrawEntry entry : entries) {
            if (!entry.wish().party().guests().isEmpty()) {
                wishes.computeIfAbsent(entry.user(), user -> new ArrayList<>()).add(entry.wish());
            }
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

    /**
     * Returns a room for the wish's time whose host is in one cycle with its user: each names the other as a guest,
     * directly or through others.
     */
    Optional<Reservation> room(SeatState state, SeatWish wish) {
        if (wish.party().guests().isEmpty()) {
            return Optional.empty();
        }
        return named(users(wish.party().guests()), wish.slot()).stream()
                .filter(host -> !host.equals(wish.user()))
                .flatMap(host -> state.reservationsOf(host).stream())
                .filter(room -> room.status().isOpen() && room.slot().overlaps(wish.slot()))
                .filter(room -> room.party()
                        .guest(wish.user())
                        .filter(Guest::hasDeclined)
                        .isEmpty())
                .filter(room -> named(users(room.party().guests()), wish.slot()).contains(wish.user()))
                .findFirst();
    }

    /** Returns the guests, and everybody whom they name for that time, directly or through others. */
    private SortedSet<UserId> named(List<UserId> guests, Slot slot) {
        var found = new TreeSet<>(guests);
        var unvisited = new ArrayDeque<>(guests);
        while (!unvisited.isEmpty() && found.size() < CIRCLE_MAX) {
            wishes.getOrDefault(unvisited.remove(), List.of()).stream()
                    .filter(wish -> wish.slot().overlaps(slot))
                    .flatMap(wish -> users(wish.party().guests()).stream())
                    .filter(found::add)
                    .forEach(unvisited::add);
        }
        return found;
    }

    private static List<UserId> users(List<Guest> guests) {
        return guests.stream()
                .filter(guest -> !guest.hasDeclined())
                .map(Guest::user)
                .toList();
    }
}
