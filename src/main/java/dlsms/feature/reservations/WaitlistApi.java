package dlsms.feature.reservations;

import com.google.protobuf.Timestamp;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Times;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.feature.account.Accounts;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Page;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.CreateWaitlistEntryRequest;
import dlsms.wire.v1.DeleteWaitlistEntryRequest;
import dlsms.wire.v1.ListBranchWaitlistRequest;
import dlsms.wire.v1.ListBranchWaitlistResponse;
import dlsms.wire.v1.ListWaitlistEntriesRequest;
import dlsms.wire.v1.ListWaitlistEntriesResponse;
import dlsms.wire.v1.NotifyNextRequest;
import dlsms.wire.v1.NotifyNextResponse;
import dlsms.wire.v1.WaitlistEntry;
import dlsms.wire.v1.WaitlistServiceGrpc;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/** Implements the gRPC service dlsms.v1.WaitlistService. */
public final class WaitlistApi extends WaitlistServiceGrpc.WaitlistServiceImplBase {

    private static final int PAGE_SIZE_MAX = 1_000;

    private final Waitlist waitlist;
    private final Accounts accounts;

    public WaitlistApi(Waitlist waitlist, Accounts accounts) {
        this.waitlist = waitlist;
        this.accounts = accounts;
    }

    @Override
    public void createWaitlistEntry(CreateWaitlistEntryRequest request, StreamObserver<WaitlistEntry> to) {
        Replies.send(to, incoming -> {
            Waitlist.JoinRequest joinRequest = toJoinRequest(request);
            waitlist.validate(incoming.read(), joinRequest);
            UserId user = accounts.resolve(incoming.read(), request.getUser());
            var joined = waitlist.join(incoming.call(""), user, joinRequest);
            return entry(waitlist.viewOfJoined(incoming.read(), joined));
        });
    }

    private static Waitlist.JoinRequest toJoinRequest(CreateWaitlistEntryRequest request) {
        Optional<SeatId> seat =
                Optional.of(request.getSeatId()).filter(id -> id != 0).map(SeatId::new);
        String from = formatOptionalTime("desired_time", request.hasDesiredTime(), request.getDesiredTime());
        String to = formatOptionalTime("desired_end_time", request.hasDesiredEndTime(), request.getDesiredEndTime());
        return new Waitlist.JoinRequest(seat, request.getBranch(), from, to, request.getArea(), false);
    }

    private static String formatOptionalTime(String field, boolean isSet, Timestamp time) {
        return isSet ? Times.format(Convert.instant(field, time)) : "";
    }

    @Override
    public void listWaitlistEntries(
            ListWaitlistEntriesRequest request, StreamObserver<ListWaitlistEntriesResponse> to) {
        Replies.sendList(
                to,
                incoming -> {
                    UserId user = accounts.resolve(incoming.read(), request.getUser());
                    return waitlist.viewsForUser(incoming.read(), user);
                },
                entries -> ListWaitlistEntriesResponse.newBuilder()
                        .addAllEntries(entries.stream().map(WaitlistApi::entry).toList())
                        .build());
    }

    @Override
    public void listBranchWaitlist(ListBranchWaitlistRequest request, StreamObserver<ListBranchWaitlistResponse> to) {
        Replies.send(to, incoming -> {
            Page page = Page.of(request.getPageSize(), request.getPageToken(), PAGE_SIZE_MAX, PAGE_SIZE_MAX);
            var after = new WaitlistId(page.afterNumber());
            return toPage(page, waitlist.listForBranch(incoming.read(), request.getBranch(), after, page.size() + 1));
        });
    }

    private static ListBranchWaitlistResponse toPage(Page page, List<Waitlist.EntryView> found) {
        return ListBranchWaitlistResponse.newBuilder()
                .addAllEntries(page.of(found).stream().map(WaitlistApi::entry).toList())
                .setNextPageToken(page.nextToken(found, each -> each.entry().id()))
                .build();
    }

    @Override
    public void deleteWaitlistEntry(DeleteWaitlistEntryRequest request, StreamObserver<WaitlistEntry> to) {
        Replies.send(to, incoming -> {
            var removed = waitlist.leave(incoming.call(""), new WaitlistId(request.getEntryId()));
            return entry(waitlist.viewOfRemoved(incoming.read(), removed));
        });
    }

    @Override
    public void notifyNext(NotifyNextRequest request, StreamObserver<NotifyNextResponse> to) {
        Replies.send(to, incoming -> {
            Optional<Waitlist.NotifiedUser> notified =
                    waitlist.notifyNext(incoming.call(""), new SeatId(request.getSeatId()), request.getMessage());
            return notified.map(WaitlistApi::toResponse).orElseGet(NotifyNextResponse::getDefaultInstance);
        });
    }

    private static NotifyNextResponse toResponse(Waitlist.NotifiedUser notified) {
        return NotifyNextResponse.newBuilder()
                .setUserId(notified.user().value())
                .setStudentId(notified.studentId())
                .setMessage(notified.message())
                .build();
    }

    public static WaitlistEntry entry(Waitlist.EntryView view) {
        dlsms.core.model.WaitlistEntry entry = view.entry();
        var message = WaitlistEntry.newBuilder()
                .setId(entry.id().value())
                .setUserId(entry.user().value())
                .setBranch(entry.branch())
                .setArea(entry.area())
                .setCreateTime(Convert.timestamp(entry.created()))
                .setPlace(view.position())
                .setTimeZone(view.timeZone())
                .setNeedsApproval(view.offerEffects().needsApproval())
                .setStudentId(view.user().studentId())
                .setUserName(view.user().name());
        entry.requirements().ifPresent(needs -> message.addAllFeatures(needs.features()));
        entry.seat().map(SeatId::value).ifPresent(message::setSeatId);
        entry.desired().map(Convert::timestamp).ifPresent(message::setDesiredTime);
        entry.end().map(Convert::timestamp).ifPresent(message::setDesiredEndTime);
        entry.notified().map(Convert::timestamp).ifPresent(message::setNotifyTime);
        entry.offer().ifPresent(offer -> {
            message.setAvailableSeatId(offer.seat().value())
                    .setKeepsPosition(offer.keepsPosition())
                    .setOfferedStartTime(Convert.timestamp(entry.startIn(offer.slot())));
            offer.deadline()
                    .ifPresent(deadline -> message.setOfferedSeatId(offer.seat().value())
                            .setOfferEndTime(Convert.timestamp(deadline))
                            .setHeld(offer.held()));
        });
        view.offerEffects().givenUp().ifPresent(own -> message.setGivenUpReservationId(own.number()));
        view.offeredPeriod()
                .ifPresent(period -> message.setOfferedStartTime(Convert.timestamp(period.start()))
                        .setOfferedEndTime(Convert.timestamp(period.end())));
        return message.build();
    }
}
