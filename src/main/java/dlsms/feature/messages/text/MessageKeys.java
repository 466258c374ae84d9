package dlsms.feature.messages.text;

import dlsms.core.model.CalendarEffect;
import dlsms.core.model.NextStep;
import dlsms.core.model.Party;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.integration.auth.ActionLink.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the texts that are true for a message. A key that the language files lack stands for no text. */
final class MessageKeys {

    private MessageKeys() {}

    /** Returns the keys for the subject. The first one that exists applies. */
    static List<String> subjects(MessageContent content) {
        PersonalNotice notice = content.notice();
        if (notice.kind() == PersonalNotice.Kind.NEXT_STEP_CHANGED
                && content.nextStep().kind() == NextStep.Kind.CONFIRM) {
            return List.of("MEETING_MOVED.subject"); // the kind's own subject is about checking in
        }
        if (isUnansweredUpdate(notice)) {
            return List.of("INVITED.subject");
        }
        if (isReleaseToldToGuest(notice)) {
            return List.of("NO_SHOW.subject");
        }
        if (isEndedEarly(notice)) {
            return List.of(isToHolder(notice) ? "ended.subject" : "ended.subject-meeting");
        }
        String kind = notice.kind().name();
        Optional<String> variant = switch (notice.kind()) {
            case MEETING_CANCELLED ->
                notice.reservation().filter(room -> room.status().isOpen()).map(room -> "uninvited");
            case CALENDAR_UPDATE ->
                CalendarEffect.of(notice) == CalendarEffect.REMOVAL ? Optional.of("removed") : Optional.empty();
            case GUEST_DECLINED -> Optional.of("named");
            case NEXT_STEP_CHANGED ->
                content.nextStep().kind() == NextStep.Kind.RETURN ? Optional.of("return") : Optional.empty();
            case MOVED ->
                isRelocation(notice) && !notice.reservation().orElseThrow().isPending()
                        ? Optional.of("relocated")
                        : pendingVariant(notice);
            default -> pendingVariant(notice);
        };
        return Stream.concat(
                        variant.stream().map(name -> kind + ".subject-" + name), Stream.of(name(notice) + ".subject"))
                .toList();
    }

    /** A guest who hasn't answered may never have received the invitation, as when it was cancelled and restored. */
    private static boolean isUnansweredUpdate(PersonalNotice notice) {
        return notice.kind() == PersonalNotice.Kind.MEETING_MOVED
                && notice.reservation().orElseThrow().party().awaitsAnswerOf(notice.user());
    }

    private static Optional<String> pendingVariant(PersonalNotice notice) {
        return notice.reservation().filter(Reservation::isPending).map(room -> "pending");
    }

    /** Returns whether the library has given the user another seat, which they can cancel without a penalty. */
    static boolean isRelocation(PersonalNotice notice) {
        return notice.kind() == PersonalNotice.Kind.MOVED
                && notice.reservation()
                        .filter(each -> each.details().interrupted())
                        .isPresent();
    }

    /** Returns whether the notice tells a guest that the room was released because nobody came, or came back. */
    private static boolean isReleaseToldToGuest(PersonalNotice notice) {
        return (notice.kind() == PersonalNotice.Kind.MEETING_CANCELLED
                        || notice.kind() == PersonalNotice.Kind.MEETING_CHANGED)
                && notice.reservation()
                        .filter(room -> room.status() == Reservation.Status.NO_SHOW
                                || room.details().stay().releasedUntil().isPresent())
                        .isPresent();
    }

    /** Returns whether the change is that the stay is over. Its text names the period that the reader knew. */
    private static boolean isEndedEarly(PersonalNotice notice) {
        return (notice.kind() == PersonalNotice.Kind.CHANGED
                        || notice.kind() == PersonalNotice.Kind.MEETING_CHANGED
                        || notice.kind() == PersonalNotice.Kind.CALENDAR_UPDATE)
                && notice.reservation()
                        .filter(stay -> stay.status() == Reservation.Status.COMPLETED)
                        .isPresent();
    }

    private static boolean isToHolder(PersonalNotice notice) {
        return notice.reservation().orElseThrow().user().equals(notice.user());
    }

    /** Returns the key of the detail that names the host or the guests. */
    static String party(PersonalNotice notice) {
        return switch (notice.kind()) {
            case APPROVAL_REQUESTED -> "requester";
            case GUESTS_CONFIRMED -> "confirmed-guests";
            default -> "host";
        };
    }

    /** Returns the keys of the sentences that precede the next step. */
    static List<String> advice(MessageContent content) {
        List<String> keys = new ArrayList<>(adviceForNews(content));
        if (content.notice().details().isReservedAgain()) {
            keys.add("reserved-again.advice");
        }
        return keys;
    }

