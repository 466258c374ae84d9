package dlsms.chaos;

import com.google.protobuf.util.Timestamps;
import dlsms.chaos.Desk.Person;
import dlsms.chaos.DeskLedger.Item;
import dlsms.chaos.DeskLedger.Step;
import dlsms.chaos.ExpectedMails.Topic;
import dlsms.wire.v1.CancelReservationRequest;
import dlsms.wire.v1.CreateLoanRequest;
import dlsms.wire.v1.CreateReservationRequest;
import dlsms.wire.v1.CreateWaitlistEntryRequest;
import dlsms.wire.v1.DeleteWaitlistEntryRequest;
import dlsms.wire.v1.ExtendLoanRequest;
import dlsms.wire.v1.HandOverKeyRequest;
import dlsms.wire.v1.Loan;
import dlsms.wire.v1.LoanServiceGrpc;
import dlsms.wire.v1.MoveReservationRequest;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.TakeKeyBackRequest;
import dlsms.wire.v1.WaitlistServiceGrpc;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * Three clients at the {@link Desk}: one for the waitlist, one for moves and one for loans. Each repeats a write with
 * its request id until it is answered, so every outcome is known and an unexpected refusal is a violation. Each round
 * has its own people, hour and locker. All times are days away from now, out of reach of the clock faults.
 */
final class DeskClients {
    private static final Duration PAUSE_MIN = Duration.ofSeconds(1);
    private static final long HOUR_SECONDS = 3_600;
    private static final int OFFSET_DAYS = 3;
    private static final int LOAN_DAYS = 90;
    private static final int EXTENSION_DAYS = 30;

