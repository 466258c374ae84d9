package dlsms.sample;

import dlsms.wire.v1.ListBranchReservationsRequest;
import dlsms.wire.v1.Reservation;
import dlsms.wire.v1.ReservationServiceGrpc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The sample branches' existing reservations in a period, used to find out what an earlier run has already done. */
final class ExistingReservations {

    private final Map<Integer, List<Entry>> entriesBySeat = new HashMap<>();

    /**
     * The fields of a reservation that this class needs. Four weeks of complete reservations would use too much memory.
     */
    record Entry(int id, String studentId, Instant start, Instant end, Reservation.Status status) {}

    ExistingReservations(SampleClient client, Instant from, Instant until) {
        for (Room.Building building : Rooms.BUILDINGS) {
            var request = ListBranchReservationsRequest.newBuilder()
                    .setBranch(building.name().english())
                    .setStartTime(SampleClient.toTimestamp(from))
                    .setEndTime(SampleClient.toTimestamp(until))
                    .setOver(true);
            do {
                var page = client.call(ReservationServiceGrpc.getListBranchReservationsMethod(), request.build());
                page.getReservationsList().forEach(this::add);
                request.setPageToken(page.getNextPageToken());
            } while (!request.getPageToken().isEmpty());
        }
    }

    private void add(Reservation reservation) {
        entriesBySeat
                .computeIfAbsent(reservation.getSeatId(), seat -> new ArrayList<>())
                .add(new Entry(
                        reservation.getId(),
                        reservation.getStudentId(),
                        SampleClient.toInstant(reservation.getStartTime()),
                        SampleClient.toInstant(reservation.getEndTime()),
                        reservation.getStatus()));
    }

    /**
     * Finds the reservation for a planned visit. If the user was meant to show up, a reservation that became a no-show
     * is ignored: the check-in was missed only because the simulation wasn't running.
     */
    Optional<Entry> find(Visit visit) {
        return findOverlapping(visit)
                .filter(entry -> entry.studentId().equals(visit.studentId()))
                .filter(entry -> !visit.showsUp() || entry.status() != Reservation.Status.NO_SHOW)
                .findFirst();
    }

    /**
     * Finds the checked-in reservation of a simulated user who took over the seat after the planned visitor left early.
     */
    Optional<Entry> findSuccessor(Visit visit) {
        return findOverlapping(visit)
                .filter(entry -> entry.status() == Reservation.Status.CHECKED_IN
                        && SampleStudents.isSimulated(entry.studentId()))
                .findFirst();
    }

    /** Returns whether the visit's reservation exists but has been anonymized, because staff erased its user. */
    boolean isStoredAnonymized(Visit visit) {
        return findOverlapping(visit)
                .anyMatch(entry -> !SampleStudents.isSimulated(entry.studentId())
                        && entry.start().equals(visit.start()));
    }

    Optional<Entry> findCompleted(int seat) {
        return entriesBySeat.getOrDefault(seat, List.of()).stream()
                .filter(entry -> entry.status() == Reservation.Status.COMPLETED)
                .findFirst();
    }

    boolean isSeatTaken(Visit visit) {
        return findOverlapping(visit)
                .anyMatch(entry ->
                        entry.status() != Reservation.Status.NO_SHOW && entry.status() != Reservation.Status.CANCELLED);
    }

    private Stream<Entry> findOverlapping(Visit visit) {
        return entriesBySeat.getOrDefault(visit.place().seat(), List.of()).stream()
                .filter(entry ->
                        entry.start().isBefore(visit.end()) && entry.end().isAfter(visit.start()));
    }
}
