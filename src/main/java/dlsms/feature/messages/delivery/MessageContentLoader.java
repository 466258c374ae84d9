package dlsms.feature.messages.delivery;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.CalendarEffect;
import dlsms.core.model.LoanUpdate;
import dlsms.core.model.NextStep;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.Permission;
import dlsms.core.rules.DeadlineRestarts;
import dlsms.core.rules.LibraryRules;
import dlsms.feature.messages.links.LinkedActions;
import dlsms.feature.messages.text.LinkFactory;
import dlsms.feature.messages.text.LoanMessageData;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageFormatter;
import dlsms.feature.messages.text.PartyNames;
import dlsms.feature.reservations.CalendarIds;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.language.Language;
import dlsms.integration.language.TimeFormatter;
import dlsms.integration.language.Translations;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Looks up the current data needed to render each message. Reads the state, so it must run on the main loop. */
final class MessageContentLoader {

    private static final Set<ActionLink.Action> ACTIONS_FOR_SERIES =
            Set.of(ActionLink.Action.ACCEPT_INVITATION, ActionLink.Action.DECLINE_INVITATION);

    private final LibraryState state;
    private final Instant now;
    private final NoticeUpdates updates;
    private final DeadlineRestarts restarts;
    private final Translations translations;
    private final Optional<URI> siteUrl;
    private final LinkFactory linkFactory;

    // The entries as they will be once their offers are sent.
    private final Map<String, WaitlistEntry> offersByMessage = new HashMap<>();

    /**
     * @param siteUrl the base URL of the web pages
     * @param linkFactory creates the links for a notice
     */
    MessageContentLoader(
            LibraryState state,
            Instant now,
            Translations translations,
            Optional<URI> siteUrl,
            LinkFactory linkFactory) {
        this.state = state;
        this.now = now;
        this.updates = new NoticeUpdates(state);
        this.restarts = new DeadlineRestarts(state, now);
        this.translations = translations;
        this.siteUrl = siteUrl;
        this.linkFactory = linkFactory;
    }

    /**
     * One email, push notification or webhook request.
     *
     * @param messages the queued messages that it delivers
     */
    record AddressedMessage(List<QueuedMessage> messages, MessageContent content, String address) {

        MessageChannel channel() {
            return messages.getFirst().channel();
        }
    }

    /** Loads the content of messages that are sent as one. None of them may be obsolete. */
    AddressedMessage load(List<QueuedMessage> queued) {
        List<QueuedMessage> messages = queued.stream()
                .map(message ->
                        message.channel() == MessageChannel.WEBHOOK ? message : message.withNotice(update(message)))
                .toList();
        QueuedMessage first = messages.getFirst();
        User user = state.user(first.notice().user()).orElseThrow();
        List<MessageContent> parts = first.channel() == MessageChannel.WEBHOOK
                ? List.of(buildMessage(first, user, first.notice(), NextStep.NOTHING, List.of(), List.of()))
                : MessageGroups.parts(messages).stream()
                        .map(dates -> loadPart(user, dates))
                        .toList();
        return new AddressedMessage(
                messages,
                parts.getFirst().withFurtherParts(parts.subList(1, parts.size())),
                RecipientAddresses.addressFor(user, first));
    }

    /** Returns the notice as it is now, with the deadline that the rules will set once a delayed message is sent. */
    private PersonalNotice update(QueuedMessage message) {
        PersonalNotice notice = message.notice();
        boolean isDelayed = restarts.restartsDeadlines(message);
        if (notice.kind() != PersonalNotice.Kind.SEAT_FREE) {
            PersonalNotice current =
                    updates.markIfReservedAgain(updates.withCurrentReservation(updates.forPerson(notice)));
            return isDelayed ? withRestartedDeadline(current) : current;
        }
        WaitlistEntry entry = OpenOffers.find(state, notice).orElseThrow();
        WaitlistEntry whenTold = isDelayed ? restarts.whenTold(notice, entry) : entry;
        offersByMessage.put(message.id(), whenTold);
        return OpenOffers.withDeadlineOf(updates.forOffer(notice, entry), whenTold);
    }

