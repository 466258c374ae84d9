package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.User;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.state.DrawBook;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Rules for entering and leaving the daily draw. {@link DailyDraw} serves the entries. */
final class DrawEntryRules {

    private static final int ENTRIES_MAX = 50_000;
    private static final int ENTRIES_PER_USER_MAX = 20;

    /** How long before a draw users can enter: a week, even if it includes a change of the clocks. */
    private static final Duration OPEN_FOR = Duration.ofDays(7).plusHours(1);

    /** How long an entry repeats. Where nobody has to check in, no no-show would ever stop it. */
    private static final int REPEATED_DAYS_MAX = 120;

    private DrawEntryRules() {}

    static Decision enter(RuleContext context, DrawCommand.EnterDraw command) {
        return Preferences.resolve(context, command.wish(), wish -> {
            Scope place = wish.preferences().getFirst().place();
            LocalDate day = context.state().rules().day(place, wish.slot().start());
            var draft = new DrawEntry(
                    0,
                    wish,
                    place,
                    day,
                    command.weekdays(),
                    day.plusDays(REPEATED_DAYS_MAX),
                    Optional.empty(),
                    Optional.empty());
            Outcome checked = placed(context, draft, wish);
            return checked instanceof Outcome.Changed(DrawEntry entry) ? add(context, entry) : Decision.of(checked);
        });
    }

    private static Decision add(RuleContext context, DrawEntry draft) {
        DrawBook book = context.state().draws();
        Optional<DrawEntry> replaced = entryOn(context, draft.user(), dayOf(context, draft));
        if (replaced.isPresent()) {
            DrawEntry entry = draft.numbered(replaced.get().number());
            return Decision.of(
                    new Outcome.Changed(entry), SeatEvent.Changed.updated(Cause.DRAW_ENTERED, replaced.get(), entry));
        }
        Instant opens = book.servedAt(draft.area(), draft.day()).minus(OPEN_FOR);
        if (context.now().isBefore(opens)) {
            return Decision.of(Refusal.DRAW_NOT_OPEN_YET.rejected().from(opens));
        }
        if (book.size() >= ENTRIES_MAX) {
            return Decision.of(Refusal.limitReached("drawEntriesMax", ENTRIES_MAX));
        }
        // Each user has a range of numbers, so an outdated number never refers to another user's entry.
        int last = draft.user().value() * ENTRIES_PER_USER_MAX;
        return IntStream.rangeClosed(last - ENTRIES_PER_USER_MAX + 1, last)
                .filter(number -> book.entry(number).isEmpty())
                .mapToObj(draft::numbered)
                .findFirst()
                .map(entry ->
                        Decision.of(new Outcome.Changed(entry), SeatEvent.Changed.added(Cause.DRAW_ENTERED, entry)))
                .orElseGet(() -> Decision.of(Refusal.limitReached("drawEntriesPerUserMax", ENTRIES_PER_USER_MAX)));
    }

    /**
     * Returns the day for which the user has entered: the first day of the requested period. Below level 4 it is the
     * day of the draw, which is the last.
     */
    static LocalDate dayOf(RuleContext context, DrawEntry entry) {
        Calendar calendar = context.state().calendars().at(entry.area());
        return context.has(Behaviour.RULES_OF_EACH_DAY)
                ? calendar.openingDay(entry.requestedSlot(calendar.zone()).start())
                : entry.day();
    }

    static Optional<DrawEntry> entryOn(RuleContext context, UserId user, LocalDate day) {
        return context.state().draws().entriesOf(user).stream()
                .filter(each -> dayOf(context, each).equals(day))
                .findFirst();
    }

    /** Returns the request of an entry whose wish may be only a part of the period that the user asked for. */
    static SeatRequest request(RuleContext context, BookingPath path, DrawEntry entry) {
        ZoneOffsets zone = context.state().calendars().at(entry.area()).zone();
        return new SeatRequest(path, entry.user(), entry.wish().slot()).partOf(entry.requestedSlot(zone));
    }

    /** An open draw. The seat represents its area. */
    private record OpenDraw(Seat seat, LocalDate day, Instant time) {}

