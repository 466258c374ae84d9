package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.seat.DailyDrawRecord;
import dlsms.core.seat.LoanRecord;
import dlsms.core.seat.OwnTexts;
import dlsms.core.seat.PlaceRecord;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.StateRecord;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.Outbox;
import java.util.SortedMap;
import java.util.TreeMap;

/** An external copy of the state, initialized from a consistent view and then updated only from outbox events. */
record FollowedRows(
        SortedMap<UserId, User> users,
        SortedMap<SeatId, Seat> seats,
        SortedMap<ReservationId, Reservation> reservations,
        SortedMap<WaitlistId, WaitlistEntry> waitlist) {

    FollowedRows() {
        this(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    static FollowedRows of(ConsistentView moment) {
        var rows = new FollowedRows();
        moment.each(3, records -> records.forEach(rows::put));
        return rows;
    }

    /**
     * Applies all outbox events after {@code from}.
     *
     * @return the index of the last entry read
     */
    long follow(Outbox outbox, long from) {
        Outbox.Batch batch = outbox.after(from, 100, 20_000);
        long position = from;
        while (batch.through() > position) {
            assertThat(batch.after()).as("nothing was missed").isEqualTo(position);
            batch.entries().forEach(this::apply);
            position = batch.through();
            batch = outbox.after(position, 100, 20_000);
        }
        return position;
    }

    private void apply(OutboxEntry entry) {
        for (SeatEvent event : entry.events()) {
            event.changed().ifPresent(changed -> {
                if (changed.after().isEmpty()) {
                    if (changed.record() instanceof WaitlistEntry gone) {
                        waitlist.remove(gone.id());
                    }
                } else {
                    put(changed.record());
                }
            });
            if (event instanceof SeatEvent.HistoryDropped dropped) {
                reservations.headMap(new ReservationId(dropped.next())).clear();
            }
        }
    }

    private void put(StateRecord record) {
        switch (record) {
            case User user -> users.put(user.id(), user);
            case Seat seat -> seats.put(seat.id(), seat);
            case Reservation reservation -> put(reservation);
            case WaitlistEntry entry -> waitlist.put(entry.id(), entry);
            case PlaceRecord set -> {} // covered by the projection tests
            case LoanRecord _, DailyDrawRecord _, OwnTexts _ -> {} // covered by the projection tests
        }
    }

    private void put(Reservation reservation) {
        reservations.put(reservation.id(), reservation);
    }
}
