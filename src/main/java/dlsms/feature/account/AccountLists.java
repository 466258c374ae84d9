package dlsms.feature.account;

import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Lists the accounts that match a search, for staff. Thread-safe. */
final class AccountLists {

    private final Gateway gateway;
    private final AccountSearch search = new AccountSearch();

    AccountLists(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns the matching accounts, ordered by number. For desk staff, the query must be a complete student ID or card
     * number.
     *
     * @param query parts of a student ID, card number or name, ignoring case; an empty query matches all accounts
     * @param afterId only accounts with a higher number are returned
     */
    CompletableFuture<Result<List<User>>> find(
            Call call, String query, AccountFilter filter, UserId afterId, int limit) {
        return Inputs.check(Inputs.require(
                        filter.hasValidRole(), "role", "role must be one of " + String.join(", ", AccountFilter.ROLES)))
                .then(valid -> findMatching(call, query, filter, afterId, limit));
    }

    private CompletableFuture<Result<List<User>>> findMatching(
            Call call, String query, AccountFilter filter, UserId afterId, int limit) {
        Instant now = gateway.now();
        if (!Accounts.mayBrowseAccounts(call)) {
            return gateway.read(
                            call,
                            state -> state
                                    .userByStudentId(query)
                                    .or(() -> findCardHolder(state, query))
                                    .filter(user -> user.id().compareTo(afterId) > 0 && filter.matches(user, now))
                                    .stream()
                                    .toList())
                    .thenApply(result -> result.map(found -> {
                        Accounts.logDeskLookup(call, found.stream().findFirst().map(User::id));
                        return found;
                    }));
        }
        return gateway.read(call, state -> new Candidates(List.copyOf(state.users()), findCardHolder(state, query)))
                .thenCompose(result -> result.then(found -> gateway.runAsync(() -> new Result.Ok<>(
                        search.find(
                                found.allUsers().stream()
                                        .filter(user -> filter.matches(user, now))
                                        .toList(),
                                query,
                                found.cardHolder(),
                                afterId,
                                limit),
                        result.basis()))));
    }

    private record Candidates(List<User> allUsers, Optional<User> cardHolder) {}

    static Optional<User> findCardHolder(LibraryState state, String card) {
        return state.userByField(ProfileField.CARD, card);
    }

    /**
     * Returns the accounts that share a card with another account, ordered by number. Gates treat such cards as
     * unknown.
     */
    CompletableFuture<Result<List<User>>> findWithSharedCard(Call call, UserId afterId, int limit) {
        return Inputs.check(Inputs.allowedIf(Accounts.mayBrowseAccounts(call)))
                .then(valid -> gateway.read(call, state -> List.copyOf(state.users())))
                .thenCompose(result -> result.then(users -> gateway.runAsync(() ->
                        new Result.Ok<>(AccountSearch.findWithSharedCard(users, afterId, limit), result.basis()))));
    }

    /**
     * Returns the accounts of the programs and devices that have a valid key issued by {@code issuer}, ordered by
     * account number.
     */
    CompletableFuture<Result<List<User>>> findByKeyIssuer(Call call, UserId issuer, UserId afterId, int limit) {
        return Inputs.check(Inputs.allowedIf(Accounts.mayBrowseAccounts(call)))
                .then(valid -> gateway.read(call, state -> List.copyOf(state.users())))
                .thenCompose(result -> result.then(users -> gateway.runAsync(() -> new Result.Ok<>(
                        users.stream()
                                .filter(user -> user.id().compareTo(afterId) > 0
                                        && !user.security().keys().isEmpty())
                                .filter(user -> user.security().validKeysAt(gateway.now()).stream()
                                        .anyMatch(key -> key.issuer().equals(issuer)))
                                .limit(limit)
                                .toList(),
                        result.basis()))));
    }
}
