package dlsms.feature.loans;

import dlsms.core.lot.Ticket;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application;
import dlsms.core.model.FrozenTicketList;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.LoanBook;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Caches the public records of the most recently requested allocations, because thousands of applicants open the same
 * page after a draw. Confined to the main loop's thread.
 */
public final class DrawRecords {

    /** The maximum number of cached records. */
    public static final int CACHED_DRAWS_MAX = 4;

    private final SequencedMap<Integer, CacheEntry> cache = new LinkedHashMap<>();

    /**
     * The public record of an allocation.
     *
     * @param tickets the tickets in the order of the draw or, before the draw, ordered by code
     */
    public record Draw(AllocationView view, List<Application> tickets) {

        /** Returns the frozen ticket list, or an empty string if there is none. Too slow to call on the main loop. */
        public String ticketList() {
            if (view.allocation().draw().freeze().isEmpty() || view.allocation().archived()) {
                return "";
            }
            List<Ticket> sortedTickets = tickets.stream()
                    .map(Application::ticket)
                    .sorted(Comparator.comparing(Ticket::code))
                    .toList();
            return FrozenTicketList.format(view.allocation(), view.places(), sortedTickets);
        }
    }

    /**
     * A cache entry, which is valid only for the same {@link LoanBook} instance at the same version. Comparing the
     * version alone is not enough, because installing a snapshot creates a new {@code LoanBook} whose versions start
     * over.
     */
    private record CacheEntry(WeakReference<LoanBook> book, long version, Draw draw) {}

    DrawRecords() {}

    Draw getOrBuild(LibraryState state, Allocation allocation, Instant now) {
        LoanBook book = state.loans();
        int number = allocation.number();
        var view = AllocationView.of(state, allocation, now, true);
        CacheEntry entry = Optional.ofNullable(cache.remove(number))
                .filter(old -> old.book().refersTo(book)
                        && old.version() == book.version(number)
                        && old.draw().view().equals(view))
                .orElseGet(() -> new CacheEntry(
                        new WeakReference<>(book), book.version(number), new Draw(view, tickets(state, allocation))));
        cache.put(number, entry);
        if (cache.size() > CACHED_DRAWS_MAX) {
            cache.pollFirstEntry();
        }
        return entry.draw();
    }

    private static List<Application> tickets(LibraryState state, Allocation allocation) {
        if (allocation.draw().freeze().isEmpty() || allocation.archived()) {
            return List.of();
        }
        return allocation.isDrawn()
                ? ApplicationView.inDrawOrder(state, allocation.number())
                : state.loans().applications(allocation.number()).all().toList();
    }
}
