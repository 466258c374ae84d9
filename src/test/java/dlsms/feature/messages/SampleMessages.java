package dlsms.feature.messages;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.NextStep;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PresenceRequirement;
import dlsms.core.model.Profile;
import dlsms.core.model.ProfileField;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.User;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.OfferTerms;
import dlsms.feature.messages.text.PartyNames;
import dlsms.feature.reservations.CalendarIds;
import dlsms.integration.auth.ActionLink;
import dlsms.integration.auth.ActionLinks;
import dlsms.integration.language.Translations;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Sample letters about seat A5, dated a Tuesday at 14:00 in Berlin. */
public final class SampleMessages {

    public static final Instant NOW = Instant.parse("2026-12-08T13:00:00Z");
    public static final Slot TIME = new Slot(NOW.plus(Duration.ofHours(1)), NOW.plus(Duration.ofHours(3)));
    public static final MessageContent.SeatLocation PLACE =
            new MessageContent.SeatLocation("A5", "Reading room", "2", "Main library");
    public static final MessageContent.Library LIBRARY =
            library("University Library", "https://seats.uni.example", ZoneId.of("Europe/Berlin"));

    private SampleMessages() {}

    /** Returns a library with the bundled texts, whose calendar UIDs are the reservations' numbers. */
    public static MessageContent.Library library(String name, String siteUrl, ZoneId zone) {
        return new MessageContent.Library(
                name, siteUrl, zone, new CalendarIds("", Integer.MAX_VALUE), Translations.bundled());
    }

    public static MessageContent offer(int number) {
        return of(PersonalNotice.Kind.SEAT_FREE, "en", number);
    }

    public static MessageContent of(PersonalNotice.Kind kind, String language) {
        return of(kind, language, 1);
    }

    private static MessageContent of(PersonalNotice.Kind kind, String language, int number) {
        return of(notice(kind, number, ""), language, PLACE);
    }

    public static MessageContent of(PersonalNotice notice, String language, MessageContent.SeatLocation place) {
        boolean isAboutSeat = notice.seat().isPresent();
        return new MessageContent(
                notice.id().index() + "-1-mail",
                notice,
                reader(language),
                isAboutSeat ? Optional.of(place) : Optional.empty(),
                LIBRARY,
                List.of(new MessageContent.Link(
                        language.equals("de") ? "Annehmen" : language.equals("zh") ? "接受" : "Accept seat",
                        URI.create("https://seats.uni.example/do#x=1&y=2"))),
                Optional.empty(),
                "",
                List.of(),
                nextStep(notice.kind()),
                ActionLinks.linksFor(notice).stream().map(ActionLink::action).toList(),
                notice.kind() == PersonalNotice.Kind.SEAT_FREE
                        ? Optional.of(new OfferTerms(
                                notice.until().isPresent(), false, TIME.end(), Optional.empty(), false, false))
                        : Optional.empty(),
                PartyNames.NONE);
    }

    /** Returns the usual step for the kinds that are about nothing else. */
    private static NextStep nextStep(PersonalNotice.Kind kind) {
        Optional<Instant> deadline = Optional.of(TIME.start().plus(Duration.ofMinutes(15)));
        return switch (kind) {
            case CHECK_IN_SOON, MEETING_SOON, NEXT_STEP_CHANGED ->
                new NextStep(
                        NextStep.Kind.CHECK_IN,
                        Optional.of(TIME.start()),
                        deadline,
                        NextStep.Consequence.RELEASED,
                        PresenceRequirement.NONE);
            case REPORTED_EMPTY -> NextStep.of(NextStep.Kind.RETURN, deadline, NextStep.Consequence.RELEASED);
            case INVITED -> NextStep.of(NextStep.Kind.CONFIRM, Optional.empty(), NextStep.Consequence.NONE);
            default -> NextStep.NOTHING;
        };
    }

    public static User reader(String language) {
        var profile = Profile.of(field -> field == ProfileField.LANGUAGE ? language : "");
        var standing = new AccountDetails(
                profile,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                AccountAccess.NONE,
                AccountHistory.NONE,
                List.of(),
                List.of());
        return new User(new UserId(7), "s7", "Ann", "", Role.STUDENT, NOW, standing);
    }

    public static PersonalNotice notice(PersonalNotice.Kind kind, int number, String reason) {
        boolean isAboutSeat = switch (kind) {
            case PAUSED,
                    PAUSED_HERE,
                    PAUSE_LIFTED,
                    BLOCKED,
                    UNBLOCKED,
                    PASSWORD_SET,
                    ACCOUNT_ENDS,
                    CLOSED_THEN,
                    TAKEN_OFF_WAITLIST -> false;
            default -> true;
        };
        boolean isReserved = switch (kind) {
            case SEAT_FREE, WAITS_ON, WAIT_ENDED, WAIT_HAS_SEAT, LENT_SEAT_CLOSED -> false;
            case WAIT_EXPIRED, OFFER_TIME_OVER, WAIT_SEAT_CLOSED, WAIT_SEAT_CHANGED, WAIT_NO_MATCH -> false;
            default -> isAboutSeat;
        };
        var reservation = new Reservation(
                new ReservationId(number),
                new UserId(7),
                new SeatId(5),
                TIME,
                kind == PersonalNotice.Kind.MEETING_CANCELLED
                        ? Reservation.Status.CANCELLED
                        : Reservation.Status.CONFIRMED,
                NOW.minus(Duration.ofDays(1)),
                Optional.empty(),
                kind == PersonalNotice.Kind.REPORTED_EMPTY
                        ? Optional.of(TIME.start().plus(Duration.ofMinutes(15)))
                        : Optional.empty(),
                ReservationDetails.DEFAULT);
        Optional<Instant> until = switch (kind) {
            case SEAT_FREE -> Optional.of(NOW.plus(Duration.ofMinutes(10)));
            case CHECK_IN_SOON -> Optional.of(TIME.start().plus(Duration.ofMinutes(15)));
            case PAUSED, PAUSED_HERE, ACCOUNT_ENDS -> Optional.of(NOW.plus(Duration.ofDays(3)));
            default -> Optional.empty();
        };
        Optional<Slot> wanted = switch (kind) {
            case LENT_SEAT_CLOSED ->
                Optional.of(new Slot(TIME.start(), TIME.end().plus(Duration.ofDays(10))));
            case CLOSED_THEN, WAIT_EXPIRED, OFFER_TIME_OVER, WAIT_SEAT_CHANGED, WAIT_NO_MATCH, WAIT_HAS_SEAT ->
                Optional.of(TIME);
            default -> Optional.empty();
        };
        return new PersonalNotice(
                new NoticeId(number, 1),
                new UserId(7),
                kind,
                NOW,
                isReserved ? Optional.of(reservation) : Optional.empty(),
                isAboutSeat ? Optional.of(new SeatId(5)) : Optional.empty(),
                until,
                kind == PersonalNotice.Kind.SEAT_FREE ? Optional.of(NOW) : Optional.empty(),
                switch (kind) {
                    case PAUSED_HERE -> "Rooms";
                    case WAIT_SEAT_CHANGED -> "USB-C";
                    default -> reason;
                },
                wanted,
                Optional.empty());
    }
}