    private final Desk desk;
    private final DeskLedger ledger;
    private final ExpectedMails mails;
    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);

    DeskClients(Desk desk, DeskLedger ledger, ExpectedMails mails) {
        this.desk = desk;
        this.ledger = ledger;
        this.mails = mails;
    }

    /** Returns the maximum number of rounds that a client makes in a run of this length. */
    static int rounds(Duration lasts) {
        return Math.clamp(lasts.dividedBy(PAUSE_MIN), 1, Desk.ROUNDS_MAX);
    }

    List<Thread> start(Duration lasts, BooleanSupplier isOver) {
        return Stream.<IntConsumer>of(this::waitForSeat, this::moveToOneSeat, this::lendLocker)
                .map(round -> Thread.ofPlatform().name("desk").daemon().start(() -> repeat(round, lasts, isOver)))
                .toList();
    }

    /** Runs rounds until the run is over, but at least one, so that even a short run has each kind of step. */
    private void repeat(IntConsumer play, Duration lasts, BooleanSupplier isOver) {
        int rounds = rounds(lasts);
        try {
            play.accept(0);
            for (int round = 1; round < rounds && !isOver.getAsBoolean(); round++) {
                LockSupport.parkNanos(lasts.dividedBy(rounds).toNanos());
                play.accept(round);
            }
        } catch (RuntimeException e) {
            ledger.fail("a client at the desk has failed: " + e);
        }
    }

    /** Three people wait for a seat and the first leaves. When the seat becomes free, only the second gets an offer. */
    private void waitForSeat(int round) {
        int seat = desk.seat(0);
        Span hour = hour(round);
        Item.Reserved held = reserve(Person.HOLDER.studentId(round), seat, hour);
        Item.Waiting first = join(Person.FIRST_WAITER.studentId(round), seat, hour);
        Item.Waiting second = join(Person.SECOND_WAITER.studentId(round), seat, hour);
        Item.Waiting third = join(Person.THIRD_WAITER.studentId(round), seat, hour);

        var leave =
                DeleteWaitlistEntryRequest.newBuilder().setEntryId(first.id()).build();
        desk.call(WaitlistServiceGrpc::newBlockingStub, stub -> stub.deleteWaitlistEntry(leave));
        recordAcknowledged(Step.LEFT_WAITLIST, first.studentId(), Topic.TAKEN_OFF_WAITLIST);

        var cancel = CancelReservationRequest.newBuilder()
                .setReservationId(held.id())
                .build();
        desk.call(ReservationServiceGrpc::newBlockingStub, stub -> stub.cancelReservation(cancel));
        recordAcknowledged(Step.CANCELLED, held.studentId(), Topic.CANCELLED);
        mails.add(second.studentId(), Topic.SEAT_FREE);
        ledger.expect(new Item.Waiting(second.id(), second.studentId(), hour, true));
        ledger.expect(third);
    }

    /** Two people move to the same seat at once. The loser then moves to the seat that the winner has left. */
    private void moveToOneSeat(int round) {
        Item.Reserved first = reserve(Person.FIRST_MOVER.studentId(round), desk.seat(1), hour(round));
        Item.Reserved second = reserve(Person.SECOND_MOVER.studentId(round), desk.seat(2), hour(round));
        var race = race(first, second, from -> move(from, desk.seat(3)), "SEAT_TAKEN");
        ledger.count(Step.MOVE_REFUSED);
        ledger.expect(race.result());
        ledger.expect(move(race.loser(), race.winner().seat()));
    }

    /** Two people ask for the same locker at once. The winner gets the key, extends the loan and returns the key. */
    private void lendLocker(int round) {
        int locker = desk.locker(round);
        var race = race(
                Person.FIRST_BORROWER.studentId(round),
                Person.SECOND_BORROWER.studentId(round),
                studentId -> lend(studentId, locker),
                "PLACE_PROMISED");
        ledger.count(Step.LOAN_REFUSED);
        int loan = race.result();

        var handOver = HandOverKeyRequest.newBuilder()
                .setLoanId(loan)
                .setKey("K" + round)
                .build();
        desk.call(LoanServiceGrpc::newBlockingStub, stub -> stub.handOverKey(handOver));
        recordAcknowledged(Step.KEY_GIVEN, race.winner(), Topic.KEY_GIVEN);

        var extend = ExtendLoanRequest.newBuilder().setLoanId(loan).build();
        desk.call(LoanServiceGrpc::newBlockingStub, stub -> stub.extendLoan(extend));
        recordAcknowledged(Step.EXTENDED, race.winner(), Topic.EXTENDED);

        var takeBack = TakeKeyBackRequest.newBuilder().setLoanId(loan).build();
        desk.call(LoanServiceGrpc::newBlockingStub, stub -> stub.takeKeyBack(takeBack));
        recordAcknowledged(Step.KEY_RETURNED, race.winner(), Topic.KEY_RETURNED);

        String lastDay = today.plusDays(LOAN_DAYS + EXTENSION_DAYS).toString();
        ledger.expect(new Item.Lent(loan, race.winner(), locker, lastDay, Loan.KeyState.RETURNED));
    }

    private Span hour(int round) {
        long start = today.plusDays(OFFSET_DAYS).atStartOfDay(ZoneOffset.UTC).toEpochSecond() + round * HOUR_SECONDS;
        return new Span(start, start + HOUR_SECONDS);
    }

    private Item.Reserved reserve(String studentId, int seat, Span span) {
        var request = CreateReservationRequest.newBuilder()
                .setUser("student:" + studentId)
                .setSeatId(seat)
                .setStartTime(Timestamps.fromSeconds(span.start()))
                .setEndTime(Timestamps.fromSeconds(span.end()))
                .build();
        var made = desk.call(ReservationServiceGrpc::newBlockingStub, stub -> stub.createReservation(request));
        recordAcknowledged(Step.RESERVED, studentId, Topic.RESERVED);
        return new Item.Reserved(made.getId(), studentId, seat, span);
    }

    private Item.Waiting join(String studentId, int seat, Span span) {
        var request = CreateWaitlistEntryRequest.newBuilder()
                .setUser("student:" + studentId)
                .setSeatId(seat)
                .setDesiredTime(Timestamps.fromSeconds(span.start()))
                .setDesiredEndTime(Timestamps.fromSeconds(span.end()))
                .build();
        var entry = desk.call(WaitlistServiceGrpc::newBlockingStub, stub -> stub.createWaitlistEntry(request));
        ledger.count(Step.JOINED_WAITLIST);
        return new Item.Waiting(entry.getId(), studentId, span, false);
    }

    private Item.Reserved move(Item.Reserved from, int seat) {
        var request = MoveReservationRequest.newBuilder()
                .setReservationId(from.id())
                .setSeatId(seat)
                .build();
        var moved = desk.call(ReservationServiceGrpc::newBlockingStub, stub -> stub.moveReservation(request));
        mails.recordNewSeat(from.studentId(), seat);
        recordAcknowledged(Step.MOVED, from.studentId(), Topic.MOVED);
        return new Item.Reserved(moved.getId(), from.studentId(), seat, from.span());
    }

    /** Creates a loan that has already started, because a loan can't be extended before its first day. */
    private int lend(String studentId, int locker) {
        var request = CreateLoanRequest.newBuilder()
                .setPlaceId(locker)
                .setUser("student:" + studentId)
                .setFirstDay(today.minusDays(OFFSET_DAYS).toString())
                .setLastDay(today.plusDays(LOAN_DAYS).toString())
                .setExtensionDays(EXTENSION_DAYS)
                .build();
        var loan = desk.call(LoanServiceGrpc::newBlockingStub, stub -> stub.createLoan(request));
        recordAcknowledged(Step.LENT, studentId, Topic.LENT);
        return loan.getId();
    }

    private void recordAcknowledged(Step step, String studentId, Topic topic) {
        ledger.count(step);
        mails.add(studentId, topic);
    }

    private record Race<C, R>(C winner, C loser, R result) {}

    /** Makes the write for both contenders concurrently. Exactly one must be refused, with the given reason. */
    private static <C, R> Race<C, R> race(C first, C second, Function<C, R> write, String refusal) {
        var other = CompletableFuture.supplyAsync(() -> attempt(second, write, refusal), Thread::startVirtualThread);
        Optional<R> ofFirst = attempt(first, write, refusal);
        Optional<R> ofSecond = other.join();
        if (ofFirst.isPresent() == ofSecond.isPresent()) {
            throw new IllegalStateException("exactly one of " + first + " and " + second + " must be refused with "
                    + refusal + ", but they got " + ofFirst + " and " + ofSecond);
        }
        return ofFirst.map(result -> new Race<>(first, second, result))
                .orElseGet(() -> new Race<>(second, first, ofSecond.orElseThrow()));
    }

    private static <C, R> Optional<R> attempt(C contender, Function<C, R> write, String refusal) {
        try {
            return Optional.of(write.apply(contender));
        } catch (StatusRuntimeException e) {
            if (!ApiConversions.reason(e).equals(refusal)) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
