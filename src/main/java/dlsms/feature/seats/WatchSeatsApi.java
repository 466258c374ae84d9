package dlsms.feature.seats;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.UserId;
import dlsms.feature.notices.NoticeApi;
import dlsms.feature.notices.NoticeFeed;
import dlsms.service.grpc.IdentityCache;
import dlsms.wire.v1.SeatsChange;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One caller's stream of a branch's seat updates, interleaved with the caller's own notices. Must be created in the
 * call's gRPC handler.
 */
final class WatchSeatsApi implements SeatFeed.Watcher, NoticeFeed.Listener {

    private final ServerCallStreamObserver<SeatsChange> responses;
    private final IdentityCache<SeatFeed.Change, SeatsChange> protoCache;

    // Guarded by this.
    private Optional<SeatFeed.Watch> watch = Optional.empty();
    private Optional<NoticeFeed.Subscription> noticeSubscription = Optional.empty();
    private final List<PersonalNotice> pendingNotices = new ArrayList<>();
    private long lastIndex;
    private boolean isClosed;

    WatchSeatsApi(ServerCallStreamObserver<SeatsChange> to, IdentityCache<SeatFeed.Change, SeatsChange> protoCache) {
        this.responses = to;
        this.protoCache = protoCache;
        to.setOnReadyHandler(this::onReady);
        to.setOnCancelHandler(this::closeSubscriptions);
        to.setOnCloseHandler(this::closeSubscriptions);
    }

    /** Attaches the subscription that delivers seat updates. */
    synchronized void attach(SeatFeed.Watch subscription) {
        watch = Optional.of(subscription);
        resumeOrClose();
    }

    /** Attaches the subscription that delivers the caller's notices. */
    synchronized void attach(NoticeFeed.Subscription subscription) {
        noticeSubscription = Optional.of(subscription);
        resumeOrClose();
    }

    private void resumeOrClose() {
        if (isClosed) {
            closeSubscriptions();
        } else {
            onReady(); // a ready signal may have come before the subscription
        }
    }

    private synchronized void onReady() {
        watch.ifPresent(SeatFeed.Watch::resume);
        noticeSubscription.ifPresent(NoticeFeed.Subscription::resume);
    }

    private synchronized void closeSubscriptions() {
        isClosed = true;
        watch.ifPresent(SeatFeed.Watch::close);
        noticeSubscription.ifPresent(NoticeFeed.Subscription::close);
    }

    @Override
    public boolean isReady() {
        return responses.isReady();
    }

    @Override
    public synchronized void onChange(SeatFeed.Change change) {
        lastIndex = change.index();
        send(protoCache.get(change));
        pendingNotices.forEach(this::send);
        pendingNotices.clear();
    }

    @Override
    public void onStart(NoticeId id, UserId user) {} // a reconnecting client reloads its notices

    @Override
    public synchronized void onNotice(PersonalNotice notice) {
        if (lastIndex == 0) {
            pendingNotices.add(notice); // a stream must begin with the seats
        } else {
            send(notice);
        }
    }

    // Sends a notice with the index of the last seat update, so that a client that reconnects with this index misses no
    // seat changes.
    private void send(PersonalNotice notice) {
        send(SeatsChange.newBuilder()
                .setIndex(lastIndex)
                .addNotices(NoticeApi.notice(notice))
                .build());
    }

    private void send(SeatsChange message) {
        if (!responses.isCancelled()) {
            responses.onNext(message);
        }
    }
}
