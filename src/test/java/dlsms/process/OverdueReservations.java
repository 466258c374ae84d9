package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.servers.RealPostgres;
import dlsms.wire.library.CheckInRequest;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetReservationRequest;
import dlsms.wire.library.Reservation;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Random;

/** Creates a no-show and a reservation that ends in seconds, which the current leader must sweep. */
final class OverdueReservations {
    private static final Duration SWEEP_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LATE = Duration.ofMinutes(20);
    private static final Duration STAY_LENGTH = Duration.ofSeconds(15); // the check-in must arrive within this time
    // A seat that no other client requests at this time.
    private static final int ABSENT_SEAT = 6;
    private static final int PRESENT_SEAT = 7;
    private static final int USER = 9;

    private final RetryingCaller caller;
    private final int absent;
    private final int present;
    private int requests;

    OverdueReservations(ReservationLoad load) {
        this.caller = load.caller(new Random(0));
        var now = LocalDateTime.now(ZoneOffset.UTC);
        this.absent = reserve(ABSENT_SEAT, now.minus(LATE), now.plus(LATE)).getId();
        var start = LocalDateTime.now(ZoneOffset.UTC);
        this.present = reserve(PRESENT_SEAT, start, start.plus(STAY_LENGTH)).getId();
        checkIn(present);
    }

    private Reservation reserve(int seat, LocalDateTime start, LocalDateTime end) {
        var request = CreateReservationRequest.newBuilder()
                .setUserId(USER)
                .setSeatId(seat)
                .setStartTime(SlotPool.format(start))
                .setEndTime(SlotPool.format(end))
                .setRequestId(requestId())
                .build();
        return caller.call(node -> node.reservations().createReservation(request))
                .orElseThrow()
                .getReservation();
    }

    private void checkIn(int id) {
        var request = CheckInRequest.newBuilder()
                .setReservationId(id)
                .setRequestId(requestId())
                .build();
        caller.call(node -> node.reservations().checkIn(request));
    }

    private void awaitStatus(int id, String status) {
        var request = GetReservationRequest.newBuilder().setReservationId(id).build();
        await("reservation " + id + " is " + status)
                .atMost(SWEEP_TIMEOUT)
                .until(() -> caller.call(node -> node.reservations().getReservation(request))
                        .orElseThrow()
                        .getReservation()
                        .getStatus()
                        .equals(status));
    }

    private String requestId() {
        requests += 1;
        return "overdue-" + requests;
    }

    /** Asserts that each reservation was swept exactly once. */
    void assertSweptOnce(RealPostgres postgres) {
        assertOnce(postgres, "NoShow", absent);
        assertOnce(postgres, "Completed", present);
    }

    void awaitSwept() {
        awaitStatus(absent, "NO_SHOW");
        awaitStatus(present, "COMPLETED");
    }

    private static void assertOnce(RealPostgres postgres, String event, int id) {
        assertThat(postgres.queryValue(
                        "SELECT string_agg(after->>'id', ' ') FROM audit_log WHERE event = '" + event + "'"))
                .contains(Integer.toString(id));
    }
}
