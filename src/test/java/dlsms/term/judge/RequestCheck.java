package dlsms.term.judge;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.OpeningHours;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.UserId;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks {@link Promise#REQUESTS_ARE_ANSWERED}: no request ends or changes without a message. */
final class RequestCheck {

    private final Observations observations;

    /** The local time of day at which each draw entry should start. */
    private final Map<Integer, LocalTime> startTimes = new TreeMap<>();

    RequestCheck(Observations seen) {
        this.observations = seen;
    }

    void check(Step step) {
        if (observations.excuses(Exemption.ACCOUNT_ERASED, step.command() instanceof LibraryCommand.EraseUser)) {
            return;
        }
        step.changes(DrawEntry.class).forEach(change -> checkDrawEntry(step, change));
        for (Step.Change<WaitlistEntry> change : step.changes(WaitlistEntry.class)) {
            WaitlistEntry entry = change.record();
            boolean hasSeat = change.cause() == Cause.WAIT_FULFILLED || change.cause() == Cause.OFFER_TAKEN;
            boolean ends = change.after().isEmpty() && entry.notified().isEmpty()
                    || change.before().filter(before -> hadOffer(step, before)).isPresent()
                            && entry.offer().isEmpty();
            if (ends
                    && !step.isBy(entry.user())
                    && !step.notifies(entry.user())
                    && !observations.excuses(Exemption.GOT_A_SEAT, hasSeat)) {
                report("a waitlist entry or an offer ends without a word", entry.user(), entry.id());
            }
        }
        for (Step.Change<Reservation> change : step.changes(Reservation.class)) {
            Reservation room = change.record();
            if (change.before().filter(Reservation::isPending).isPresent()
                    && !room.isPending()
                    && !step.isBy(room.user())
                    && !step.notifies(room.user())) {
                report("a pending room is decided without a word", room.user(), room.id());
            }
        }
    }

    private static boolean hadOffer(Step step, WaitlistEntry entry) {
        return entry.offer().isPresent()
                && step.events().stream()
                        .noneMatch(event -> event instanceof LibraryEvent.WaiterNotified told
                                && told.entry().equals(entry));
    }

    private void checkDrawEntry(Step step, Step.Change<DrawEntry> change) {
        DrawEntry entry = change.record();
        Calendar calendar = observations.state.calendars().at(entry.area());
        if (step.command() instanceof DrawCommand.EnterDraw asked) {
            startTimes.put(
                    entry.number(),
                    calendar.toLocal(asked.criteria().slot().start()).toLocalTime());
            if (change.before()
                    .filter(old -> !dayOf(old).equals(dayOf(entry))
                            && !old.criteria().slot().equals(asked.criteria().slot())
                            && !old.criteria().slot().overlaps(entry.criteria().slot()))
                    .isPresent()) {
                report("a draw entry deletes the one for another day", entry.user(), entry.day());
            }
        } else if (change.after().isPresent()
                && observations.excuses(Exemption.NEW_TIME_ZONE, changesZone(step) && step.notifies(entry.user()))) {
            startTimes.remove(entry.number());
        } else if (change.after().isEmpty()) {
            if (!step.isBy(entry.user())
                    && !step.notifies(entry.user())
                    && !observations.excuses(Exemption.TOLD_EARLIER, !entry.isActive())) {
                report("a draw entry ends without a word", entry.user(), entry.day());
            }
        } else if (change.cause() == Cause.DRAW_ENTERED
                && !change.before()
                        .orElseThrow()
                        .criteria()
                        .slot()
                        .overlaps(entry.criteria().slot())) {
            checkRepetition(step, change.before().orElseThrow(), entry, calendar);
        }
    }

    private static boolean changesZone(Step step) {
        return step.changes(OpeningHours.class).stream()
                .anyMatch(change -> !change.before()
                        .flatMap(OpeningHours::zone)
                        .equals(change.after().flatMap(OpeningHours::zone)));
    }

    private void checkRepetition(Step step, DrawEntry before, DrawEntry next, Calendar calendar) {
        UserId user = next.user();
        if (!next.weekdays().contains(dayOf(next).getDayOfWeek())) {
            report("a repeating entry returns on another weekday", user, dayOf(next));
        }
        dayOf(before)
                .datesUntil(dayOf(next).isAfter(dayOf(before)) ? dayOf(next) : dayOf(before))
                .skip(1)
                .filter(day -> next.weekdays().contains(day.getDayOfWeek()))
                .filter(day -> !isToldOfSkipped(step, user, day))
                .findFirst()
                .ifPresent(day -> report("a repeating entry skips a day without a word", user, day));
        LocalTime wanted = startTimes.get(next.number());
        LocalDate date = calendar.day(next.criteria().slot().start());
        if (wanted != null
                && !calendar.zone()
                        .toInstant(date.atTime(wanted))
                        .equals(next.criteria().slot().start())) {
            report(
                    "a repeating entry drifts to another time",
                    user,
                    next.criteria().slot());
        }
    }

    /** If another entry enters or leaves the day in the same step, their order decides which reason is true. */
    private boolean isToldOfSkipped(Step step, UserId user, LocalDate day) {
        Predicate<DrawEntry> isForDay =
                entry -> entry.user().equals(user) && dayOf(entry).equals(day);
        boolean isInFlux = step.changes(DrawEntry.class).stream()
                .flatMap(change -> Stream.concat(change.before().stream(), change.after().stream()))
                .anyMatch(isForDay);
        boolean hasEntry = observations.state.draws().entriesOf(user).stream().anyMatch(isForDay);
        return (hasEntry || isInFlux) && step.notifies(user, PersonalNotice.Kind.DRAW_DAY_HAS_ENTRY)
                || (!hasEntry || isInFlux) && step.notifies(user, PersonalNotice.Kind.DRAW_SKIPPED);
    }

    private LocalDate dayOf(DrawEntry entry) {
        Calendar calendar = observations.state.calendars().at(entry.area());
        return calendar.openingDay(entry.requestedSlot(calendar.zone()).start());
    }

    private void report(String what, UserId user, Object details) {
        observations.report(Promise.REQUESTS_ARE_ANSWERED, what, user, details);
    }
}
