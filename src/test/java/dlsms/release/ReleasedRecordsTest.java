package dlsms.release;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.AccountAccess;
import dlsms.core.model.AccountHistory;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.PlaceDetails;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.state.Capacity;
import dlsms.core.storage.LibraryRecords;
import dlsms.core.storage.StateChange;
import java.lang.reflect.Constructor;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Keeps the members of release 0.4 that the product itself no longer calls. */
class ReleasedRecordsTest {

    @Test
    void recordsKeepTheirShorterConstructors() {
        Map<Class<?>, Integer> parameters = Map.of(
                AccountAccess.class, 8,
                AccountHistory.class, 8,
                Capacity.class, 5,
                DrawEntry.class, 7,
                PlaceDetails.class, 9,
                ReservationDetails.class, 13,
                SeatDetails.class, 7,
                StateChange.class, 7);

        parameters.forEach((type, count) -> assertThat(type.getConstructors())
                .as(type.getName())
                .extracting(Constructor::getParameterCount)
                .contains(count));
    }

    @Test
    void methodsNeedNoPicture() throws NoSuchMethodException {
        assertThat(new SeatDetails.Position(1, 1).distanceTo(new SeatDetails.Position(4, 5)))
                .isEqualTo(5);
        assertThat(Seat.class.getMethod("distanceTo", Seat.class).getReturnType())
                .isEqualTo(double.class);
        assertThat(LibraryRecords.class.getMethod("picture", String.class).isDefault())
                .isTrue();
    }

    @Test
    void closureKeepsTheTextThatImportsHash() {
        assertThat(SeatDetails.Closure.NONE)
                .hasToString("Closing[slot=" + SeatDetails.Closure.NONE.slot() + ", reason=]");
    }

    @Test
    void drawLossesCanBeSet() {
        assertThat(AccountHistory.NONE.withDrawLosses(3).drawLosses()).isEqualTo(3);
    }
}
