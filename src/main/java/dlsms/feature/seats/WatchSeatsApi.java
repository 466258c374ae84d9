package dlsms.feature.seats;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.UserId;
import dlsms.feature.notices.NoticeApi;
import dlsms.feature.notices.NoticeFeed;
import dlsms.service.grpc.IdentityCache;
import dlsms.wire.v1.SeatsChange;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;

/**
 * One caller who watches a branch, and is told in between what concerns them alone. To be made while the call's handler
 * runs.
 */
final class WatchSeatsApi implements SeatFeed.Watcher, NoticeFeed.Listener {

    private final ServerCallStreamObserver<SeatsChange> to;
    private final IdentityCache<SeatFeed.Change, SeatsChange> messages;

    // Guarded by this.
    private Optional<SeatFeed.Watch> watch = Optional.empty();
    private Optional<NoticeFeed.Listening> listening = Optional.empty();
    private long index;
    private boolean isOver;

    WatchSeatsApi(ServerCallStreamObserver<SeatsChange> to, IdentityCache<SeatFeed.Change, SeatsChange> messages) {
        this.to = to;
        this.messages = messages;
        to.setOnReadyHandler(this::ready);
        to.setOnCancelHandler(this::end);
        to.setOnCloseHandler(this::end);
    }

    /** From now on this is what it is told of seats by. */
    synchronized WatchSeatsApi by(SeatFeed.Watch begun) {
        watch = Optional.of(begun);
        return begun();
    }

    /** The same of the caller's own. */
    synchronized WatchSeatsApi by(NoticeFeed.Listening begun) {
        listening = Optional.of(begun);
        return begun();
    }

    private WatchSeatsApi begun() {
        if (isOver) {
            end();
        } else {
            ready(); // nobody heard it if it was said before
        }
        return this;
    }

    private synchronized void ready() {
        watch.ifPresent(SeatFeed.Watch::ready);
        listening.ifPresent(NoticeFeed.Listening::ready);
    }

    private synchronized void end() {
        isOver = true;
        watch.ifPresent(SeatFeed.Watch::close);
        listening.ifPresent(NoticeFeed.Listening::close);
    }

    @Override
    public boolean isReady() {
        return to.isReady();
    }

    @Override
    public synchronized void tell(SeatFeed.Change change) {
        index = change.index();
        send(messages.of(change));
    }

    @Override
    public void begins(NoticeId id, UserId user) {} // who comes back looks at the list of notices

    // With the index of before: whoever comes back with it misses no seat.
    @Override
    public synchronized void tell(PersonalNotice notice) {
        send(SeatsChange.newBuilder()
                .setIndex(index)
                .addNotices(NoticeApi.notice(notice))
                .build());
    }

    private void send(SeatsChange message) {
        if (!to.isCancelled()) {
            to.onNext(message);
        }
    }
}
