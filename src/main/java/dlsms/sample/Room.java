package dlsms.sample;

import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.util.List;

/**
 * An area of the sample library.
 *
 * @param prefix the letter before the numbers of its seats
 * @param plan a drawing, as {@link FloorPlan} reads it
 */
record Room(Building building, Name name, String floor, String prefix, Use use, String plan) {

    /** A name in the languages of the pages. The English one is also the id. */
    record Name(String english, String german, String chinese) {}

    /** A branch. Its hours are those of weekdays; at weekends it opens two hours later and closes two hours earlier. */
    record Building(Name name, int opens, int closes) {

        boolean isAlwaysOpen() {
            return closes - opens == 24;
        }

        int opens(boolean weekend) {
            return weekend && !isAlwaysOpen() ? opens + 2 : opens;
        }

        int closes(boolean weekend) {
            return weekend && !isAlwaysOpen() ? closes - 2 : closes;
        }

        boolean isOpen(LocalDateTime time) {
            boolean weekend = List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY).contains(time.getDayOfWeek());
            return time.getHour() >= opens(weekend) && time.getHour() < closes(weekend);
        }
    }

    /**
     * How much a room is used.
     *
     * @param peak the share of the seats that are taken at noon of a usual weekday
     * @param least the share that is taken even at night
     */
    record Use(double peak, double least, boolean isQuiet) {}

    String branch() {
        return building.name().english();
    }

    String area() {
        return name.english();
    }
}
