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
     * @param after only accounts with a higher number are returned
     */
    CompletableFuture<Result<List<User>>> find(Call call, String query, AccountFilter filter, UserId after, int max) {
        return Inputs.check(Inputs.require(
                        filter.hasValidRole(), "role", "role must be one of " + String.join(", ", AccountFilter.ROLES)))
                .then(valid -> findMatching(call, query, filter, after, max));
    }

    private CompletableFuture<Result<List<User>>> findMatching(
            Call call, String query, AccountFilter filter, UserId after, int max) {
        Instant now = gateway.now();
        if (!Accounts.mayBrowse(call)) {
            return gateway.read(
                            call,
                            state -> state
                                    .userByStudentId(query)
                                    .or(() -> cardHolder(state, query))
                                    .filter(user -> user.id().compareTo(after) > 0 && filter.matches(user, now))
                                    .stream()
                                    .toList())
                    .thenApply(result -> result.map(found -> {
                        Accounts.logDeskLookup(call, found.stream().findFirst().map(User::id));
                        return found;
                    }));
        }
        return gateway.read(call, state -> new Candidates(List.copyOf(state.users()), cardHolder(state, query)))
                .thenCompose(result -> result.then(found -> gateway.runAsync(() -> new Result.Ok<>(
                        search.find(
                                found.all().stream()
                                        .filter(user -> filter.matches(user, now))
                                        .toList(),
                                query,
                                found.cardHolder(),
                                after,
                                max),
                        result.basis()))));
    }

    private record Candidates(List<User> all, Optional<User> cardHolder) {}

    static Optional<User> cardHolder(LibraryState state, String card) {
        return state.userByField(ProfileField.CARD, card);
    }

    /**
     * Returns the accounts that share a card with another account, ordered by number. Gates treat such cards as
     * unknown.
     */
    CompletableFuture<Result<List<User>>> findWithSharedCard(Call call, UserId after, int max) {
        return Inputs.check(Inputs.allowedIf(Accounts.mayBrowse(call)))
                .then(valid -> gateway.read(call, state -> List.copyOf(state.users())))
                .thenCompose(result -> result.then(users -> gateway.runAsync(
                        () -> new Result.Ok<>(AccountSearch.findWithSharedCard(users, after, max), result.basis()))));
    }

    /** Returns the programs and devices with a valid key that a person has issued, ordered by number. */
    CompletableFuture<Result<List<User>>> findByKeyIssuer(Call call, UserId issuer, UserId after, int max) {
        return Inputs.check(Inputs.allowedIf(Accounts.mayBrowse(call)))
                .then(valid -> gateway.read(call, state -> List.copyOf(state.users())))
                .thenCompose(result -> result.then(users -> gateway.runAsync(() -> new Result.Ok<>(
                        users.stream()
                                .filter(user -> user.id().compareTo(after) > 0
                                        && !user.security().keys().isEmpty())
                                .filter(user -> user.security().validKeysAt(gateway.now()).stream()
                                        .anyMatch(key -> key.issuer().equals(issuer)))
                                .limit(max)
                                .toList(),
                        result.basis()))));
    }
}
