package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.chaos.Booking.Status;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the linearizability checker with small invalid histories and similar valid ones. */
class LinearizabilitySearchTest {
    private static final long HORIZON = 1000;
    private static final Span WALK_IN = new Span(10, 20);
    private static final Span TEN = new Span(2010, 2020);
    private static final Span FIFTEEN = new Span(2015, 2025);
    private static final Span TWENTY = new Span(2020, 2030);

    private final List<Call> calls = new ArrayList<>();

    private LinearizabilitySearchTest call(long start, long end, SeatOperation ask, OperationResult told) {
        calls.add(new Call("c" + calls.size(), 1, start, end, ask, told, 0));
        return this;
    }

    private LinearizabilitySearchTest lost(long start, SeatOperation ask) {
        calls.add(new Call("c" + calls.size(), 1, start, Call.NEVER, ask, new OperationResult.Unknown(), 0));
        return this;
    }

    private void fits() {
        assertThat(LinearizabilitySearch.of(calls, HORIZON)).isEqualTo(new LinearizabilitySearch.Result.Linearizable());
    }

    private void isWrong() {
        assertThat(LinearizabilitySearch.of(calls, HORIZON)).isInstanceOf(LinearizabilitySearch.Result.Violation.class);
    }

    private static SeatOperation reserve(Span span) {
        return new SeatOperation.Reserve(span);
    }

    private static OperationResult reserved(int id) {
        return new OperationResult.Reserved(id);
    }

    private static OperationResult holds(Booking... bookings) {
        return new OperationResult.ActiveBookings(List.of(bookings));
    }

    private static Booking confirmed(int id, Span span) {
        return new Booking(id, span, Status.CONFIRMED);
    }

    @Test
    void overlappingReservationsAreRejected() {
        call(0, 9, reserve(TEN), reserved(1)).call(1, 8, reserve(FIFTEEN), reserved(2));
        isWrong();
    }

    @Test
    void adjacentReservationsAreAccepted() {
        call(0, 9, reserve(TEN), reserved(1)).call(1, 8, reserve(TWENTY), reserved(2));
        fits();
    }

    @Test
    void conflictWithoutAReservationIsRejected() {
        call(0, 1, reserve(FIFTEEN), new OperationResult.Taken(TEN));
        isWrong();
    }

    @Test
    void conflictWithAConcurrentReservationIsAccepted() {
        call(0, 9, reserve(FIFTEEN), new OperationResult.Taken(TEN)).call(1, 8, reserve(TEN), reserved(1));
        fits();
    }

    @Test
    void conflictNamingTheLaterOfTwoReservationsIsRejected() {
        call(0, 1, reserve(TEN), reserved(1))
                .call(2, 3, reserve(TWENTY), reserved(2))
                .call(4, 5, reserve(FIFTEEN), new OperationResult.Taken(TWENTY));
        isWrong();
    }

    @Test
    void lossOfAnAcknowledgedReservationIsRejected() {
        call(0, 1, reserve(TEN), reserved(1)).call(2, 3, new SeatOperation.ListActive(), holds());
        isWrong();
    }

    @Test
    void staleReadIsRejected() {
        call(0, 1, reserve(TEN), reserved(1))
                .call(2, 3, new SeatOperation.CheckAvailability(TEN), new OperationResult.Available(true));
        isWrong();
    }

    @Test
    void readConcurrentWithAReservationMaySeeEitherState() {
        call(0, 9, reserve(TEN), reserved(1))
                .call(1, 2, new SeatOperation.CheckAvailability(TEN), new OperationResult.Available(true))
                .call(3, 4, new SeatOperation.CheckAvailability(TEN), new OperationResult.Available(false));
        fits();
    }

    @Test
    void staleReadAfterAFreshReadIsRejected() {
        call(0, 9, reserve(TEN), reserved(1))
                .call(1, 2, new SeatOperation.CheckAvailability(TEN), new OperationResult.Available(false))
                .call(3, 4, new SeatOperation.CheckAvailability(TEN), new OperationResult.Available(true));
        isWrong();
    }

