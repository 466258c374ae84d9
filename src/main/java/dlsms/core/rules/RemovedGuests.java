package dlsms.core.rules;

import dlsms.core.seat.GuestRemoval;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Excuses a host who left the room to a guest who has since left the party. The guest's entry or the host's exit may be
 * reported only afterwards, when the guest no longer counts as a member.
 */
final class RemovedGuests {

    private RemovedGuests() {}

    /** Returns the event that records the removal of confirmed guests from a room that is in use, or may be. */
    static Optional<SeatEvent> removed(RuleContext context, Reservation before, Reservation room) {
        List<UserId> removed = before.party().confirmedGuests().stream()
                .filter(guest -> !room.party().isConfirmedBy(guest))
                .toList();
        boolean mayBeInUse = room.status() == Reservation.Status.CHECKED_IN
                || room.status() == Reservation.Status.CONFIRMED && room.slot().contains(context.now());
        if (removed.isEmpty() || !mayBeInUse) {
            return Optional.empty();
        }
        var removal = new GuestRemoval(
                context.now(),
                Stream.concat(
                                room.party().guestRemoval().flatMap(GuestRemoval::guestPresentUntil).stream(),
                                removed.stream().flatMap(guest -> presentUntil(context, before, guest).stream()))
                        .max(Comparator.naturalOrder()),
                room.party().guestRemoval().flatMap(GuestRemoval::hostLeft));
        Reservation after = with(room, room.isAway() ? withCurrentBreak(context, room, removal) : removal);
        for (UserId guest : removed) {
            after = after.with(after.details().with(after.party().withPresence(guest, false)));
        }
        return PartyPresence.changed(room, after);
    }

    /** An erased account has no passages, so the host gets the benefit of the doubt. */
    static boolean wasThere(RuleContext context, Reservation before, UserId guest) {
        return PartyPresence.isSeen(context, before, guest)
                || context.state().accounts().orErased(guest).isErased();
    }

    private static Optional<Instant> presentUntil(RuleContext context, Reservation room, UserId guest) {
        if (wasThere(context, room, guest)) {
            return Optional.of(context.now());
        }
        // A break that began with a guest's exit already excuses the host.
        return PartyPresence.passage(context, guest)
                .filter(passage -> !isOnBreak(room)
                        && !passage.entered()
                        && isHere(context, room, passage)
                        && isInStay(context, room, passage))
                .map(Passage::time);
    }

    private static boolean isOnBreak(Reservation room) {
        return room.isAway() && !room.isReportedEmpty();
    }

    /** Adds when the host left. If no exit shows that, the break's deadline does. */
    private static GuestRemoval withCurrentBreak(RuleContext context, Reservation room, GuestRemoval removal) {
        Instant deadline = room.checkInDeadline().orElseThrow();
        Optional<Instant> began = isOnBreak(room)
                ? LocalDayRules.awayTime(context, room, context.now()).map(deadline::minus)
                : Optional.empty();
        return withLatestOfHost(
                context, room, removal.withHostLeft(removal.hostLeft().or(() -> began)));
    }

    /** Returns the reservation after the host's exit has begun a break. */
    static Reservation afterHostLeft(Reservation room, Instant exit) {
        return room.party()
                .guestRemoval()
                .map(removal -> with(room, removal.withHostLeft(Optional.of(exit))))
                .orElse(room);
    }

    /** Returns whether the passages so far show that the host left the room to a removed guest. */
    static boolean excusesHost(RuleContext context, Reservation room) {
        return room.party()
                .guestRemoval()
                .filter(removal -> withLatestOfHost(context, room, removal).excusesHost())
                .isPresent();
    }

    /**
     * Returns the events that follow from a passage that a gate reports after a guest's removal.
     *
     * @param own the user's reservations that the passage has not changed otherwise
     */
    static List<SeatEvent> passed(
            RuleContext context, UserId user, Passage passage, Stream<Reservation> own, DoneSoFar done) {
        if (!context.has(Behaviour.PARTY_PRESENCE)) {
            return List.of();
        }
        Stream<Reservation> rooms = passage.entered()
                ? context.state().parties().declinedBy(user)
                : own.filter(room -> room.user().equals(user)
                        && (room.isAway() || !room.status().isOpen()));
        List<SeatEvent> events = new ArrayList<>();
        for (Reservation room : rooms.filter(
                        each -> each.party().guestRemoval().isPresent() && isHere(context, each, passage))
                .toList()) {
            GuestRemoval stored = room.party().guestRemoval().orElseThrow();
            Reservation after = with(
                    room,
                    passage.entered()
                            ? withEntry(context, stored, user, passage)
                            : withHostGone(context, room, stored, passage));
            if (context.state().reservation(room.id()).isPresent()) {
                PartyPresence.changed(room, after).ifPresent(events::add);
            }
            if (!room.status().isOpen() && !excusesHost(context, room) && excusesHost(context, after)) {
                NoShowRules.forgiven(context, room, done).ifPresent(events::add);
            }
        }
        return events;
    }

    /** Adds a guest's entry. The guest counts as present until the removal, or until a known later exit. */
    private static GuestRemoval withEntry(RuleContext context, GuestRemoval removal, UserId guest, Passage entry) {
        if (!entry.time().isBefore(removal.time()) || !entry.showsPresence(entry.branch(), removal.time())) {
            return removal;
        }
        return removal.withGuestPresent(PartyPresence.passage(context, guest)
                .filter(latest -> !latest.entered() && latest.isNewerThan(entry))
                .map(Passage::time)
                .filter(removal.time()::isAfter)
                .orElse(removal.time()));
    }

    private static GuestRemoval withLatestOfHost(RuleContext context, Reservation room, GuestRemoval removal) {
        return PartyPresence.passage(context, room.user())
                .map(latest -> withHostGone(context, room, removal, latest))
                .orElse(removal);
    }

    /** Adds a passage of the host, if it shows that they had left before the removal. */
    private static GuestRemoval withHostGone(
            RuleContext context, Reservation room, GuestRemoval removal, Passage passage) {
        boolean isGone = isHere(context, room, passage)
                ? !passage.entered()
                : removal.hostLeft().isEmpty();
        return isGone && isInStay(context, room, passage) && passage.time().isBefore(removal.time())
                ? removal.withHostLeft(Optional.of(passage.time()))
                : removal;
    }

    private static boolean isHere(RuleContext context, Reservation room, Passage passage) {
        return passage.branch().equals(context.seatOf(room).branch());
    }

    /** A gate that was offline can check in a user who has already left, so the start counts too. */
    private static boolean isInStay(RuleContext context, Reservation room, Passage passage) {
        return passage.time().isAfter(room.staySlot().start())
                || ArrivalRules.checkInOfStay(context, room)
                        .filter(passage.time()::isAfter)
                        .isPresent();
    }

    private static Reservation with(Reservation room, GuestRemoval removal) {
        return room.with(room.details().with(room.party().with(removal)));
    }
}
