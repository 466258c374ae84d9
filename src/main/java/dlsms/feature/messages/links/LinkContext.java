package dlsms.feature.messages.links;

import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.OfferResult;
import dlsms.core.model.Reservation;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.LibraryRules;
import dlsms.core.rules.context.Decision;
import dlsms.feature.messages.links.LinkedAction.Effects;
import dlsms.feature.messages.links.LinkedAction.GivenUp;
import dlsms.feature.reservations.OfferEffects;
import dlsms.integration.auth.ActionLink;
import dlsms.net.gate.CallerAddress;
import dlsms.service.DryRun;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A link that is being opened. Reads the state, so it must be used on the main loop.
 *
 * @param history past reservations that may concern the link. It is read from disk only if {@link #needsHistory}
 */
record LinkContext(
        LibraryState state, ActionLink link, User user, Instant now, CallerAddress address, List<Reservation> history) {

    /** Returns what the link would do now. */
    LinkPlan plan() {
        return link.isAboutWaitlist() ? new OfferLinkPlanner(this).plan() : new StayLinkPlanner(this).plan();
    }

    /** Returns whether only the history can tell what has become of the link's subject. */
    boolean needsHistory() {
        return link.isAboutWaitlist()
                ? new OfferLinkPlanner(this).needsHistory()
                : new StayLinkPlanner(this).needsHistory();
    }

    Actor actor() {
        return new Actor(user.id(), Role.STUDENT, user.name());
    }

    /** Plans the first command that the rules would accept, or else the refusal of the first one. */
    LinkPlan planFirstPossible(LinkedAction linkedAction, List<? extends LibraryCommand> commands) {
        DryRun dryRun = DryRun.firstAccepted(state, actor(), now, commands);
        if (dryRun.refusal().isPresent()) {
            return LinkPlan.withoutCommand(
                    linkedAction.asRefused(dryRun.refusal().get()));
        }
        Decision decision = dryRun.decision().orElseThrow();
        LinkedAction planned = linkedAction.with(
                new Effects(linkedAction.effects().isForWholeSeries(), countsAsNoShow(decision), Optional.empty()));
        if (dryRun.command() instanceof LibraryCommand.Reserve reserve) {
            planned = withResultOf(reserve, planned.withStepAfter(state, decision.outcome(), link.user()));
        } else if (dryRun.command() instanceof LibraryCommand.ChangeEnd change) {
            planned = planned.withSlot(planned.slot().map(before -> new Slot(before.start(), change.end())));
        }
        return new LinkPlan(planned, Optional.of(dryRun.command()));
    }

    private LinkedAction withResultOf(LibraryCommand.Reserve reserve, LinkedAction planned) {
        OfferResult result = LibraryRules.resultOfAccepting(state, actor(), now, reserve);
        if (!(result instanceof OfferResult.Move move)) {
            return planned.withSlot(Optional.of(reserve.slot()));
        }
        Optional<GivenUp> givenUp = OfferEffects.givenUp(result, reserve.seat()).flatMap(own -> GivenUp.of(state, own));
        return planned.withSlot(Optional.of(move.period()))
                .with(new Effects(false, planned.effects().countsAsNoShow(), givenUp));
    }

    private static boolean countsAsNoShow(Decision decision) {
        return decision.events().stream()
                .flatMap(event -> event.recordChange().stream())
                .anyMatch(changed -> changed.cause() == Cause.NO_SHOW_COUNTED);
    }
}
