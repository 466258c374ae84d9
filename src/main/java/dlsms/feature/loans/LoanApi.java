package dlsms.feature.loans;

import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.SeatId;
import dlsms.feature.account.Accounts;
import dlsms.feature.settings.ChangePreviewProtos;
import dlsms.feature.settings.RecipientProtos;
import dlsms.service.Call;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AddLoanPlacesRequest;
import dlsms.wire.v1.AddLoanPlacesResponse;
import dlsms.wire.v1.ChangePreview;
import dlsms.wire.v1.CreateLoanRequest;
import dlsms.wire.v1.DeleteLoanPlaceRequest;
import dlsms.wire.v1.EndLoanRequest;
import dlsms.wire.v1.ExtendLoanRequest;
import dlsms.wire.v1.HandOverKeyRequest;
import dlsms.wire.v1.ListLoanPlacesRequest;
import dlsms.wire.v1.ListLoanPlacesResponse;
import dlsms.wire.v1.ListLoansRequest;
import dlsms.wire.v1.ListLoansResponse;
import dlsms.wire.v1.ListUserLoansRequest;
import dlsms.wire.v1.Loan;
import dlsms.wire.v1.LoanPlace;
import dlsms.wire.v1.LoanServiceGrpc;
import dlsms.wire.v1.RemindOfKeyRequest;
import dlsms.wire.v1.SetOutOfOrderRequest;
import dlsms.wire.v1.TakeKeyBackRequest;
import io.grpc.stub.StreamObserver;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Implements the gRPC service dlsms.v1.LoanService. */
public final class LoanApi extends LoanServiceGrpc.LoanServiceImplBase {

    static final int PAGE_SIZE_DEFAULT = 200;
    static final int PAGE_SIZE_MAX = 2_000;

    private final Loans loans;
    private final Accounts accounts;
    private final Set<MessageChannel> messageChannels;

    public LoanApi(Loans loans, Accounts accounts, Set<MessageChannel> messageChannels) {
        this.loans = loans;
        this.accounts = accounts;
        this.messageChannels = messageChannels;
    }

    @Override
    public void addLoanPlaces(AddLoanPlacesRequest request, StreamObserver<AddLoanPlacesResponse> to) {
        var scope = new Scope(request.getBranch(), request.getArea());
        List<SeatId> seats = request.getSeatIdsList().stream().map(SeatId::new).toList();
        Replies.send(
                to,
                incoming -> parseKind(request.getKind())
                        .then(kind -> loans.addPlaces(incoming.call(""), scope, kind, request.getLabels(), seats)),
                done -> AddLoanPlacesResponse.newBuilder()
                        .setAdded(done.added())
                        .setSkipped(done.skipped())
                        .build());
    }

    private static Result<dlsms.core.model.LoanPlace.Kind> parseKind(LoanPlace.Kind kind) {
        return switch (kind) {
            case LOCKER, CARREL, SEAT -> Result.ok(dlsms.core.model.LoanPlace.Kind.valueOf(kind.name()));
            case KIND_UNSPECIFIED, UNRECOGNIZED -> Convert.badValue("kind", "kind is LOCKER, CARREL or SEAT");
        };
    }

    @Override
    public void listLoanPlaces(ListLoanPlacesRequest request, StreamObserver<ListLoanPlacesResponse> to) {
        Replies.sendList(
                to,
                incoming -> loans.places(incoming.read(), request.getBranch()),
                all -> ListLoanPlacesResponse.newBuilder()
                        .addAllPlaces(all.stream().map(LoanProtos::of).toList())
                        .build());
    }

    @Override
    public void setOutOfOrder(SetOutOfOrderRequest request, StreamObserver<LoanPlace> to) {
        Replies.send(
                to,
                incoming -> Convert.requireSet(request.hasOutOfOrder(), "out_of_order")
                        .then(valid -> loans.setOutOfOrder(
                                incoming.call("").withReason(request.getReason()),
                                request.getPlaceId(),
                                request.getOutOfOrder())),
                LoanProtos::of);
    }

    @Override
    public void deleteLoanPlace(DeleteLoanPlaceRequest request, StreamObserver<LoanPlace> to) {
        Replies.send(to, incoming -> loans.removePlace(incoming.call(""), request.getPlaceId()), LoanProtos::of);
    }

    @Override
    public void createLoan(CreateLoanRequest request, StreamObserver<Loan> to) {
        Replies.send(
                to,
                incoming -> command(incoming.read(), request)
                        .thenCompose(result -> result.then(
                                command -> loans.lend(incoming.call("").withReason(request.getReason()), command))),
                LoanProtos::of);
    }

