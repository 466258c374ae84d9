package dlsms.feature.privacy;

import dlsms.core.model.BookingRule;
import dlsms.core.model.BookingRules;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.User;
import dlsms.core.model.Webhook;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.feature.cluster.Members;
import dlsms.integration.auth.DeviceKeys;
import dlsms.service.Call;
import dlsms.service.Gateway;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * A copy of the parts of the state that show which personal data a cluster holds. Its methods scan all accounts, so
 * they must not be called on the main loop.
 *
 * @param library the details of the whole library
 * @param nodes the names of all members
 * @param hasLoans whether the library has places for loans
 * @param hasRooms whether a seat has places for guests
 */
public record PersonalDataInventory(
        PlaceDetails library,
        List<String> nodes,
        RetentionPeriods retention,
        Collection<User> users,
        List<BookingRules> rules,
        List<Webhook> webhooks,
        boolean hasLoans,
        boolean hasRooms) {

    private static final String GATE_KEY = DeviceKeys.Kind.GATE.name();

    public static PersonalDataInventory read(Gateway gateway, Call call) {
        List<String> nodes = new Members(gateway)
                .list().members().stream().map(Members.Member::id).toList();
        return gateway.read(call, state -> of(state, nodes));
    }

    private static PersonalDataInventory of(LibraryState state, List<String> nodes) {
        return new PersonalDataInventory(
                state.places().details().get(Scope.ALL).orElse(PlaceDetails.empty(0, Scope.ALL)),
                nodes,
                RetentionPeriods.of(state),
                state.users(),
                List.copyOf(state.rules().all()),
                state.messages().webhooks(),
                !state.loans().places().isEmpty(),
                state.seats().stream().anyMatch(seat -> seat.details().quantity(SeatQuantity.PEOPLE) > 1));
    }

    /** Counts the matching personal accounts, excluding programs, screens and erased accounts. */
    public int countPeople(Predicate<User> filter) {
        return (int) users.stream()
                .filter(filter)
                .filter(user -> !user.isErased())
                .filter(user ->
                        !MachineAccountIds.isProgram(user.studentId()) && !MachineAccountIds.isScreen(user.studentId()))
                .count();
    }

    public boolean anyUserMatches(Predicate<User> filter) {
        return users.stream().anyMatch(filter);
    }

    /** Counts the matching program accounts. */
    public int countPrograms(Predicate<User> filter) {
        return (int) users.stream()
                .filter(filter)
                .filter(user -> MachineAccountIds.isProgram(user.studentId()))
                .count();
    }

    /** Returns whether the booking rule is set for any place. */
    public boolean has(BookingRule rule) {
        return rules.stream().anyMatch(set -> set.has(rule));
    }

    /** Returns whether a key was issued for a gate. */
    boolean hasGates() {
        return anyUserMatches(user ->
                user.security().keys().stream().anyMatch(key -> key.kind().equals(GATE_KEY)));
    }
}
