package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationSummary;
import dlsms.core.model.SummaryConsumer;
import dlsms.core.model.User;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.UserId;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FirstItems;
import dlsms.service.Gateway;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Lists the reservations in the staff's branches, and adds them up by user. Thread-safe. */
public final class BranchReservations {

    /** How many entries get their names in one read on the main loop. */
    private static final int ENTRIES_PER_READ = 500;

    private final Gateway gateway;

    public BranchReservations(Gateway gateway) {
        this.gateway = gateway;
    }

    /** A position in a list, which is ordered by {@code rank}, and then by the number of the reservation or user. */
    public record Position(long rank, int number) implements Comparable<Position> {

        public static final Position START = new Position(Long.MIN_VALUE, 0);

        @Override
        public int compareTo(Position other) {
            return compareTo(other.rank, other.number);
        }

        int compareTo(long otherRank, int otherNumber) {
            return rank == otherRank ? Integer.compare(number, otherNumber) : Long.compare(rank, otherRank);
        }
    }

    /**
     * One page of a list.
     *
     * @param continuesAfter empty on the last page
     * @param totalCount the number of entries on all pages
     */
    public record Listing<T>(List<T> entries, Optional<Position> continuesAfter, int totalCount) {}

    /** The sums of a user's reservations. Cancellations and no-shows have no {@code minutes}. */
    public record Total(User user, int count, int cancelledCount, int noShowCount, int minutes) {}

    /** Returns up to {@code size} reservations. The rank is the start if {@code isByStart}, and otherwise 0. */
    public Listing<Reservations.Detail> list(
            Call call, ReservationFilter filter, boolean isByStart, Position after, int size) {
        ReservationSearch search = ReservationSearch.start(gateway, call, filter);
        var page = new PageCollector<ReservationSummary>(
                each -> new Position(isByStart ? each.startMicros() : 0, each.id()), after, size);
        List<Reservation> found = Blocking.compute(() -> {
            search.forEach(new PageFiller(page, isByStart));
            return page.entries().stream()
                    .flatMap(each -> search.read(each).stream())
                    .toList();
        });
        return page.toListing(readForEach(call, found, Reservations::detail));
    }

    /** Returns the totals of up to {@code size} users, the most reservations first. */
    public Listing<Total> totals(Call call, ReservationFilter filter, Position after, int size) {
        ReservationSearch search = ReservationSearch.start(gateway, call, filter);
        var page = new PageCollector<Sums>(each -> new Position(-each.count, each.user), after, size);
        List<Sums> found = Blocking.compute(() -> {
            var sums = new SumsByUser();
            search.forEach(sums);
            Arrays.stream(sums.byNumber)
                    .skip(1)
                    .filter(Objects::nonNull)
                    .filter(each -> page.count(-each.count, each.user))
                    .forEach(page::add);
            return page.entries();
        });
        return page.toListing(readForEach(call, found, (state, sums) -> sums.toTotal(state)));
    }

    private <T, R> List<R> readForEach(Call call, List<T> all, BiFunction<LibraryState, T, R> query) {
        var results = new ArrayList<R>();
        for (int from = 0; from < all.size(); from += ENTRIES_PER_READ) {
            List<T> part = all.subList(from, Math.min(all.size(), from + ENTRIES_PER_READ));
            results.addAll(gateway.read(
                    call.withLocalRead(),
                    state -> part.stream().map(each -> query.apply(state, each)).toList()));
        }
        return results;
    }

    /** Counts all entries, and keeps the first {@code size} after a position. */
    private static final class PageCollector<T> {

        private final Function<T, Position> positionOf;
        private final Position after;
        private final int size;
        private final FirstItems<T> first; // one more than the page holds, which shows whether another follows
        private Position cutoff = new Position(Long.MAX_VALUE, Integer.MAX_VALUE);
        private int totalCount;

        PageCollector(Function<T, Position> positionOf, Position after, int size) {
            this.positionOf = positionOf;
            this.after = after;
            this.size = size;
            this.first = new FirstItems<>(
                    (one, other) -> positionOf.apply(one).compareTo(positionOf.apply(other)), size + 1);
        }

        /** Counts an entry, and returns whether to {@link #add} it, because it may belong on the page. */
        boolean count(long rank, int number) {
            totalCount++;
            return cutoff.compareTo(rank, number) > 0 && after.compareTo(rank, number) < 0;
        }

        void add(T entry) {
            first.add(entry);
            cutoff = first.cutoff().map(positionOf).orElse(cutoff);
        }

        List<T> entries() {
            return first.toList().stream().limit(size).toList();
        }

        <R> Listing<R> toListing(List<R> entries) {
            List<T> all = first.toList();
            Optional<Position> last =
                    all.size() > size ? Optional.of(positionOf.apply(all.get(size - 1))) : Optional.empty();
            return new Listing<>(entries, last, totalCount);
        }
    }

    private record PageFiller(PageCollector<ReservationSummary> page, boolean isByStart) implements SummaryConsumer {

        @Override
        public boolean inspect(
                int id, int user, int series, Reservation.Status status, boolean isContinued, long start, long end) {
            return page.count(isByStart ? start : 0, id);
        }

        @Override
        public void accept(ReservationSummary summary) {
            page.add(summary);
        }
    }

    private static final class SumsByUser implements SummaryConsumer {

        /** Null for a user without reservations. The first element is {@link Reservation#ANONYMOUS_USER}. */
        Sums[] byNumber = {};

        @Override
        public boolean inspect(
                int id, int user, int series, Reservation.Status status, boolean isContinued, long start, long end) {
            if (user >= byNumber.length) {
                byNumber = Arrays.copyOf(byNumber, 2 * user + 1);
            }
            if (byNumber[user] == null) {
                byNumber[user] = new Sums(user);
            }
            byNumber[user].add(status, end - start);
            return false;
        }

        @Override
        public void accept(ReservationSummary summary) {}
    }

    private static final class Sums {

        final int user;
        int count;
        int cancelledCount;
        int noShowCount;
        long micros;

        Sums(int user) {
            this.user = user;
        }

        void add(Reservation.Status status, long lengthMicros) {
            count++;
            switch (status) {
                case CANCELLED -> cancelledCount++;
                case NO_SHOW -> noShowCount++;
                case CONFIRMED, CHECKED_IN, COMPLETED -> micros += lengthMicros;
            }
        }

        Total toTotal(LibraryState state) {
            User account = state.accounts().getOrPlaceholder(new UserId(user));
            int minutes = Math.clamp(micros / Micros.ofMinutes(1), 0, Integer.MAX_VALUE);
            return new Total(account, count, cancelledCount, noShowCount, minutes);
        }
    }
}
