package dlsms.feature.loans;

import dlsms.core.model.RuleTerms;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Accounts;
import dlsms.feature.settings.ChangePreviewProtos;
import dlsms.feature.settings.RecipientProtos;
import dlsms.service.Call;
import dlsms.service.Inputs;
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
import dlsms.wire.v1.RecordLoanUseRequest;
import dlsms.wire.v1.RemindOfKeyRequest;
import dlsms.wire.v1.ReportLentSeatOccupiedRequest;
import dlsms.wire.v1.SetOutOfOrderRequest;
import dlsms.wire.v1.TakeKeyBackRequest;
import io.grpc.stub.StreamObserver;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
        Replies.send(to, incoming -> {
            var scope = new Scope(request.getBranch(), request.getArea());
            dlsms.core.model.LoanPlace.Kind kind = parseKind(request.getKind());
            List<SeatId> seats =
                    request.getSeatIdsList().stream().map(SeatId::new).toList();
            Loans.AddResult result = loans.addPlaces(incoming.call(""), scope, kind, request.getLabels(), seats);
            return AddLoanPlacesResponse.newBuilder()
                    .setAdded(result.added())
                    .setSkipped(result.skipped())
                    .build();
        });
    }

    private static dlsms.core.model.LoanPlace.Kind parseKind(LoanPlace.Kind kind) {
        return switch (kind) {
            case LOCKER, CARREL, SEAT -> dlsms.core.model.LoanPlace.Kind.valueOf(kind.name());
            case KIND_UNSPECIFIED, UNRECOGNIZED -> throw Inputs.badValue("kind", "kind is LOCKER, CARREL or SEAT");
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
        Replies.send(to, incoming -> {
            Convert.requireSet(request.hasOutOfOrder(), "out_of_order");
            Call call = incoming.call("").withReason(request.getReason());
            return LoanProtos.of(loans.setOutOfOrder(call, request.getPlaceId(), request.getOutOfOrder()));
        });
    }

    @Override
    public void deleteLoanPlace(DeleteLoanPlaceRequest request, StreamObserver<LoanPlace> to) {
        Replies.send(to, incoming -> LoanProtos.of(loans.removePlace(incoming.call(""), request.getPlaceId())));
    }

    @Override
    public void createLoan(CreateLoanRequest request, StreamObserver<Loan> to) {
        Replies.send(to, incoming -> {
            LoanCommand.Lend command = command(incoming.read(), request);
            Call call = incoming.call("").withReason(request.getReason());
            return LoanProtos.of(loans.lend(call, command));
        });
    }

    @Override
    public void previewLoan(CreateLoanRequest request, StreamObserver<ChangePreview> to) {
        CreateLoanRequest confirmed =
                request.toBuilder().setCancelReservations(true).build();
        Replies.sendSized(
                to,
                incoming -> {
                    LoanCommand.Lend command = command(incoming.read(), confirmed);
                    return loans.preview(incoming.read(), command);
                },
                preview -> preview.reservations().size(),
                preview -> ChangePreviewProtos.toProto(preview, messageChannels));
    }

    private LoanCommand.Lend command(Call call, CreateLoanRequest request) {
        // Require the `user` field. An empty value would resolve to the caller, so the staff member would get the loan.
        Inputs.check(Inputs.require(!request.getUser().isEmpty(), "user", "user must not be empty"));
        RuleTerms.Days days = LoanProtos.parseDays(request.getFirstDay(), request.getLastDay());
        UserId user = accounts.resolve(call, request.getUser());
        return new LoanCommand.Lend(
                request.getPlaceId(), user, days, request.getExtensionDays(), request.getCancelReservations());
    }

    @Override
    public void listLoans(ListLoansRequest request, StreamObserver<ListLoansResponse> to) {
        Replies.sendList(
                to,
                incoming -> loans.list(incoming.read(), toQuery(request)),
                views -> toResponse(parsePage(request), views));
    }

    private static Loans.Query toQuery(ListLoansRequest request) {
        Page page = parsePage(request);
        Loans.Filter filter = switch (request.getFilter()) {
            case FILTER_UNSPECIFIED -> Loans.Filter.OPEN;
            case WITHOUT_KEY, OVERDUE, UNUSED, ALL ->
                Loans.Filter.valueOf(request.getFilter().name());
            case UNRECOGNIZED -> throw Inputs.badValue("filter", "filter is WITHOUT_KEY, OVERDUE, UNUSED or ALL");
        };
        return new Loans.Query(request.getBranch(), filter, request.getQuery(), page.afterNumber(), page.size() + 1);
    }

    private static Page parsePage(ListLoansRequest request) {
        return Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_DEFAULT, PAGE_SIZE_MAX);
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
                incoming -> {
                    UserId user = accounts.resolve(incoming.read(), request.getUser());
                    return loans.listForUser(incoming.read(), user);
                },
                all -> LoanProtos.toListResponse(all).build());
    }

    @Override
    public void handOverKey(HandOverKeyRequest request, StreamObserver<Loan> to) {
        Replies.send(
                to,
                incoming -> LoanProtos.of(
                        loans.issueKey(incoming.call(""), request.getLoanId(), request.getKey(), request.getIsCode())));
    }

    @Override
    public void takeKeyBack(TakeKeyBackRequest request, StreamObserver<Loan> to) {
        Replies.send(
                to,
                incoming -> LoanProtos.of(loans.returnKey(incoming.call(""), request.getLoanId(), request.getLost())));
    }

    @Override
    public void remindOfKey(RemindOfKeyRequest request, StreamObserver<Loan> to) {
        Replies.send(to, incoming -> {
            Loans.Reminder reminder = loans.remind(incoming.call(""), request.getLoanId());
            return LoanProtos.of(reminder.loan()).toBuilder()
                    .setReminderRecipients(RecipientProtos.toProto(reminder.recipients(), messageChannels))
                    .build();
        });
    }

    @Override
    public void extendLoan(ExtendLoanRequest request, StreamObserver<Loan> to) {
        Replies.send(to, incoming -> {
            Optional<LocalDate> lastDay = request.getLastDay().isEmpty()
                    ? Optional.empty()
                    : Optional.of(Inputs.date("last_day", request.getLastDay()));
            return LoanProtos.of(loans.extend(incoming.call(""), request.getLoanId(), lastDay));
        });
    }

    @Override
    public void recordLoanUse(RecordLoanUseRequest request, StreamObserver<Loan> to) {
        Replies.send(to, incoming -> LoanProtos.of(loans.recordUse(incoming.call(""), request.getLoanId())));
    }

    @Override
    public void reportLentSeatOccupied(ReportLentSeatOccupiedRequest request, StreamObserver<Loan> to) {
        Replies.send(to, incoming -> LoanProtos.of(loans.reportOccupied(incoming.call(""), request.getLoanId())));
    }

    @Override
    public void endLoan(EndLoanRequest request, StreamObserver<Loan> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.call("").withReason(request.getReason());
            return LoanProtos.of(loans.end(call, request.getLoanId(), request.getAtDesk()));
        });
    }
}
