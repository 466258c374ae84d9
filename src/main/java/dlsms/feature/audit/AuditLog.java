package dlsms.feature.audit;

import dlsms.core.seat.Allocation;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Seat;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.feature.cluster.Projections;
import dlsms.integration.projection.AuditEntry;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.OutboxSearch;
import dlsms.integration.projection.PersonalAudit;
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
    public record Found(
            List<AuditEntry> entries,
            Map<Integer, User> users,
            Map<Integer, Seat> seats,
            Map<Integer, LoanPlace> loanPlaces,
            Map<Integer, Allocation> allocations,
            Optional<Instant> keptSince) {

        static final Found NOTHING = new Found(List.of(), Map.of(), Map.of(), Map.of(), Map.of(), Optional.empty());
    }

    /** Searches the audit log. Names come from this node's local state, so the search works without a majority. */
    public CompletableFuture<Result<Found>> search(Call call, AuditQuery query) {
        Call here = call.here(0);
        return gateway.read(here, this::erased)
                .thenCompose(result -> result.then(erased -> entries(query, erased)))
                .thenCompose(result -> result.then(entries -> named(here, entries)));
    }

    /** Returns a predicate that matches erased accounts, most of which are no longer in the user table. */
    private Predicate<Integer> erased(SeatState state) {
        Set<Integer> inTable =
                state.users().stream().filter(User::isErased).map(User::number).collect(Collectors.toSet());
        return number ->
                inTable.contains(number) || gateway.machine().accounts().isRemoved(new UserId(number));
    }

    /** @param isInPostgres true if the rows come from PostgreSQL, false if they come from the node's outbox */
    public record PersonalRows(boolean isInPostgres, PersonalAudit.Rows found) {}

    /**
     * Returns the audit rows about a person. If PostgreSQL is unavailable, returns no rows instead of failing, so that
     * the person still gets the rest of their data.
     */
    public CompletableFuture<PersonalRows> of(UserId user, int entriesMax, int rowsMax) {
        if (!projections.hasDatabase()) {
            return gateway.runAsync(
                    () -> new PersonalRows(false, outbox.of(user, gateway.appliedIndex(), entriesMax, rowsMax)));
        }
        return projections
                .auditOf(user, rowsMax)
                .thenApply(result -> new PersonalRows(
                        true,
                        result instanceof Result.Ok<PersonalAudit.Rows> ok
                                ? ok.value()
                                : new PersonalAudit.Rows(List.of(), false)));
    }

    private CompletableFuture<Result<List<AuditEntry>>> entries(AuditQuery query, Predicate<Integer> erased) {
        if (!projections.hasDatabase()) {
            return gateway.runAsync(() -> Result.ok(outbox.find(query, gateway.appliedIndex(), erased)));
        }
        // Hide erased people here, because PostgreSQL may not have received the erasure yet.
        return projections
                .audit(query)
                .thenApply(result -> result.map(
                        rows -> rows.stream().map(row -> row.without(erased)).toList()));
    }

    /**
     * The records that audit entries refer to. Collected in advance to keep JSON parsing off the main loop's thread.
     */
    private record Mentioned(
            List<UserId> users,
            List<SeatId> seats,
            List<Integer> loanPlaces,
            List<Integer> allocations,
            Optional<Instant> keptSince) {}

    private CompletableFuture<Result<Found>> named(Call call, List<AuditEntry> entries) {
        return gateway.runAsync(() -> mentioned(entries))
                .thenCompose(mentioned -> gateway.read(
                        call,
                        state -> new Found(
                                entries,
                                byNumber(mentioned.users().stream()
                                        .map(id -> Optional.of(state.accounts().orErased(id)))),
                                byNumber(mentioned.seats().stream().map(state::seat)),
                                byNumber(mentioned.loanPlaces().stream().map(state.loans()::place)),
                                byNumber(mentioned.allocations().stream().map(state.loans()::allocation)),
                                mentioned.keptSince())));
    }

    private Mentioned mentioned(List<AuditEntry> entries) {
        Stream<Integer> users = entries.stream().flatMap(entry -> entry.person().stream());
        Stream<Integer> seats =
                entries.stream().flatMap(entry -> Stream.concat(entry.seat().stream(), entry.previousSeat().stream()));
        return new Mentioned(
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
                projections.hasDatabase() ? Optional.empty() : outbox.keptSince());
    }

    private static <R extends StateRecord> Map<Integer, R> byNumber(Stream<Optional<R>> records) {
        return records.flatMap(Optional::stream).collect(Collectors.toMap(StateRecord::number, Function.identity()));
    }
}