    @Override
    public void previewLoan(CreateLoanRequest request, StreamObserver<ChangePreview> to) {
        CreateLoanRequest confirmed =
                request.toBuilder().setCancelReservations(true).build();
        Replies.sendSized(
                to,
                incoming -> command(incoming.read(), confirmed)
                        .thenCompose(result -> result.then(command -> loans.preview(incoming.read(), command))),
                preview -> preview.reservations().size(),
                preview -> ChangePreviewProtos.toProto(preview, messageChannels));
    }

    private CompletableFuture<Result<LoanCommand.Lend>> command(Call call, CreateLoanRequest request) {
        // Require the `user` field. An empty value would resolve to the caller, so the staff member would get the loan.
        Result<RuleTerms.Days> parsedDays = request.getUser().isEmpty()
                ? Convert.badValue("user", "user must not be empty")
                : LoanProtos.parseDays(request.getFirstDay(), request.getLastDay());
        return parsedDays.then(days -> accounts.resolve(call, request.getUser())
                .thenApply(result -> result.map(user -> new LoanCommand.Lend(
                        request.getPlaceId(),
                        user,
                        days,
                        request.getExtensionDays(),
                        request.getCancelReservations()))));
    }

    @Override
    public void listLoans(ListLoansRequest request, StreamObserver<ListLoansResponse> to) {
        Replies.sendSized(
                to,
                incoming -> Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX)
                        .then(page -> toQuery(request, page)
                                .then(query -> loans.list(incoming.read(), query))
                                .thenApply(result -> result.map(views -> Map.entry(page, views)))),
                pageAndItems -> pageAndItems.getValue().size(),
                pageAndItems -> toResponse(pageAndItems.getKey(), pageAndItems.getValue()));
    }

    private static Result<Loans.Query> toQuery(ListLoansRequest request, Page page) {
        Result<Loans.Filter> parsed = switch (request.getFilter()) {
            case FILTER_UNSPECIFIED -> Result.ok(Loans.Filter.OPEN);
            case WITHOUT_KEY, OVERDUE, ALL ->
                Result.ok(Loans.Filter.valueOf(request.getFilter().name()));
            case UNRECOGNIZED -> Convert.badValue("filter", "filter is WITHOUT_KEY, OVERDUE or ALL");
        };
        return parsed.flatMap(filter -> page.afterNumber()
                .map(after ->
                        new Loans.Query(request.getBranch(), filter, request.getQuery(), after, page.size() + 1)));
    }

    private static ListLoansResponse toResponse(Page page, List<Loans.LoanView> views) {
        return LoanProtos.toListResponse(page.of(views))
                .setNextPageToken(page.nextToken(views, view -> view.loan().number()))
                .build();
    }

    @Override
    public void listUserLoans(ListUserLoansRequest request, StreamObserver<ListLoansResponse> to) {
        Replies.sendList(
                to,
                incoming -> accounts.withUser(
                        incoming.read(), request.getUser(), user -> loans.listForUser(incoming.read(), user)),
                all -> LoanProtos.toListResponse(all).build());
    }

    @Override
    public void handOverKey(HandOverKeyRequest request, StreamObserver<Loan> to) {
        Replies.send(
                to,
                incoming ->
                        loans.issueKey(incoming.call(""), request.getLoanId(), request.getKey(), request.getIsCode()),
                LoanProtos::of);
    }

    @Override
    public void takeKeyBack(TakeKeyBackRequest request, StreamObserver<Loan> to) {
        Replies.send(
                to,
                incoming -> loans.returnKey(incoming.call(""), request.getLoanId(), request.getLost()),
                LoanProtos::of);
    }

    @Override
    public void remindOfKey(RemindOfKeyRequest request, StreamObserver<Loan> to) {
        Replies.send(
                to,
                incoming -> loans.remind(incoming.call(""), request.getLoanId()),
                reminder -> LoanProtos.of(reminder.loan()).toBuilder()
                        .setReminderRecipients(RecipientProtos.toProto(reminder.recipients(), messageChannels))
                        .build());
    }

    @Override
    public void extendLoan(ExtendLoanRequest request, StreamObserver<Loan> to) {
        Result<Optional<LocalDate>> lastDay = request.getLastDay().isEmpty()
                ? Result.ok(Optional.empty())
                : Inputs.date("last_day", request.getLastDay()).map(Optional::of);
        Replies.send(
                to,
                incoming -> lastDay.then(day -> loans.extend(incoming.call(""), request.getLoanId(), day)),
                LoanProtos::of);
    }

    @Override
    public void endLoan(EndLoanRequest request, StreamObserver<Loan> to) {
        Replies.send(
                to,
                incoming -> loans.end(
                        incoming.call("").withReason(request.getReason()), request.getLoanId(), request.getAtDesk()),
                LoanProtos::of);
    }
}
