package dlsms.feature.account;

import dlsms.core.model.Groups;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.TextRule;
import dlsms.integration.auth.Person;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the groups that the university reports at a sign-in into those of the account. */
final class ClaimedGroups {

    private static final Logger LOG = LoggerFactory.getLogger(ClaimedGroups.class);

    private ClaimedGroups() {}

    /**
     * Returns the person with the groups that an account can have. Groups that don't fit are left out, because the
     * person can't change what the university sends, and must still be able to sign in.
     */
    static Person limit(Gateway gateway, Call call, Person person) {
        List<String> claimed = person.groups().orElse(List.of());
        List<String> valid = Groups.of(
                        claimed.stream().filter(ClaimedGroups::isValid).toList())
                .names();
        List<String> kept = valid.size() > 1 ? gateway.read(call, state -> fit(state, valid)) : valid;
        if (kept.size() < valid.size() || !claimed.stream().allMatch(ClaimedGroups::isValid)) {
            LOG.warn(
                    "event=groups-left-out studentId={} claimed={} kept={}",
                    person.studentId(),
                    claimed.size(),
                    kept.size());
        }
        return claimed.isEmpty() ? person : person.withGroups(kept);
    }

    private static boolean isValid(String group) {
        return TextRule.GROUP.problem(group).isEmpty();
    }

    /** Of too many groups, prefers the first and those that the rules name. Keeps their order. */
    private static List<String> fit(LibraryState state, List<String> groups) {
        List<String> preferred = groups.stream()
                .sorted(Comparator.comparing(group ->
                        !group.equals(groups.getFirst()) && !state.rules().namesGroup(group)))
                .limit(state.has(Behaviour.SEVERAL_GROUPS) ? Groups.USER_GROUPS_MAX : 1)
                .toList();
        return groups.stream().filter(preferred::contains).toList();
    }

    /** Returns empty if the university reports nothing about groups. */
    static Optional<Groups> of(Person person) {
        return person.groups().map(Groups::of);
    }

    static boolean areStored(Person person, User user) {
        return of(person).map(user.details()::groupsAfterReport).stream()
                .allMatch(user.details().groups()::equals);
    }
}
