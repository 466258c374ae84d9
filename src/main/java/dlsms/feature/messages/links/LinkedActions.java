package dlsms.feature.messages.links;

import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.net.gate.CallerAddress;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Previews and performs the actions behind message links. A link needs no sign-in and grants only student rights,
 * regardless of the recipient's role. Thread-safe.
 *
 * <p>A message has only the buttons that would work when it is sent. For example, there is no "Check in" before
 * check-in opens, or where it needs a code. The confirmation page warns if the action counts as a no-show.
 *
 * <p>A button is tried before it is offered, by the dry run that its link page uses. Cost: a reminder that is sent
 * before check-in opens has no button for it.
 */
public final class LinkedActions {

    private static final int HISTORY_SEARCH_MAX = 200;

    private final Gateway gateway;

    public LinkedActions(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns whether a link's action would succeed now, if necessary after a sign-in. Where a check-in needs the
     * library's network, the user is assumed to be there. Must be called on the main loop.
     */
    public static boolean wouldWork(LibraryState state, ActionLink link, User user, Instant now) {
        LinkedAction action = new LinkContext(state, link, user, now, CallerAddress.UNKNOWN, List.of())
                .plan()
                .linkedAction();
        return action.state() == LinkedAction.State.POSSIBLE
                || action.needsSignIn()
                || action.isRefusedAs(Refusal.NETWORK_NEEDED);
    }

    /** Returns what the link would do now. */
    public LinkedAction preview(Call call, String link) {
        return resolve(call, link).linkedAction();
    }

    /** Performs the link's action. Idempotent. */
    public LinkedAction perform(Call call, String link) {
        ResolvedLink found = resolve(call, link);
        Optional<LibraryCommand> command = found.plan().command();
        if (command.isEmpty()) {
            return found.linkedAction();
        }
        try {
            Outcome outcome = gateway.propose(call.withActor(found.actor()), command.get())
                    .outcome();
            return gateway.read(
                    call.withLocalRead(),
                    state -> found.linkedAction()
                            .after(state, outcome, found.link().user()));
        } catch (FailureException e) {
            // The command can be refused if another user has acted since the plan was made.
            if (e.failure() instanceof Failure.Rejected why) {
                return found.linkedAction().asRefused(why);
            }
            throw e;
        }
    }

    private record ResolvedLink(ActionLink link, Actor actor, LinkPlan plan, boolean needsHistory) {

        LinkedAction linkedAction() {
            return plan.linkedAction();
        }
    }

    private ResolvedLink resolve(Call call, String text) {
        ResolvedLink found = resolve(call, text, List.of());
        return found.needsHistory() ? resolve(call, text, Blocking.compute(() -> readHistory(found.link()))) : found;
    }

    /** Reads the link's reservation and the recent ones of its holder, who may be the host of the link's user. */
    private List<Reservation> readHistory(ActionLink link) {
        Optional<Reservation> named = link.isAboutWaitlist()
                ? Optional.empty()
                : gateway.machine().readPastReservation(new ReservationId(link.target()));
        List<Reservation> recent = gateway.machine()
                .readPastReservationsOf(named.map(Reservation::user).orElse(link.user()), HISTORY_SEARCH_MAX);
        return Stream.concat(named.stream(), recent.stream()).toList();
    }

    private ResolvedLink resolve(Call call, String text, List<Reservation> history) {
        return gateway.read(
                        call,
                        state -> ActionLinks.parse(text)
                                .flatMap(link -> state.user(link.user())
                                        .filter(user -> !user.isErased() && isValid(text, user))
                                        .map(user -> new LinkContext(
                                                state, link, user, gateway.now(), call.address(), history))
                                        .map(context -> new ResolvedLink(
                                                link, context.actor(), context.plan(), context.needsHistory()))))
                .orElseThrow(() -> new FailureException(Refusal.LINK_OVER));
    }

    private boolean isValid(String link, User user) {
        return gateway.secretsFor(user.id()).stream()
                .anyMatch(secret -> new ActionLinks(() -> secret).isValid(link, user, gateway.now()));
    }
}
