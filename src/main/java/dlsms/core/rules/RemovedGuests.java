package dlsms.core.rules;

import dlsms.core.seat.Guest;
import dlsms.core.seat.GuestRemoval;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Passage;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Excuses a host who left the room to a guest who has since left the party. The guest's entry or the host's exit may be
 * reported only afterwards, when the guest no longer counts as a member.
 */
final class RemovedGuests {

    private RemovedGuests() {}

    /** Returns the event that records the removal of confirmed guests from a room in use, unless the host did it. */
    static Optional<SeatEvent> removed(RuleContext context, Reservation before, Reservation room) {
        List<UserId> removed = before.party().confirmedGuests().stream()
                .filter(guest -> !room.party().isConfirmedBy(guest))
                .toList();
        if (removed.isEmpty() || context.actor().user().equals(room.user())) {
            return Optional.empty();
        }
        var removal = new GuestRemoval(
                context.now(),
                room.party().guestRemoval().flatMap(GuestRemoval::guestPresentUntil),
                room.isAway() ? exit(context, room, room.user()) : Optional.empty());
        for (UserId guest : removed) {
            Optional<Instant> until = PartyPresence.isSeen(context, before, guest)
                    ? Optional.of(context.now())
                    : exit(context, room, guest);
            removal = until.map(removal::withGuestPresent).orElse(removal);
        }
        return PartyPresence.changed(room, with(room, removal));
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
        return known(context, room).filter(GuestRemoval::excusesHost).isPresent();
    }

    /** Returns the events that follow from a passage that a gate reports after a guest's removal. */
    static List<SeatEvent> passed(
            RuleContext context, UserId user, Passage passage, List<Reservation> own, DoneSoFar done) {
        if (!context.has(Behaviour.PARTY_PRESENCE)) {
            return List.of();
        }
        // The host's exit from a room in use begins a break; see afterHostLeft.
        Stream<Reservation> rooms = passage.entered()
                ? context.state().parties().declinedBy(user)
                : own.stream()
                        .filter(room ->
                                room.user().equals(user) && !room.status().isOpen());
        return rooms.flatMap(room -> passed(context, room, user, passage, done).stream())
                .toList();
    }

    private static Optional<SeatEvent> passed(
            RuleContext context, Reservation room, UserId user, Passage passage, DoneSoFar done) {
        return room.party().guestRemoval().flatMap(stored -> {
            if (room.status().isOpen()) {
                return PartyPresence.changed(room, with(room, after(context, room, stored, user, passage)));
            }
            GuestRemoval before = known(context, room).orElseThrow();
            boolean isNewlyExcused = !before.excusesHost()
                    && after(context, room, before, user, passage).excusesHost();
            return isNewlyExcused ? NoShowRules.forgiven(context, room, done) : Optional.empty();
        });
    }

    /** Adds the latest passages of the host and of those who have declined to what the room has recorded. */
    private static Optional<GuestRemoval> known(RuleContext context, Reservation room) {
        return room.party().guestRemoval().map(stored -> {
            GuestRemoval known = stored;
            for (UserId user : Stream.concat(
                            Stream.of(room.user()),
                            room.party().guests().stream()
                                    .filter(Guest::hasDeclined)
                                    .map(Guest::user))
                    .toList()) {
                Optional<Passage> latest = PartyPresence.passage(context, user);
                if (latest.isPresent()) {
                    known = after(context, room, known, user, latest.get());
                }
            }
            return known;
        });
    }

    private static GuestRemoval after(
            RuleContext context, Reservation room, GuestRemoval removal, UserId user, Passage passage) {
        String branch = context.seatOf(room).branch();
        if (!passage.branch().equals(branch) || !passage.time().isBefore(removal.time())) {
            return removal;
        }
        if (user.equals(room.user())) {
            return passage.entered() ? removal : removal.withHostLeft(Optional.of(passage.time()));
        }
        return passage.showsPresence(branch, removal.time()) ? removal.withGuestPresent(removal.time()) : removal;
    }

    private static Optional<Instant> exit(RuleContext context, Reservation room, UserId member) {
        return PartyPresence.lastExit(context, room, List.of(member));
    }

    private static Reservation with(Reservation room, GuestRemoval removal) {
        return room.with(room.details().with(room.party().with(removal)));
    }
}
