package dlsms.feature.audit;

import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.feature.account.Accounts;
import dlsms.integration.projection.AuditEntry;
import dlsms.integration.projection.AuditQuery;
import dlsms.integration.projection.AuditQuery.RowPosition;
import dlsms.integration.projection.SearchWords;
import dlsms.service.Blocking;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AuditServiceGrpc;
import dlsms.wire.v1.ListAuditEntriesRequest;
import dlsms.wire.v1.ListAuditEntriesResponse;
import dlsms.wire.v1.ListSeatStaysRequest;
import dlsms.wire.v1.ListSeatStaysResponse;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Implements the gRPC service dlsms.v1.AuditService. */
public final class AuditApi extends AuditServiceGrpc.AuditServiceImplBase {

    private static final int PAGE_SIZE_DEFAULT = 100;
    private static final int PAGE_SIZE_MAX = 1_000;

    /** The default search period. It is short because PostgreSQL takes a long time to search years of entries. */
    private static final Duration PERIOD_DEFAULT = Duration.ofDays(7);

    private final AuditLog log;
    private final SeatStays stays;
    private final Accounts accounts;
    private final Supplier<Instant> clock;

    public AuditApi(AuditLog log, SeatStays stays, Accounts accounts, Supplier<Instant> clock) {
        this.log = log;
        this.stays = stays;
        this.accounts = accounts;
        this.clock = clock;
    }

    @Override
    public void listAuditEntries(ListAuditEntriesRequest request, StreamObserver<ListAuditEntriesResponse> to) {
        Replies.send(to, incoming -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX);
            Optional<Integer> user = request.getUser().isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            accounts.resolve(incoming.read(), request.getUser()).value());
            AuditLog.SearchResult found = log.search(incoming.read(), buildQuery(request, page, user));
            return Blocking.compute(() -> toResponse(page, found));
        });
    }

    @Override
    public void listSeatStays(ListSeatStaysRequest request, StreamObserver<ListSeatStaysResponse> to) {
        Replies.send(to, incoming -> {
            Slot period = Convert.toOrderedSlot(request.getStartTime(), request.getEndTime());
            return AuditProtos.toStaysResponse(stays.list(incoming.read(), new SeatId(request.getSeatId()), period));
        });
    }

    /** Builds a query for one row more than the page size. The extra row shows whether there is a next page. */
    private AuditQuery buildQuery(ListAuditEntriesRequest request, Page page, Optional<Integer> user) {
        SearchWords words = SearchWords.of(request.getQuery());
        SearchWords reasonWords = SearchWords.of(request.getReason());
        Optional<RowPosition> beforePosition = RowPosition.parse(page.after());
        Optional<Integer> seat = Optional.of(request.getSeatId()).filter(id -> id != 0);
        if (beforePosition.isEmpty() && !page.after().isEmpty()) {
            throw Page.badToken();
        }
        Instant until = request.hasEndTime() ? Convert.instant("end_time", request.getEndTime()) : clock.get();
        Instant from = request.hasStartTime()
                ? Convert.instant("start_time", request.getStartTime())
                : until.minus(PERIOD_DEFAULT);
        return new AuditQuery(from, until, user, seat, words, reasonWords, beforePosition, page.size() + 1);
    }

    private static ListAuditEntriesResponse toResponse(Page page, AuditLog.SearchResult searchResult) {
        var response = ListAuditEntriesResponse.newBuilder()
                .setNextPageToken(page.nextToken(searchResult.entries(), AuditEntry::position));
        page.of(searchResult.entries())
                .forEach(entry -> response.addEntries(AuditProtos.toEntryMessage(entry, searchResult)));
        searchResult.keptSince().map(Convert::timestamp).ifPresent(response::setKeptSince);
        return response.build();
    }
}
