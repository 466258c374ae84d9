package dlsms.feature.account;

import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.UserId;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Lists the accounts that match a search, for staff. Thread-safe. */
final class AccountLists {

    /** Desk staff find people rather than list them, so their search has one short page. */
    private static final int DESK_RESULTS_MAX = 20;

    private final Gateway gateway;
    private final AccountSearch search = new AccountSearch();

    AccountLists(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns the matching accounts among those that the caller may list, ordered by number. Any other account is found
     * only by its complete student ID or card number.
     *
     * @param query parts of a student ID, card number or name, ignoring case; an empty query matches all accounts
     * @param afterId only accounts with a higher number are returned
     */
    List<User> find(Call call, String query, AccountFilter filter, UserId afterId, int limit) {
        Instant now = gateway.now();
        Inputs.check(Inputs.require(
                filter.hasValidRole(), "role", "role must be one of " + String.join(", ", AccountFilter.ROLES)));
        Snapshot snapshot = gateway.read(call, state -> takeSnapshot(state, call, query));
        if (!mayList(call)) {
            return afterId.value() > 0 ? List.of() : findAtDesk(call, snapshot, query, filter);
        }
        if (!query.isEmpty()) {
            Accounts.logDeskLookup(call, snapshot.named().map(User::id));
        }
        return Blocking.compute(() -> search.find(
                visibleUsers(snapshot).stream().filter(user -> filter.matches(user, now)),
                query,
                snapshot.named(),
                afterId,
                limit));
    }

    /** Returns the account with this ID or card, followed by those of the branches' users that have this name. */
    private List<User> findAtDesk(Call call, Snapshot snapshot, String query, AccountFilter filter) {
        List<User> byName = snapshot.branchUsers().isEmpty()
                ? List.of()
                : Blocking.compute(() -> search.findByName(visibleUsers(snapshot), query, DESK_RESULTS_MAX));
        List<User> matches = Stream.concat(snapshot.named().stream(), byName.stream())
                .distinct()
                .limit(DESK_RESULTS_MAX)
                .toList();
        if (matches.isEmpty() && !query.isEmpty()) {
            Accounts.logDeskLookup(call, Optional.empty());
        }
        matches.forEach(user -> Accounts.logDeskLookup(call, Optional.of(user.id())));
        Instant now = gateway.now();
        return matches.stream().filter(user -> filter.matches(user, now)).toList();
    }

    /**
     * Returns the accounts that share a card with another account, ordered by number. Gates treat such cards as
     * unknown.
     */
    List<User> findWithSharedCard(Call call, UserId afterId, int limit) {
        Inputs.check(Inputs.allowedIf(mayList(call)));
        Snapshot snapshot = gateway.read(call, state -> takeSnapshot(state, call, ""));
        return Blocking.compute(() -> AccountSearch.findWithSharedCard(visibleUsers(snapshot), afterId, limit));
    }

    /** Returns the accounts of the programs and devices that have a valid key of this owner, ordered by number. */
    List<User> findByKeyOwner(Call call, UserId owner, UserId afterId, int limit) {
        Inputs.check(Inputs.allowedIf(mayList(call)));
        Snapshot snapshot = gateway.read(call, state -> takeSnapshot(state, call, ""));
        Instant now = gateway.now();
        return Blocking.compute(() -> visibleUsers(snapshot).stream()
                .filter(user -> user.id().compareTo(afterId) > 0
                        && !user.security().keys().isEmpty())
                .filter(user -> user.security().validKeysAt(now).stream()
                        .anyMatch(key -> key.owner().equals(owner)))
                .limit(limit)
                .toList());
    }

    /** Returns whether the account is among those that the caller may list. */
    boolean isListed(Call call, UserId id) {
        Snapshot snapshot = gateway.read(call, state -> takeSnapshot(state, call, ""));
        return Blocking.compute(
                () -> visibleUsers(snapshot).stream().anyMatch(user -> user.id().equals(id)));
    }

    private static boolean mayList(Call call) {
        return call.actor().rights().has(Permission.MANAGE);
    }

    /**
     * @param named the account whose whole student ID or card number is the query
     * @param branchUsers the limit for staff of some branches
     */
    private record Snapshot(Collection<User> users, Optional<User> named, Optional<BranchUsers> branchUsers) {}

    private Snapshot takeSnapshot(LibraryState state, Call call, String query) {
        Rights rights = call.actor().rights();
        Optional<User> named = state.userByStudentId(query).or(() -> state.userByField(ProfileField.CARD, query));
        if (!mayList(call) && !AccountSearch.isNameQuery(query)) {
            return new Snapshot(named.stream().toList(), named, Optional.empty());
        }
        return new Snapshot(
                state.users(),
                named,
                rights.mayListAllAccounts()
                        ? Optional.empty()
                        : Optional.of(BranchUsers.of(gateway.machine(), state, rights)));
    }

    /** Returns the accounts that the caller may see, ordered by number. Too slow for the main loop. */
    private Collection<User> visibleUsers(Snapshot snapshot) {
        return snapshot.branchUsers()
                .map(people -> people.toFilter(gateway.now()))
                .map(isListed -> isListed.or(user -> snapshot.named().orElse(null) == user))
                .<Collection<User>>map(
                        isVisible -> snapshot.users().stream().filter(isVisible).toList())
                .orElse(snapshot.users());
    }
}
