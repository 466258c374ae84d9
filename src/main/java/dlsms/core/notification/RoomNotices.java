package dlsms.core.notification;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.Guest;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Party;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives one log entry's notices for guests and for the staff who approve rooms.
 *
 * <p>A notice is normally numbered by its event's position in the log entry. That doesn't work here, because one event
 * can notify many people. These notices are instead numbered consecutively, starting after the position of the last
 * event.
 */
final class RoomNotices {

    private final OutboxEntry entry;
    private final List<PersonalNotice> notices = new ArrayList<>();

    private RoomNotices(OutboxEntry entry) {
        this.entry = entry;
    }

    /** @param isForMessages whether to include the notices that the pages don't show */
    static List<PersonalNotice> of(OutboxEntry entry, boolean isForMessages) {
        List<LibraryEvent.Changed> roomChanges = new ArrayList<>();
        for (LibraryEvent event : entry.events()) {
            if (event instanceof LibraryEvent.Changed changed && concernsParty(changed)) {
                roomChanges.add(changed);
            }
        }
        // The order matters, because notices are numbered as they are added, and a notice must have the same id in
        // every release, on the pages and in messages. So the notices that are only for messages come last.
        var collector = new RoomNotices(entry);
        roomChanges.forEach(collector::addInvitations);
        roomChanges.forEach(collector::addChanges);
        roomChanges.forEach(collector::addApprovalRequest);
        if (isForMessages) {
            roomChanges.forEach(collector::addChangedDeadline);
            roomChanges.forEach(collector::addOwnAnswer);
        }
        return collector.notices;
    }

    private static boolean concernsParty(LibraryEvent.Changed changed) {
        return changed.record() instanceof Reservation reservation
                && (!reservation.party().equals(Party.NONE) || changed.cause() == Cause.PARTY_CHANGED);
    }

    private void addInvitations(LibraryEvent.Changed changed) {
        var after = (Reservation) changed.record();
        List<UserId> currentGuests = expectedGuests(after);
        switch (changed.cause()) {
            case RESERVED -> invite(isFirstOfSeries(after) ? currentGuests : List.of(), after);
            case MOVED, UNDONE -> {
                if (changed.before().isEmpty()) {
                    List<UserId> added = guestsAddedByMove(after);
                    addNotices(without(currentGuests, added), Kind.MEETING_MOVED, after);
                    invite(added, after);
                }
            }
            case CANCELLED, NOT_CONFIRMED, NOT_APPROVED, APPROVAL_REFUSED ->
                addNotices(currentGuests, Kind.MEETING_CANCELLED, after);
            case PARTY_CHANGED -> {
                var old = (Reservation) changed.before().orElseThrow();
                List<UserId> before = expectedGuests(old);
                invite(without(currentGuests, before), after);
                addNotices(without(before, currentGuests), Kind.MEETING_CANCELLED, after);
                // A guest has to confirm again if the host now invites them by a different identifier, such as the
                // email address instead of the student ID.
                invite(
                        old.party().confirmedGuests().stream()
                                .filter(after.party()::awaitsAnswerOf)
                                .toList(),
                        after);
            }
            default -> {}
        }
    }

