package dlsms.feature.messages.text;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.integration.auth.ActionLink;
import java.util.List;

/** Creates the links of a message. */
public interface LinkFactory {

    /** For a library without a site address. */
    LinkFactory NONE = (recipient, notice, possibleActions) -> List.of();

    /** @param possibleActions the notice's actions that would work now */
    List<MessageContent.Link> create(User recipient, PersonalNotice notice, List<ActionLink> possibleActions);
}
