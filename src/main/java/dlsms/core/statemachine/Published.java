package dlsms.core.statemachine;

import dlsms.core.seat.Cluster;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.Webhook;
import dlsms.core.storage.AppliedState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The part of the state that other threads may read, as of the last applied entry. */
record Published(
        AppliedState applied,
        Optional<Instant> nextDue,
        Optional<Instant> nextDraw,
        Optional<Instant> nextHeartbeat,
        Optional<Instant> nextDrop,
        Optional<Cluster> cluster,
        List<OwnTexts> ownTexts,
        String defaultLanguage,
        int messages,
        List<Webhook> webhooks) {}