    /** Returns the entry with this wish, in the earliest open draw of the best possible preference, or a refusal. */
    static Outcome placed(RuleContext context, DrawEntry entry, SeatWish wish) {
        var request = request(context, BookingPath.ENTER, entry.in(wish, entry.area(), entry.day()))
                .with(wish.party());
        List<Outcome.Rejected> refusals = new ArrayList<>();
        for (SeatPreference preference : wish.preferences()) {
            for (OpenDraw draw : openDraws(context, wish, preference)) {
                RuleContext then = DailyDraw.contextOf(context.state(), wish.user(), draw.time());
                Optional<Outcome.Rejected> refused = Eligibility.refused(then, draw.seat(), request);
                if (refused.isEmpty()) {
                    return new Outcome.Changed(entry.in(wish, Scope.of(draw.seat()), draw.day()));
                }
                refusals.add(refused.get());
            }
        }
        return refusals.isEmpty() ? Refusal.NO_DRAW.rejected() : refusals.getFirst();
    }

    private static List<OpenDraw> openDraws(RuleContext context, SeatWish wish, SeatPreference preference) {
        List<OpenDraw> open = new ArrayList<>();
        Preferences.areas(context.state(), wish, preference).forEach(seat -> {
            LocalDate day = DailyDraw.dayOf(context.calendar(seat), wish.slot());
            context.state()
                    .draws()
                    .drawTime(Scope.of(seat), day)
                    .filter(time -> time.isAfter(context.now())
                            && !time.isAfter(wish.slot().start()))
                    .ifPresent(time -> open.add(new OpenDraw(seat, day, time)));
        });
        open.sort(Comparator.comparing(OpenDraw::time));
        return open;
    }

    static Decision leave(RuleContext context, DrawCommand.LeaveDraw command) {
        return context.state()
                .draws()
                .entry(command.entry())
                .map(entry -> context.actor().mayActFor(entry.user())
                        ? Decision.of(new Outcome.Changed(entry), SeatEvent.Changed.removed(Cause.DRAW_LEFT, entry))
                        : Decision.of(Refusal.NOT_ALLOWED.rejected()))
                .orElseGet(() -> Decision.of(Refusal.DRAW_ENTRY_UNKNOWN.rejected()));
    }

    /**
     * Adds a decision's consequences for draw entries. An erasure removes them, a no-show stops the repeating ones, and
     * its withdrawal resumes them.
     */
    static Decision withConsequences(RuleContext context, Decision decision) {
        DrawBook book = context.state().draws();
        if (book.size() == 0) {
            return decision;
        }
        SortedMap<Integer, SeatEvent> changes = new TreeMap<>();
        decision.events().stream().flatMap(event -> event.changed().stream()).forEach(changed -> {
            if (changed.cause() == Cause.USER_ERASED) {
                book.entriesOf(((User) changed.record()).id())
                        .forEach(entry ->
                                changes.put(entry.number(), SeatEvent.Changed.removed(Cause.DRAW_LEFT, entry)));
            } else if (changed.cause() == Cause.NO_SHOW || changed.cause() == Cause.NO_SHOW_WITHDRAWN) {
                book.entriesOf(((Reservation) changed.record()).user())
                        .forEach(entry -> afterNoShow(context, changed, entry)
                                .ifPresent(event -> changes.put(entry.number(), event)));
            }
        });
        return decision.after(List.copyOf(changes.values()));
    }

    private static Optional<SeatEvent> afterNoShow(RuleContext context, SeatEvent.Changed changed, DrawEntry entry) {
        var missed = (Reservation) changed.before().orElseThrow();
        if (changed.cause() == Cause.NO_SHOW_WITHDRAWN) {
            return entry.stoppedBy()
                    .filter(missed.id()::equals)
                    .map(any -> SeatEvent.Changed.updated(
                            Cause.DRAW_ENTERED, entry, entry.withStoppedBy(Optional.empty())));
        }
        return entry.isActive()
                        && !entry.weekdays().isEmpty()
                        && NoShowRules.isUsersFault(context, missed, Cause.NO_SHOW)
                ? Optional.of(SeatEvent.Changed.updated(
                        Cause.DRAW_STOPPED, entry, entry.withStoppedBy(Optional.of(missed.id()))))
                : Optional.empty();
    }
}
