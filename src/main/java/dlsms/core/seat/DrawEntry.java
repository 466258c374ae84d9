package dlsms.core.seat;

import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.StableHash;
import dlsms.core.seat.value.UserId;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * A user's entry in the daily draw.
 *
 * @param area the area whose release time is the time of the draw
 * @param day the business day of the requested period
 * @param weekdays the days on which the entry repeats, in order
 * @param lastDay the last day on which the entry repeats
 * @param stoppedBy the no-show that has stopped a repeating entry. The entry is kept until its draw, because the
 *     no-show may be withdrawn
 * @param requested the period that the user asked for, if a closure or a change of the clocks has given the wish
 *     another one; needs level 4
 */
public record DrawEntry(
        int number,
        SeatWish wish,
        Scope area,
        LocalDate day,
        List<DayOfWeek> weekdays,
        LocalDate lastDay,
        Optional<ReservationId> stoppedBy,
        Optional<LocalPeriod> requested)
        implements DailyDrawRecord {

    public DrawEntry {
        weekdays = List.copyOf(weekdays);
    }

    /** Creates an entry whose wish has the period that the user asked for. */
    public DrawEntry(
            int number,
            SeatWish wish,
            Scope area,
            LocalDate day,
            List<DayOfWeek> weekdays,
            LocalDate lastDay,
            Optional<ReservationId> stoppedBy) {
        this(number, wish, area, day, weekdays, lastDay, stoppedBy, Optional.empty());
    }

    public UserId user() {
        return wish.user();
    }

    public boolean isActive() {
        return stoppedBy.isEmpty();
    }

    public DrawEntry withStoppedBy(Optional<ReservationId> noShow) {
        return new DrawEntry(number, wish, area, day, weekdays, lastDay, noShow, requested);
    }

    public DrawEntry numbered(int other) {
        return new DrawEntry(other, wish, area, day, weekdays, lastDay, stoppedBy, requested);
    }

    /** Returns a copy for another draw. */
    public DrawEntry in(SeatWish nextWish, Scope nextArea, LocalDate nextDay) {
        return new DrawEntry(number, nextWish, nextArea, nextDay, weekdays, lastDay, stoppedBy, requested);
    }

    /** Returns the period that the user asked for, in the local time of the zone. */
    public LocalPeriod requestedTimes(ZoneOffsets zone) {
        return requested.orElseGet(() -> LocalPeriod.of(wish.slot(), zone));
    }

    public Slot requestedSlot(ZoneOffsets zone) {
        return requested.map(times -> times.in(zone)).orElse(wish.slot());
    }

    /** Returns a copy that asks for {@code times}, of which {@code possible} can be reserved. */
    public DrawEntry during(Slot possible, LocalPeriod times, ZoneOffsets zone) {
        Optional<LocalPeriod> other =
                times.equals(LocalPeriod.of(possible, zone)) ? Optional.empty() : Optional.of(times);
        return new DrawEntry(number, wish.in(possible), area, day, weekdays, lastDay, stoppedBy, other);
    }

    @Override
    public void hashInto(StableHash hash) {
        hash.add("entry")
                .add(number)
                .add(user().value())
                .add(area.branch())
                .add(area.area())
                .add(day.toEpochDay());
        hash.add(Micros.of(wish.slot().start())).add(Micros.of(wish.slot().end()));
        for (SeatPreference each : wish.preferences()) {
            hash.add(each.seat().map(SeatId::value).orElse(0))
                    .add(each.near().map(SeatId::value).orElse(0));
            hash.add(each.place().area()).add(String.join(" ", each.features()));
        }
        hash.add(wish.party().people());
        if (!wish.party().roomAnswer().isEmpty()) {
            hash.add(wish.party().roomAnswer());
        }
        wish.party()
                .guests()
                .forEach(guest ->
                        hash.add(guest.user().value()).add(guest.byMail()).add(guest.revision()));
        weekdays.forEach(weekday -> hash.add(weekday.getValue()));
        hash.add(lastDay.toEpochDay()).add(stoppedBy.map(ReservationId::value).orElse(0));
        requested
                .map(times -> times.in(ZoneOffsets.UTC))
                .ifPresent(slot ->
                        hash.add("requested").add(Micros.of(slot.start())).add(Micros.of(slot.end())));
    }
}