    private MessageContent loadPart(User user, List<QueuedMessage> dates) {
        PersonalNotice notice = dates.getFirst().notice();
        // A request for a series is queued once for all its dates.
        Stream<QueuedMessage> further = notice.isForSeries()
                ? OpenRequests.furtherDates(state, notice).map(dates.getFirst()::withNotice)
                : dates.stream().skip(1);
        List<MessageContent> furtherDates = further.map(
                        date -> buildMessage(date, user, date.notice(), nextStep(date.notice()), List.of(), List.of()))
                .toList();
        NextStep step = nextStep(notice);
        // Other links are for one date, so they would mislead in a text about several.
        List<ActionLink> actions = possibleActions(user, notice, step).stream()
                .filter(link -> furtherDates.isEmpty() || ACTIONS_FOR_SERIES.contains(link.action()))
                .toList();
        return buildMessage(dates.getFirst(), user, notice, step, actions, furtherDates);
    }

    private PersonalNotice withRestartedDeadline(PersonalNotice notice) {
        if (notice.reservation().isPresent()) {
            return notice.withReservation(
                    restarts.whenTold(notice, notice.reservation().get()));
        }
        if (notice.loan().filter(LoanUpdate::isOffer).isPresent()) {
            return state.loans()
                    .applications(notice.loan().get().allocation())
                    .of(notice.user())
                    .map(offered -> notice.withApplication(restarts.whenTold(notice, offered)))
                    .orElse(notice);
        }
        return notice;
    }

    private NextStep nextStep(PersonalNotice notice) {
        if (isForFormerGuest(notice) || notice.kind() == PersonalNotice.Kind.APPROVAL_REQUESTED) {
            return NextStep.NOTHING;
        }
        return notice.reservation()
                .map(reservation -> LibraryRules.nextStep(state, reservation).seenBy(notice.user(), reservation))
                .orElse(NextStep.NOTHING);
    }

    private List<ActionLink> possibleActions(User user, PersonalNotice notice, NextStep step) {
        boolean asksForCheckIn = step.kind() == NextStep.Kind.CHECK_IN || step.kind() == NextStep.Kind.RETURN;
        return ActionLinks.linksFor(notice).stream()
                .filter(link -> link.action() != ActionLink.Action.CHECK_IN || asksForCheckIn)
                .filter(link -> LinkedActions.wouldWork(state, link, user, now))
                .toList();
    }

    static boolean isForFormerGuest(PersonalNotice notice) {
        return notice.kind() == PersonalNotice.Kind.MEETING_CANCELLED
                || notice.kind() == PersonalNotice.Kind.OWN_DECLINED
                || notice.kind() == PersonalNotice.Kind.CALENDAR_UPDATE
                        && CalendarEffect.of(notice) == CalendarEffect.REMOVAL;
    }

    private MessageContent buildMessage(
            QueuedMessage message,
            User user,
            PersonalNotice notice,
            NextStep step,
            List<ActionLink> actions,
            List<MessageContent> furtherDates) {
        String language = MessageFormatter.of(translations, user).language().tag();
        Optional<Seat> seat = notice.seat().flatMap(state::seat);
        Optional<LoanMessageData> loan =
                notice.loan().map(update -> LoanMessageData.of(state, update, language, notice.time()));
        Scope scope = seat.map(Scope::of)
                .or(() -> loan.map(LoanMessageData::scope))
                .or(() -> waitlistBranch(notice))
                .orElse(new Scope(notice.branch(), ""));
        var library = new MessageContent.Library(
                details(Scope.ALL).map(PlaceDetails::name).orElse(""),
                siteUrl.map(URI::toString).orElse(""),
                zone(scope),
                CalendarIds.from(state),
                translations);
        return new MessageContent(
                message.id(),
                notice.withPlaceName(
                                user, place -> state.places().detailsOf(place).displayName(language))
                        .withFeatureNames(id -> featureName(id, user)),
                user.withPassword(""),
                seat.map(each -> toSeatLocation(each, language, isAboutUsingSeat(notice, step)))
                        .or(() -> branchLocation(message, scope, language)),
                library,
                linkFactory.create(user, notice, scope, actions),
                loan,
                seat.map(room -> roomAnswer(message, user, room)).orElse(""),
                furtherDates,
                step,
                actions.stream().map(ActionLink::action).toList(),
                Optional.ofNullable(offersByMessage.get(message.id()))
                        .flatMap(entry ->
                                OpenOffers.terms(state, entry, now, own -> toSeatLocation(own, language, false))),
                PartyNames.read(state, notice, user));
    }

