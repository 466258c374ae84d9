package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dlsms.core.model.Picture;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.SeatReport;
import dlsms.core.model.SeatText;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SeatListCodecTest {

    private final SeatListCodec codec = new SeatListCodec();

    @Test
    void seatListsSurviveARoundTrip() {
        var views = new ArrayList<Seats.SeatView>();
        for (int bits = 0; bits < 16; bits++) {
            for (Seats.Status status : Seats.Status.values()) {
                var id = new SeatId(Integer.MAX_VALUE - views.size());
                String area = bits % 2 == 0 ? "Ä\u0000😀" : "";
                var seat = new Seat(
                        id,
                        "Branch " + bits / 4,
                        area,
                        (bits & 1) != 0,
                        (bits & 2) != 0,
                        (bits & 4) != 0,
                        "L" + bits,
                        bits == 5
                                ? new SeatDetails(
                                        List.of(),
                                        new TreeMap<>(Map.of(SeatQuantity.PEOPLE, 2)),
                                        List.of(),
                                        Optional.of(new SeatDetails.Position(1, 10_000)),
                                        true,
                                        new TreeMap<>(Map.of(SeatText.NOTE, "The socket is below the desk.")),
                                        List.of(new Slot(Instant.EPOCH, Instant.EPOCH.plusSeconds(60))),
                                        Optional.of(new SeatReport(
                                                SeatProblem.Kind.BROKEN,
                                                new Slot(Instant.EPOCH, Instant.EPOCH.plusSeconds(90)))),
                                        new Picture(
                                                new Picture.File("ab", 9, 4, 3), new TreeMap<>(Map.of("de", "Hell"))))
                                : SeatDetails.DEFAULT);
                views.add(new Seats.SeatView(seat, status, (bits & 8) != 0, times(bits)));
            }
        }
        assertRoundTrip(new SeatList.Matches(views));
        assertRoundTrip(new SeatList.Matches(List.of()));
        assertRoundTrip(new SeatList.Branches(List.of(new Seats.Branch("A", 1, 2, 3), new Seats.Branch("B", 0, 0, 0))));
        assertRoundTrip(new SeatList.Branches(List.of()));
    }

    @Test
    void areaNameIsEncodedOnlyOnce() {
        var views = new ArrayList<Seats.SeatView>();
        for (int id = 1; id <= 1_000; id++) {
            var seat = new Seat(
                    new SeatId(id), "b".repeat(100), "a".repeat(100), true, true, false, "", SeatDetails.DEFAULT);
            views.add(new Seats.SeatView(seat, Seats.Status.AVAILABLE, true, Optional.empty()));
        }
        assertThat(codec.encode(new SeatList.Matches(views)).length).isLessThan(13_000);
        assertThat(codec.heapBytes(new SeatList.Matches(views))).isGreaterThan(50_000);
    }

    @Test
    void malformedBytesAreRejected() {
        byte[] bytes = codec.encode(new SeatList.Branches(List.of(new Seats.Branch("A", 1, 2, 3))));
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(cut));
        }
        byte[] later = bytes.clone();
        later[0] += 1;
        assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(later));
        byte[] many = {bytes[0], 1, 0x7f, 0x7f, 0x7f, 0x7f};
        assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(many));
    }

    /** Returns seat times with one taken period for each set bit, or empty if no bit is set. */
    private static Optional<SeatTimes> times(int bits) {
        Instant noon = Instant.parse("2026-12-18T12:00:00.000001Z");
        var taken = Stream.iterate(noon, from -> from.plusSeconds(3_600))
                .limit(Integer.bitCount(bits))
                .map(from -> new SeatTimes.TakenPeriod(
                        new Slot(from, from.plusSeconds(60)), SeatTimes.Reason.values()[bits % 4]))
                .toList();
        return bits == 0
                ? Optional.empty()
                : Optional.of(new SeatTimes(
                        bits % 2 == 0, bits > 4 ? Optional.of(noon) : Optional.empty(), taken, Optional.empty()));
    }

    private void assertRoundTrip(SeatList list) {
        assertThat(codec.decode(codec.encode(list))).isEqualTo(list);
    }
}
