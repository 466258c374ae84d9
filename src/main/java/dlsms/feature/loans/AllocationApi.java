package dlsms.feature.loans;

import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.feature.account.Accounts;
import dlsms.feature.settings.ChangePreviewProtos;
import dlsms.service.Call;
import dlsms.service.Inputs;
import dlsms.service.grpc.CallContext;
import dlsms.service.grpc.IdentityCache;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.AcceptPlaceRequest;
import dlsms.wire.v1.Allocation;
import dlsms.wire.v1.AllocationServiceGrpc;
import dlsms.wire.v1.Application;
import dlsms.wire.v1.ApplyRequest;
import dlsms.wire.v1.CancelAllocationRequest;
import dlsms.wire.v1.ChangePreview;
import dlsms.wire.v1.CreateAllocationRequest;
import dlsms.wire.v1.Draw;
import dlsms.wire.v1.EnterNumberRequest;
import dlsms.wire.v1.GetAllocationRequest;
import dlsms.wire.v1.ListAllocationsRequest;
import dlsms.wire.v1.ListAllocationsResponse;
import dlsms.wire.v1.ListApplicationsRequest;
import dlsms.wire.v1.ListApplicationsResponse;
import dlsms.wire.v1.ListUserApplicationsRequest;
import dlsms.wire.v1.NumberEntries;
import dlsms.wire.v1.RemoveTicketRequest;
import dlsms.wire.v1.TakePlaceOutRequest;
import dlsms.wire.v1.WithdrawRequest;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Implements the gRPC service dlsms.v1.AllocationService. */
public final class AllocationApi extends AllocationServiceGrpc.AllocationServiceImplBase {

    private final Allocations allocations;
    private final Accounts accounts;
    private final Set<MessageChannel> messageChannels;
    private final IdentityCache<DrawRecords.Draw, Draw> drawMessageCache =
            new IdentityCache<>(DrawRecords.CACHED_DRAWS_MAX, AllocationProtos::of);

    public AllocationApi(Allocations allocations, Accounts accounts, Set<MessageChannel> messageChannels) {
        this.allocations = allocations;
        this.accounts = accounts;
        this.messageChannels = messageChannels;
    }

    @Override
    public void createAllocation(CreateAllocationRequest request, StreamObserver<Allocation> to) {
        send(
                to,
                incoming ->
                        allocations.announce(incoming.call(""), parseTerms(request), request.getCancelReservations()));
    }

    @Override
    public void previewAllocation(CreateAllocationRequest request, StreamObserver<ChangePreview> to) {
        Replies.sendSized(
                to,
                incoming -> allocations.preview(incoming.read(), parseTerms(request)),
                preview -> preview.reservations().size(),
                preview -> ChangePreviewProtos.toProto(preview, messageChannels));
    }

    private static dlsms.core.model.AllocationTerms parseTerms(CreateAllocationRequest request) {
        return AllocationTermsProtos.read(request.getTerms(), request.getPlaceIdsList());
    }

    private static void send(StreamObserver<Allocation> to, Function<CallContext, AllocationView> useCase) {
        Replies.sendSized(to, useCase, view -> view.places().size(), AllocationProtos::of);
    }

    @Override
    public void listAllocations(ListAllocationsRequest request, StreamObserver<ListAllocationsResponse> to) {
        Replies.sendList(
                to,
                incoming -> allocations.list(incoming.read()),
                all -> ListAllocationsResponse.newBuilder()
                        .addAllAllocations(
                                all.stream().map(AllocationProtos::of).toList())
                        .build());
    }

    @Override
    public void getAllocation(GetAllocationRequest request, StreamObserver<Allocation> to) {
        send(to, incoming -> allocations.get(incoming.read(), request.getAllocationId()));
    }

    @Override
    public void getDraw(GetAllocationRequest request, StreamObserver<Draw> to) {
        Replies.sendSized(
                to,
                incoming -> allocations.draw(incoming.read(), request.getAllocationId()),
                draw -> draw.tickets().size() + draw.view().places().size(),
                drawMessageCache::get);
    }

    @Override
    public void apply(ApplyRequest request, StreamObserver<Application> to) {
        Replies.send(
                to,
                incoming -> AllocationProtos.of(allocations.apply(
                        incoming.call(""), request.getAllocationId(), request.getWishesList(), request.getAnyOther())));
    }

