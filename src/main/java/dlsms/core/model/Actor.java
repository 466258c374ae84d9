package dlsms.core.model;

import dlsms.core.model.value.Rights;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;

/**
 * The person or program that issues a command. Staff may act for anyone, other actors only for themselves.
 *
 * @param user the actor's account, or number 0 for the system or an operator without an account
 * @param reason the explanation shown to the affected users; empty if none was given
 * @param rights the rights that apply to the current call. They are not stored in the replicated log, so the rules look
 *     them up in the actor's account
 */
public record Actor(UserId user, Role role, String name, String reason, Rights rights) {

    /** The cluster itself, as the actor of initialization and ticks. */
    public static final Actor SYSTEM = new Actor(new UserId(0), Role.STAFF, "system");

    /** Creates an actor with the rights of the role. */
    public Actor(UserId user, Role role, String name, String reason) {
        this(user, role, name, reason, Rights.of(role));
    }

    /** Creates an actor without a reason. */
    public Actor(UserId user, Role role, String name) {
        this(user, role, name, "");
    }

    public static Actor of(User user) {
        return new Actor(user.id(), user.rights().role(), user.name());
    }

    public Actor withReason(String other) {
        return new Actor(user, role, name, other, rights);
    }

    /** Returns a copy with other rights, and with the role that matches them. */
    public Actor with(Rights other) {
        return new Actor(user, other.role(), name, reason, other);
    }

    public boolean isStaff() {
        return role == Role.STAFF;
    }

    /** Returns whether the actor may operate the cluster. */
    public boolean mayOperate() {
        return isStaff() || role == Role.OPERATOR;
    }

    /** Returns whether the actor may query this user's records. {@link #maySee} then filters the individual records. */
    public boolean mayQuery(UserId other) {
        return !rights.isNone() || user.equals(other);
    }

    /** Returns whether the actor may see a user's record in a branch. */
    public boolean maySee(UserId owner, String branch) {
        return user.equals(owner) || rights.appliesTo(branch);
    }

    /** Returns whether the actor may perform self-service actions for the user {@code other}. */
    public boolean mayActFor(UserId other) {
        return isStaff() || user.equals(other);
    }
}
