package dlsms.feature.reservations;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.SeatSchedule;
import dlsms.core.model.value.Permission;
import dlsms.core.model.value.Slot;
import dlsms.core.statemachine.CalendarChanges;
import dlsms.integration.auth.DeviceKeys;
import dlsms.integration.language.Language;
import dlsms.integration.sheet.calendar.CalendarFile;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.DeviceActivity;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Serves the times at which a room is taken as a calendar feed, whose address contains a device key. Thread-safe. */
public final class RoomCalendars {

    private static final String FILE_EXTENSION = ".ics";
    private static final int RESERVATIONS_MAX = 2_000;
    private static final Duration PAST_EVENT_AGE_MAX = Duration.ofDays(1);

    private final Gateway gateway;
    private final DeviceActivity deviceActivity;
    private final DeviceKeys keys;

    public RoomCalendars(Gateway gateway) {
        this.gateway = gateway;
        this.deviceActivity = new DeviceActivity(gateway);
        this.keys = new DeviceKeys(gateway::secretsFor);
    }

    /** Returns the path of the calendar that a key gives access to. */
    public static String path(String key) {
        return "/v1/roomCalendars/" + key + FILE_EXTENSION;
    }

    /** @param host the host's name, if the calendar may show it */
    private record Entry(Reservation reservation, Optional<String> host, Instant modifiedAt) {}

    /** @param language the language of the texts, such as {@code de}; the default language if it is not available */
    public byte[] read(Call call, String address, String language) {
        String key = address.endsWith(FILE_EXTENSION)
                ? address.substring(0, address.length() - FILE_EXTENSION.length())
                : "";
        Language texts = Blocking.compute(() -> gateway.translations().choose(language)); // uses ICU
        Feed feed = gateway.read(call, state -> findFeed(state, key, texts))
                .orElseThrow(() -> new FailureException(Refusal.DEVICE_KEY_INVALID));
        return Blocking.compute(feed::toCalendarFile);
    }

    private Optional<Feed> findFeed(LibraryState state, String key, Language texts) {
        Instant now = gateway.now();
        return keys.readRoom(key, DeviceKeys.Kind.CALENDAR, state::user, now)
                .or(() -> keys.readRoom(key, DeviceKeys.Kind.CALENDAR_WITH_NAMES, state::user, now))
                .flatMap(device -> state.schedule(device.room()).map(room -> {
                    deviceActivity.report(device.account().id(), device.kind().name(), Scope.of(room.seat()));
                    return buildFeed(state, room, mayShowNames(device, room), texts, now);
                }));
    }

    /**
     * A key shows names only while its creator may see them. A key doesn't name its record, so this takes the record
     * with the closest expiry time.
     */
    private boolean mayShowNames(DeviceKeys.RoomDevice device, SeatSchedule room) {
        return device.kind() == DeviceKeys.Kind.CALENDAR_WITH_NAMES
                && device.account().security().keys().stream()
                        .filter(key -> key.kind().equals(device.kind().name()))
                        .min(Comparator.comparing(key -> Duration.between(key.expiresAt(), device.expiresAt())
                                .abs()))
                        .map(key -> gateway.machine().userAccess().rightsOfKeyOwner(key.owner()))
                        .map(rights -> rights.has(Permission.DESK, room.seat().branch()))
                        .orElse(true);
    }

    private Feed buildFeed(LibraryState state, SeatSchedule room, boolean hasNames, Language texts, Instant now) {
        CalendarChanges changes = gateway.machine().calendarChanges();
        List<Entry> entries = room.reservationsEndingAfter(now.minus(PAST_EVENT_AGE_MAX), RESERVATIONS_MAX).stream()
                .map(each -> hasNames
                        ? new Entry(each, host(state, each), changes.changedAtWithHost(each))
                        : new Entry(each, Optional.empty(), changes.changedAt(each)))
                .toList();
        var branch = new Scope(room.seat().branch(), "");
        PlaceDetails place = state.places().details().get(branch).orElse(PlaceDetails.empty(0, branch));
        String label = format(
                texts,
                room.seat().isRoom() ? "seat_room" : "seat",
                Map.of("seat", room.seat().displayName()));
        String name = label + " · " + place.displayName(texts.tag());
        return new Feed(
                CalendarIds.from(state).installation(),
                room.seat(),
                name,
                changes.changedAt(room.seat()),
                entries,
                texts,
                now);
    }

