package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.CustomTexts;
import dlsms.core.model.DailyDrawRecord;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.LoanRecord;
import dlsms.core.model.PlaceRecord;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.storage.ConsistentView;
import dlsms.core.storage.Outbox;
import java.util.SortedMap;
import java.util.TreeMap;

/** An external copy of the state, initialized from a consistent view and then updated only from outbox events. */
record OutboxReplica(
        SortedMap<UserId, User> users,
        SortedMap<SeatId, Seat> seats,
        SortedMap<ReservationId, Reservation> reservations,
        SortedMap<WaitlistId, WaitlistEntry> waitlist) {

    OutboxReplica() {
        this(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
    }

    static OutboxReplica of(ConsistentView moment) {
        var rows = new OutboxReplica();
        moment.forEachChunk(3, records -> records.forEach(rows::put));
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
        for (LibraryEvent event : entry.events()) {
            event.recordChange().ifPresent(changed -> {
                if (changed.after().isEmpty()) {
                    if (changed.record() instanceof WaitlistEntry gone) {
                        waitlist.remove(gone.id());
                    }
                } else {
                    put(changed.record());
                }
            });
            if (event instanceof LibraryEvent.HistoryDropped dropped) {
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
            case LoanRecord _, DailyDrawRecord _, CustomTexts _ -> {} // covered by the projection tests
        }
    }

    private void put(Reservation reservation) {
        reservations.put(reservation.id(), reservation);
    }
}
