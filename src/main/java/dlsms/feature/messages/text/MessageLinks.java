package dlsms.feature.messages.text;

import dlsms.core.model.LoanUpdate;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.User;
import dlsms.core.model.value.Slot;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.language.Translations;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates a message's links: one for each action that would work, and one to a page unless an action comes first. */
public final class MessageLinks implements LinkFactory {

    private final String siteUrl;
    private final ActionLinks actions;
    private final Supplier<Translations> translations;

    /** @param siteUrl the base URL of the web pages */
    public MessageLinks(URI siteUrl, ActionLinks actions, Supplier<Translations> translations) {
        this.siteUrl = siteUrl.toString().replaceFirst("/+$", "");
        this.actions = actions;
        this.translations = translations;
    }

    @Override
    public List<MessageContent.Link> create(
            User recipient, PersonalNotice notice, Scope place, List<ActionLink> possibleActions) {
        MessageFormatter formatter = MessageFormatter.of(translations.get(), recipient);
        List<MessageContent.Link> links = new ArrayList<>();
        possibleActions.forEach(
                action -> links.add(link(formatter, action.action().name(), actions.path(action, recipient))));
        if (!leadsWithAction(notice, possibleActions)) {
            links.addFirst(pageLink(formatter, notice, place));
        } else if (notice.isForSeries()) {
            links.add(pageLink(formatter, notice, place));
        }
        notice.loan().flatMap(update -> drawLink(formatter, update)).ifPresent(links::add);
        return List.copyOf(links);
    }

    /**
     * The first link is the button, and a tap on a push notification opens it. It gives nothing up, unless asked to.
     */
    private static boolean leadsWithAction(PersonalNotice notice, List<ActionLink> possibleActions) {
        return !possibleActions.isEmpty()
                && switch (possibleActions.getFirst().action()) {
                    case TAKE_SEAT, CHECK_IN, STAY_LONGER, ACCEPT_INVITATION -> true;
                    case GIVE_BACK -> notice.kind() == PersonalNotice.Kind.EARLY_REMINDER;
                    case LEAVE_WAITLIST, DECLINE_INVITATION -> false;
                };
    }

    private MessageContent.Link pageLink(MessageFormatter formatter, PersonalNotice notice, Scope place) {
        return switch (notice.kind()) {
            case RESERVED,
                    MOVED,
                    CHANGED,
                    SEAT_RESTORED,
                    SEAT_FREE,
                    WAITS_ON,
                    CLOSED_THEN,
                    ACCESSIBILITY_LOST,
                    REPORTED_BROKEN,
                    EARLY_REMINDER,
                    NEXT_STEP_CHANGED,
                    CHECK_IN_SOON,
                    ENDS_SOON,
                    CLOSES_SOON,
                    OWN_RESERVED,
                    OWN_CHANGED,
                    OWN_ACCEPTED,
                    OWN_DECLINED,
                    OWN_CHECKED_IN,
                    OWN_CHECKED_OUT,
                    CALENDAR_UPDATE,
                    OWN_CANCELLED -> mineLink(formatter, notice, place);
            case OFFER_OVER,
                    WAIT_ENDED,
                    TAKEN_OFF_WAITLIST,
                    CANCELLED,
                    NO_SHOW,
                    STAYED_AWAY,
                    NO_SHOW_WITHDRAWN,
                    PAUSE_LIFTED,
                    UNBLOCKED -> findLink(formatter, notice, place);
            case INVITED, MEETING_MOVED, GUEST_DECLINED, GUESTS_CONFIRMED, APPROVED, REPORTED_EMPTY ->
                mineLink(formatter, notice, place);
            case MEETING_CANCELLED, NOT_CONFIRMED, APPROVAL_REFUSED, NOT_APPROVED -> findLink(formatter, notice, place);
            case MEETING_CHANGED, MEETING_CONFIRMED, MEETING_SOON -> mineLink(formatter, notice, place);
            case DRAW_WON, DRAW_LOST, DRAW_CHANGED, DRAW_PARTY_WON, WAIT_CHANGED -> mineLink(formatter, notice, place);
            case DRAW_REFUSED, DRAW_STOPPED, DRAW_SKIPPED -> findLink(formatter, notice, place);
            case OFFER_TIME_OVER,
                    WAIT_SEAT_CLOSED,
                    WAIT_SEAT_CHANGED,
                    WAIT_NO_MATCH,
                    WAIT_HAS_SEAT,
                    DRAW_DAY_HAS_ENTRY,
                    ROOM_TOO_SMALL -> mineLink(formatter, notice, place);
            case WAIT_EXPIRED -> findLink(formatter, notice, place);
            case APPROVAL_REQUESTED ->
                link(
                        formatter,
                        "approvals",
                        PagePaths.approval(notice.reservation().orElseThrow().id()));
            case PAUSED, PAUSED_HERE, BLOCKED, PASSWORD_SET -> link(formatter, "me", PagePaths.ACCOUNT);
            case ACCOUNT_ENDS -> link(formatter, "keep", PagePaths.ACCOUNT);
            case LOAN, LENT_SEAT_CLOSED -> link(formatter, "loans", PagePaths.loans(place));
        };
    }

    private MessageContent.Link mineLink(MessageFormatter formatter, PersonalNotice notice, Scope place) {
        String path = notice.reservation().isEmpty() || notice.isForSeries()
                ? PagePaths.mine(place)
                : PagePaths.stay(notice.reservation().get().stayId(), place);
        return link(formatter, "mine", path);
    }

    private MessageContent.Link findLink(MessageFormatter formatter, PersonalNotice notice, Scope place) {
        Optional<Slot> period = notice.period().or(() -> notice.reservation().map(Reservation::slot));
        return link(formatter, "find", PagePaths.seats(place, period));
    }

    /** Returns the link to the draw. The ticket code is in the URL fragment, which browsers never send to a server. */
    private Optional<MessageContent.Link> drawLink(MessageFormatter formatter, LoanUpdate update) {
        if (update.step() == LoanUpdate.Step.APPLICATION_WITHDRAWN) {
            return Optional.empty();
        }
        return update.application()
                .map(application -> link(
                        formatter,
                        "draw",
                        "/draw/" + application.allocation() + "#"
                                + application.ticket().code()));
    }

    private MessageContent.Link link(MessageFormatter formatter, String label, String path) {
        return new MessageContent.Link(
                formatter.format("link." + label, Map.of()).orElseThrow(), URI.create(siteUrl + path));
    }
}
