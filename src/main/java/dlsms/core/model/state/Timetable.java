package dlsms.core.model.state;

import dlsms.core.model.value.SeatId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A snapshot of all seats and their live reservations. Immutable, so any thread may read it while the state changes.
 *
 * <p>Consecutive snapshots share all pages of seats that have not changed.
 */
public final class Timetable {

    static final Timetable EMPTY = new Timetable(new TreeMap<>(), 0);

    /** The number of seats per page. Changing one seat copies its whole page. */
    private static final int SEATS_PER_PAGE = 64;

    /**
     * The pages, keyed by seat number divided by {@link #SEATS_PER_PAGE}. An element is null if that seat doesn't
     * exist.
     */
    private final SortedMap<Integer, SeatSchedule[]> pages;

    private final int size;

    private Timetable(SortedMap<Integer, SeatSchedule[]> pages, int size) {
        this.pages = pages;
        this.size = size;
    }

    /** Returns the number of seats. */
    public int size() {
        return size;
    }

    public Optional<SeatSchedule> seat(SeatId id) {
        return Optional.ofNullable(pages.get(id.value() / SEATS_PER_PAGE))
                .map(page -> page[id.value() % SEATS_PER_PAGE]);
    }

    /** Returns all seats, ordered by id. */
    public List<SeatSchedule> seats() {
        var all = new ArrayList<SeatSchedule>(size);
        for (SeatSchedule[] page : pages.values()) {
            for (SeatSchedule seat : page) {
                if (seat != null) {
                    all.add(seat);
                }
            }
        }
        return all;
    }

    /**
     * Returns the seats that were added or changed since {@code before}, ordered by id. Cheap if {@code before} is an
     * earlier snapshot of the same state.
     */
    public List<SeatSchedule> changedSince(Timetable before) {
        var changedSeats = new ArrayList<SeatSchedule>();
        pages.forEach((number, page) -> {
            SeatSchedule[] old = before.pages.get(number);
            if (page == old) {
                return;
            }
            for (int at = 0; at < SEATS_PER_PAGE; at++) {
                if (page[at] != null && (old == null || page[at] != old[at])) {
                    changedSeats.add(page[at]);
                }
            }
        });
        return changedSeats;
    }

    /**
     * Returns a copy with the given seats added or replaced. It shares unchanged pages with this timetable.
     *
     * @param changedSeats the added and changed seats, ordered by id
     */
    Timetable with(List<SeatSchedule> changedSeats) {
        var newPages = new TreeMap<>(pages);
        int addedCount = 0;
        int lastCopiedPage = -1;
        for (SeatSchedule seat : changedSeats) {
            int number = seat.seat().id().value();
            int page = number / SEATS_PER_PAGE;
            if (page != lastCopiedPage) {
                newPages.put(
                        page,
                        newPages.containsKey(page) ? newPages.get(page).clone() : new SeatSchedule[SEATS_PER_PAGE]);
                lastCopiedPage = page;
            }
            SeatSchedule[] seats = newPages.get(page);
            addedCount += Objects.isNull(seats[number % SEATS_PER_PAGE]) ? 1 : 0;
            seats[number % SEATS_PER_PAGE] = seat;
        }
        return new Timetable(newPages, size + addedCount);
    }
}
