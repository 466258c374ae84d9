package dlsms.feature.messages.text;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.integration.auth.ActionLink;
import java.util.List;

/** Creates the links of a message. */
public interface LinkFactory {

    /** For a library without a site address. */
    LinkFactory NONE = (recipient, notice, place, possibleActions) -> List.of();

    /**
     * @param place the branch or area that the notice is about; {@link Scope#ALL} if there is none
     * @param possibleActions the notice's actions that would work now
     */
    List<MessageContent.Link> create(
            User recipient, PersonalNotice notice, Scope place, List<ActionLink> possibleActions);
}
