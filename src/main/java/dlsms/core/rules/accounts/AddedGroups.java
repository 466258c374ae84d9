package dlsms.core.rules.accounts;

import dlsms.core.model.Groups;
import dlsms.core.model.User;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.Behaviour;
import dlsms.core.rules.context.RuleContext;

/**
 * Keeps the groups that staff have added to an account, such as one for a disability, when an import or a sign-in
 * replaces the others.
 */
public final class AddedGroups {

    private AddedGroups() {}

    /**
     * Records which groups staff have added with a change. A single new group in place of the university's first
     * one is a correction, which the university may correct again. Of several new groups, all are kept.
     */
    public static User afterChangeByStaff(RuleContext context, User before, User after) {
        Groups old = before.details().groups();
        Groups groups = after.details().groups();
        if (groups.equals(old) || !context.has(Behaviour.SEVERAL_GROUPS)) {
            return after;
        }
        Groups oldAdded = before.details().access().addedGroups();
        String reported = old.filter(name -> !oldAdded.contains(name)).first();
        Groups newGroups = groups.filter(name -> !old.contains(name));
        boolean isCorrection = !reported.isEmpty() && !groups.contains(reported) && !newGroups.hasSeveral();
        Groups added = groups.filter(name -> oldAdded.contains(name) || !isCorrection && newGroups.contains(name));
        return after.with(after.details().with(after.details().access().withAddedGroups(added)));
    }

    /** Returns the change from an import or a sign-in, with the groups that the user has afterwards. */
    static UserChange keepIn(UserChange change, User user) {
        return change.withGroups(change.groups().map(user.details()::groupsAfterReport));
    }
}
