package dlsms.original;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Times;
import dlsms.core.model.value.UserId;
import dlsms.feature.notices.NoticeFeed;
import dlsms.wire.library.Notification;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;

/** Streams notifications about free seats to a gRPC caller. Must be created in the call's handler. */
final class NotificationStream implements NoticeFeed.Listener {

    private final ServerCallStreamObserver<Notification> observer;
    private Optional<NoticeFeed.Subscription> subscription = Optional.empty();
    private boolean isClosed;

    NotificationStream(ServerCallStreamObserver<Notification> observer) {
        this.observer = observer;
        observer.setOnReadyHandler(this::onReady);
        observer.setOnCancelHandler(this::end);
        observer.setOnCloseHandler(this::end);
    }

    /** Attaches the subscription that supplies the notifications. */
    synchronized void attach(NoticeFeed.Subscription newSubscription) {
        subscription = Optional.of(newSubscription);
        if (isClosed) {
            newSubscription.close();
        } else {
            newSubscription.resume(); // the caller may have become ready before the subscription was attached
        }
    }

    private synchronized void onReady() {
        subscription.ifPresent(NoticeFeed.Subscription::resume);
    }

    private synchronized void end() {
        isClosed = true;
        subscription.ifPresent(NoticeFeed.Subscription::close);
    }

    @Override
    public boolean isReady() {
        return observer.isReady();
    }

    @Override
    public void onStart(NoticeId id, UserId user) {
        var connected = Notification.Connected.newBuilder().setUserId(user.value());
        send(Notification.newBuilder().setId(id.toString()).setConnected(connected));
    }

    @Override
    public void onNotice(PersonalNotice notice) {
        if (notice.kind() == PersonalNotice.Kind.SEAT_FREE) {
            var available = Notification.SeatAvailable.newBuilder()
                    .setSeatId(notice.seat().map(SeatId::value).orElseThrow())
                    .setMessage(notice.reason())
                    .setTimestamp(Times.format(notice.time()));
            send(Notification.newBuilder().setId(notice.id().toString()).setSeatAvailable(available));
        }
    }

    private void send(Notification.Builder notification) {
        if (!observer.isCancelled()) {
            observer.onNext(notification.build());
        }
    }
}
