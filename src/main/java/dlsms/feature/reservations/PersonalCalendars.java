package dlsms.feature.reservations;

import dlsms.core.model.NextStep;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.User;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.UserId;
import dlsms.feature.settings.Places;
import dlsms.integration.auth.CalendarFileNames;
import dlsms.integration.language.Language;
import dlsms.integration.language.TimeFormatter;
import dlsms.integration.sheet.calendar.CalendarFile;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Serves a user's reservations and confirmed invitations as a calendar feed. Calendar apps send no credentials, so the
 * URL alone grants access. Thread-safe.
 */
public final class PersonalCalendars {

    private static final Reservations.Filter UPCOMING =
            new Reservations.Filter(Set.of(Reservation.Status.CONFIRMED, Reservation.Status.CHECKED_IN), true);

    private final Gateway gateway;
    private final Places places;
    private final Reservations reservations;
    private final String siteUrl;

    public PersonalCalendars(Gateway gateway, Reservations reservations, Places places) {
        this(gateway, reservations, places, Optional.empty());
    }

    /** @param siteUrl the base URL of the web pages; without it, events have no link */
    public PersonalCalendars(Gateway gateway, Reservations reservations, Places places, Optional<URI> siteUrl) {
        this.siteUrl = siteUrl.map(URI::toString).orElse("");
        this.gateway = gateway;
        this.places = places;
        this.reservations = reservations;
    }

    /**
     * Returns the URL of a stay's page, which remains valid after a move. Returns an empty string if no base URL is
     * configured.
     */
    public static String link(String siteUrl, Reservation reservation) {
        return siteUrl.isEmpty()
                ? ""
                : siteUrl.replaceFirst("/+$", "") + "/#mine/"
                        + reservation.stayId().value();
    }

    /** Returns the address of a user's calendar feed. */
    public String address(Call call, UserId id) {
        Inputs.check(Inputs.checkMayQueryUser(call, id));
        User user = requireUser(gateway.read(call, state -> state.user(id)));
        return fileNames().fileName(user);
    }

    /** Invalidates the address of a user's calendar feed, and returns the new one. */
    public String renew(Call call, UserId id) {
        User user = gateway.change(call, new PrivacyCommand.RenewCalendar(id), User.class);
        return fileNames().fileName(user);
    }

    /**
     * Returns the calendar file at an address.
     *
     * @param language the language of its texts, such as {@code de}; the default language if it is not available
     */
    public byte[] read(Call call, String address, String language) {
        User user = requireUser(gateway.read(
                call,
                state -> CalendarFileNames.parseUserId(address)
                        .flatMap(state::user)
                        .filter(found -> isAddressOf(found, address))));
        Agenda agenda = readAgenda(call.withActor(user), user.id());
        Map<Scope, PlaceDetails> details = places.all(call);
        return Blocking.compute(
                () -> writeCalendar(agenda, details, gateway.translations().choose(language)));
    }

    private record Agenda(CalendarIds ids, List<Entry> stays) {}

    private record Entry(Reservations.Detail detail, NextStep nextStep, ZoneId zone, Instant modifiedAt) {}

    private Agenda readAgenda(Call call, UserId user) {
        Instant now = gateway.now();
        List<Reservations.Detail> own = reservations.agenda(call, user, UPCOMING, now);
        return gateway.read(call.withLocalRead(), state -> {
            Stream<Reservation> stays = Stream.concat(
                    own.stream().map(Reservations.Detail::reservation), upcomingMeetings(state, user, now));
            return new Agenda(
                    CalendarIds.from(state),
                    stays.map(stay -> readEntry(state, user, stay)).toList());
        });
    }

    /** Reads the reservation again, so that its data and its modification time belong to the same version. */
    private Entry readEntry(LibraryState state, UserId reader, Reservation earlier) {
        Reservation current = state.reservation(earlier.id()).orElse(earlier);
        Reservations.Detail detail = Reservations.detail(state, current);
        return new Entry(
                detail,
                detail.nextStep().seenBy(reader, current),
                TimeFormatter.zoneOrUtc(
                        state.calendars().at(detail.seat()).zone().zone()),
                gateway.machine().calendarChanges().changedAt(current));
    }

    private static Stream<Reservation> upcomingMeetings(LibraryState state, UserId guest, Instant now) {
        return state.parties()
                .confirmedBy(guest)
                .filter(room -> room.slot().end().isAfter(now));
    }

    private boolean isAddressOf(User user, String address) {
        return gateway.secretsFor(user.id()).stream()
                .anyMatch(secret -> new CalendarFileNames(secret).matches(user, address));
    }

    private CalendarFileNames fileNames() {
        return new CalendarFileNames(gateway.clusterSecret());
    }

    private static User requireUser(Optional<User> found) {
        return found.orElseThrow(() -> new FailureException(Refusal.ACCOUNT_UNKNOWN));
    }

    private byte[] writeCalendar(Agenda agenda, Map<Scope, PlaceDetails> places, Language texts) {
        return CalendarFile.write(
                format(texts, "calendar", Map.of()),
                gateway.now(),
                agenda.stays().stream()
                        .map(each -> toEvent(each, agenda.ids(), places, texts))
                        .toList());
    }

    private CalendarFile.Event toEvent(Entry entry, CalendarIds ids, Map<Scope, PlaceDetails> places, Language texts) {
        Reservation reservation = entry.detail().reservation();
        Seat seat = entry.detail().seat();

        var origin = ReservationDetails.Origin.of(reservation);
        return new CalendarFile.Event(
                ids.of(reservation),
                CalendarFile.revision(origin.created(), entry.modifiedAt()),
                reservation.slot().start(),
                reservation.slot().end(),
                title(
                        texts,
                        seat.displayName(),
                        seat.isRoom(),
                        placeName(places, Scope.of(seat), texts),
                        reservation.isPending()),
                placeName(places, new Scope(seat.branch(), ""), texts),
                reservation.isPending(),
                link(siteUrl, reservation),
                titleLanguage(texts),
                description(new TimeFormatter(texts, entry.zone()), seat.isRoom(), entry.nextStep()),
                Optional.of(entry.modifiedAt()));
    }

    /** Returns the title of a stay in a calendar. */
    public static String title(Language texts, String seat, boolean isRoom, String area, boolean isPending) {
        String title = format(texts, isRoom ? "seat_room" : "seat", Map.of("seat", seat))
                + (area.isEmpty() ? "" : " · " + area);
        return texts.withDirectionMark(isPending ? format(texts, "tentative", Map.of("title", title)) : title);
    }

    /** Returns the next step for a calendar. A break is left out, because it is over before a calendar is refreshed. */
    public static String description(TimeFormatter times, boolean isRoom, NextStep step) {
        return step.kind() == NextStep.Kind.RETURN
                ? ""
                : times.language()
                        .withDirectionMark(NextStepText.timeless(times, isRoom).of(step));
    }

    /**
     * Returns the language tag for a calendar event's title if the language is written right to left. Returns an empty
     * string for other languages, because programs that read the calendar may expect titles without a tag.
     */
    public static String titleLanguage(Language texts) {
        return texts.isRightToLeft() ? texts.tag() : "";
    }

    private static String placeName(Map<Scope, PlaceDetails> places, Scope place, Language texts) {
        return places.getOrDefault(place, PlaceDetails.empty(0, place)).displayName(texts.tag());
    }

    private static String format(Language texts, String key, Map<String, String> values) {
        return texts.format("email", key, values).orElseThrow();
    }
}
