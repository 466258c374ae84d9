package dlsms.training;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.wire.library.CheckAvailabilityRequest;
import dlsms.wire.v1.CancelReservationRequest;
import dlsms.wire.v1.ChangeReservationsRequest;
import dlsms.wire.v1.CreateReservationRequest;
import dlsms.wire.v1.GetAvailabilityRequest;
import dlsms.wire.v1.ReservationChange;
import dlsms.wire.v1.ReservationChangeServiceGrpc;
import dlsms.wire.v1.ReservationServiceGrpc;
import dlsms.wire.v1.SeatServiceGrpc;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Generates the load for the JVM training run. The load resembles a library's opening minute: students reserve through
 * the web page, and programs through both APIs. The JVM records only the methods that it had to compile, so each of
 * these paths needs hundreds of calls.
 */
final class TrainingLoad {

    private static final int CALLERS_PER_API = 4; // per node
    private static final int SEAT_COUNT = 50; // the number of seats in the sample data

    private static final int BROWSERS_PER_NODE = 3; // per node

    /** One in this many visits behaves like an app, which makes separate reads and reserves a specific seat. */
    private static final int APP_VISIT_INTERVAL = 8;

    /** One in this many reservations of a program is moved in a list of changes, as staff do. */
    private static final int LIST_INTERVAL = 4;

    private final int attemptsMin;
    private final long deadlineNanos;
    private final Instant firstHour =
            Instant.now().truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
    private final AtomicInteger nextSlot = new AtomicInteger();

    /** A node that has the sample data, with an operator client that calls only this node. */
    record Target(NodeAddress address, LibraryClient client, int httpPort) {}

    /** One attempt to reserve a seat. */
    private interface ReservationAttempt {
        void run(int number, int seat, Instant start, Instant end) throws IOException;
    }

    /** @param attemptsMin the minimum number of attempts per caller, even if they take longer than {@code time} */
    TrainingLoad(int attemptsMin, Duration time) {
        this.attemptsMin = attemptsMin;
        this.deadlineNanos = System.nanoTime() + time.toNanos();
    }

    /** Returns the callers, which should be run concurrently. Each returns its number of successful attempts. */
    List<Callable<Integer>> createCallers(List<Target> nodes) {
        var callers = new ArrayList<Callable<Integer>>();
        for (Target node : nodes) {
            for (int i = 0; i < BROWSERS_PER_NODE; i++) {
                int student = 2 + BROWSERS_PER_NODE * nodes.indexOf(node) + i; // the API callers reserve for student 1
                callers.add(() -> repeat(browserAttempt(new TrainingBrowser(node.httpPort()), student)));
            }
            for (int i = 0; i < CALLERS_PER_API; i++) {
                callers.add(() -> repeat(apiAttempt(node.client())));
                callers.add(() -> repeat(originalApiAttempt(node)));
            }
        }
        return callers;
    }

    private int repeat(ReservationAttempt attempt) {
        int successCount = 0;
        for (int number = 0; number < attemptsMin || System.nanoTime() - deadlineNanos < 0; number++) {
            int slot = nextSlot.getAndIncrement();
            Instant start = firstHour.plus(slot / SEAT_COUNT, ChronoUnit.HOURS);
            try {
                attempt.run(number, slot % SEAT_COUNT + 1, start, start.plus(1, ChronoUnit.HOURS));
                successCount += 1;
            } catch (ClusterError | IOException e) {
                continue; // Some calls may fail on a busy machine, which does no harm.
            }
        }
        return successCount;
    }

    private static ReservationAttempt browserAttempt(TrainingBrowser browser, int student) {
        return (number, seat, start, end) -> {
            if (!browser.isSignedIn()) {
                browser.signIn(student);
            }
            if (number % APP_VISIT_INTERVAL == 0) {
                browser.sendAppReads();
                browser.reserveAndCancel(seat, start, end);
            } else {
                browser.visit(start.plus(1, ChronoUnit.DAYS), end.plus(1, ChronoUnit.DAYS)); // ahead of the others
            }
        };
    }

    private static ReservationAttempt apiAttempt(LibraryClient client) {
        return (number, seat, start, end) -> {
            Timestamp from = Timestamps.fromMillis(start.toEpochMilli());
            Timestamp to = Timestamps.fromMillis(end.toEpochMilli());
            var availabilityRequest = GetAvailabilityRequest.newBuilder()
                    .setSeatId(seat)
                    .setStartTime(from)
                    .setEndTime(to);
            client.call(SeatServiceGrpc.getGetAvailabilityMethod(), availabilityRequest.build());
            var createRequest = CreateReservationRequest.newBuilder()
                    .setUser("1")
                    .setSeatId(seat)
                    .setStartTime(from)
                    .setEndTime(to);
            int id = client.call(ReservationServiceGrpc.getCreateReservationMethod(), createRequest.build())
                    .getId();
            if (number % 2 == 0) {
                var cancel = CancelReservationRequest.newBuilder().setReservationId(id);
                client.call(ReservationServiceGrpc.getCancelReservationMethod(), cancel.build());
            } else if (number % LIST_INTERVAL == 1) {
                moveInList(client, id);
            }
        };
    }

    private static void moveInList(LibraryClient client, int reservation) {
        var method = ReservationChangeServiceGrpc.getChangeReservationsMethod();
        var request = ChangeReservationsRequest.newBuilder()
                .addChanges(ReservationChange.newBuilder()
                        .setReservationId(reservation)
                        .setSimilarSeat(true));
        String token =
                client.call(method, request.setValidateOnly(true).build()).getPreviewToken();
        client.call(
                method, request.setValidateOnly(false).setPreviewToken(token).build());
    }

    /**
     * Returns a reservation attempt that uses the original system's API. Like that system's clients, it sends no
     * request ids.
     */
    private static ReservationAttempt originalApiAttempt(Target node) {
        return (number, seat, start, end) -> {
            if (number % 2 == 0) {
                var availabilityRequest = CheckAvailabilityRequest.newBuilder()
                        .setSeatId(seat)
                        .setStartTime(start.toString())
                        .setEndTime(end.toString());
                var check = dlsms.wire.library.SeatServiceGrpc.getCheckAvailabilityMethod();
                node.client().callAt(node.address(), check, availabilityRequest.build());
            }
            var createRequest = dlsms.wire.library.CreateReservationRequest.newBuilder()
                    .setUserId(1)
                    .setSeatId(seat)
                    .setStartTime(start.toString())
                    .setEndTime(end.toString());
            var reserve = dlsms.wire.library.ReservationServiceGrpc.getCreateReservationMethod();
            node.client().callAt(node.address(), reserve, createRequest.build());
        };
    }
}
