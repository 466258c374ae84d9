package dlsms.core.seat;

import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;

/**
 * The person or program that gives a command. Staff act for anyone, others only for themselves.
 *
 * @param user number 0 where it is no user: the system, an operator
 * @param reason why, for those whom it concerns; empty: nobody said
 */
public record Actor(UserId user, Role role, String name, String reason) {

    /** The cluster itself: founding, ticks. */
    public static final Actor SYSTEM = new Actor(new UserId(0), Role.STAFF, "system");

    /** An actor who gives no reason. */
    public Actor(UserId user, Role role, String name) {
        this(user, role, name, "");
    }

    /** Somebody with an account. */
    public static Actor of(User user) {
        return new Actor(user.id(), user.role(), user.name());
    }

    /** The same, for another reason. */
    public Actor because(String other) {
        return new Actor(user, role, name, other);
    }

    /** Whether the actor is one of the staff. */
    public boolean staff() {
        return role == Role.STAFF;
    }

    /** Whether the actor runs the cluster. */
    public boolean operates() {
        return staff() || role == Role.OPERATOR;
    }

    /** Whether the actor may see what is the other's, and ask for something on their behalf. */
    public boolean mayAskFor(UserId other) {
        return role.worksInLibrary() || user.equals(other);
    }

    /** Whether the actor may do for {@code other} what users do for themselves. */
    public boolean mayActFor(UserId other) {
        return staff() || user.equals(other);
    }
}
