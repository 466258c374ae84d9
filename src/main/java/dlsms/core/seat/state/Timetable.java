package dlsms.core.seat.state;

import dlsms.core.seat.value.SeatId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All seats and their live reservations, as they were at one moment. Immutable, so any thread may read it while the
 * state goes on.
 *
 * <p>The next one shares with it all pages of seats to which nothing has happened.
 */
public final class Timetable {

    static final Timetable EMPTY = new Timetable(new TreeMap<>(), 0);

    /** The number of seats that are copied when one of them has changed. */
    private static final int PAGE_SEATS = 64;

    /** By the number of their seats, divided by {@link #PAGE_SEATS}; null where there is no seat. */
    private final SortedMap<Integer, SeatSchedule[]> pages;

    private final int size;

    private Timetable(SortedMap<Integer, SeatSchedule[]> pages, int size) {
        this.pages = pages;
        this.size = size;
    }

    /** How many seats there are. */
    public int size() {
        return size;
    }

    /** Absent: no seat has this number. */
    public Optional<SeatSchedule> seat(SeatId id) {
        return Optional.ofNullable(pages.get(id.value() / PAGE_SEATS)).map(page -> page[id.value() % PAGE_SEATS]);
    }

    /** By id. */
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
     * Seats that are new or others than in {@code before}, by id. Costs little where that is an earlier one of the same
     * state.
     */
    public List<SeatSchedule> changedSince(Timetable before) {
        var changed = new ArrayList<SeatSchedule>();
        pages.forEach((number, page) -> {
            SeatSchedule[] old = before.pages.get(number);
            if (page == old) {
                return;
            }
            for (int at = 0; at < PAGE_SEATS; at++) {
                if (page[at] != null && (old == null || page[at] != old[at])) {
                    changed.add(page[at]);
                }
            }
        });
        return changed;
    }

    /** The next one. @param changed by id: new, or others than before */
    Timetable with(List<SeatSchedule> changed) {
        var next = new TreeMap<>(pages);
        int added = 0;
        int copied = -1; // the page that is the next one's own already
        for (SeatSchedule seat : changed) {
            int number = seat.seat().id().value();
            int page = number / PAGE_SEATS;
            if (page != copied) {
                next.put(page, next.containsKey(page) ? next.get(page).clone() : new SeatSchedule[PAGE_SEATS]);
                copied = page;
            }
            SeatSchedule[] seats = next.get(page);
            added += Objects.isNull(seats[number % PAGE_SEATS]) ? 1 : 0;
            seats[number % PAGE_SEATS] = seat;
        }
        return new Timetable(next, size + added);
    }
}
