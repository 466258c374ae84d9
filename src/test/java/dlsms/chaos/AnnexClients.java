package dlsms.chaos;

import com.google.protobuf.Timestamp;
import dlsms.chaos.AnnexLedger.Fact;
import dlsms.wire.v1.AnswerInvitationRequest;
import dlsms.wire.v1.CancelReservationRequest;
import dlsms.wire.v1.CheckInRequest;
import dlsms.wire.v1.CreateReservationRequest;
import dlsms.wire.v1.DecideApprovalRequest;
import dlsms.wire.v1.GetScreenCodeRequest;
import dlsms.wire.v1.ListSeatReservationsRequest;
import dlsms.wire.v1.PresenceServiceGrpc;
import dlsms.wire.v1.ReportPassageRequest;
import dlsms.wire.v1.ReportPassageRequest.Direction;
import dlsms.wire.v1.ReportPassageResponse.Effect;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.RoomServiceGrpc;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Three clients of the {@link Annex}: one enters codes, one passes a gate, and one meets guests in the room. Each visit
 * uses a new reservation, and no later step undoes what the {@link AnnexLedger} record.
 */
final class AnnexClients {
    private static final Duration PAUSE_MIN = Duration.ofMillis(200);
    private static final Duration STAY_LENGTH = Duration.ofHours(1);

    // A node lists only a limited number of a user's past reservations.
    private static final int VISITS_MAX = 2_000;

    private final Annex annex;
    private final RetryingCalls calls;
    private final AnnexLedger ledger;

    // Confined to the gate's thread.
    private long passageCount;

    AnnexClients(Annex annex, RetryingCalls calls, AnnexLedger receipts) {
        this.annex = annex;
        this.calls = calls;
        this.ledger = receipts;
    }

    List<Thread> start(Duration lasts, BooleanSupplier isOver) {
        long pauseNanos = Math.max(PAUSE_MIN.toNanos(), lasts.toNanos() / VISITS_MAX);
        return Stream.<Runnable>of(this::visitWithCode, this::visitThroughGate, this::meetInRoom)
                .map(visit -> Thread.ofPlatform().name("annex").daemon().start(() -> repeat(visit, pauseNanos, isOver)))
                .toList();
    }

    private void repeat(Runnable visit, long pauseNanos, BooleanSupplier isOver) {
        try {
            while (!isOver.getAsBoolean()) {
                attempt(visit);
                LockSupport.parkNanos(pauseNanos);
            }
            // The last visit runs on a healed cluster, so even a short run completes one visit.
            attempt(visit);
        } catch (RuntimeException e) {
            ledger.wrong("a client of the annex has failed: " + e);
        }
    }

