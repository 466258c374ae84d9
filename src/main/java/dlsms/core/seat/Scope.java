package dlsms.core.seat;

import java.util.List;
import java.util.stream.Stream;

/**
 * For which seats, and for whom, something is set.
 *
 * @param branch empty: for all seats
 * @param area empty: for the whole branch
 * @param group empty: for everybody; else for users of this group
 */
public record Scope(String branch, String area, String group) implements Comparable<Scope> {

    public static final Scope ALL = new Scope("", "");

    /** For everybody. */
    public Scope(String branch, String area) {
        this(branch, area, "");
    }

    /** Where a seat stands. */
    public static Scope of(Seat seat) {
        return new Scope(seat.branch(), seat.area());
    }

    /** The same seats, for users of a group. */
    public Scope of(String users) {
        return new Scope(branch, area, users);
    }

    /** This one, then the wider ones that hold it. What is set for a group counts before what is for everybody. */
    public List<Scope> nearestFirst() {
        List<Scope> places = branch.isEmpty()
                ? List.of(ALL)
                : area.isEmpty() ? List.of(new Scope(branch, ""), ALL) : List.of(of(""), new Scope(branch, ""), ALL);
        return group.isEmpty()
                ? places
                : Stream.concat(places.stream().map(place -> place.of(group)), places.stream())
                        .toList();
    }

    /** Whether the seat stands there. */
    public boolean has(Seat seat) {
        return holds(of(seat));
    }

    /** Whether all seats of the other place stand there. */
    public boolean holds(Scope other) {
        return (branch.isEmpty() || branch.equals(other.branch)) && (area.isEmpty() || area.equals(other.area));
    }

    @Override
    public int compareTo(Scope other) {
        // This is written out, because each decision compares places many times.
        int order = branch.compareTo(other.branch);
        order = order == 0 ? area.compareTo(other.area) : order;
        return order == 0 ? group.compareTo(other.group) : order;
    }
}