    @Override
    public void withdraw(WithdrawRequest request, StreamObserver<Application> to) {
        Replies.send(
                to,
                incoming -> AllocationProtos.toWithdrawalResponse(
                        allocations.withdraw(incoming.call(""), request.getAllocationId())));
    }

    @Override
    public void acceptPlace(AcceptPlaceRequest request, StreamObserver<Application> to) {
        Replies.send(to, incoming -> {
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            var command = new AllocationCommand.Accept(
                    request.getAllocationId(), user, request.getPlaceId(), request.getKeep());
            return AllocationProtos.of(allocations.accept(incoming.call(""), command));
        });
    }

    @Override
    public void listUserApplications(ListUserApplicationsRequest request, StreamObserver<ListApplicationsResponse> to) {
        Replies.sendList(
                to,
                incoming -> {
                    UserId user = accounts.resolve(incoming.read(), request.getUser());
                    return allocations.listForUser(incoming.read(), user);
                },
                all -> AllocationProtos.toListResponse(all).build());
    }

    @Override
    public void listApplications(ListApplicationsRequest request, StreamObserver<ListApplicationsResponse> to) {
        Replies.sendList(
                to,
                incoming -> allocations.list(incoming.read(), toQuery(request)),
                applications -> toResponse(parsePage(request), applications));
    }

    private static Allocations.Query toQuery(ListApplicationsRequest request) {
        Page page = parsePage(request);
        Optional<dlsms.core.model.Application.Status> status = switch (request.getStatus()) {
            case STATUS_UNSPECIFIED -> Optional.empty();
            case WAITING, OFFERED, ACCEPTED, LEFT ->
                Optional.of(dlsms.core.model.Application.Status.valueOf(
                        request.getStatus().name()));
            case APPLIED, LISTED, WITHDRAWN, UNRECOGNIZED ->
                throw Inputs.badValue("status", "status is WAITING, OFFERED, ACCEPTED or LEFT");
        };
        return new Allocations.Query(
                request.getAllocationId(), status, request.getQuery(), page.afterNumber(), page.size() + 1);
    }

    private static Page parsePage(ListApplicationsRequest request) {
        return Page.of(request.getPageSize(), request.getPageToken(), LoanApi.PAGE_SIZE_DEFAULT, LoanApi.PAGE_SIZE_MAX);
    }

    private static ListApplicationsResponse toResponse(Page page, List<ApplicationView> applications) {
        return AllocationProtos.toListResponse(page.of(applications))
                .setNextPageToken(
                        page.nextToken(applications, view -> view.rank().rank()))
                .build();
    }

    @Override
    public void enterNumber(EnterNumberRequest request, StreamObserver<NumberEntries> to) {
        Replies.send(
                to,
                incoming -> AllocationProtos.of(allocations.enterNumber(
                        incoming.call(""), request.getAllocationId(), request.getNumber(), request.getSubstitute())));
    }

    @Override
    public void getNumberEntries(GetAllocationRequest request, StreamObserver<NumberEntries> to) {
        Replies.send(
                to, incoming -> AllocationProtos.of(allocations.entries(incoming.read(), request.getAllocationId())));
    }

    @Override
    public void takePlaceOut(TakePlaceOutRequest request, StreamObserver<Allocation> to) {
        send(
                to,
                incoming -> allocations.setPlaceExcluded(
                        incoming.call("").withReason(request.getReason()),
                        request.getAllocationId(),
                        request.getPlaceId(),
                        !request.getPutBack()));
    }

    @Override
    public void removeTicket(RemoveTicketRequest request, StreamObserver<Application> to) {
        Replies.send(to, incoming -> {
            Call call = incoming.call("").withReason(request.getReason());
            return AllocationProtos.of(allocations.removeTicket(call, request.getAllocationId(), request.getTicket()));
        });
    }

    @Override
    public void cancelAllocation(CancelAllocationRequest request, StreamObserver<Allocation> to) {
        send(
                to,
                incoming -> allocations.cancel(
                        incoming.call("").withReason(request.getReason()), request.getAllocationId()));
    }
}
