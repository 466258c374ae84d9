package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.FirstItems;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.ReservationSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists all users' reservations: live ones from the state, and past ones from the disk. Thread-safe. */
public final class ReservationList {

    /** The default number of reservations in a list. */
    public static final int LIMIT_DEFAULT = 100;

    public static final int LISTED_MAX = 10_000;

    /** The maximum number of past reservations scanned. It is high because the requested status may be rare. */
    private static final int HISTORY_SEARCH_MAX = 100_000;

    private final Gateway gateway;

    public ReservationList(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * @param status the status to list; empty for any
     * @param offset the number of reservations to skip
     */
    public List<Reservations.Detail> newest(Call call, String status, int limit, int offset) {
        Inputs.check(validateRange(limit, offset));
        Set<Reservation.Status> statuses = Reservations.parseStatuses(status);
        ReservationSnapshot snapshot = gateway.read(call, state -> ReservationSnapshot.of(gateway.machine(), state));
        List<Reservation> page = Blocking.compute(() -> {
            var newest = new FirstItems<>(ReservationSummary.NEWEST_FIRST, offset + limit);
            snapshot.search(_ -> true, ReservationSnapshot.ALWAYS, HISTORY_SEARCH_MAX, found -> {
                if (statuses.isEmpty() || statuses.contains(found.status())) {
                    newest.add(found);
                }
            });
            return newest.toList().stream()
                    .skip(offset)
                    .flatMap(found -> snapshot.read(found).stream())
                    .toList();
        });
        return gateway.read(
                call.withLocalRead(),
                state -> page.stream()
                        .map(each -> Reservations.detail(state, each))
                        .toList());
    }

    private static Optional<Failure> validateRange(int limit, int offset) {
        boolean isValid = limit > 0 && offset >= 0 && (long) limit + offset <= LISTED_MAX;
        String text = "limit and offset must not be negative, and not above " + LISTED_MAX + " together";
        return isValid
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(Failure.InvalidReason.BAD_VALUE, "limit", text));
    }
}
