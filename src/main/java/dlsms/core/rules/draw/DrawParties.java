package dlsms.core.rules.draw;

import dlsms.core.model.DrawEntry;
import dlsms.core.model.Guest;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Groups the entries of a draw that have people in common. All entries of a group share one random rank, so a party
 * cannot improve its odds by entering several times. A shared rank is as likely to be good as an entry's own rank would
 * be, so nobody can lower other users' odds by naming them as guests.
 *
 * <p>Guests haven't agreed to be named, so being named must not cost them their chance. But a party gets only one
 * chance.
 */
public final class DrawParties {

    /**
     * The number of users at which {@link #transitiveGuests} stops searching, so that a long chain of entries can't
     * delay the draw.
     */
    private static final int TRANSITIVE_GUESTS_MAX = 50;

    /** The criteria of the entries that have guests, by user. */
    private final Map<UserId, List<SeatCriteria>> criteriaByUser = new TreeMap<>();

    /** The union-find forest: maps each user to a member of the same group with a lower number. */
    private final Map<Integer, Integer> parents = new TreeMap<>();

    public DrawParties(List<DrawEntry> entries) {
        for (DrawEntry entry : entries) {
            if (!entry.criteria().party().guests().isEmpty()) {
                criteriaByUser
                        .computeIfAbsent(entry.user(), user -> new ArrayList<>())
                        .add(entry.criteria());
            }
            for (Guest guest : entry.criteria().party().guests()) {
                int hostRoot = findRoot(entry.user().value());
                int guestRoot = findRoot(guest.user().value());
                if (hostRoot != guestRoot) {
                    parents.put(Math.max(hostRoot, guestRoot), Math.min(hostRoot, guestRoot));
                }
            }
        }
    }

    /** Returns the ID of the entry's group. */
    public int groupOf(DrawEntry entry) {
        return findRoot(entry.user().value());
    }

    private int findRoot(int user) {
        int root = user;
        while (parents.containsKey(root)) {
            root = parents.get(root);
        }
        for (int member = user; member != root; ) {
            member = parents.put(member, root);
        }
        return root;
    }

    /**
     * Finds a room that the user's party already has at the requested time. The user and the room's host count as one
     * party only if each lists the other as a guest, either directly or through a chain of other guests' entries.
     *
     * <p>The entries of earlier batches are no longer known. In a draw with more than {@link
     * DailyDraw#BATCH_ENTRIES_MAX} entries, the two may therefore have to name each other directly.
     */
    Optional<Reservation> findSharedRoom(LibraryState state, SeatCriteria criteria) {
        if (criteria.party().guests().isEmpty()) {
            return Optional.empty();
        }
        return transitiveGuests(guestIds(criteria.party().guests()), criteria.slot()).stream()
                .filter(host -> !host.equals(criteria.user()))
                .flatMap(host -> state.reservationsOf(host).stream())
                .filter(room -> room.status().isOpen() && room.slot().overlaps(criteria.slot()))
                .filter(room -> room.party()
                        .findGuest(criteria.user())
                        .filter(Guest::hasDeclined)
                        .isEmpty())
                .filter(room -> transitiveGuests(guestIds(room.party().guests()), criteria.slot())
                        .contains(criteria.user()))
                .findFirst();
    }

    /**
     * Returns the given guests, the guests that they list in their own entries for an overlapping slot, and so on
     * transitively.
     */
    private SortedSet<UserId> transitiveGuests(List<UserId> guests, Slot slot) {
        var reachableGuests = new TreeSet<>(guests);
        var unvisited = new ArrayDeque<>(guests);
        while (!unvisited.isEmpty() && reachableGuests.size() < TRANSITIVE_GUESTS_MAX) {
            criteriaByUser.getOrDefault(unvisited.remove(), List.of()).stream()
                    .filter(criteria -> criteria.slot().overlaps(slot))
                    .flatMap(criteria -> guestIds(criteria.party().guests()).stream())
                    .filter(reachableGuests::add)
                    .forEach(unvisited::add);
        }
        return reachableGuests;
    }

    private static List<UserId> guestIds(List<Guest> guests) {
        return guests.stream()
                .filter(guest -> !guest.hasDeclined())
                .map(Guest::user)
                .toList();
    }
}
