package dlsms.core.codec;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;

/**
 * A command in the log, with its caller.
 *
 * @param requestId chosen by the caller so that a retry is applied only once; may be empty
 * @param inputHash a hexadecimal hash of the caller's input, or empty. If the state changes between attempts, the same
 *     input can produce a different command. The hash still identifies such a request as a retry
 */
public record Request(String requestId, Actor actor, LibraryCommand command, String inputHash) {

    public Request(String requestId, Actor actor, LibraryCommand command) {
        this(requestId, actor, command, "");
    }
}
