package dlsms.feature.privacy;

import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.Scope;
import dlsms.core.seat.User;
import dlsms.core.seat.Webhook;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.OwnIds;
import dlsms.feature.cluster.Members;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * A copy of the parts of the state that show which personal data a cluster holds. Its methods scan all accounts, so
 * they must not be called on the main loop.
 *
 * @param library the details of the whole library
 * @param nodes the names of all members
 * @param lends whether the library has places for loans
 */
public record PersonalDataInventory(
        PlaceDetails library,
        List<String> nodes,
        RetentionPeriods keeping,
        List<User> users,
        List<BookingRules> rules,
        List<Webhook> webhooks,
        boolean lends) {

    public static CompletableFuture<Result<PersonalDataInventory>> read(Gateway gateway, Call call) {
        return new Members(gateway)
                .list()
                .thenCompose(result -> result.then(view -> {
                    List<String> nodes =
                            view.members().stream().map(Members.Member::id).toList();
                    return gateway.read(call, state -> of(state, nodes));
                }));
    }

    private static PersonalDataInventory of(SeatState state, List<String> nodes) {
        return new PersonalDataInventory(
                state.places().details().get(Scope.ALL).orElse(PlaceDetails.none(0, Scope.ALL)),
                nodes,
                RetentionPeriods.of(state),
                List.copyOf(state.users()),
                List.copyOf(state.rules().all()),
                state.messages().webhooks(),
                !state.loans().places().isEmpty());
    }

    /** Counts the matching personal accounts, excluding programs, screens and erased accounts. */
    public int people(Predicate<User> wanted) {
        return (int) users.stream()
                .filter(wanted)
                .filter(user -> !user.isErased())
                .filter(user -> !OwnIds.isProgram(user.studentId()) && !OwnIds.isScreen(user.studentId()))
                .count();
    }

    public boolean anybody(Predicate<User> wanted) {
        return users.stream().anyMatch(wanted);
    }

    /** Counts the matching program accounts. */
    public int programs(Predicate<User> wanted) {
        return (int) users.stream()
                .filter(wanted)
                .filter(user -> OwnIds.isProgram(user.studentId()))
                .count();
    }

    /** Returns whether the booking rule is set for any place. */
    public boolean has(BookingRule rule) {
        return rules.stream().anyMatch(set -> set.has(rule));
    }
}
