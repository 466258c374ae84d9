package dlsms.sample;

import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;

/**
 * An area of the sample library.
 *
 * @param prefix the letter that starts its seat labels
 * @param plan an ASCII drawing in the format of {@link FloorPlan}
 */
record Room(Building building, Name name, String floor, String prefix, Occupancy occupancy, String plan) {

    /** A name and its translations by language tag. The English name is also the id. */
    record Name(String english, Map<String, String> translations) {}

    /** A branch with its weekday opening hours. At weekends it opens two hours later and closes two hours earlier. */
    record Building(Name name, int opens, int closes) {

        boolean isAlwaysOpen() {
            return closes - opens == 24;
        }

        int openingHour(boolean isWeekend) {
            return isWeekend && !isAlwaysOpen() ? opens + 2 : opens;
        }

        int closingHour(boolean isWeekend) {
            return isWeekend && !isAlwaysOpen() ? closes - 2 : closes;
        }

        boolean isOpen(LocalDateTime time) {
            boolean isWeekend = List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY).contains(time.getDayOfWeek());
            return time.getHour() >= openingHour(isWeekend) && time.getHour() < closingHour(isWeekend);
        }
    }

    /**
     * The occupancy of a room.
     *
     * @param peak the share of seats taken at noon on a typical weekday
     */
    record Occupancy(double peak, boolean isQuiet) {}

    String branch() {
        return building.name().english();
    }

    String area() {
        return name.english();
    }
}
