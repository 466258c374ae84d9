package dlsms.front;

import dlsms.process.NodeClient;
import dlsms.process.ReservationLoad;
import dlsms.wire.library.CreateReservationRequest;
import dlsms.wire.library.GetSeatsRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

/** A minimal client without request ids or retries. It records the errors that it gets. */
final class PlainClient implements AutoCloseable {
    private static final DateTimeFormatter TEXT = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
    // A day well after the slots that the load reserves.
    private static final int FIRST_DAY = 300;
    private static final int SEAT = 50;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final NodeClient client;
    private final ReservationLoad load;
    private final Random random = new Random(0);
    private final List<Refused> refused = new ArrayList<>();
    private final Thread thread = Thread.ofPlatform().name("plain-client").unstarted(this::run);
    private volatile boolean stopping;
    private volatile int answered;

    /** Starts sending requests, slowly while the load is slow. The caller must close {@code client}. */
    PlainClient(NodeClient client, ReservationLoad load) {
        this.load = load;
        this.client = client;
        thread.start();
    }

    private void run() {
        var hour = LocalDate.now(ZoneOffset.UTC).plusDays(FIRST_DAY).atStartOfDay();
        while (!stopping) {
            try {
                reserve(hour);
                client.seats().getSeats(GetSeatsRequest.getDefaultInstance());
                answered = answered + 1;
            } catch (StatusRuntimeException e) {
                refused.add(Refused.of(e));
            }
            hour = hour.plusMinutes(2);
            LockSupport.parkNanos(PAUSE.toNanos());
            load.pause(random);
        }
    }

    private void reserve(LocalDateTime start) {
        client.reservations()
                .createReservation(CreateReservationRequest.newBuilder()
                        .setUserId(1)
                        .setSeatId(SEAT)
                        .setStartTime(TEXT.format(start))
                        .setEndTime(TEXT.format(start.plusMinutes(1)))
                        .build());
    }

    int answered() {
        return answered;
    }

    /** Stops the client and returns the errors that it got. */
    List<Refused> stop() {
        close();
        return List.copyOf(refused);
    }

    @Override
    public void close() {
        stopping = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
