package dlsms.feature.audit;

import dlsms.core.model.Allocation;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.state.IdTable;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.feature.cluster.Projections;
import dlsms.integration.projection.AuditEntry;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.OutboxSearch;
import dlsms.integration.projection.PersonalAuditRow;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Searches the audit log in PostgreSQL or, without a database, in the node's outbox, and adds the current names of
 * people and seats. Thread-safe.
 */
public final class AuditLog {

    private final Gateway gateway;
    private final Projections projections;
    private final OutboxSearch outbox;

    public AuditLog(Gateway gateway, Projections projections, OutboxSearch outbox) {
        this.gateway = gateway;
        this.projections = projections;
        this.outbox = outbox;
    }

    /**
     * The matching entries, with the people, seats, places and allocations that they refer to, keyed by number.
     *
     * @param keptSince the start of the retained history, if older events were dropped
     */
    public record SearchResult(
            List<AuditEntry> entries,
            Map<Integer, User> users,
            Map<Integer, Seat> seats,
            Map<Integer, LoanPlace> loanPlaces,
            Map<Integer, Allocation> allocations,
            Optional<Instant> keptSince) {

        static final SearchResult EMPTY =
                new SearchResult(List.of(), Map.of(), Map.of(), Map.of(), Map.of(), Optional.empty());
    }

    /** Searches the audit log. Names come from this node's local state, so the search works without a majority. */
    public SearchResult search(Call call, AuditQuery query) {
        Call localCall = call.withLocalRead(0);
        return resolveNames(localCall, findEntries(query, findErasedUsers(localCall)));
    }

    /** Returns a test for the numbers of the accounts that are erased in this node's state. */
    public Predicate<Integer> findErasedUsers(Call call) {
        return gateway.read(call.withLocalRead(0), this::erasedUsers);
    }

    /**
     * Returns a predicate that tests whether an account number belongs to an erased account. It also recognizes
     * accounts that have since been removed from the user table, as most erased accounts have.
     */
    private Predicate<Integer> erasedUsers(LibraryState state) {
        IdTable<User> users = state.users();
        return number -> users.get(number).filter(User::isErased).isPresent()
                || gateway.machine().accountTracker().isRemoved(new UserId(number));
    }

    /** @param isInPostgres true if the rows come from PostgreSQL, false if they come from the node's outbox */
    public record PersonalRows(boolean isInPostgres, PersonalAuditRow.Rows rows) {}

    /**
     * Returns the audit rows about a person. If PostgreSQL is unavailable, returns no rows instead of failing, so that
     * the person still gets the rest of their data. The outbox is skipped for an erased person, because its events may
     * still contain the name.
     */
    public PersonalRows findRowsAbout(User user, int rowsMax) {
        if (!projections.hasDatabase()) {
            return new PersonalRows(
                    false,
                    user.isErased()
                            ? new PersonalAuditRow.Rows(List.of(), false)
                            : Blocking.compute(() -> outbox.findByUser(user.id(), rowsMax)));
        }
        try {
            return new PersonalRows(true, projections.auditOf(user.id(), rowsMax));
        } catch (FailureException _) {
            return new PersonalRows(true, new PersonalAuditRow.Rows(List.of(), false));
        }
    }

    private List<AuditEntry> findEntries(AuditQuery query, Predicate<Integer> isErased) {
        if (!projections.hasDatabase()) {
            return Blocking.compute(() -> outbox.find(query, gateway.appliedIndex(), isErased));
        }
        List<AuditEntry> rows = projections.audit(query);
        // Hide erased people here, because PostgreSQL may not have received the erasure yet.
        return Blocking.compute(
                () -> rows.stream().map(row -> row.withoutErasedUsers(isErased)).toList());
    }

    /**
     * The records that audit entries refer to. Collected in advance to keep JSON parsing off the main loop's thread.
     */
    private record References(
            List<UserId> users,
            List<SeatId> seats,
            List<Integer> loanPlaces,
            List<Integer> allocations,
            Optional<Instant> keptSince) {}

    private SearchResult resolveNames(Call call, List<AuditEntry> entries) {
        References references = Blocking.compute(() -> collectReferences(entries));
        return gateway.read(
                call,
                state -> new SearchResult(
                        entries,
                        indexByNumber(references.users().stream()
                                .map(id -> Optional.of(state.accounts().getOrPlaceholder(id)))),
                        indexByNumber(references.seats().stream().map(state::seat)),
                        indexByNumber(references.loanPlaces().stream().map(state.loans()::place)),
                        indexByNumber(references.allocations().stream().map(state.loans()::allocation)),
                        references.keptSince()));
    }

    private References collectReferences(List<AuditEntry> entries) {
        Stream<Integer> users = entries.stream().flatMap(entry -> entry.affectedUserId().stream());
        Stream<Integer> seats =
                entries.stream().flatMap(entry -> Stream.concat(entry.seat().stream(), entry.previousSeat().stream()));
        return new References(
                users.distinct().map(UserId::new).toList(),
                seats.distinct().map(SeatId::new).toList(),
                entries.stream()
                        .flatMap(entry -> entry.loanPlace().stream())
                        .distinct()
                        .toList(),
                entries.stream()
                        .flatMap(entry -> entry.allocation().stream())
                        .distinct()
                        .toList(),
                projections.hasDatabase() ? Optional.empty() : outbox.oldestRetainedTime());
    }

    private static <R extends StateRecord> Map<Integer, R> indexByNumber(Stream<Optional<R>> records) {
        return records.flatMap(Optional::stream).collect(Collectors.toMap(StateRecord::number, Function.identity()));
    }
}
