package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Actor;
import dlsms.core.model.BookingRules;
import dlsms.core.model.Groups;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.statemachine.CalendarChanges;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What one log entry changes about the rules, hours, seats and breaks that apply to existing reservations. It has no
 * notices of its own, because the entry doesn't name all reservations that it concerns.
 *
 * @param id its position among the notices
 * @param records the changes of booking rules and opening hours
 * @param formerGroups the previous groups of each user whose groups have changed
 * @param formerSeats the previous state of each seat that has another name or area
 * @param formerPlaces the previous state of each branch and area that has another name in some language
 * @param endedBreaks reservations whose break would have outlasted them, but is ended by the entry
 * @param changedReservations those that the entry itself changes, which have their own notices
 */
public record RuleChange(
        NoticeId id,
        Instant time,
        List<LibraryEvent.Changed> records,
        SortedMap<UserId, Groups> formerGroups,
        SortedMap<SeatId, Seat> formerSeats,
        List<PlaceDetails> formerPlaces,
        List<Reservation> endedBreaks,
        SortedSet<ReservationId> changedReservations) {

    /** Returns empty if the entry changes none of this. */
    public static Optional<RuleChange> of(OutboxEntry entry) {
        var change = new RuleChange(
                new NoticeId(entry.position().index(), 1),
                entry.stamp(),
                new ArrayList<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new TreeSet<>());
        entry.events().forEach(event -> event.recordChange().ifPresent(each -> change.add(each, entry.actor())));
        return change.records.isEmpty()
                        && change.formerGroups.isEmpty()
                        && change.formerSeats.isEmpty()
                        && change.formerPlaces.isEmpty()
                        && change.endedBreaks.isEmpty()
                ? Optional.empty()
                : Optional.of(change);
    }

    private void add(LibraryEvent.Changed changed, Actor actor) {
        Object before = changed.before().orElse(null);
        switch (changed.record()) {
            case BookingRules _, OpeningHours _ -> records.add(changed);
            case User user
            when before instanceof User old
                    && !old.details().groups().equals(user.details().groups()) ->
                formerGroups.putIfAbsent(user.id(), old.details().groups());
            case Seat seat
            when before instanceof Seat old
                    && !CalendarChanges.visibleFields(old).equals(CalendarChanges.visibleFields(seat)) ->
                formerSeats.putIfAbsent(seat.id(), old);
            case PlaceDetails place
            when !place.scope().branch().isEmpty() && !names(changed.before()).equals(names(changed.after())) ->
                formerPlaces.add(
                        before instanceof PlaceDetails old ? old : PlaceDetails.empty(place.number(), place.scope()));
            case Reservation reservation -> {
                changedReservations.add(reservation.id());
                if (before instanceof Reservation old && isCutShort(old, reservation, actor)) {
                    endedBreaks.add(old);
                }
            }
            default -> {}
        }
    }

    private static List<Object> names(Optional<StateRecord> details) {
        return details.orElse(null) instanceof PlaceDetails place
                ? List.of(place.name(), place.translatedNames())
                : List.of("", Map.of());
    }

    private boolean isCutShort(Reservation before, Reservation after, Actor actor) {
        Instant end = before.slot().end();
        boolean mayBeEndedByGuest = !after.isAway()
                && !after.party().confirmedGuests().isEmpty()
                && !actor.user().equals(after.user());
        return before.isAway()
                && before.checkInDeadline().filter(end::isAfter).isEmpty()
                && time.isBefore(end)
                && (!after.status().isOpen() || after.slot().end().isBefore(end) || mayBeEndedByGuest);
    }

    /** Returns whether a break that would have carried over to the reservation has ended. */
    public boolean endsBreakBefore(Reservation next) {
        return endedBreaks.stream()
                .anyMatch(away -> away.user().equals(next.user())
                        && away.seat().equals(next.seat())
                        && away.slot().end().equals(next.slot().start()));
    }
}
