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
final class Booked {

    private final Map<Integer, List<One>> bySeat = new HashMap<>();

    /**
     * The fields of a reservation that this class needs. Four weeks of complete reservations would use too much memory.
     */
    record One(int id, String studentId, Instant start, Instant end, Reservation.Status status) {}

    Booked(Calls calls, Instant from, Instant until) {
        for (Room.Building building : Rooms.BUILDINGS) {
            var request = ListBranchReservationsRequest.newBuilder()
                    .setBranch(building.name().english())
                    .setStartTime(Calls.timestamp(from))
                    .setEndTime(Calls.timestamp(until))
                    .setOver(true);
            do {
                var page = calls.call(ReservationServiceGrpc.getListBranchReservationsMethod(), request.build());
                page.getReservationsList().forEach(this::add);
                request.setPageToken(page.getNextPageToken());
            } while (!request.getPageToken().isEmpty());
        }
    }

    private void add(Reservation found) {
        bySeat.computeIfAbsent(found.getSeatId(), seat -> new ArrayList<>())
                .add(new One(
                        found.getId(),
                        found.getStudentId(),
                        Calls.instant(found.getStartTime()),
                        Calls.instant(found.getEndTime()),
                        found.getStatus()));
    }

    /**
     * Finds the reservation for a planned visit. Ignores a no-show that occurred only because the simulation wasn't
     * running.
     */
    Optional<One> of(Visit visit) {
        return during(visit)
                .filter(one -> one.studentId().equals(visit.studentId()))
                .filter(one -> !visit.comes() || one.status() != Reservation.Status.NO_SHOW)
                .findFirst();
    }

    /**
     * Finds the reservation of a simulated user who took over the visit's seat for the remaining time and checked in.
     */
    Optional<One> successor(Visit visit) {
        return during(visit)
                .filter(one -> one.status() == Reservation.Status.CHECKED_IN && People.isOne(one.studentId()))
                .findFirst();
    }

    /** Returns whether the visit is stored without its user, whom staff have erased. */
    boolean hasNameless(Visit visit) {
        return during(visit)
                .anyMatch(one -> !People.isOne(one.studentId()) && one.start().equals(visit.start()));
    }

    boolean isTaken(Visit visit) {
        return during(visit)
                .anyMatch(one ->
                        one.status() != Reservation.Status.NO_SHOW && one.status() != Reservation.Status.CANCELLED);
    }

    private Stream<One> during(Visit visit) {
        return bySeat.getOrDefault(visit.place().seat(), List.of()).stream()
                .filter(one -> one.start().isBefore(visit.end()) && one.end().isAfter(visit.start()));
    }
}
