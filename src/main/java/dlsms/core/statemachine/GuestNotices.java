package dlsms.core.statemachine;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.seat.Guest;
import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.value.NoticeId;
import dlsms.core.seat.value.UserId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Derives the notices for guests about the reservations to which they are invited. */
final class GuestNotices {

    private GuestNotices() {}

    /** One event can concern many guests, so their notices are numbered after the entry's events. */
    static List<PersonalNotice> of(OutboxEntry entry) {
        List<PersonalNotice> notices = new ArrayList<>();
        for (SeatEvent event : entry.events()) {
            if (event instanceof SeatEvent.Changed changed && changed.record() instanceof Reservation reservation) {
                tell(
                        changed,
                        reservation,
                        (guest, kind) -> notices.add(new PersonalNotice(
                                new NoticeId(
                                        entry.position().index(), entry.events().size() + notices.size() + 1),
                                guest,
                                kind,
                                entry.stamp(),
                                Optional.of(reservation),
                                Optional.of(reservation.seat()),
                                Optional.empty(),
                                Optional.empty(),
                                kind == PersonalNotice.Kind.INVITED
                                        ? entry.actor().name()
                                        : "",
                                Optional.empty(),
                                Optional.empty())));
            }
        }
        return notices;
    }

    private static void tell(
            SeatEvent.Changed changed, Reservation after, BiConsumer<UserId, PersonalNotice.Kind> tell) {
        List<UserId> now = expectedGuests(after);
        switch (changed.cause()) {
            case RESERVED -> now.forEach(guest -> tell.accept(guest, PersonalNotice.Kind.INVITED));
            case MOVED, UNDONE -> {
                if (changed.before().isEmpty()) {
                    now.forEach(guest -> tell.accept(guest, PersonalNotice.Kind.MEETING_MOVED));
                }
            }
            case CANCELLED, NOT_CONFIRMED, NOT_APPROVED, APPROVAL_REFUSED ->
                now.forEach(guest -> tell.accept(guest, PersonalNotice.Kind.MEETING_CANCELLED));
            case PARTY_CHANGED -> {
                List<UserId> before =
                        expectedGuests((Reservation) changed.before().orElseThrow());
                now.stream()
                        .filter(guest -> !before.contains(guest))
                        .forEach(guest -> tell.accept(guest, PersonalNotice.Kind.INVITED));
                before.stream()
                        .filter(guest -> !now.contains(guest))
                        .forEach(guest -> tell.accept(guest, PersonalNotice.Kind.MEETING_CANCELLED));
            }
            default -> {}
        }
    }

    private static List<UserId> expectedGuests(Reservation reservation) {
        List<Guest> guests = reservation.party().guests();
        return guests.isEmpty()
                ? List.of()
                : guests.stream()
                        .filter(guest -> !guest.hasDeclined())
                        .map(Guest::user)
                        .toList();
    }

    /** Returns whether a guest's confirmation was the last one that the reservation needed. */
    static boolean completes(SeatEvent.Changed confirmed) {
        return ((Reservation) confirmed.before().orElseThrow())
                        .party()
                        .confirmBy()
                        .isPresent()
                && ((Reservation) confirmed.record()).party().confirmBy().isEmpty();
    }
}
