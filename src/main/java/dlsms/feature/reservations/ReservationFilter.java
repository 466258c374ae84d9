package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the reservations that staff list. An empty value matches all.
 *
 * @param branch empty for all branches in which the caller works
 * @param includesPast whether to include the reservations that are only on disk
 */
public record ReservationFilter(
        Optional<String> branch,
        String area,
        Optional<SeatId> seat,
        Slot period,
        boolean includesPast,
        Optional<UserId> user,
        Set<Reservation.Status> statuses,
        Optional<ReservationId> series,
        boolean omitsContinued) {

    /** Returns a consumer that passes on what matches. It doesn't test the seat or the period. */
    SummaryConsumer restrict(SummaryConsumer next) {
        int wantedUser = user.map(UserId::value).orElse(-1);
        int wantedSeries = series.map(ReservationId::value).orElse(-1);
        int statusBits = statuses.isEmpty()
                ? -1
                : statuses.stream().mapToInt(each -> 1 << each.ordinal()).sum();
        return new SummaryConsumer() {
            @Override
            public boolean inspect(
                    int id,
                    int user,
                    int series,
                    Reservation.Status status,
                    boolean isContinued,
                    long start,
                    long end) {
                return (wantedUser == -1 || wantedUser == user)
                        && (wantedSeries == -1 || wantedSeries == series)
                        && (statusBits & 1 << status.ordinal()) != 0
                        && !(omitsContinued && isContinued)
                        && next.inspect(id, user, series, status, isContinued, start, end);
            }

            @Override
            public void accept(ReservationSummary summary) {
                next.accept(summary);
            }
        };
    }
}
