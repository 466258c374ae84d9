package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.chaos.Booking.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests the checks beyond linearizability (lost and duplicate reservations, log order) and the violation report. */
class CheckerTest {
    private static final Span TEN = new Span(2010, 2020);
    private static final Span TWENTY = new Span(2020, 2030);

    private final List<Call> calls = new ArrayList<>();

    private CheckerTest call(long start, long end, SeatOperation ask, OperationResult told, long index) {
        calls.add(new Call("c" + calls.size(), 1, start, end, ask, told, index));
        return this;
    }

    private CheckerTest reserved(int id, Span span) {
        long start = 10L * calls.size();
        return call(start, start + 5, new SeatOperation.Reserve(span), new OperationResult.Reserved(id), 0);
    }

    private CheckerTest cancelled(int id) {
        long start = 10L * calls.size();
        return call(start, start + 5, new SeatOperation.Cancel(id), new OperationResult.Done(), 0);
    }

    private List<String> broken(FinalState.StoredBooking... end) {
        return Checker.check(calls, 0, List.of(List.of(end))).violations();
    }

    private static FinalState.StoredBooking held(int id, Span span, Status status) {
        return new FinalState.StoredBooking(1, new Booking(id, span, status));
    }

    @Test
    void consistentHistoryPasses() {
        reserved(1, TEN).cancelled(1).reserved(2, TEN);
        assertThat(broken(held(1, TEN, Status.CANCELLED), held(2, TEN, Status.CONFIRMED)))
                .isEmpty();
    }

    @Test
    void lostReservationIsDetected() {
        reserved(1, TEN).reserved(2, TWENTY);
        assertThat(broken(held(2, TWENTY, Status.CONFIRMED)))
                .singleElement()
                .asString()
                .contains("lost", "number 1");
    }

    @Test
    void reservationWithTheWrongTimeIsDetected() {
        reserved(1, TEN);
        assertThat(broken(held(1, TWENTY, Status.CONFIRMED))).anyMatch(line -> line.contains("lost"));
    }

    @Test
    void changedEndIsReportedUnlessAClientRequestedIt() {
        reserved(1, TEN);
        long later = TEN.end() + 5;
        var longer = new Span(TEN.start(), later);
        assertThat(broken(held(1, longer, Status.CONFIRMED))).anyMatch(line -> line.contains("lost"));

        call(20, 25, new SeatOperation.ChangeEnd(1, later), new OperationResult.Done(), 0);
        assertThat(broken(held(1, longer, Status.CONFIRMED))).isEmpty();
    }

    @Test
    void lostCancellationIsDetected() {
        reserved(1, TEN).cancelled(1);
        assertThat(broken(held(1, TEN, Status.CONFIRMED)))
                .singleElement()
                .asString()
                .contains("lost");
    }

    @Test
    void unrequestedCancellationIsDetected() {
        reserved(1, TEN);
        assertThat(broken(held(1, TEN, Status.CANCELLED)))
                .singleElement()
                .asString()
                .contains("lost");
    }

    @Test
    void requestAppliedTwiceIsDetected() {
        reserved(1, TEN).cancelled(1);
        assertThat(broken(held(1, TEN, Status.CANCELLED), held(2, TEN, Status.CONFIRMED)))
                .singleElement()
                .asString()
                .contains("doubled");
    }

    @Test
    void unansweredRequestMayBeAppliedOnceOrNotAtAll() {
        calls.add(new Call("c", 1, 0, Call.NEVER, new SeatOperation.Reserve(TEN), new OperationResult.Unknown(), 0));
        assertThat(broken()).isEmpty();
        assertThat(broken(held(1, TEN, Status.CONFIRMED))).isEmpty();
        assertThat(broken(held(1, TEN, Status.CANCELLED), held(2, TEN, Status.CONFIRMED)))
                .anyMatch(line -> line.contains("doubled"));
    }

    @Test
    void duplicateReservationIdIsDetected() {
        reserved(1, TEN);
        calls.add(new Call("other", 2, 1, 2, new SeatOperation.Reserve(TEN), new OperationResult.Reserved(1), 0));
        assertThat(broken(held(1, TEN, Status.CONFIRMED))).anyMatch(line -> line.contains("two callers"));
    }

    @Test
    void laterWriteWithALowerIndexIsDetected() {
        call(0, 1, new SeatOperation.Reserve(TEN), new OperationResult.Reserved(1), 12);
        call(2, 3, new SeatOperation.Reserve(TWENTY), new OperationResult.Reserved(2), 11);
        assertThat(IndexOrder.violations(calls)).singleElement().asString().contains("index 12");
    }

    @Test
    void laterReadOfAnOlderStateIsDetected() {
        call(0, 1, new SeatOperation.Reserve(TEN), new OperationResult.Reserved(1), 12);
        call(2, 3, new SeatOperation.CheckAvailability(TWENTY), new OperationResult.Available(true), 11);
        assertThat(IndexOrder.violations(calls)).hasSize(1);
    }

    @Test
    void twoWritesWithTheSameIndexAreDetected() {
        call(0, 9, new SeatOperation.Reserve(TEN), new OperationResult.Reserved(1), 12);
        call(2, 3, new SeatOperation.Reserve(TWENTY), new OperationResult.Reserved(2), 12);
        assertThat(IndexOrder.violations(calls)).singleElement().asString().contains("same entry");
    }

    @Test
    void concurrentCallsMayBeInEitherOrder() {
        call(0, 9, new SeatOperation.Reserve(TEN), new OperationResult.Reserved(1), 12);
        call(2, 3, new SeatOperation.Reserve(TWENTY), new OperationResult.Reserved(2), 11);
        call(10, 11, new SeatOperation.CheckAvailability(TWENTY), new OperationResult.Available(false), 12);
        assertThat(IndexOrder.violations(calls)).isEmpty();
    }

    @Test
    void violationInALongHistoryIsReportedConcisely() {
        calls.addAll(new HistoryGenerator(new Random(1)).calls(300));
        var span = new Span(9_000, 9_010);
        long late = calls.getLast().start();
        call(late, late + 1, new SeatOperation.Reserve(span), new OperationResult.Reserved(9_001), 0);
        call(late + 2, late + 3, new SeatOperation.CheckAvailability(span), new OperationResult.Available(true), 0);
        var left = HistoryShrinker.of(calls, 0);
        assertThat(left)
                .hasSize(2)
                .extracting(Call::operation)
                .contains(new SeatOperation.Reserve(span), new SeatOperation.CheckAvailability(span));
    }
}