    /**
     * Returns the host's answer to the room's booking question, for an email to an approver. The answer is read from
     * the reservation. It is personal data, so a copy in the queued message would have to be removed when the host's
     * account is erased.
     */
    private String roomAnswer(QueuedMessage message, User reader, Seat room) {
        PersonalNotice notice = message.notice();
        if (message.channel() != MessageChannel.MAIL
                || notice.kind() != PersonalNotice.Kind.APPROVAL_REQUESTED
                || !reader.rights().has(Permission.MANAGE, room.branch())) {
            return "";
        }
        return notice.reservation()
                .flatMap(original -> state.reservation(original.id()))
                .map(current -> current.details().roomAnswer())
                .orElse("");
    }

    /**
     * If the notice names no branch, finds the branch through the user's waitlist entries. Uses the entry whose desired
     * start time equals the start of the notice's period.
     */
    private Optional<Scope> waitlistBranch(PersonalNotice notice) {
        if (!notice.branch().isEmpty()) {
            return Optional.empty();
        }
        return notice.period()
                .flatMap(period -> state.waitlistOf(notice.user()).stream()
                        .filter(entry -> entry.desired().equals(Optional.of(period.start())))
                        .findFirst())
                .map(entry -> new Scope(entry.branch(), ""));
    }

    /** Returns whether the reader is about to use the seat, or has just been moved to it, and so needs its note. */
    private static boolean isAboutUsingSeat(PersonalNotice notice, NextStep step) {
        return switch (step.kind()) {
            case CHECK_IN, CARRIED_OVER, AUTOMATIC, AWAIT_GUESTS, AWAIT_APPROVAL -> true;
            case RETURN, CONFIRM, NOTHING -> notice.kind() == PersonalNotice.Kind.MOVED;
        };
    }

    private MessageContent.SeatLocation toSeatLocation(Seat seat, String language, boolean withNote) {
        Scope area = Scope.of(seat);
        return new MessageContent.SeatLocation(
                seat.displayName(),
                state.places().detailsOf(area).displayName(language),
                details(area).map(PlaceDetails::floor).orElse(""),
                state.places().detailsOf(new Scope(seat.branch(), "")).displayName(language),
                seat.isRoom(),
                withNote ? seat.note() : "");
    }

    /** A waitlist or draw entry for any seat has only a branch. A webhook's location always has a seat. */
    private Optional<MessageContent.SeatLocation> branchLocation(QueuedMessage message, Scope place, String language) {
        if (place.branch().isEmpty()
                || message.notice().loan().isPresent()
                || message.channel() == MessageChannel.WEBHOOK) {
            return Optional.empty();
        }
        return Optional.of(new MessageContent.SeatLocation(
                "", "", "", state.places().detailsOf(place).displayName(language)));
    }

    /** Returns a feature's name in the reader's language, or its id if the library has deleted it. */
    private String featureName(String id, User reader) {
        Language language = MessageFormatter.of(translations, reader).language();
        return state.ownFeatures().all().entrySet().stream()
                .filter(own -> own.getKey().fieldName().equals(id))
                .map(Map.Entry::getValue)
                .map(names -> names.translations().getOrDefault(language.tag(), names.name()))
                .findFirst()
                .or(() -> language.format("student", "feature." + id, Map.of()))
                .orElse(id);
    }

    private Optional<PlaceDetails> details(Scope place) {
        return state.places().details().get(place);
    }

    private ZoneId zone(Scope place) {
        ZoneOffsets offsets = place.equals(Scope.ALL)
                ? state.calendars().accountZone()
                : state.calendars().at(place).zone();
        return TimeFormatter.zoneOrUtc(offsets.zone());
    }
}
