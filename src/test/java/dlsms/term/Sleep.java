package dlsms.term;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.value.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;

/** When a student sleeps: from about 23:00 to between 07:00 and 08:00, unless they have or want a seat then. */
final class Sleep {

    /** How long before a stay the student gets up for it. */
    private static final Duration LEAD_TIME = Duration.ofMinutes(30);

    private final UserView pages;
    private Slot night = new Slot(Instant.EPOCH, Instant.EPOCH);
    private String zone = "";
    private boolean isAsleep;

    Sleep(UserView pages) {
        this.pages = pages;
    }

    /** A student who sleeps by a wrong time zone is awake as soon as staff correct it. */
    boolean isAsleep() {
        return isAsleep && pages.calendar().zone().zone().equals(zone);
    }

    /** Falls asleep or wakes up. */
    void act(SeededRandom dice) {
        Instant now = pages.service().now();
        if (!now.isBefore(night.end())
                || night.contains(now) && !pages.calendar().zone().zone().equals(zone)) {
            planNextNight(dice);
        }
        isAsleep = night.contains(now) && !needsSeatDuring(new Slot(now, now.plus(LEAD_TIME)));
    }

    /** If staff correct the library's time zone, the student skips the night that they had planned by the old one. */
    private void planNextNight(SeededRandom dice) {
        ZoneOffsets offsets = pages.calendar().zone();
        LocalDate day = pages.today();
        if (offsets.toInstant(day, 22 * 60).isBefore(pages.service().now())) {
            day = day.plusDays(1);
        }
        zone = offsets.zone();
        night = new Slot(
                offsets.toInstant(day, 23 * 60).plus(dice.minutes(-30, 30)),
                offsets.toInstant(day.plusDays(1), 7 * 60).plus(dice.minutes(0, 55)));
    }

    private boolean needsSeatDuring(Slot soon) {
        return !pages.hasNothingDuring(soon)
                || pages.waitlistEntries().stream()
                        .filter(entry ->
                                entry.notified().isEmpty() || entry.offer().isPresent())
                        .flatMap(entry -> entry.requestedPeriod().stream())
                        .anyMatch(soon::overlaps);
    }
}
