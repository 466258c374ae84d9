package dlsms.core.statemachine;

import dlsms.core.model.Cluster;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.Webhook;
import dlsms.core.storage.AppliedState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The part of the state that other threads may read, as of the last applied entry. */
record PublishedState(
        AppliedState appliedState,
        Optional<Instant> nextDue,
        Optional<Instant> nextDraw,
        Optional<Instant> nextHeartbeat,
        Optional<Instant> nextDrop,
        Optional<Cluster> cluster,
        List<CustomTexts> customTexts,
        String defaultLanguage,
        int queuedMessageCount,
        List<Webhook> webhooks) {}
