package dlsms.original;

import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.WaitlistId;
import dlsms.feature.notices.NoticeFeed;
import dlsms.feature.reservations.Waitlist;
import dlsms.service.grpc.Replies;
import dlsms.wire.library.AddToWaitlistRequest;
import dlsms.wire.library.AddToWaitlistResponse;
import dlsms.wire.library.GetUserWaitlistRequest;
import dlsms.wire.library.GetUserWaitlistResponse;
import dlsms.wire.library.Notification;
import dlsms.wire.library.NotifyServiceGrpc;
import dlsms.wire.library.NotifyUsersRequest;
import dlsms.wire.library.NotifyUsersResponse;
import dlsms.wire.library.RemoveFromWaitlistRequest;
import dlsms.wire.library.RemoveFromWaitlistResponse;
import dlsms.wire.library.WatchNotificationsRequest;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;

/** Implements the original system's {@code library.NotifyService}. */
final class NotifyEndpoint extends NotifyServiceGrpc.NotifyServiceImplBase {

    private final Waitlist waitlist;
    private final NoticeFeed notices;

    NotifyEndpoint(Waitlist waitlist, NoticeFeed notices) {
        this.waitlist = waitlist;
        this.notices = notices;
    }

    @Override
    public void addToWaitlist(AddToWaitlistRequest request, StreamObserver<AddToWaitlistResponse> to) {
        // Seat ids start at 1. Clients whose language has no optional numbers send 0 for "no seat".
        Optional<SeatId> seat =
                Optional.of(request.getSeatId()).filter(id -> id != 0).map(SeatId::new);
        Replies.send(
                to,
                incoming -> waitlist.join(
                        incoming.call(request.getRequestId()),
                        incoming.user(request.getUserId()),
                        new Waitlist.Wish(seat, request.getBranch(), request.getDesiredTime())),
                entry -> AddToWaitlistResponse.newBuilder()
                        .setEntry(OriginalMessages.entry(entry))
                        .build());
    }

    @Override
    public void getUserWaitlist(GetUserWaitlistRequest request, StreamObserver<GetUserWaitlistResponse> to) {
        Replies.sendList(
                to, incoming -> waitlist.ofUser(incoming.read(), incoming.user(request.getUserId())), entries -> {
                    var response = GetUserWaitlistResponse.newBuilder().setCount(entries.size());
                    entries.forEach(entry -> response.addEntries(OriginalMessages.entry(entry)));
                    return response.build();
                });
    }

    @Override
    public void removeFromWaitlist(RemoveFromWaitlistRequest request, StreamObserver<RemoveFromWaitlistResponse> to) {
        Replies.send(
                to,
                incoming ->
                        waitlist.leave(incoming.call(request.getRequestId()), new WaitlistId(request.getWaitlistId())),
                left -> RemoveFromWaitlistResponse.newBuilder()
                        .setMessage("Removed from waitlist")
                        .setId(left.id().value())
                        .build());
    }

    @Override
    public void notifyUsers(NotifyUsersRequest request, StreamObserver<NotifyUsersResponse> to) {
        Replies.send(
                to,
                incoming -> waitlist.tell(
                        incoming.call(request.getRequestId()), new SeatId(request.getSeatId()), request.getMessage()),
                told -> told.map(NotifyEndpoint::told).orElseGet(NotifyEndpoint::nobody));
    }

    @Override
    public void watchNotifications(WatchNotificationsRequest request, StreamObserver<Notification> to) {
        var stream = new NotificationStream((ServerCallStreamObserver<Notification>) to);
        Replies.begin(
                to,
                incoming -> notices.listen(incoming.read(), request.getAfterId(), stream)
                        .thenApply(result -> result.map(stream::by)));
    }

    private static NotifyUsersResponse told(Waitlist.Told told) {
        return NotifyUsersResponse.newBuilder()
                .setNotified(true)
                .setUserId(told.user().value())
                .setStudentId(told.studentId())
                .setMessage(told.message())
                .build();
    }

    private static NotifyUsersResponse nobody() {
        return NotifyUsersResponse.newBuilder()
                .setMessage("No users in waitlist for this seat")
                .build();
    }
}
