package dlsms.feature.messages.links;

import dlsms.core.model.command.LibraryCommand;
import java.util.Optional;

/**
 * The action that a link in a message would perform if followed now.
 *
 * @param command empty if there is nothing to do
 */
record LinkPlan(LinkedAction linkedAction, Optional<LibraryCommand> command) {

    static LinkPlan withoutCommand(LinkedAction linkedAction) {
        return new LinkPlan(linkedAction, Optional.empty());
    }
}
