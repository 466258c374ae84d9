package dlsms.core.model.state;

import dlsms.core.model.Guest;
import dlsms.core.model.Reservation;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.UserId;
import java.util.List;
import java.util.stream.Stream;

/** An index of the reservations that have guests or await approval. Not thread-safe. */
public final class PartyIndex {

    private final NumberMap<LiveReservation> byGuest;
    private final NumberMap<LiveReservation> completedByGuest;
    private final NumberMap<LiveReservation> byApprovalDeadline;

    PartyIndex() {
        this.byGuest = new NumberMap<>();
        this.completedByGuest = new NumberMap<>();
        this.byApprovalDeadline = new NumberMap<>();
    }

    /** Creates the copy for a {@link StateDraft}. */
    PartyIndex(PartyIndex original) {
        this.byGuest = new NumberMap<>(original.byGuest);
        this.completedByGuest = new NumberMap<>(original.completedByGuest);
        this.byApprovalDeadline = new NumberMap<>(original.byApprovalDeadline);
    }

    void add(LiveReservation live) {
        live.party()
                .distinctGuests()
                .forEach(guest -> guestIndexFor(live).add(guest.user().value(), live.id, live));
        if (live.status() == Reservation.Status.CONFIRMED) {
            live.party().approveBy().ifPresent(deadline -> byApprovalDeadline.add(Micros.of(deadline), live.id, live));
        }
    }

    void remove(LiveReservation live) {
        live.party()
                .guests()
                .forEach(guest -> guestIndexFor(live).remove(guest.user().value(), live.id));
        live.party().approveBy().ifPresent(deadline -> byApprovalDeadline.remove(Micros.of(deadline), live.id));
    }

    private NumberMap<LiveReservation> guestIndexFor(LiveReservation live) {
        return live.status().isOpen() ? byGuest : completedByGuest;
    }

    /** Returns the reservations to which the user is invited, whatever the answer, ordered by id. */
    public List<Reservation> invitationsOf(UserId guest) {
        return byGuest.values(guest.value(), guest.value(), Integer.MAX_VALUE).stream()
                .map(LiveReservation::toReservation)
                .toList();
    }

    public boolean isInvited(UserId guest) {
        return !byGuest.values(guest.value(), guest.value(), 1).isEmpty();
    }

    /** Returns the reservations that the user has confirmed as a guest, ordered by id. */
    public Stream<Reservation> confirmedBy(UserId guest) {
        return invitationsOf(guest).stream().filter(each -> each.party().isConfirmedBy(guest));
    }

    /** Returns the completed reservations in memory that the user had confirmed as a guest, ordered by id. */
    public Stream<Reservation> attendedBy(UserId guest) {
        return completedMeetingsOf(guest).filter(each -> each.party().isConfirmedBy(guest));
    }

    /** Returns the open reservations, and the completed ones in memory, that the user has declined as a guest. */
    public Stream<Reservation> declinedBy(UserId guest) {
        return Stream.concat(invitationsOf(guest).stream(), completedMeetingsOf(guest))
                .filter(each ->
                        each.party().findGuest(guest).filter(Guest::hasDeclined).isPresent());
    }

    /** Returns the completed reservations in memory to which the user was invited, ordered by id. */
    public Stream<Reservation> completedMeetingsOf(UserId guest) {
        return completedByGuest.values(guest.value(), guest.value(), Integer.MAX_VALUE).stream()
                .map(LiveReservation::toReservation);
    }

    /** Returns the reservations that await approval, ordered by deadline. */
    public Stream<Reservation> awaitingApproval() {
        return byApprovalDeadline.values().stream().map(LiveReservation::toReservation);
    }
}
