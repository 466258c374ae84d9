package dlsms.feature.messages;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.PlaceDetails;
import dlsms.core.seat.QueuedMessage;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.seat.value.Permission;
import dlsms.feature.reservations.CalendarIds;
import dlsms.integration.language.Translations;
import java.net.URI;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/** Looks up the current data needed to render each message. Reads the state, so it must run on the main loop. */
final class Letters {

    private final SeatState state;
    private final Translations translations;
    private final Optional<URI> site;
    private final BiFunction<User, PersonalNotice, List<Letter.Link>> links;

    /**
     * @param site the base URL of the web pages
     * @param links creates the links for a notice
     */
    Letters(
            SeatState state,
            Translations translations,
            Optional<URI> site,
            BiFunction<User, PersonalNotice, List<Letter.Link>> links) {
        this.state = state;
        this.translations = translations;
        this.site = site;
        this.links = links;
    }

    /** A letter and its recipient's address. */
    record Addressed(QueuedMessage message, Letter letter, String target) {}

    /**
     * Builds the letter for a message. Returns empty if the message is outdated or the user no longer has the address.
     */
    Optional<Addressed> of(QueuedMessage message) {
        Optional<User> user = state.user(message.notice().user()).filter(recipient -> !recipient.isErased());
        if (message.channel() == MessageChannel.WEBHOOK) {
            return user.map(recipient -> addressed(message, recipient, message.notice()));
        }
        if (user.isEmpty()
                || !Addresses.targets(user.get(), message.channel()).contains(message.target())
                || isOvertaken(message.notice())) {
            return Optional.empty();
        }
        var maker = new MessageMaker(state, Set.of(message.channel()));
        return maker.now(message.notice()).map(notice -> addressed(message, user.get(), notice));
    }

    /**
     * Returns whether the reservation was cancelled or changed after the notice, making a confirmation email
     * misleading.
     */
    private boolean isOvertaken(PersonalNotice notice) {
        return notice.reservation()
                .filter(then -> then.status().isOpen())
                .filter(then -> state.reservation(then.id())
                        .filter(now -> now.slot().equals(then.slot()))
                        .isEmpty())
                .isPresent();
    }

    private Addressed addressed(QueuedMessage message, User user, PersonalNotice notice) {
        String language = MessageWords.of(translations, user).language().tag();
        Optional<Seat> seat = notice.seat().flatMap(state::seat);
        Optional<LoanFacts> loan = notice.loan().map(news -> LoanFacts.of(state, news, language, notice.time()));
        var library = new Letter.Library(
                details(Scope.ALL).map(PlaceDetails::name).orElse(""),
                site.map(URI::toString).orElse(""),
                zone(seat.map(Scope::of)
                        .or(() -> loan.map(LoanFacts::scope))
                        .or(() -> waitlistBranch(notice))
                        .orElse(new Scope(notice.branch(), ""))),
                CalendarIds.in(state),
                translations);
        var letter = new Letter(
                message.id(),
                notice,
                user.withPassword(""),
                seat.map(each -> place(each, language)),
                library,
                site.isEmpty() ? List.of() : links.apply(user, notice),
                loan,
                seat.map(room -> roomAnswer(message, user, room)).orElse(""));
        return new Addressed(message, letter, Addresses.of(user, message));
    }

    /** Reads the answer from the reservation, because queued messages must not hold what an erasure removes. */
    private String roomAnswer(QueuedMessage message, User reader, Seat room) {
        PersonalNotice notice = message.notice();
        if (message.channel() != MessageChannel.MAIL
                || notice.kind() != PersonalNotice.Kind.APPROVAL_REQUESTED
                || !reader.rights().has(Permission.MANAGE, room.branch())) {
            return "";
        }
        return notice.reservation()
                .flatMap(then -> state.reservation(then.id()))
                .map(now -> now.details().roomAnswer())
                .orElse("");
    }

    /** Returns the branch in which the user waits for the notice's period. */
    private Optional<Scope> waitlistBranch(PersonalNotice notice) {
        if (!notice.branch().isEmpty()) {
            return Optional.empty();
        }
        return notice.wanted()
                .flatMap(wanted -> state.waitlistOf(notice.user()).stream()
                        .filter(entry -> entry.desired().equals(Optional.of(wanted.start())))
                        .findFirst())
                .map(entry -> new Scope(entry.branch(), ""));
    }

    private Letter.SeatLocation place(Seat seat, String language) {
        Scope area = Scope.of(seat);
        return new Letter.SeatLocation(
                seat.shown(),
                state.places().detailsOf(area).shown(language),
                details(area).map(PlaceDetails::floor).orElse(""),
                state.places().detailsOf(new Scope(seat.branch(), "")).shown(language),
                seat.isRoom());
    }

    private Optional<PlaceDetails> details(Scope place) {
        return state.places().details().get(place);
    }

    private ZoneId zone(Scope place) {
        try {
            return ZoneId.of(state.calendars().at(place).zone().zone());
        } catch (DateTimeException e) {
            return ZoneOffset.UTC; // the zone is newer than this JDK's time zone data
        }
    }
}