    /** Returns the guests whom the host has named when accepting an offer, and who weren't invited before. */
    private List<UserId> guestsAddedByMove(Reservation room) {
        if (!isByHost(room)) {
            return List.of();
        }
        return entry.events().stream()
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.cause() == Cause.MOVED)
                .flatMap(changed -> changed.before().stream())
                .filter(Reservation.class::isInstance)
                .map(Reservation.class::cast)
                .filter(old -> old.stayId().equals(room.stayId()))
                .flatMap(old -> without(expectedGuests(room), expectedGuests(old)).stream())
                .toList();
    }

    private static boolean isFirstOfSeries(Reservation room) {
        return room.details().series().orElse(room.id()).equals(room.id());
    }

    private void invite(List<UserId> guests, Reservation room) {
        String hostName = isByHost(room) ? entry.actor().name() : "";
        guests.forEach(guest -> notices.add(newNotice(guest, Kind.INVITED, room).withReason(hostName)));
    }

    private void addChanges(LibraryEvent.Changed changed) {
        var after = (Reservation) changed.record();
        switch (changed.cause()) {
            case RESERVED, MOVED, UNDONE, CANCELLED, NOT_CONFIRMED, NOT_APPROVED, APPROVAL_REFUSED -> {}
            case ACCESSIBILITY_LOST -> addNotices(expectedGuests(after), Kind.ACCESSIBILITY_LOST, after);
            case REPORTED_EMPTY -> addNotices(after.party().confirmedGuests(), Kind.REPORTED_EMPTY, after);
            case ROOM_TOO_SMALL -> addNotices(expectedGuests(after), Kind.ROOM_TOO_SMALL, after);
            case REPORTED_BROKEN -> addNotices(expectedGuests(after), Kind.REPORTED_BROKEN, after);
            case GIVEN_AGAIN, TIME_ZONE_CHANGED -> addNotices(expectedGuests(after), Kind.MEETING_CHANGED, after);
            default ->
                changed.before()
                        .map(Reservation.class::cast)
                        .filter(before -> before.status().isOpen())
                        .ifPresent(before -> addChanges(before, after));
        }
    }

    private void addChanges(Reservation before, Reservation after) {
        if (!after.status().occupiesSeat()) {
            addNotices(expectedGuests(after), Kind.MEETING_CANCELLED, after);
        } else if (!after.slot().equals(before.slot())) {
            boolean isCheckOut = !after.status().isOpen() && isByHost(after);
            addNotices(isCheckOut ? List.of() : expectedGuests(after), Kind.MEETING_CHANGED, after);
        } else if (after.status() == Reservation.Status.CONFIRMED
                && !hasSamePendingSteps(before.party(), after.party())) {
            addNotices(
                    without(
                            after.party().confirmedGuests(),
                            List.of(entry.actor().user())),
                    after.isPending() ? Kind.MEETING_CHANGED : Kind.MEETING_CONFIRMED,
                    after);
        }
    }

    private static boolean hasSamePendingSteps(Party one, Party other) {
        return one.confirmBy().isPresent() == other.confirmBy().isPresent()
                && one.approveBy().isPresent() == other.approveBy().isPresent();
    }

    private void addApprovalRequest(LibraryEvent.Changed changed) {
        var room = (Reservation) changed.record();
        if (changed.before().isEmpty() && room.awaitsApproval() && !hasApprovalRequest(room)) {
            notices.add(newNotice(Actor.SYSTEM.user(), Kind.APPROVAL_REQUESTED, room));
        }
    }

    /**
     * Returns whether an approval request has already been created for the same series and room. Each room of a series
     * needs its own request, because the rooms may be in different branches.
     */
    private boolean hasApprovalRequest(Reservation room) {
        return notices.stream()
                .filter(PersonalNotice::isForStaff)
                .map(notice -> notice.reservation().orElseThrow())
                .anyMatch(other -> other.isInSeriesWith(room) && other.seat().equals(room.seat()));
    }

    /**
     * An outage postpones the deadline in the invitation. An approval can bring it forward, because an approved room is
     * held only until its check-in deadline.
     */
    private void addChangedDeadline(LibraryEvent.Changed changed) {
        var after = (Reservation) changed.record();
        if (changed.cause() != Cause.APPROVED && changed.cause() != Cause.DEADLINE_EXTENDED
                || after.party().confirmBy().isEmpty()) {
            return;
        }
        if (!confirmationDeadline(after)
                .equals(confirmationDeadline((Reservation) changed.before().orElseThrow()))) {
            addNotices(
                    expectedGuests(after).stream()
                            .filter(after.party()::awaitsAnswerOf)
                            .toList(),
                    Kind.NEXT_STEP_CHANGED,
                    after);
        }
    }

    private static Instant confirmationDeadline(Reservation room) {
        return Policy.DEFAULT.partyDeadline(room, room.party().confirmBy().orElseThrow());
    }

    private void addOwnAnswer(LibraryEvent.Changed changed) {
        if (changed.cause() != Cause.GUEST_CONFIRMED && changed.cause() != Cause.GUEST_DECLINED) {
            return;
        }
        var after = (Reservation) changed.record();
        List<UserId> currentGuests = after.party().confirmedGuests();
        List<UserId> before =
                ((Reservation) changed.before().orElseThrow()).party().confirmedGuests();
        addNotices(without(currentGuests, before), Kind.OWN_ACCEPTED, after);
        // A block also withdraws a confirmation, but that is not the guest's own action.
        addNotices(
                without(before, currentGuests).stream()
                        .filter(entry.actor().user()::equals)
                        .toList(),
                Kind.OWN_DECLINED,
                after);
    }

    private void addNotices(List<UserId> users, Kind kind, Reservation room) {
        users.forEach(user -> notices.add(newNotice(user, kind, room)));
    }

    private PersonalNotice newNotice(UserId user, Kind kind, Reservation room) {
        var id = new NoticeId(entry.position().index(), entry.events().size() + notices.size() + 1);
        return PersonalNotice.of(id, user, kind, entry.stamp(), room);
    }

    private boolean isByHost(Reservation room) {
        return entry.actor().user().equals(room.user());
    }

    private static List<UserId> expectedGuests(Reservation reservation) {
        return reservation.party().distinctGuests().stream()
                .filter(guest -> !guest.hasDeclined())
                .map(Guest::user)
                .toList();
    }

    private static List<UserId> without(List<UserId> users, List<UserId> others) {
        return users.stream().filter(user -> !others.contains(user)).toList();
    }

    /** Returns whether a guest's confirmation was the last one that the reservation needed. */
    static boolean isLastConfirmation(LibraryEvent.Changed confirmation) {
        return ((Reservation) confirmation.before().orElseThrow())
                        .party()
                        .confirmBy()
                        .isPresent()
                && ((Reservation) confirmation.record()).party().confirmBy().isEmpty();
    }
}