    @Test
    void cancelledReservationThatReappearsIsRejected() {
        call(0, 1, reserve(TEN), reserved(1))
                .call(2, 3, new SeatOperation.Cancel(1), new OperationResult.Done())
                .call(4, 5, new SeatOperation.Get(1), new OperationResult.Found(confirmed(1, TEN)));
        isWrong();
    }

    @Test
    void reservationThatReappearsAfterAnUnansweredCancellationIsRejected() {
        call(0, 1, reserve(TEN), reserved(1))
                .lost(2, new SeatOperation.Cancel(1))
                .call(4, 5, new SeatOperation.ListActive(), holds())
                .call(6, 7, new SeatOperation.ListActive(), holds(confirmed(1, TEN)));
        isWrong();
    }

    @Test
    void unansweredCancellationMayTakeEffectLate() {
        call(0, 1, reserve(TEN), reserved(1))
                .lost(2, new SeatOperation.Cancel(1))
                .call(4, 5, new SeatOperation.ListActive(), holds(confirmed(1, TEN)))
                .call(6, 7, new SeatOperation.ListActive(), holds());
        fits();
    }

    @Test
    void reservationVisibleBeforeItsRequestIsRejected() {
        call(0, 1, new SeatOperation.ListActive(), holds(confirmed(1, TEN))).lost(2, reserve(TEN));
        isWrong();
    }

    @Test
    void secondSuccessfulCancellationIsRejected() {
        call(0, 1, reserve(TEN), reserved(1))
                .call(2, 3, new SeatOperation.Cancel(1), new OperationResult.Done())
                .call(4, 5, new SeatOperation.Cancel(1), new OperationResult.Done());
        isWrong();
    }

    @Test
    void retryThatConflictsWithItsOwnFirstAttemptIsRejected() {
        call(0, 9, reserve(TEN), new OperationResult.Taken(TEN));
        isWrong();
    }

    @Test
    void retriedCancellationThatSeesItsOwnEffectIsRejected() {
        call(0, 1, reserve(TEN), reserved(1))
                .call(2, 9, new SeatOperation.Cancel(1), new OperationResult.WrongStatus(Status.CANCELLED));
        isWrong();
    }

    @Test
    void sameIdForTwoReservationsIsRejected() {
        call(0, 1, reserve(TEN), reserved(1)).call(2, 3, reserve(TWENTY), reserved(1));
        isWrong();
    }

    @Test
    void readThatSeesOnlyTheLaterOfTwoWritesIsRejected() {
        call(0, 1, reserve(TEN), reserved(1))
                .call(2, 3, reserve(TWENTY), reserved(2))
                .call(0, 9, new SeatOperation.ListActive(), holds(confirmed(2, TWENTY)));
        isWrong();
    }

    @Test
    void readsThatDisagreeOnTheOrderOfWritesAreRejected() {
        call(0, 20, reserve(TEN), reserved(1))
                .call(0, 20, reserve(TWENTY), reserved(2))
                .call(1, 9, new SeatOperation.ListActive(), holds(confirmed(1, TEN)))
                .call(1, 9, new SeatOperation.ListActive(), holds(confirmed(2, TWENTY)));
        isWrong();
    }

    @Test
    void unansweredReservationMayTakeEffectAndGetsItsIdWhenListed() {
        lost(0, reserve(TEN))
                .call(1, 2, reserve(FIFTEEN), new OperationResult.Taken(TEN))
                .call(3, 4, new SeatOperation.ListActive(), holds(confirmed(7, TEN)))
                .call(5, 6, new SeatOperation.Cancel(7), new OperationResult.Done())
                .call(7, 8, reserve(FIFTEEN), reserved(8));
        fits();
    }

    @Test
    void unansweredReservationWhoseIdChangesIsRejected() {
        lost(0, reserve(TEN))
                .call(3, 4, new SeatOperation.ListActive(), holds(confirmed(7, TEN)))
                .call(5, 6, new SeatOperation.ListActive(), holds(confirmed(8, TEN)));
        isWrong();
    }

