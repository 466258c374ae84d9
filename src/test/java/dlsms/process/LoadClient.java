package dlsms.process;

import dlsms.wire.library.AddToWaitlistRequest;
import dlsms.wire.library.CancelReservationRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetReservationRequest;
import dlsms.wire.library.Reservation;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * A load-generating client. It mixes uncontended and contended reservations, cancellations, waitlist entries and reads
 * of its own writes. A write that is sent twice with the same request id must take effect once.
 */
final class LoadClient implements Runnable {
    private static final int CONTESTED_SEATS = 5;

    // Keeps all clients together well below the limit per user, above which a notified waitlist entry is evicted.
    private static final int WAITS_MAX = 50;

    private final ReservationLoad load;
    private final SlotPool pool;
    private final int number;
    private final Random random;
    private final RetryingCaller caller;
    private final List<Reservation> own = new ArrayList<>();
    // The slot pool starts a day later, so it never overlaps the contended times.
    private final LocalDateTime firstContested =
            LocalDate.now(ZoneOffset.UTC).plusDays(1).atStartOfDay();
    private int requests;
    private int waits;

    LoadClient(ReservationLoad load, SlotPool pool, int number, Random random) {
        this.load = load;
        this.pool = pool;
        this.number = number;
        this.random = random;
        this.caller = load.caller(random);
    }

    @Override
    public void run() {
        while (!load.isStopping()) {
            try {
                int dice = random.nextInt(100);
                if (dice < 50) {
                    reserveOwnHour();
                } else if (dice < 70) {
                    reserveContested();
                } else if (dice < 80 && waits < WAITS_MAX) {
                    joinWaitlist();
                } else if (dice < 90) {
                    cancelOne();
                } else {
                    readOne();
                }
            } catch (StatusRuntimeException e) {
                load.ledger().recordViolation("client " + number + ", request " + requests + ": " + e.getMessage());
            }
            load.pause(random);
        }
    }

    /** Reserves a slot that no other client requests. A conflict can only come from this client's own first attempt. */
    private void reserveOwnHour() {
        var hour = pool.next();
        reserve(hour.seatId(), hour.start(), hour.end());
    }

    private void reserveContested() {
        var start = firstContested.plusMinutes(5L * random.nextInt(250));
        var end = start.plusMinutes(5L * (1 + random.nextInt(3)));
        try {
            reserve(1 + random.nextInt(CONTESTED_SEATS), SlotPool.format(start), SlotPool.format(end));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
                throw e;
            }
            load.acknowledge(caller.lastAttemptNanos());
        }
    }

    private void reserve(int seat, String start, String end) {
        var request = CreateReservationRequest.newBuilder()
                .setUserId(user())
                .setSeatId(seat)
                .setStartTime(start)
                .setEndTime(end)
                .setRequestId(requestId())
                .build();
        var answer = caller.call(node -> node.reservations().createReservation(request));
        answer.ifPresent(created -> {
            load.acknowledge(caller.lastAttemptNanos());
            load.ledger().recordReservation(created.getReservation());
            own.add(created.getReservation());
        });
    }

    private void cancelOne() {
        takeOne().ifPresent(reservation -> {
            var request = CancelReservationRequest.newBuilder()
                    .setReservationId(reservation.getId())
                    .setRequestId(requestId())
                    .build();
            var answer = caller.call(node -> node.reservations().cancelReservation(request));
            if (answer.isEmpty()) {
                load.ledger().recordUnknownOutcome(reservation);
                return;
            }
            load.acknowledge(caller.lastAttemptNanos());
            load.ledger().recordCancellation(answer.orElseThrow().getReservation());
        });
    }

    /** Joins the waitlist with a unique desired time, so that a duplicate entry can be detected. */
    private void joinWaitlist() {
        waits += 1;
        var desired = firstContested.plusDays(number).plusSeconds(waits);
        var request = AddToWaitlistRequest.newBuilder()
                .setUserId(user())
                .setBranch("Main Library")
                .setDesiredTime(SlotPool.format(desired))
                .setRequestId(requestId())
                .build();
        caller.call(node -> node.waitlist().addToWaitlist(request)).ifPresent(answer -> {
            load.acknowledge(caller.lastAttemptNanos());
            load.ledger().waits(answer.getEntry());
        });
    }

    /** Checks that a read on any node sees this client's acknowledged writes. */
    private void readOne() {
        if (own.isEmpty()) {
            return;
        }
        var expected = own.get(random.nextInt(own.size()));
        var request = GetReservationRequest.newBuilder()
                .setReservationId(expected.getId())
                .build();
        caller.call(node -> node.reservations().getReservation(request)).ifPresent(answer -> {
            var found = answer.getReservation();
            if (!found.getStatus().equals(expected.getStatus()) || found.getSeatId() != expected.getSeatId()) {
                load.ledger().recordViolation("read " + found + ", but was told " + expected);
            }
        });
    }

    private Optional<Reservation> takeOne() {
        return own.isEmpty() ? Optional.empty() : Optional.of(own.remove(random.nextInt(own.size())));
    }

    private int user() {
        return 1 + random.nextInt(Ledger.USERS);
    }

    private String requestId() {
        requests += 1;
        return "client-" + number + "-" + requests;
    }
}
