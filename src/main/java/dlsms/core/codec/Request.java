package dlsms.core.codec;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;

/**
 * A command in the log, with its caller.
 *
 * @param requestId chosen by the caller so that a retry is applied only once; may be empty
 * @param inputHash a hash of what the caller sent, in hexadecimal, or empty. It identifies a retry that the node has
 *     resolved to another command, because the state has changed since the first attempt
 */
public record Request(String requestId, Actor actor, LibraryCommand command, String inputHash) {

    public Request(String requestId, Actor actor, LibraryCommand command) {
        this(requestId, actor, command, "");
    }
}