    /**
     * Returns the host's name, or empty once the reservation is over. This keeps feeds from showing a name beyond its
     * retention period.
     */
    private static Optional<String> host(LibraryState state, Reservation reservation) {
        return state.user(reservation.user())
                .filter(user -> reservation.status().isOpen() && !user.isErased())
                .map(User::name)
                .filter(name -> !name.isBlank());
    }

    private static String format(Language texts, String key, Map<String, String> values) {
        return texts.format("email", key, values).orElseThrow();
    }

    /** The content of a calendar, copied from the state so that another thread can write the file. */
    private record Feed(
            String installation,
            Seat room,
            String name,
            Instant renamedAt,
            List<Entry> entries,
            Language texts,
            Instant now) {

        byte[] toCalendarFile() {
            List<CalendarFile.Event> events = new ArrayList<>();
            entries.forEach(entry -> events.add(reservationEvent(entry)));
            room.details().lent().forEach(slot -> events.add(blockedEvent("room-reserved", slot)));
            Instant today = now.truncatedTo(ChronoUnit.DAYS);
            var reservable = new Slot(today, today.plus(Policy.DEFAULT.aheadMax()));
            for (SeatDetails.Closure closure : room.details().closings()) {
                if (!closure.isOpenEnded()) {
                    events.add(blockedEvent("room-closed", closure.slot()));
                } else if (!room.maintenance() && closure.slot().overlaps(reservable)) {
                    events.add(
                            blockedEvent("room-closed", new Slot(closure.slot().start(), reservable.end())));
                }
            }
            if (room.maintenance() || room.details().retired()) {
                events.add(blockedEvent("room-closed", reservable));
            }
            events.removeIf(event -> event.end().isBefore(now.minus(PAST_EVENT_AGE_MAX)));
            events.sort(Comparator.comparing(CalendarFile.Event::start));
            return CalendarFile.write(name, now, events);
        }

        private CalendarFile.Event reservationEvent(Entry entry) {
            Reservation reservation = entry.reservation();
            String title = entry.host().orElseGet(() -> format(texts, "room-reserved", Map.of()));
            return event(
                    reservation.number() + "/" + reservation.created(),
                    CalendarFile.revision(reservation.created(), entry.modifiedAt()),
                    entry.modifiedAt(),
                    reservation.slot(),
                    reservation.isPending() ? format(texts, "tentative", Map.of("title", title)) : title,
                    reservation.isPending());
        }

        private CalendarFile.Event blockedEvent(String textKey, Slot slot) {
            return event(
                    textKey + "/" + slot.start() + "/" + slot.end(),
                    0,
                    renamedAt,
                    slot,
                    format(texts, textKey, Map.of()),
                    false);
        }

        /**
         * Creates a calendar event for a reservation. The same reservation has a different UID in the host's personal
         * calendar, so that an app that subscribes to both feeds doesn't merge the two events.
         */
        private CalendarFile.Event event(
                String id, int revision, Instant modifiedAt, Slot slot, String title, boolean isTentative) {
            String uidSource = installation + "/room/" + room.number() + "/" + id;
            return new CalendarFile.Event(
                    UUID.nameUUIDFromBytes(uidSource.getBytes(StandardCharsets.UTF_8))
                            .toString(),
                    revision,
                    slot.start(),
                    slot.end(),
                    texts.withDirectionMark(title),
                    name,
                    isTentative,
                    "",
                    PersonalCalendars.titleLanguage(texts),
                    "",
                    Optional.of(modifiedAt));
        }
    }
}
