package dlsms.core.codec;

import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.List;

/**
 * The events of one committed log entry, without password hashes or the token secret.
 *
 * <p>A {@link LibraryEvent.HistoryDropped} event doesn't list the deleted reservations here, so that deleted data isn't
 * stored again. It only says that all reservations with numbers below {@code next} were deleted.
 *
 * @param stamp the cluster's time at this entry, never earlier than that of the previous entry
 * @param events the events in chronological order; never empty
 */
public record OutboxEntry(LogPosition position, Instant stamp, Actor actor, List<LibraryEvent> events) {}
