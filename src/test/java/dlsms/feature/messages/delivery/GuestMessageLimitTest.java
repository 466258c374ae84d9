package dlsms.feature.messages.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Guest;
import dlsms.core.model.Party;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.QueuedMessage;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.model.value.NoticeId;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GuestMessageLimitTest {

    private static final UserId GUEST = new UserId(2);

    private final GuestMessageLimit limit = new GuestMessageLimit();

    private long admitted(int host, Guest guest) {
        return admitted(host, guest, 1);
    }

    private long admitted(int host, Guest guest, int noticesPerEntry) {
        Instant now = Instant.EPOCH;
        var room = new Reservation(
                new ReservationId(1),
                new UserId(host),
                new SeatId(1),
                new Slot(now, now.plusSeconds(60)),
                Reservation.Status.CONFIRMED,
                now,
                Optional.empty(),
                Optional.empty(),
                ReservationDetails.DEFAULT.with(Party.NONE.with(2, List.of(guest), now)));
        return IntStream.range(0, 30)
                .mapToObj(at -> new NoticeId(1 + at / noticesPerEntry, at))
                .map(id -> PersonalNotice.of(id, GUEST, PersonalNotice.Kind.MEETING_CHANGED, now, room))
                .map(notice -> new QueuedMessage("id", MessageChannel.MAIL, "", notice, now))
                .filter(limit::tryAcquire)
                .count();
    }

    @Test
    void datesOfOneEmailCountOnce() {
        assertThat(admitted(1, Guest.invited(GUEST, false), 30)).isEqualTo(30);
    }

    @Test
    void eachHostCausesALimitedNumberOfEmailsUnlessTheGuestHasConfirmed() {
        Guest invited = Guest.invited(GUEST, false);

        assertThat(admitted(1, invited)).isEqualTo(20);
        assertThat(admitted(3, invited)).isEqualTo(20);
        assertThat(admitted(1, invited.withAnswer(true))).isEqualTo(30);
    }
}
