package dlsms.original;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Times;
import dlsms.core.seat.value.UserId;
import dlsms.feature.notices.NoticeFeed;
import dlsms.wire.library.Notification;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;

/** Streams notifications about free seats to a gRPC caller. Must be created in the call's handler. */
final class NotificationStream implements NoticeFeed.Listener {

    private final ServerCallStreamObserver<Notification> to;
    private Optional<NoticeFeed.Listening> listening = Optional.empty();
    private boolean isOver;

    NotificationStream(ServerCallStreamObserver<Notification> to) {
        this.to = to;
        to.setOnReadyHandler(this::ready);
        to.setOnCancelHandler(this::end);
        to.setOnCloseHandler(this::end);
    }

    /** Attaches the subscription that supplies the notifications. */
    synchronized NotificationStream by(NoticeFeed.Listening begun) {
        listening = Optional.of(begun);
        if (isOver) {
            begun.close();
        } else {
            begun.ready(); // the caller may have become ready before the subscription was attached
        }
        return this;
    }

    private synchronized void ready() {
        listening.ifPresent(NoticeFeed.Listening::ready);
    }

    private synchronized void end() {
        isOver = true;
        listening.ifPresent(NoticeFeed.Listening::close);
    }

    @Override
    public boolean isReady() {
        return to.isReady();
    }

    @Override
    public void begins(NoticeId id, UserId user) {
        var connected = Notification.Connected.newBuilder().setUserId(user.value());
        send(Notification.newBuilder().setId(id.toString()).setConnected(connected));
    }

    @Override
    public void tell(PersonalNotice notice) {
        if (notice.kind() == PersonalNotice.Kind.SEAT_FREE) {
            var available = Notification.SeatAvailable.newBuilder()
                    .setSeatId(notice.seat().map(SeatId::value).orElseThrow())
                    .setMessage(notice.reason())
                    .setTimestamp(Times.format(notice.time()));
            send(Notification.newBuilder().setId(notice.id().toString()).setSeatAvailable(available));
        }
    }

    private void send(Notification.Builder notification) {
        if (!to.isCancelled()) {
            to.onNext(notification.build());
        }
    }
}
