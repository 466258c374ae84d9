package dlsms.core.codec;

import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.engine.raft.LogPosition;
import java.time.Instant;
import java.util.List;

/**
 * The events of one committed log entry, without password hashes or the token secret.
 *
 * <p>{@link LibraryEvent.HistoryDropped} lists no reservations here, so that deleted data isn't stored again. All
 * reservations before its {@code next} are gone.
 *
 * @param stamp the state's time at that entry, never earlier than the previous entry's
 * @param events the events in chronological order; never empty
 */
public record OutboxEntry(LogPosition position, Instant stamp, Actor actor, List<LibraryEvent> events) {}
