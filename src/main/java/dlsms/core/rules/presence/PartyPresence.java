package dlsms.core.rules.presence;

import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.context.ChangedUsers;
import dlsms.core.rules.context.KnownPresence;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.Stays;
import dlsms.core.rules.eligibility.PartyChecks;
import dlsms.core.rules.penalties.HostDepartures;
import dlsms.core.rules.penalties.NoShowRules;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Tracks which members of a party are in their room. A stay is in use as long as a gate, a door or a check-in shows
 * that any member is present.
 */
public final class PartyPresence {

    private PartyPresence() {}

    /** Returns the party member who is marked as present when the actor checks in. */
    public static UserId memberCheckingIn(RuleContext context, Reservation room) {
        return PartyChecks.isByGuest(context, room) ? context.actor().user() : room.user();
    }

    /** Returns the reservation after a member has checked in or left. */
    public static Reservation withPresence(Reservation room, UserId member, boolean isPresent) {
        return KnownPresence.isTracked(room)
                ? room.with(room.details().with(room.party().withPresence(member, isPresent)))
                : room;
    }

    /** Returns the event for a member who joins or leaves a room that stays in use, or empty if nothing changes. */
    public static Optional<LibraryEvent> updatePresence(Reservation room, UserId member, boolean isPresent) {
        return eventIfChanged(room, withPresence(room, member, isPresent));
    }

    static Optional<LibraryEvent> eventIfChanged(Reservation room, Reservation after) {
        return after.equals(room)
                ? Optional.empty()
                : Optional.of(LibraryEvent.Changed.updated(Cause.PARTY_PRESENCE_CHANGED, room, after));
    }

    /** Returns the event for a check-in at a room that is already in use, or empty if nothing changes. */
    public static Optional<LibraryEvent> onMemberJoined(RuleContext context, Reservation room, UserId member) {
        Reservation attendedRoom =
                isCheckedInWithoutArrival(room) && context.seatOf(room).isShared()
                        ? Stays.withArrival(room, context.now())
                        : room;
        return eventIfChanged(room, withPresence(attendedRoom, member, true));
    }

    /**
     * Like {@link #onMemberJoined}, for somebody who has given the required proof themselves. At a desk, the arrival is
     * recorded, so that a round that saw the desk empty earlier doesn't report it.
     */
    public static Optional<LibraryEvent> onOwnProof(
            RuleContext context, Reservation present, UserId member, Instant time) {
        if (!context.has(Behaviour.ROUNDS) || context.seatOf(present).isShared()) {
            return onMemberJoined(context, present, member);
        }
        boolean isLatest = time.isAfter(present.checkedIn().orElseThrow())
                && present.details().stay().lastArrival().stream().allMatch(time::isAfter);
        return isLatest && context.now().isBefore(present.slot().end())
                ? eventIfChanged(present, Stays.withArrival(present, time))
                : Optional.empty();
    }

    /** Returns whether the room was checked in automatically, and nobody is known to have come. */
    private static boolean isCheckedInWithoutArrival(Reservation room) {
        return room.details().noCheckIn() && room.details().stay().lastArrival().isEmpty();
    }

    /**
     * Returns the event that results when an occupied room gains or loses a confirmed guest. The event marks the host
     * as present, ends a break because the new guest is present, or starts a break because nobody is left.
     */
    public static Optional<LibraryEvent> onMembersChanged(RuleContext context, Reservation before, Reservation room) {
        List<UserId> previousMembers = before.members();
        if (room.isAway()) {
            boolean hasJoined = !room.isReportedEmpty()
                    && room.members().stream()
                            .anyMatch(member -> !previousMembers.contains(member) && isPresent(context, room, member));
            return hasJoined
                    ? Optional.of(LibraryEvent.Changed.updated(Cause.CAME_BACK, room, room.withBreakEnded()))
                    : Optional.empty();
        }
        if (!KnownPresence.hasLeft(context, room, room.user())) {
            return KnownPresence.isTracked(before) || isCheckedInWithoutArrival(room)
                    ? Optional.empty()
                    : updatePresence(room, room.user(), true);
        }
        boolean wasPresent = previousMembers.stream()
                .anyMatch(member ->
                        !room.members().contains(member) && RemovedGuests.wasPresent(context, before, member));
        return !wasPresent || room.members().stream().anyMatch(member -> isPresent(context, room, member))
                ? Optional.empty()
                : DepartureRules.onLastGuestRemoved(context, room);
    }

    /**
     * Handles a report that the room is empty. If the host left before the guests, returns an event that records this,
     * so that the host is not penalized.
     */
    public static Optional<LibraryEvent> onReportedEmpty(RuleContext context, Reservation room) {
        return HostDepartures.hostLeftBeforeGuests(context, room)
                ? eventIfChanged(room, room.withGuestLeftLast(true))
                : Optional.empty();
    }

