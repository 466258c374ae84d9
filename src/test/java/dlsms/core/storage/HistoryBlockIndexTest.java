package dlsms.core.storage;

import static dlsms.core.storage.LibraryRecordsContract.reservation;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Reservation;
import dlsms.core.model.value.ReservationId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HistoryBlockIndexTest {
    private final HistoryBlockIndex index = new HistoryBlockIndex();
    private final List<Integer> blocksRead = new ArrayList<>();
    private final List<Integer> deleted = new ArrayList<>();

    @Test
    void laterSearchesReadOnlyTheBlocksOfTheirPeriod() {
        assertThat(findAtTimeOf(1_999, 10_000)).containsExactly(reservation(1_999));
        blocksRead.clear();

        assertThat(findAtTimeOf(2_000, 10_000)).containsExactly(reservation(2_000));
        assertThat(blocksRead).containsExactly(2_000);
    }

    @Test
    void skippedBlocksCountTowardsTheLimitSoThatResultsDoNotChange() {
        assertThat(findAtTimeOf(2_999, 2_000)).isEmpty();
        assertThat(findAtTimeOf(2_999, 2_000)).isEmpty();
        assertThat(blocksRead).containsExactly(4_000, 3_000);
    }

    @Test
    void deletedReservationsDoNotCountTowardsTheLimit() {
        findAtTimeOf(2_999, 2_000);
        deleted.add(4_500);
        index.remove(reservation(4_500));

        assertThat(findAtTimeOf(2_999, 2_000)).containsExactly(reservation(2_999));
    }

    private List<Reservation> findAtTimeOf(int number, int searchedMax) {
        return index.find(this::read, reservation(number).slot(), 4_999, searchedMax);
    }

    private List<Reservation> read(ReservationId first, ReservationId last) {
        blocksRead.add(first.value());
        return IntStream.rangeClosed(first.value(), last.value())
                .filter(number -> !deleted.contains(number))
                .mapToObj(LibraryRecordsContract::reservation)
                .toList();
    }
}
