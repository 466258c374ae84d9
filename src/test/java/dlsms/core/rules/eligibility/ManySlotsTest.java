package dlsms.core.rules.eligibility;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.BookingDay;
import dlsms.core.model.Scope;
import dlsms.core.rules.AllocatedBytes;
import dlsms.core.rules.Campus;
import dlsms.core.rules.LibraryRules;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cost of listing days where a stay is made of several short slots. */
class ManySlotsTest {

    private static final LocalDate FIRST = LocalDate.parse("2026-03-03");

    @Test
    void readingTheStateCostsTheSameForAnyNumberOfSlots() {
        Campus few = campusWith(3);
        Campus many = campusWith(96);
        read(few); // loads the classes, and caches the rules
        read(many);
        long forFew = AllocatedBytes.of(() -> read(few));

        assertThat(AllocatedBytes.of(() -> read(many))).isLessThan(3 * forFew);
    }

    @Test
    void costOfListingGrowsWithTheNumberOfSlots() {
        Supplier<List<BookingDay>> few = read(campusWith(12));
        Supplier<List<BookingDay>> many = read(campusWith(48));
        read(campusWith(16)).get(); // loads the classes, but leaves the slots of neither in the cache
        long forFew = AllocatedBytes.of(few::get);

        assertThat(AllocatedBytes.of(many::get)).isLessThan(8 * forFew);
        assertThat(many.get()).hasSize(62).allMatch(day -> day.state() == BookingDay.State.RESERVABLE);
    }

    private static Campus campusWith(int slots) {
        int minutes = 16 * 60 / slots;
        List<OpenSpan> spans = IntStream.range(0, slots)
                .mapToObj(each -> new OpenSpan(7 * 60 + each * minutes, 7 * 60 + (each + 1) * minutes))
                .toList();
        var campus = new Campus();
        campus.addSeat("Main", "Rooms");
        campus.sets("{slots: '%s', minutes_min: %d}".formatted(OpenSpan.format(spans), 2 * minutes));
        return campus;
    }

    private static Supplier<List<BookingDay>> read(Campus campus) {
        return LibraryRules.bookingDays(campus.library.state, new Scope("Main", "Rooms"), FIRST, FIRST.plusDays(61));
    }
}
