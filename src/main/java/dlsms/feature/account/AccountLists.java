package dlsms.feature.account;

import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Rights;
import dlsms.core.model.value.UserId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Lists the accounts that match a search, for staff. Thread-safe. */
final class AccountLists {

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
    CompletableFuture<Result<List<User>>> find(
            Call call, String query, AccountFilter filter, UserId afterId, int limit) {
        Instant now = gateway.now();
        return Inputs.check(Inputs.require(
                        filter.hasValidRole(), "role", "role must be one of " + String.join(", ", AccountFilter.ROLES)))
                .then(valid -> withCandidates(call, query, found -> {
                    if (!query.isEmpty()) {
                        Accounts.logDeskLookup(call, found.named().map(User::id));
                    }
                    List<User> users = found.users().stream()
                            .filter(user -> filter.matches(user, now))
                            .toList();
                    return search.find(users, query, found.named(), afterId, limit);
                }));
    }

    /**
     * Returns the accounts that share a card with another account, ordered by number. Gates treat such cards as
     * unknown.
     */
    CompletableFuture<Result<List<User>>> findWithSharedCard(Call call, UserId afterId, int limit) {
        return Inputs.check(Inputs.allowedIf(mayList(call)))
                .then(valid -> withCandidates(
                        call, "", found -> AccountSearch.findWithSharedCard(found.users(), afterId, limit)));
    }

    /** Returns the accounts of the programs and devices that have a valid key of this owner, ordered by number. */
    CompletableFuture<Result<List<User>>> findByKeyOwner(Call call, UserId owner, UserId afterId, int limit) {
        return Inputs.check(Inputs.allowedIf(mayList(call)))
                .then(valid -> withCandidates(
                        call,
                        "",
                        found -> found.users().stream()
                                .filter(user -> user.id().compareTo(afterId) > 0
                                        && !user.security().keys().isEmpty())
                                .filter(user -> user.security().validKeysAt(gateway.now()).stream()
                                        .anyMatch(key -> key.owner().equals(owner)))
                                .limit(limit)
                                .toList()));
    }

    /** Returns whether the account is among those that the caller may list. */
    CompletableFuture<Result<Boolean>> isListed(Call call, UserId id) {
        return withCandidates(
                call,
                "",
                found -> found.users().stream().anyMatch(user -> user.id().equals(id)));
    }

    private static boolean mayList(Call call) {
        return call.actor().rights().has(Permission.MANAGE);
    }

    /**
     * The accounts that a caller may see, ordered by number.
     *
     * @param named the account whose whole student ID or card number is the query
     */
    private record Candidates(List<User> users, Optional<User> named) {}

    /** @param branchUsers the limit for staff of some branches */
    private record Snapshot(List<User> users, Optional<User> named, Optional<BranchUsers> branchUsers) {}

    /** Passes the accounts that the caller may see to a function, which runs outside the main loop. */
    private <T> CompletableFuture<Result<T>> withCandidates(Call call, String query, Function<Candidates, T> select) {
        return gateway.read(call, state -> takeSnapshot(state, call, query))
                .thenCompose(result -> result.then(snapshot ->
                        gateway.runAsync(() -> new Result.Ok<>(select.apply(toCandidates(snapshot)), result.basis()))));
    }

    private static Snapshot takeSnapshot(LibraryState state, Call call, String query) {
        Rights rights = call.actor().rights();
        Optional<User> named = state.userByStudentId(query).or(() -> state.userByField(ProfileField.CARD, query));
        if (!mayList(call)) {
            return new Snapshot(named.stream().toList(), named, Optional.empty());
        }
        return new Snapshot(
                List.copyOf(state.users()),
                named,
                rights.mayListAllAccounts() ? Optional.empty() : Optional.of(BranchUsers.of(state, rights)));
    }

    private Candidates toCandidates(Snapshot snapshot) {
        List<User> users = snapshot.branchUsers()
                .map(people -> people.toFilter(gateway.machine(), gateway.now()))
                .map(isListed -> isListed.or(user -> snapshot.named().orElse(null) == user))
                .map(isVisible -> snapshot.users().stream().filter(isVisible).toList())
                .orElse(snapshot.users());
        return new Candidates(users, snapshot.named());
    }
}
