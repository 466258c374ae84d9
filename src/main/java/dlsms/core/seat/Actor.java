package dlsms.core.seat;

import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;

/**
 * The person or program that issues a command. Staff may act for anyone, other actors only for themselves.
 *
 * @param user the actor's account, or number 0 for the system or an operator without an account
 * @param reason the explanation shown to the affected users; empty if none was given
 */
public record Actor(UserId user, Role role, String name, String reason) {

    /** The cluster itself, as the actor of initialization and ticks. */
    public static final Actor SYSTEM = new Actor(new UserId(0), Role.STAFF, "system");

    /** Creates an actor without a reason. */
    public Actor(UserId user, Role role, String name) {
        this(user, role, name, "");
    }

    public static Actor of(User user) {
        return new Actor(user.id(), user.role(), user.name());
    }

    /** Returns a copy with a different reason. */
    public Actor because(String other) {
        return new Actor(user, role, name, other);
    }

    public boolean staff() {
        return role == Role.STAFF;
    }

    /** Returns whether the actor may operate the cluster. */
    public boolean operates() {
        return staff() || role == Role.OPERATOR;
    }

    /** Returns whether the actor may read another user's data and send requests on that user's behalf. */
    public boolean mayAskFor(UserId other) {
        return role.worksInLibrary() || user.equals(other);
    }

    /** Returns whether the actor may perform self-service actions for the user {@code other}. */
    public boolean mayActFor(UserId other) {
        return staff() || user.equals(other);
    }
}
