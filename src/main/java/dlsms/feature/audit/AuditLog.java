package dlsms.feature.audit;

import dlsms.core.model.Allocation;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.feature.cluster.Projections;
import dlsms.integration.projection.AuditEntry;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.OutboxSearch;
import dlsms.integration.projection.PersonalAuditRow;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.Result;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
    public CompletableFuture<Result<SearchResult>> search(Call call, AuditQuery query) {
        Call localCall = call.withLocalRead(0);
        return gateway.read(localCall, this::erasedUsers)
                .thenCompose(result -> result.then(isErased -> findEntries(query, isErased)))
                .thenCompose(result -> result.then(entries -> resolveNames(localCall, entries)));
    }

    /**
     * Returns a predicate that tests whether an account number belongs to an erased account. It also recognizes
     * accounts that have since been removed from the user table, as most erased accounts have.
     */
    private Predicate<Integer> erasedUsers(LibraryState state) {
        Set<Integer> erasedIds =
                state.users().stream().filter(User::isErased).map(User::number).collect(Collectors.toSet());
        return number ->
                erasedIds.contains(number) || gateway.machine().accountTracker().isRemoved(new UserId(number));
    }

    /** @param isInPostgres true if the rows come from PostgreSQL, false if they come from the node's outbox */
    public record PersonalRows(boolean isInPostgres, PersonalAuditRow.Rows rows) {}

    /**
     * Returns the audit rows about a person. If PostgreSQL is unavailable, returns no rows instead of failing, so that
     * the person still gets the rest of their data.
     */
    public CompletableFuture<PersonalRows> findRowsAbout(UserId user, int entriesMax, int rowsMax) {
        if (!projections.hasDatabase()) {
            return gateway.runAsync(() ->
                    new PersonalRows(false, outbox.findByUser(user, gateway.appliedIndex(), entriesMax, rowsMax)));
        }
        return projections
                .auditOf(user, rowsMax)
                .thenApply(result -> new PersonalRows(
                        true,
                        result instanceof Result.Ok<PersonalAuditRow.Rows> ok
                                ? ok.value()
                                : new PersonalAuditRow.Rows(List.of(), false)));
    }

    private CompletableFuture<Result<List<AuditEntry>>> findEntries(AuditQuery query, Predicate<Integer> isErased) {
        if (!projections.hasDatabase()) {
            return gateway.runAsync(() -> Result.ok(outbox.find(query, gateway.appliedIndex(), isErased)));
        }
        // Hide erased people here, because PostgreSQL may not have received the erasure yet.
        return projections
                .audit(query)
                .thenApply(result -> result.map(rows -> rows.stream()
                        .map(row -> row.withoutErasedUsers(isErased))
                        .toList()));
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

    private CompletableFuture<Result<SearchResult>> resolveNames(Call call, List<AuditEntry> entries) {
        return gateway.runAsync(() -> collectReferences(entries))
                .thenCompose(references -> gateway.read(
                        call,
                        state -> new SearchResult(
                                entries,
                                indexByNumber(references.users().stream()
                                        .map(id -> Optional.of(state.accounts().getOrPlaceholder(id)))),
                                indexByNumber(references.seats().stream().map(state::seat)),
                                indexByNumber(references.loanPlaces().stream().map(state.loans()::place)),
                                indexByNumber(references.allocations().stream().map(state.loans()::allocation)),
                                references.keptSince())));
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
