package dlsms.core.codec;

import dlsms.core.seat.Actor;
import dlsms.core.seat.command.SeatCommand;

/**
 * A command in the log, with its caller.
 *
 * @param requestId chosen by the caller so that a retry is applied only once; may be empty
 */
public record Request(String requestId, Actor actor, SeatCommand command) {}