    /** Runs a visit and ends it at a refusal. For example, a code may expire while no node answers. */
    private void attempt(Runnable visit) {
        try {
            visit.run();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.INTERNAL) {
                ledger.wrong("a call in the annex was answered " + e.getStatus());
            }
            ledger.brokenOff(e.getStatus().getCode() + " " + ApiConversions.reason(e));
        }
    }

    private void visitWithCode() {
        int id = reserve(annex.codeUser(), List.of()).getId();
        expectRefusal("CODE_NEEDED", annex.codeUser(), id);
        checkIn(annex.codeUser(), id, code());
        ledger.acknowledged(Fact.CODE, id);
    }

    /** Makes a visit through the gate. All its passages have the same time, so their sequence numbers order them. */
    private void visitThroughGate() {
        Reservation made = reserve(annex.cardHolder(), List.of());
        ReportPassageRequest in = passage(Direction.IN, made.getCreateTime());
        if (isApplied(in, Effect.CHECKED_IN)) {
            ledger.acknowledged(Fact.GATE, made.getId());
        }
        if (made.getId() % 2 == 0) {
            ledger.recordRepeatedPassage(report(in));
        }
        ReportPassageRequest out = passage(Direction.OUT, made.getCreateTime());
        isApplied(out, Effect.BREAK_STARTED);
        ledger.recordRepeatedPassage(report(made.getId() % 3 == 0 ? out : in));
    }

    /** Reports a passage. It counts as applied even if it is outdated, which happens after an unanswered attempt. */
    private boolean isApplied(ReportPassageRequest passage, Effect expected) {
        Effect effect = report(passage);
        boolean isExpected = Set.of(expected, Effect.OUTDATED).contains(effect);
        if (!isExpected) {
            ledger.wrong("passage " + passage.getNumber() + " was answered " + effect + " instead of " + expected);
        }
        return isExpected;
    }

    private void meetInRoom() {
        int id = reserve(
                        annex.host(),
                        annex.guests().stream().map(Annex.Account::studentId).toList())
                .getId();
        answer(annex.guests().getLast(), id, false);
        ledger.acknowledged(Fact.DECLINED, id);
        expectRefusal("NOT_CONFIRMED_YET", annex.host(), id);
        answer(annex.guests().getFirst(), id, true);
        ledger.acknowledged(Fact.CONFIRMED, id);
        expectRefusal("NOT_APPROVED_YET", annex.host(), id);
        var approval = DecideApprovalRequest.newBuilder()
                .setReservationId(id)
                .setApprove(true)
                .build();
        calls.call(annex.staff(), RoomServiceGrpc::newBlockingStub, stub -> stub.decideApproval(approval));
        ledger.acknowledged(Fact.APPROVED, id);
        checkIn(annex.host(), id, code());
        ledger.acknowledged(Fact.CODE, id);
    }

    /** Reserves the user's seat, after staff have cancelled any reservations left by earlier visits. */
    private Reservation reserve(Annex.SeatUser user, List<String> guests) {
        var seat =
                ListSeatReservationsRequest.newBuilder().setSeatId(user.seat()).build();
        var left = calls.call(
                annex.staff(), ReservationServiceGrpc::newBlockingStub, stub -> stub.listSeatReservations(seat));
        for (Reservation each : left.getReservationsList()) {
            var cancel = CancelReservationRequest.newBuilder()
                    .setReservationId(each.getId())
                    .build();
            calls.call(annex.staff(), ReservationServiceGrpc::newBlockingStub, stub -> stub.cancelReservation(cancel));
        }
        Instant start = Instant.now().minusSeconds(60);
        var request = CreateReservationRequest.newBuilder()
                .setSeatId(user.seat())
                .setStartTime(Timestamp.newBuilder().setSeconds(start.getEpochSecond()))
                .setEndTime(Timestamp.newBuilder()
                        .setSeconds(start.plus(STAY_LENGTH).getEpochSecond()))
                .addAllGuests(guests)
                .build();
        return calls.call(
                user.account().token(),
                ReservationServiceGrpc::newBlockingStub,
                stub -> stub.createReservation(request));
    }

    private String code() {
        var request =
                GetScreenCodeRequest.newBuilder().setKey(annex.keys().screen()).build();
        return calls.call("", PresenceServiceGrpc::newBlockingStub, stub -> stub.getScreenCode(request))
                .getDigits();
    }

    private void checkIn(Annex.SeatUser user, int id, String code) {
        var request =
                CheckInRequest.newBuilder().setReservationId(id).setCode(code).build();
        calls.call(user.account().token(), ReservationServiceGrpc::newBlockingStub, stub -> stub.checkIn(request));
    }

    private void expectRefusal(String reason, Annex.SeatUser user, int id) {
        try {
            checkIn(user, id, "");
            ledger.wrong("reservation " + id + " was checked in instead of being refused with " + reason);
        } catch (StatusRuntimeException e) {
            if (!ApiConversions.reason(e).equals(reason)) {
                throw e;
            }
        }
    }

    private ReportPassageRequest passage(Direction direction, Timestamp time) {
        passageCount += 1;
        return ReportPassageRequest.newBuilder()
                .setKey(annex.keys().gate())
                .setCard(annex.cardHolder().account().studentId())
                .setDirection(direction)
                .setTime(time)
                .setNumber(passageCount)
                .build();
    }

    private Effect report(ReportPassageRequest passage) {
        return calls.call("", PresenceServiceGrpc::newBlockingStub, stub -> stub.reportPassage(passage))
                .getEffect();
    }

    private void answer(Annex.Account guest, int id, boolean accepts) {
        var request = AnswerInvitationRequest.newBuilder()
                .setReservationId(id)
                .setAccept(accepts)
                .build();
        calls.call(guest.token(), RoomServiceGrpc::newBlockingStub, stub -> stub.answerInvitation(request));
    }
}
