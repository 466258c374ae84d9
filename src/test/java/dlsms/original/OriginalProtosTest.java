package dlsms.original;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.value.SeatId;
import dlsms.feature.seats.Seats;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OriginalProtosTest {

    @Test
    void lentSeatIsOccupiedInTheOriginalApi() {
        var seat = new Seat(new SeatId(1), "Main", "Attic", false, false, false, "", SeatDetails.DEFAULT);
        var view = new Seats.SeatView(seat, Seats.Status.LENT, false, Optional.empty());
        assertThat(OriginalProtos.seat(view).getStatus()).isEqualTo("OCCUPIED");
    }
}
