package dlsms.feature.loans;

import dlsms.core.lot.Ticket;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.Application;
import dlsms.core.seat.FrozenList;
import dlsms.core.seat.state.LoanBook;
import dlsms.core.seat.state.SeatState;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Keeps the public records of the allocations that were asked for last. Thousands of applicants open the same page
 * after a draw, and get the same object until something changes. Confined to the main loop's thread.
 */
public final class DrawRecords {

    /** The records of up to four allocations are kept. */
    public static final int KEPT_MAX = 4;

    private final SequencedMap<Integer, Kept> kept = new LinkedHashMap<>();

    /** The public record of an allocation. @param tickets are in the order of the draw, or of their codes before it */
    public record Draw(AllocationView view, List<Application> tickets) {

        /** Returns the frozen list, or an empty text if there is none. That takes too long for the main loop. */
        public String list() {
            if (view.allocation().draw().freeze().isEmpty() || view.allocation().archived()) {
                return "";
            }
            List<Ticket> byCode = tickets.stream()
                    .map(Application::ticket)
                    .sorted(Comparator.comparing(Ticket::code))
                    .toList();
            return FrozenList.text(view.allocation(), view.places(), byCode);
        }
    }

    /** A snapshot replaces the book, and its versions begin anew. */
    private record Kept(WeakReference<LoanBook> book, long version, Draw draw) {}

    DrawRecords() {}

    Draw of(SeatState state, Allocation allocation, Instant now) {
        LoanBook book = state.loans();
        int number = allocation.number();
        var view = AllocationView.of(state, allocation, now, true);
        Kept current = Optional.ofNullable(kept.remove(number))
                .filter(old -> old.book().refersTo(book)
                        && old.version() == book.version(number)
                        && old.draw().view().equals(view))
                .orElseGet(() -> new Kept(
                        new WeakReference<>(book), book.version(number), new Draw(view, tickets(state, allocation))));
        kept.put(number, current);
        if (kept.size() > KEPT_MAX) {
            kept.pollFirstEntry();
        }
        return current.draw();
    }

    private static List<Application> tickets(SeatState state, Allocation allocation) {
        if (allocation.draw().freeze().isEmpty() || allocation.archived()) {
            return List.of();
        }
        return allocation.isDrawn()
                ? ApplicationView.inOrder(state, allocation.number())
                : state.loans().applications(allocation.number()).all().toList();
    }
}
