package dlsms.feature.messages.delivery;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.UserId;
import dlsms.integration.auth.RateLimiter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the messages that a guest gets about one host's meetings, unless the guest has confirmed the meeting.
 * Otherwise a host could flood a mailbox by repeatedly changing or cancelling meetings. The messages of one log
 * entry count once, because they are sent as one email. Not thread-safe.
 */
final class GuestMessageLimit {

    private static final Logger LOG = LoggerFactory.getLogger(GuestMessageLimit.class);

    private static final int BURST_MESSAGES_MAX = 20;
    private static final Duration REFILL_INTERVAL = Duration.ofHours(1);
    private static final int KEYS_MAX = 100_000;

    private record Key(UserId host, UserId guest, MessageChannel channel, String target) {}

    private final RateLimiter<Key> limiter =
            new RateLimiter<>(System::nanoTime, BURST_MESSAGES_MAX, REFILL_INTERVAL, KEYS_MAX);

    private final Map<Key, Boolean> decisionsInEntry = new HashMap<>();
    private long entryIndex;

    /** Returns whether the message may be sent, and counts it if so. */
    boolean tryAcquire(QueuedMessage message) {
        PersonalNotice notice = message.notice();
        boolean isForGuest = switch (notice.kind()) {
            case INVITED, MEETING_MOVED, MEETING_CHANGED, MEETING_CANCELLED -> true;
            default -> false;
        };
        if (!isForGuest || message.channel() == MessageChannel.WEBHOOK) {
            return true;
        }
        Reservation meeting = notice.reservation().orElseThrow();
        if (meeting.party().isConfirmedBy(notice.user())) {
            return true;
        }
        var key = new Key(meeting.user(), notice.user(), message.channel(), message.target());
        if (notice.id().index() != entryIndex) {
            entryIndex = notice.id().index();
            decisionsInEntry.clear();
        }
        return decisionsInEntry.computeIfAbsent(key, this::tryAcquire);
    }

    private boolean tryAcquire(Key key) {
        if (limiter.waitMillis(key) > 0) {
            LOG.info("event=guest-message-dropped host={} guest={}", key.host(), key.guest());
            return false;
        }
        limiter.consume(key);
        return true;
    }
}
