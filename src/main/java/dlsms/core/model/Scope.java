package dlsms.core.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * The seats and users to which a setting applies.
 *
 * @param branch a branch, or empty for the whole library
 * @param area an area, or empty for the whole branch
 * @param groups empty for everybody. A setting is for at most one group, but a user's rules are looked up for several
 */
public record Scope(String branch, String area, Groups groups) implements Comparable<Scope> {

    public static final Scope ALL = new Scope("", "");

    /** Creates a scope that applies to all users. */
    public Scope(String branch, String area) {
        this(branch, area, Groups.NONE);
    }

    public Scope(String branch, String area, String group) {
        this(branch, area, new Groups(group));
    }

    /** Returns the scope of the seat's area. */
    public static Scope of(Seat seat) {
        return new Scope(seat.branch(), seat.area());
    }

    /** Returns a copy of this scope restricted to a user group. */
    public Scope of(String userGroup) {
        return new Scope(branch, area, userGroup);
    }

    /** Returns the group, or the first of several. It is empty for everybody. */
    public String group() {
        return groups.first();
    }

    /**
     * Returns this scope followed by its enclosing scopes, in order of precedence: all places for the first group, then
     * for each further group, and then for everybody.
     */
    public List<Scope> selfAndEnclosingScopes() {
        List<Scope> places = branch.isEmpty()
                ? List.of(ALL)
                : area.isEmpty() ? List.of(new Scope(branch, ""), ALL) : List.of(of(""), new Scope(branch, ""), ALL);
        if (groups.isEmpty()) {
            return places;
        }
        Stream<Scope> forGroups =
                groups.names().stream().flatMap(group -> places.stream().map(place -> place.of(group)));
        return Stream.concat(forGroups, places.stream()).toList();
    }

    /** Returns whether the seat is in this scope. */
    public boolean contains(Seat seat) {
        return encloses(of(seat));
    }

    /** Returns whether this scope contains all seats of the other scope. */
    public boolean encloses(Scope other) {
        return (branch.isEmpty() || branch.equals(other.branch)) && (area.isEmpty() || area.equals(other.area));
    }

    /** Returns whether the other scope is a smaller place inside this one. */
    public boolean strictlyEncloses(Scope other) {
        return encloses(other) && !other.encloses(this);
    }

    @Override
    public int compareTo(Scope other) {
        // Written without a Comparator for speed: each command compares scopes many times.
        int order = branch.compareTo(other.branch);
        order = order == 0 ? area.compareTo(other.area) : order;
        return order == 0 ? groups.compareTo(other.groups) : order;
    }
}
