package dlsms.original;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatDetails;
import dlsms.core.seat.value.SeatId;
import dlsms.feature.seats.Seats;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OriginalMessagesTest {

    @Test
    void lentSeatIsOccupiedInTheOriginalApi() {
        var seat = new Seat(new SeatId(1), "Main", "Attic", false, false, false, "", SeatDetails.USUAL);
        var view = new Seats.SeatView(seat, Seats.Status.LENT, false, Optional.empty());
        assertThat(OriginalMessages.seat(view).getStatus()).isEqualTo("OCCUPIED");
    }
}
