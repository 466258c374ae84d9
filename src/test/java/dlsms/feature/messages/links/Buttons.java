package dlsms.feature.messages.links;

import dlsms.core.model.NextStep;
import dlsms.core.model.Outcome;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.text.MessageContent;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.net.gate.CallerAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Opens the links of messages as a node would, for tests that have only a state. */
public final class Buttons {

    private Buttons() {}

    /** @param command what pressing the page's button proposes; empty if the page has no button */
    public record LinkPage(LinkedAction shown, Optional<LibraryCommand> command) {

        /** Returns the step that the page shows once its command has had this outcome. */
        public NextStep stepAfter(LibraryState state, Outcome outcome, UserId user) {
            return shown.withStepAfter(state, outcome, user).nextStep().orElse(NextStep.NOTHING);
        }
    }

    /** Returns the actions for which the message has links, in order. */
    public static List<ActionLink> of(MessageContent message) {
        return message.links().stream()
                .map(link -> link.url().getPath())
                .filter(path -> path.startsWith(ActionLinks.PATH_PREFIX))
                .map(path -> ActionLinks.parse(path.substring(ActionLinks.PATH_PREFIX.length()))
                        .orElseThrow())
                .toList();
    }

    /** Returns the link's page, or empty if its reservation is no longer in the state. */
    public static Optional<LinkPage> open(LibraryState state, ActionLink link, Instant now) {
        User user = state.user(link.user()).orElseThrow();
        var context = new LinkContext(state, link, user, now, CallerAddress.UNKNOWN, List.of());
        if (context.needsHistory() && !link.isAboutWaitlist()) {
            return Optional.empty();
        }
        LinkPlan plan = context.plan();
        return Optional.of(new LinkPage(plan.linkedAction(), plan.command()));
    }
}
