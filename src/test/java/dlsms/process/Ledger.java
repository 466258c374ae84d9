package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.wire.library.GetUserReservationsRequest;
import dlsms.wire.library.GetUserWaitlistRequest;
import dlsms.wire.library.Reservation;
import dlsms.wire.library.ReservationDetail;
import dlsms.wire.library.WaitlistEntry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records the answers that clients received, for comparison with the nodes' state. Recording is thread-safe; compare
 * only after the load has stopped.
 */
final class Ledger {
    /** The number of users in the sample data. */
    static final int USERS = 10;

    private final Map<Integer, Reservation> reservations = new ConcurrentHashMap<>();
    private final Map<String, WaitlistEntry> waits = new ConcurrentHashMap<>();
    private final ConcurrentLinkedQueue<String> violations = new ConcurrentLinkedQueue<>();

    /** Records a new reservation. A duplicate id is a violation: two callers got the same reservation. */
    void recordReservation(Reservation reservation) {
        if (reservations.put(reservation.getId(), reservation) != null) {
            recordViolation("reservation " + reservation.getId() + " was given out twice");
        }
    }

    void recordCancellation(Reservation reservation) {
        reservations.put(reservation.getId(), reservation);
    }

    /** Records that the outcome of a cancellation is unknown. */
    void recordUnknownOutcome(Reservation reservation) {
        reservations.remove(reservation.getId());
    }

    /** Records a waitlist entry, keyed by its desired time, which is unique. */
    void waits(WaitlistEntry entry) {
        if (waits.put(entry.getDesiredTime(), entry) != null) {
            recordViolation("a place in the waitlist was given out twice: " + entry);
        }
    }

    void recordViolation(String text) {
        violations.add(text);
    }

    /** Asserts that no client has had a wrong answer. May be called while the load runs. */
    void assertNoViolations() {
        assertThat(violations).isEmpty();
    }

    /** Asserts that up-to-date reads from the node match the recorded answers. */
    void assertHeldBy(NodeClient node) {
        assertNoViolations();
        var held = allReservations(node);
        assertThat(held).extracting(ReservationDetail::getId).doesNotHaveDuplicates();
        assertThat(overlaps(held)).isEmpty();
        var heldById = held.stream().collect(Collectors.toMap(ReservationDetail::getId, Ledger::withoutDetails));
        var missing = new HashMap<>(reservations);
        missing.entrySet().removeIf(each -> each.getValue().equals(heldById.get(each.getKey())));
        assertThat(missing).as("acknowledged, but not held so").isEmpty();
        assertWaitsHeldBy(node, held);
    }

    private void assertWaitsHeldBy(NodeClient node, List<ReservationDetail> held) {
        var entries = IntStream.rangeClosed(1, USERS)
                .mapToObj(user ->
                        GetUserWaitlistRequest.newBuilder().setUserId(user).build())
                .flatMap(request -> node.waitlist().getUserWaitlist(request).getEntriesList().stream())
                .toList();
        assertThat(entries).extracting(WaitlistEntry::getDesiredTime).doesNotHaveDuplicates();
        var heldByTime =
                entries.stream().collect(Collectors.toMap(WaitlistEntry::getDesiredTime, WaitlistEntry::getId));
        assertThat(waits.values())
                .as("acknowledged waitlist entries")
                .allMatch(entry -> heldByTime.getOrDefault(entry.getDesiredTime(), 0) == entry.getId()
                        || held.stream().anyMatch(reservation -> fulfils(reservation, entry)));
    }

    /** An entry ends when its user gets a seat for the desired time. */
    private static boolean fulfils(ReservationDetail reservation, WaitlistEntry entry) {
        return reservation.getUserId() == entry.getUserId()
                && reservation.getStartTime().compareTo(entry.getDesiredTime()) <= 0
                && reservation.getEndTime().compareTo(entry.getDesiredTime()) > 0;
    }

    private static List<ReservationDetail> allReservations(NodeClient node) {
        return IntStream.rangeClosed(1, USERS)
                .mapToObj(user ->
                        GetUserReservationsRequest.newBuilder().setUserId(user).build())
                .flatMap(request -> node.reservations().getUserReservations(request).getReservationsList().stream())
                .toList();
    }

    private static List<String> overlaps(List<ReservationDetail> held) {
        var blocking = held.stream()
                .filter(each -> !each.getStatus().equals("CANCELLED")
                        && !each.getStatus().equals("NO_SHOW"))
                .sorted(Comparator.comparingInt(ReservationDetail::getSeatId)
                        .thenComparing(ReservationDetail::getStartTime))
                .toList();
        return IntStream.range(1, blocking.size())
                .filter(i -> overlap(blocking.get(i - 1), blocking.get(i)))
                .mapToObj(i -> blocking.get(i - 1) + " and " + blocking.get(i))
                .toList();
    }

    // All times have the same format and zone, so they can be compared as strings.
    private static boolean overlap(ReservationDetail first, ReservationDetail second) {
        return first.getSeatId() == second.getSeatId() && second.getStartTime().compareTo(first.getEndTime()) < 0;
    }

    private static Reservation withoutDetails(ReservationDetail detail) {
        return Reservation.newBuilder()
                .setId(detail.getId())
                .setUserId(detail.getUserId())
                .setSeatId(detail.getSeatId())
                .setStartTime(detail.getStartTime())
                .setEndTime(detail.getEndTime())
                .setStatus(detail.getStatus())
                .setCreatedAt(detail.getCreatedAt())
                .setCheckedInAt(detail.getCheckedInAt())
                .build();
    }
}