    @Test
    void unansweredReservationMayNeverTakeEffect() {
        lost(0, reserve(TEN))
                .call(1, 2, reserve(FIFTEEN), reserved(1))
                .call(3, 4, new SeatOperation.Cancel(1), new OperationResult.Done());
        fits();
    }

    @Test
    void unansweredReservationTakesEffectAtMostOnce() {
        lost(0, reserve(TEN))
                .call(1, 2, new SeatOperation.ListActive(), holds(confirmed(7, TEN)))
                .call(3, 4, new SeatOperation.Cancel(7), new OperationResult.Done())
                .call(5, 6, new SeatOperation.ListActive(), holds(confirmed(8, TEN)));
        isWrong();
    }

    @Test
    void searchFindsWhichUnansweredReservationsTookEffect() {
        for (int i = 0; i < 12; i++) {
            lost(i, reserve(new Span(3000 + 10 * i, 3010 + 10 * i)));
        }
        call(50, 51, new SeatOperation.CheckAvailability(new Span(3000, 3050)), new OperationResult.Available(true))
                .call(
                        52,
                        53,
                        new SeatOperation.CheckAvailability(new Span(3070, 3080)),
                        new OperationResult.Available(false))
                .call(
                        54,
                        55,
                        new SeatOperation.CheckAvailability(new Span(3100, 3120)),
                        new OperationResult.Available(true))
                .call(56, 57, new SeatOperation.ListActive(), holds(confirmed(3, new Span(3070, 3080))));
        fits();
    }

    @Test
    void historyIsRejectedIfUnansweredReservationsCannotExplainIt() {
        for (int i = 0; i < 12; i++) {
            lost(i, reserve(new Span(3000 + 10 * i, 3010 + 10 * i)));
        }
        call(50, 51, reserve(new Span(3075, 3085)), reserved(1))
                .call(52, 53, new SeatOperation.ListActive(), holds(confirmed(3, new Span(3070, 3080))));
        isWrong();
    }

    @Test
    void checkInBeforeTheStartIsRejected() {
        call(0, 1, reserve(TEN), reserved(1)).call(2, 3, new SeatOperation.CheckIn(1), new OperationResult.Done());
        isWrong();
    }

    @Test
    void refusingACancelledReservationAsTooEarlyIsRejected() {
        call(0, 1, reserve(TEN), reserved(1))
                .call(2, 3, new SeatOperation.Cancel(1), new OperationResult.Done())
                .call(4, 5, new SeatOperation.CheckIn(1), new OperationResult.TooEarly());
        isWrong();
    }

    @Test
    void checkedInReservationCannotBecomeANoShow() {
        call(0, 1, reserve(WALK_IN), reserved(1))
                .call(2, 3, new SeatOperation.CheckIn(1), new OperationResult.Done())
                .call(4, 5, new SeatOperation.ListActive(), holds(new Booking(1, WALK_IN, Status.CHECKED_IN)))
                .call(
                        6,
                        7,
                        new SeatOperation.Get(1),
                        new OperationResult.Found(new Booking(1, WALK_IN, Status.NO_SHOW)));
        isWrong();
    }

    @Test
    void noShowFreesTheSeatForAnotherReservation() {
        call(0, 1, reserve(WALK_IN), reserved(1))
                .call(2, 3, reserve(WALK_IN), reserved(2))
                .call(
                        4,
                        5,
                        new SeatOperation.Get(1),
                        new OperationResult.Found(new Booking(1, WALK_IN, Status.NO_SHOW)));
        fits();
    }

    @Test
    void checkInAfterANoShowIsRejected() {
        call(0, 1, reserve(WALK_IN), reserved(1))
                .call(2, 3, new SeatOperation.CheckAvailability(WALK_IN), new OperationResult.Available(true))
                .call(4, 5, new SeatOperation.CheckIn(1), new OperationResult.Done());
        isWrong();
    }

    @Test
    void futureReservationCannotBecomeANoShow() {
        call(0, 1, reserve(TEN), reserved(1))
                .call(2, 3, new SeatOperation.CheckAvailability(TEN), new OperationResult.Available(true));
        isWrong();
    }
}
