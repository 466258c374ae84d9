package campus;

import campus.api.AccountServiceApi;
import campus.api.ReservationServiceApi;
import campus.api.SeatServiceApi;
import campus.client.ApiClient;
import campus.client.ApiException;
import campus.client.JSON;
import campus.model.CancelReservationRequest;
import campus.model.CreateReservationRequest;
import campus.model.CreateSessionRequest;
import campus.model.Problem;
import campus.model.Reservation;
import campus.model.Seat;
import campus.model.SeatsChange;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.UUID;
import okhttp3.Response;
import okio.BufferedSource;

/** The campus app in Java, on a client that is generated from the OpenAPI document. */
final class Campus {

    private static final String DATA = "data: ";

    private final ApiClient client = new ApiClient();
    private final SeatServiceApi seats = new SeatServiceApi(client);
    private final ReservationServiceApi reservations = new ReservationServiceApi(client);

    private Campus(String server) {
        client.setBasePath(server);
    }

    /** @param arguments where the server is, such as http://127.0.0.1:8080 */
    public static void main(String[] arguments) throws Exception {
        new Campus(arguments[0]).visit();
    }

    private void visit() throws ApiException, IOException {
        var session = new AccountServiceApi(client)
                .createSession(new CreateSessionRequest().studentId("S2021001").password("password123"));
        client.setBearerToken(session.getToken());
        expect(session.getUser().getName().equals("Alice Johnson"), "signed in");

        Seat seat = seats.listSeats("-", null, List.of("power"), true, null, null, null, null, null)
                .getSeats()
                .getFirst();
        try (Response live = seats.watchSeatsCall(seat.getBranch(), null, null, null).execute()) {
            BufferedSource events = live.body().source();
            expect(next(events).getComplete(), "live seats: all of them first");
            Reservation reservation = reserve(seat);
            expect(reservation.getStatus() == Reservation.StatusEnum.CONFIRMED, "reserved");
            boolean isTaken = next(events).getSeats().stream()
                    .anyMatch(each -> each.getId().equals(seat.getId()) && !each.getTaken().isEmpty());
            expect(isTaken, "live seats: the seat is taken");
            refuse(seat);
            Reservation cancelled =
                    reservations.cancelReservation(reservation.getId(), null, new CancelReservationRequest());
            expect(cancelled.getStatus() == Reservation.StatusEnum.CANCELLED, "cancelled");
            readFromLaterVersion(cancelled);
        }
    }

    /** Reads a reservation as a later version of the API might send it, with a new status and a new field. */
    private static void readFromLaterVersion(Reservation cancelled) throws IOException {
        String later = cancelled.toJson().replace("\"CANCELLED\"", "\"ARCHIVED\",\"archive\":{\"shelf\":3}");
        expect(
                Reservation.fromJson(later).getStatus() == Reservation.StatusEnum.UNKNOWN_DEFAULT_OPEN_API,
                "accepted a later field and value");
    }

    private static SeatsChange next(BufferedSource events) throws IOException {
        String line = events.readUtf8LineStrict();
        while (!line.startsWith(DATA)) {
            line = events.readUtf8LineStrict();
        }
        return SeatsChange.fromJson(line.substring(DATA.length()));
    }

    private Reservation reserve(Seat seat) throws ApiException {
        OffsetDateTime now = OffsetDateTime.now();
        return reservations.createReservation(
                new CreateReservationRequest()
                        .seatId(seat.getId())
                        .startTime(now)
                        .endTime(now.plusHours(1)),
                UUID.randomUUID().toString());
    }

    private void refuse(Seat seat) {
        try {
            reserve(seat);
            expect(false, "refused");
        } catch (ApiException e) {
            Problem problem = JSON.deserialize(e.getResponseBody(), Problem.class);
            expect(e.getCode() == 409 && problem.getReason().equals("SEAT_TAKEN"), "refused: " + problem.getDetail());
        }
    }

    private static void expect(boolean holds, String what) {
        if (!holds) {
            throw new IllegalStateException("not " + what);
        }
        System.out.println("Java: " + what);
    }
}