    /**
     * Handles a gate's delayed report which shows that the host had left before the room was reported empty. The host
     * is not penalized, as in {@link #onReportedEmpty}.
     */
    public static Optional<LibraryEvent> onExitBeforeReport(
            RuleContext context, Reservation room, UserId member, Instant exitTime, ChangedUsers changedUsers) {
        boolean wasLeftToGuests = member.equals(room.user())
                && KnownPresence.isTracked(room)
                && KnownPresence.stayCheckInTime(room).filter(exitTime::isAfter).isPresent()
                && room.details()
                        .emptyReport()
                        .filter(report -> report.isOpen() && report.time().isAfter(exitTime))
                        .isPresent();
        if (!wasLeftToGuests) {
            return Optional.empty();
        }
        return room.status().isOpen()
                ? eventIfChanged(room, room.withGuestLeftLast(true))
                : NoShowRules.withdrawNoShow(context, room, changedUsers);
    }

    /** Returns whether a checked-in room stays in use when one member leaves. */
    public static boolean staysInUse(RuleContext context, Reservation room, UserId leavingMember) {
        return KnownPresence.isTracked(room)
                && room.members().stream()
                        .anyMatch(member -> !member.equals(leavingMember) && isPresent(context, room, member));
    }

    /**
     * Returns when the room became empty: the latest of {@code exitTime} and the members' recorded exits. All are
     * compared because gates may report exits in any order.
     */
    static Instant emptySince(RuleContext context, Reservation room, Instant exitTime) {
        return KnownPresence.isTracked(room)
                ? lastExit(context, room, room.members())
                        .filter(exitTime::isBefore)
                        .orElse(exitTime)
                : exitTime;
    }

    /**
     * Returns the reservation after the last member has left, which starts a break. Records whether that member was a
     * guest. Guests can't check out, so in that case the host is not penalized if nobody returns.
     */
    static Reservation recordLastExit(RuleContext context, Reservation room, UserId member, Instant exitTime) {
        if (!KnownPresence.isTracked(room)) {
            return RemovedGuests.recordHostExit(room, exitTime);
        }
        Instant lastExitTime = emptySince(context, room, exitTime);
        boolean isHostExit = member.equals(room.user()) && lastExitTime.equals(exitTime)
                || lastExit(context, room, List.of(room.user())).equals(Optional.of(lastExitTime));
        Reservation emptyRoom = withPresence(room, member, false).withGuestLeftLast(!isHostExit);
        return isHostExit ? RemovedGuests.recordHostExit(emptyRoom, lastExitTime) : emptyRoom;
    }

    private static Optional<Instant> lastExit(RuleContext context, Reservation room, List<UserId> members) {
        String branch = context.seatOf(room).branch();
        return members.stream()
                .flatMap(member -> KnownPresence.lastPassage(context, member).stream())
                .filter(passage -> !passage.entered() && passage.branch().equals(branch))
                .map(passage -> context.notAfterNow(passage.time()))
                .max(Comparator.naturalOrder());
    }

    private static boolean isPresent(RuleContext context, Reservation room, UserId member) {
        if (!member.equals(room.user()) && PartyChecks.isBlocked(context, member)) {
            return false;
        }
        // A host who checked in before the first guest confirmed is not in the list of present members.
        boolean isUnlistedHost = member.equals(room.user())
                && room.party().present().isEmpty()
                && !room.isCheckedInByGate()
                && !room.details().noCheckIn()
                && !KnownPresence.hasLeft(context, room, member);
        return isUnlistedHost || KnownPresence.hasProofOfPresence(context, room, member);
    }

    /**
     * Checks in the room's next reservation, if it starts immediately and the two parties share a member. People who
     * stay in the room pass no door that could check them in, so the members who were present are marked as present in
     * the next reservation. They are marked even if a gate has already checked it in.
     *
     * @param endedReservation the reservation that has just ended, in its state before completion
     */
    public static Optional<LibraryEvent> checkInNextReservation(RuleContext context, Reservation endedReservation) {
        if (endedReservation.isAway()
                || isCheckedInWithoutArrival(endedReservation)
                || !context.seatOf(endedReservation).isShared()) {
            return Optional.empty();
        }
        Instant end = endedReservation.slot().end();
        return context.state()
                .findOverlapping(endedReservation.seat(), new Slot(end, end.plus(1, ChronoUnit.MICROS)))
                .filter(nextReservation ->
                        nextReservation.status().isOpen() && !nextReservation.isPending() && !nextReservation.isAway())
                .filter(nextReservation -> nextReservation.members().stream()
                        .filter(member -> endedReservation.members().contains(member)
                                && !KnownPresence.hasLeft(context, endedReservation, member))
                        .anyMatch(member ->
                                member.equals(endedReservation.user()) || isPresent(context, endedReservation, member)))
                .flatMap(nextReservation -> {
                    boolean needsCheckIn = nextReservation.status() == Reservation.Status.CONFIRMED;
                    Reservation updated = needsCheckIn
                            ? nextReservation.checkedInAt(
                                    context.notAfterNow(nextReservation.usableFrom()),
                                    endedReservation.details().proof())
                            : nextReservation;
                    for (UserId member : endedReservation.party().present()) {
                        updated = withPresence(
                                updated, member, nextReservation.members().contains(member));
                    }
                    return needsCheckIn
                            ? Optional.of(LibraryEvent.Changed.updated(Cause.CHECKED_IN, nextReservation, updated))
                            : eventIfChanged(nextReservation, updated);
                });
    }
}
