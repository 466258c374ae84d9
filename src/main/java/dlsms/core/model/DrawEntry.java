package dlsms.core.model;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.value.Micros;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.StableHash;
import dlsms.core.model.value.UserId;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * A user's entry in the daily draw.
 *
 * @param area the area that determines the time of the draw: the draw takes place when {@code day} opens for
 *     reservations in this area
 * @param day the opening day of the requested period
 * @param weekdays the days on which the entry repeats, in order
 * @param lastDay the last day on which the entry repeats
 * @param stoppedBy the no-show that has stopped a repeating entry. A stopped entry is kept until its draw, so that it
 *     can resume if the no-show is withdrawn
 * @param requested the period that the user originally asked for. Present only if a closure or a daylight saving change
 *     has altered the period in {@code criteria}
 */
public record DrawEntry(
        int number,
        SeatCriteria criteria,
        Scope area,
        LocalDate day,
        List<DayOfWeek> weekdays,
        LocalDate lastDay,
        Optional<ReservationId> stoppedBy,
        Optional<LocalPeriod> requested)
        implements DailyDrawRecord {

    /** How long before a draw users can enter it: one week, allowing for a daylight saving change. */
    public static final Duration ENTRY_WINDOW = Duration.ofDays(7).plusHours(1);

    public DrawEntry {
        weekdays = List.copyOf(weekdays);
    }

    public UserId user() {
        return criteria.user();
    }

    public boolean isActive() {
        return stoppedBy.isEmpty();
    }

    public DrawEntry withStoppedBy(Optional<ReservationId> noShow) {
        return new DrawEntry(number, criteria, area, day, weekdays, lastDay, noShow, requested);
    }

    public DrawEntry withNumber(int other) {
        return new DrawEntry(other, criteria, area, day, weekdays, lastDay, stoppedBy, requested);
    }

    /** Returns a copy for another draw. */
    public DrawEntry forDraw(SeatCriteria nextCriteria, Scope nextArea, LocalDate nextDay) {
        return new DrawEntry(number, nextCriteria, nextArea, nextDay, weekdays, lastDay, stoppedBy, requested);
    }

    /** Returns the period that the user asked for, in the local time of the zone. */
    public LocalPeriod requestedTimes(ZoneOffsets zone) {
        return requested.orElseGet(() -> LocalPeriod.of(criteria.slot(), zone));
    }

    public Slot requestedSlot(ZoneOffsets zone) {
        return requested.map(times -> times.toSlot(zone)).orElse(criteria.slot());
    }

    /**
     * Returns a copy with a new period.
     *
     * @param reservableSlot the part of the requested period that can be reserved
     * @param times the requested period, in local time
     */
    public DrawEntry withPeriod(Slot reservableSlot, LocalPeriod times, ZoneOffsets zone) {
        Optional<LocalPeriod> other =
                times.equals(LocalPeriod.of(reservableSlot, zone)) ? Optional.empty() : Optional.of(times);
        return new DrawEntry(number, criteria.withSlot(reservableSlot), area, day, weekdays, lastDay, stoppedBy, other);
    }

    @Override
    public void hashInto(StableHash hash) {
        hash.add("entry")
                .add(number)
                .add(user().value())
                .add(area.branch())
                .add(area.area())
                .add(day.toEpochDay());
        hash.add(Micros.of(criteria.slot().start()))
                .add(Micros.of(criteria.slot().end()));
        for (SeatPreference each : criteria.preferences()) {
            hash.add(each.seat().map(SeatId::value).orElse(0))
                    .add(each.near().map(SeatId::value).orElse(0));
            hash.add(each.place().area()).add(String.join(" ", each.features()));
        }
        hash.add(criteria.party().people());
        if (!criteria.party().roomAnswer().isEmpty()) {
            hash.add(criteria.party().roomAnswer());
        }
        criteria.party()
                .guests()
                .forEach(guest ->
                        hash.add(guest.user().value()).add(guest.byEmail()).add(guest.revision()));
        weekdays.forEach(weekday -> hash.add(weekday.getValue()));
        hash.add(lastDay.toEpochDay()).add(stoppedBy.map(ReservationId::value).orElse(0));
        requested
                .map(times -> times.toSlot(ZoneOffsets.UTC))
                .ifPresent(slot ->
                        hash.add("requested").add(Micros.of(slot.start())).add(Micros.of(slot.end())));
    }
}