    private static List<String> adviceForNews(MessageContent content) {
        if (content.notice().kind() == PersonalNotice.Kind.SEAT_FREE) {
            return adviceForOffer(content);
        }
        PersonalNotice notice = content.notice();
        if (isReleaseToldToGuest(notice)) {
            boolean hasNobodyCome = notice.reservation().orElseThrow().status() == Reservation.Status.NO_SHOW;
            return List.of(hasNobodyCome ? "released.nobody-came" : "released.nobody-returned", "no-show.guest");
        }
        if (isEndedEarly(notice)) {
            return List.of("ended.advice");
        }
        return Stream.of(adviceForKind(content), forDetails(notice), awaited(content))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> forDetails(PersonalNotice notice) {
        if (notice.kind() == PersonalNotice.Kind.APPROVAL_REQUESTED) {
            return Optional.of("next.approval-by");
        }
        if (notice.details().acceptsOffer() && notice.replaces().isPresent()) {
            return Optional.of("replaces-earlier");
        }
        if (notice.kind().isCancellationByOthers() && notice.replaces().isPresent()) {
            return Optional.of("changed-before");
        }
        if (isUnansweredUpdate(notice)) {
            return Optional.of("replaces-invitation");
        }
        return notice.details().countsAsNoShow().map(counts -> counts ? "no-show.counted" : "no-show.not-counted");
    }

    private static List<String> adviceForOffer(MessageContent content) {
        List<String> keys = new ArrayList<>();
        Optional<OfferTerms> offer = content.offer();
        if (content.notice().until().isPresent()) {
            keys.add(
                    offer.filter(OfferTerms::keepsPosition).isPresent()
                            ? "SEAT_FREE.advice-passed-on"
                            : "SEAT_FREE.advice-until");
        }
        if (offer.filter(OfferTerms::isHeld).isEmpty()) {
            keys.add("SEAT_FREE.advice-short");
        }
        offer.flatMap(OfferTerms::givenUp)
                .ifPresent(own ->
                        keys.add(own.location().isRoom() ? "SEAT_FREE.gives-up-room" : "SEAT_FREE.gives-up-seat"));
        if (offer.filter(OfferTerms::needsGuests).isPresent()) {
            keys.add("SEAT_FREE.needs-guests");
        }
        if (offer.filter(OfferTerms::needsApproval).isPresent()) {
            keys.add("SEAT_FREE.needs-approval");
        }
        return keys;
    }

    private static Optional<String> adviceForKind(MessageContent content) {
        PersonalNotice notice = content.notice();
        String key = switch (notice.kind()) {
            case OFFER_OVER -> "advice-entry-ended";
            case NO_SHOW_WITHDRAWN -> "advice-not-restored";
            case BLOCKED -> notice.until().isPresent() ? "advice-until" : "advice";
            case MOVED -> isRelocation(notice) ? "advice-relocated" : "advice";
            case CANCELLED -> stillCounts(notice) ? "advice-counted" : "advice";
            default -> "advice";
        };
        return hasAdvice(content) ? Optional.of(name(notice) + "." + key) : Optional.empty();
    }

    /** Returns false if the kind's advice is part of the next step, or suggests something that wouldn't work. */
    private static boolean hasAdvice(MessageContent content) {
        PersonalNotice notice = content.notice();
        return switch (notice.kind()) {
            case CHECK_IN_SOON, REPORTED_EMPTY -> false;
            case INVITED -> notice.isForSeries();
            case MEETING_SOON -> content.nextStep().kind() == NextStep.Kind.CHECK_IN;
            case EARLY_REMINDER, DRAW_WON -> content.possibleActions().contains(Action.GIVE_BACK);
            case ENDS_SOON -> content.possibleActions().contains(Action.STAY_LONGER);
            default -> true;
        };
    }

    private static boolean stillCounts(PersonalNotice cancellation) {
        return cancellation
                .reservation()
                .filter(stay -> stay.checkedIn().isPresent() && !stay.details().interrupted())
                .isPresent();
    }

    /** Returns the text on what a pending room awaits, for those who can expect to use the room. */
    private static Optional<String> awaited(MessageContent content) {
        return content.notice()
                .reservation()
                .filter(room -> room.isPending() && content.nextStep().kind() != NextStep.Kind.NOTHING)
                .map(Reservation::party)
                .map(MessageKeys::awaited);
    }

    private static String awaited(Party party) {
        if (party.approveBy().isEmpty()) {
            return "awaits.guests";
        }
        return party.confirmBy().isEmpty() ? "awaits.approval" : "awaits.both";
    }

    private static String name(PersonalNotice notice) {
        return notice.kind().name() + (notice.isForSeries() ? "-series" : "");
    }
}
