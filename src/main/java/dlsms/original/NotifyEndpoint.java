package dlsms.original;

import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.WaitlistId;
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
    public void addToWaitlist(AddToWaitlistRequest request, StreamObserver<AddToWaitlistResponse> observer) {
        // Seat ids start at 1. Clients whose language has no optional numbers send 0 for "no seat".
        Optional<SeatId> seat =
                Optional.of(request.getSeatId()).filter(id -> id != 0).map(SeatId::new);
        Replies.send(observer, context -> {
            WaitlistEntry entry = waitlist.join(
                    context.call(request.getRequestId()),
                    context.user(request.getUserId()),
                    new Waitlist.JoinRequest(seat, request.getBranch(), request.getDesiredTime()));
            return AddToWaitlistResponse.newBuilder()
                    .setEntry(OriginalProtos.waitlistEntry(entry))
                    .build();
        });
    }

    @Override
    public void getUserWaitlist(GetUserWaitlistRequest request, StreamObserver<GetUserWaitlistResponse> observer) {
        Replies.sendList(
                observer,
                context -> waitlist.listForUser(context.read(), context.user(request.getUserId())),
                entries -> {
                    var response = GetUserWaitlistResponse.newBuilder().setCount(entries.size());
                    entries.forEach(entry -> response.addEntries(OriginalProtos.waitlistEntry(entry)));
                    return response.build();
                });
    }

    @Override
    public void removeFromWaitlist(
            RemoveFromWaitlistRequest request, StreamObserver<RemoveFromWaitlistResponse> observer) {
        Replies.send(observer, context -> {
            WaitlistEntry removedEntry =
                    waitlist.leave(context.call(request.getRequestId()), new WaitlistId(request.getWaitlistId()));
            return RemoveFromWaitlistResponse.newBuilder()
                    .setMessage("Removed from waitlist")
                    .setId(removedEntry.id().value())
                    .build();
        });
    }

    @Override
    public void notifyUsers(NotifyUsersRequest request, StreamObserver<NotifyUsersResponse> observer) {
        Replies.send(observer, context -> {
            Optional<Waitlist.NotifiedUser> notifiedUser = waitlist.notifyNext(
                    context.call(request.getRequestId()), new SeatId(request.getSeatId()), request.getMessage());
            return notifiedUser.map(NotifyEndpoint::notifiedResponse).orElseGet(NotifyEndpoint::emptyWaitlistResponse);
        });
    }

    @Override
    public void watchNotifications(WatchNotificationsRequest request, StreamObserver<Notification> observer) {
        var stream = new NotificationStream((ServerCallStreamObserver<Notification>) observer);
        Replies.startStream(
                observer, context -> stream.attach(notices.listen(context.read(), request.getAfterId(), stream)));
    }

    private static NotifyUsersResponse notifiedResponse(Waitlist.NotifiedUser notifiedUser) {
        return NotifyUsersResponse.newBuilder()
                .setNotified(true)
                .setUserId(notifiedUser.user().value())
                .setStudentId(notifiedUser.studentId())
                .setMessage(notifiedUser.message())
                .build();
    }

    private static NotifyUsersResponse emptyWaitlistResponse() {
        return NotifyUsersResponse.newBuilder()
                .setMessage("No users in waitlist for this seat")
                .build();
    }
}
