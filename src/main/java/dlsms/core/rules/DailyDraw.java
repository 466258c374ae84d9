package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.lot.SeededOrder;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.DrawPriority;
import dlsms.core.seat.DrawResult;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.DrawBook;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Serves one batch of a daily draw. Each entry is an ordinary request for any seat that fits, and is applied to the
 * state before the next one is decided.
 */
final class DailyDraw {

    /** The number of entries per log entry. Other calls are served between two batches. */
    static final int BATCH_ENTRIES = 200;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    /** A draw that is served later than this was delayed by an outage. */
    private static final Duration DELAY_MAX = Duration.ofMinutes(2);

    /** The time that the winner of a delayed draw needs to hear of it and to come. */
    private static final Duration NOTICE_MIN = Duration.ofHours(1);

    private final RuleContext context;
    private final SeatState state;
    private final AnySeatRules anySeat;
    private final Consumer<SeatEvent> happens;
    private final List<SeatEvent> applied = new ArrayList<>();
    private final OpenTimes open;
    private DrawResult totals;
    private Optional<DrawParties> parties = Optional.empty();

    /** @param happens applies an event to the state */
    DailyDraw(RuleContext context, AnySeatRules anySeat, Consumer<SeatEvent> happens) {
        this.context = context;
        this.state = context.state();
        this.anySeat = anySeat;
        this.open = new OpenTimes(context);
        this.happens = happens.andThen(applied::add);
    }

    /** Refuses a request for a day whose entries are due, even if the first batch is not in the log yet. */
    static Optional<Outcome.Rejected> underWay(RuledRequest asked) {
        DrawBook book = asked.context().state().draws();
        return book.isDue(asked.now()) && isUnderWay(asked)
                ? Optional.of(Refusal.DRAW_UNDER_WAY.rejected().from(asked.now().plus(RETRY_AFTER)))
                : Optional.empty();
    }

    private static boolean isUnderWay(RuledRequest asked) {
        DrawBook book = asked.context().state().draws();
        String branch = asked.seat().branch();
        return book.isUnderWay(branch, dayOf(asked.calendar(), asked.slot()), asked.now())
                || asked.context().has(Behaviour.RULES_OF_EACH_DAY)
                        && book.isUnderWay(
                                branch, asked.calendar().openingDay(asked.slot().start()), asked.now());
    }

    /** Returns when an entry counts as requested: at the scheduled time of the draw, however late it is served. */
    static Instant requestTime(RuledRequest asked) {
        return asked.context()
                .state()
                .draws()
                .drawTime(Scope.of(asked.seat()), dayOf(asked.calendar(), asked.slot()))
                .map(asked.context()::notAfterNow)
                .orElse(asked.now());
    }

    /** Returns the day whose release a slot needs, which is its last business day. */
    static LocalDate dayOf(Calendar calendar, Slot slot) {
        return calendar.openingDay(slot.end().minusNanos(1_000));
    }

    /** Returns the context in which an entry is decided. The rules bind all participants, including staff. */
    static RuleContext contextOf(SeatState state, UserId user, Instant time) {
        return new RuleContext(state, new Actor(user, Role.STUDENT, ""), time);
    }

    /** Serves the batch. Returns the applied events and, after a draw's last batch, its totals as the outcome. */
    Decision serve(long seed) {
        List<DrawEntry> due = state.draws().due(context.now());
        if (due.isEmpty()) {
            return Decision.of(new Outcome.Done());
        }
        DrawResult before = state.draws()
                .result(due.getFirst().area().branch(), due.getFirst().day());
        totals = before;
        List<DrawEntry> left = new ArrayList<>(due);
        if (context.has(Behaviour.ONE_CHANCE_PER_PARTY)) {
            parties = Optional.of(new DrawParties(due));
        }
        ToIntFunction<DrawEntry> lot =
                parties.isPresent() ? parties.get()::lotOf : each -> each.user().value();
        if (context.has(Behaviour.ACCESSIBLE_DESKS_FIRST)) {
            List<DrawEntry> asking = due.stream()
                    .filter(each -> each.isActive()
                            && SeatChooser.asksForAccessible(
                                    each.wish().preferences().getFirst()))
                    .toList();
            for (DrawEntry entry : SeededOrder.first(
                    BATCH_ENTRIES,
                    seed,
                    asking,
                    lot,
                    DrawEntry::number,
                    each -> priority(each).total())) {
                if (winsAccessibleDesk(entry)) {
                    left.remove(entry);
                }
            }
        }
        boolean isLastOfDay = isLastDraw(before.branch(), before.day());
        SeededOrder.first(
                        BATCH_ENTRIES,
                        seed,
                        left,
                        lot,
                        DrawEntry::number,
                        each -> priority(each).losses())
                .forEach(entry -> serve(entry, isLastOfDay));
        store(before);
        return new Decision(
                left.size() > BATCH_ENTRIES ? new Outcome.Done() : new Outcome.Changed(totals), List.copyOf(applied));
    }

    /** Serves an entry ahead of the others, if one of its leading preferences for accessible desks can be met. */
    private boolean winsAccessibleDesk(DrawEntry entry) {
        DrawEntry served = asServed(entry);
        List<SeatPreference> accessible = served.wish().preferences().stream()
                .takeWhile(SeatChooser::asksForAccessible)
                .toList();
        if (partyRoom(served).isPresent()) {
            return false;
        }
        AnySeatRules.Choice choice = choose(served, served.wish().with(accessible));
        if (choice.preference().isPresent()) {
            apply(entry, served, choice);
        }
        return choice.preference().isPresent();
    }

    private void serve(DrawEntry entry, boolean isLastOfDay) {
        if (!entry.isActive()) {
            happens.accept(SeatEvent.Changed.removed(Cause.DRAW_LEFT, entry));
            return;
        }
        DrawEntry served = asServed(entry);
        Optional<Reservation> room = partyRoom(served);
        if (room.isPresent()) {
            end(Cause.DRAW_PARTY_WON, entry);
            if (room.get().party().guest(entry.user()).isPresent()) {
                setPriority(entry, priority(entry).spentOn(room.get().stayId()));
            }
            repeat(entry, served);
            return;
        }
        AnySeatRules.Choice choice = choose(served, served.wish());
        if (choice.preference().isEmpty()
                && !isLastOfDay
                && DrawEntryRules.placed(context, served, served.wish()) instanceof Outcome.Changed(DrawEntry later)) {
            happens.accept(SeatEvent.Changed.updated(Cause.DRAW_ENTERED, entry, later));
        } else {
            apply(entry, served, choice);
        }
    }

    /** Returns the entry without erased guests, and for the part of its period that is still possible. */
    private DrawEntry asServed(DrawEntry entry) {
        DrawEntry served = entry.in(withoutErasedGuests(entry.wish()), entry.area(), entry.day());
        if (!context.has(Behaviour.DISPLACED_REQUESTS)) {
            return served;
        }
        ZoneOffsets zone = open.calendar(entry.area()).zone();
        Slot slot = served.wish().slot();
        // The rest of an entry that was cut before can be too short to count as an open part.
        return open.longestPart(served.wish(), entry.requestedSlot(zone))
                .or(() -> slot.contains(context.now()) ? Optional.of(context.rest(slot)) : Optional.empty())
                .map(part -> served.during(part, entry.requestedTimes(zone), zone))
                .orElse(served);
    }

    private Optional<Reservation> partyRoom(DrawEntry served) {
        return parties.flatMap(each -> each.room(state, served.wish()));
    }

    private AnySeatRules.Choice choose(DrawEntry served, SeatWish wish) {
        Function<SeatRequest, AnySeatRules.Choice> choose = request -> anySeat.choose(
                contextOf(state, served.user(), context.now()), request, new SeatCommand.ReserveAny(wish, 1, true));
        SeatRequest request = DrawEntryRules.request(context, BookingPath.DRAW, served);
        AnySeatRules.Choice choice = choose.apply(request);
        if (choice.preference().isPresent() || request.requested().isEmpty()) {
            return choice;
        }
        // The shortened period may be allowed at seats where the requested one is not.
        AnySeatRules.Choice shortened = choose.apply(new SeatRequest(BookingPath.DRAW, served.user(), request.slot()));
        return shortened.preference().isPresent() ? shortened : choice;
    }

    /** Returns false if some areas are drawn later. An entry that accepts their seats hasn't lost before then. */
    private boolean isLastDraw(String branch, LocalDate day) {
        return state.seatIndex()
                .firstOfEachArea(state.seatIndex().in(new Scope(branch, "")))
                .flatMap(seat -> state.draws().drawTime(Scope.of(seat), day).stream())
                .noneMatch(context.now()::isBefore);
    }

    private void apply(DrawEntry entry, DrawEntry served, AnySeatRules.Choice choice) {
        Decision decision = isSurprise(served) ? interrupted(choice.decision()) : choice.decision();
        end(
                switch (decision.outcome()) {
                    case Outcome.ReservedSeveral _ -> Cause.DRAW_WON;
                    case Outcome.WaitlistJoined _ -> Cause.DRAW_LOST;
                    default -> Cause.DRAW_REFUSED;
                },
                entry);
        if (state.waitlistOf(entry.user()).isEmpty() && !takesOfferedSeat(decision)) {
            decision.events().forEach(happens); // there is no entry to end and no offer to pass on
        } else {
            SpanOffers.apply(state, context.now(), decision, happens);
        }
        setPriority(entry, priorityAfter(served, decision.outcome()));
        repeat(entry, served);
        OptionalInt won = choice.preference();
        totals = won.isPresent() ? totals.plusWinner(won.getAsInt()) : totals.plusLoser();
    }

    private boolean takesOfferedSeat(Decision decision) {
        return context.has(Behaviour.DISPLACED_REQUESTS)
                && decision.outcome() instanceof Outcome.ReservedSeveral(List<Reservation> won)
                && !state.offersOf(won.getFirst().seat()).isEmpty();
    }

    /**
     * Returns whether the period starts within {@link #NOTICE_MIN} for a reason that the entrant couldn't foresee.
     * Either an outage has delayed the draw, or a change such as a new time zone has moved the start to before the draw
     * or to an earlier day.
     */
    private boolean isSurprise(DrawEntry served) {
        Slot slot = served.wish().slot();
        if (!context.has(Behaviour.DISPLACED_REQUESTS)
                || !slot.start().isBefore(context.now().plus(NOTICE_MIN))) {
            return false;
        }
        Calendar calendar = open.calendar(served.area());
        Instant due = state.draws().servedAt(served.area(), served.day());
        return context.now().isAfter(due.plus(DELAY_MAX))
                || served.requestedSlot(calendar.zone()).start().isBefore(due)
                || calendar.openingDay(slot.start()).isBefore(served.day());
    }

    /** Marks the reservation that a decision makes as interrupted, so that missing it has no penalty. */
    private static Decision interrupted(Decision decision) {
        return new Decision(
                decision.outcome(),
                decision.events().stream()
                        .map(event -> event instanceof SeatEvent.Changed changed
                                        && changed.record() instanceof Reservation won
                                ? SeatEvent.Changed.added(
                                        changed.cause(), won.with(won.details().withInterrupted(true)))
                                : event)
                        .toList());
    }

    private void end(Cause result, DrawEntry entry) {
        happens.accept(
                entry.weekdays().isEmpty()
                        ? SeatEvent.Changed.removed(result, entry)
                        : SeatEvent.Changed.updated(result, entry, entry));
    }

    private void repeat(DrawEntry entry, DrawEntry served) {
        if (!entry.weekdays().isEmpty()) {
            RepeatingEntries.repeat(context, entry, served, open).forEach(happens);
        }
    }

    private DrawPriority priorityAfter(DrawEntry served, Outcome outcome) {
        DrawPriority before = priority(served);
        if (outcome instanceof Outcome.ReservedSeveral(List<Reservation> won)) {
            return context.has(Behaviour.INTERRUPTED_STAYS_EXCUSED)
                    ? before.spentOn(won.getFirst().id())
                    : before.reset();
        }
        if (!(outcome instanceof Outcome.WaitlistJoined)) {
            return before;
        }
        Instant release = state.draws().servedAt(served.area(), served.day());
        if (Preferences.wasOutdrawn(state, served.wish(), release)) {
            return before.plusLoss();
        }
        return context.has(Behaviour.ACCESSIBLE_DESKS_FIRST)
                        && Preferences.wasOutdrawnAtAccessibleDesks(state, served.wish(), release)
                ? before.plusAccessibleLoss()
                : before;
    }

    private SeatWish withoutErasedGuests(SeatWish wish) {
        PartyWish party = wish.party();
        return party.guests().isEmpty()
                ? wish
                : wish.with(new PartyWish(
                        party.people(),
                        party.guests().stream()
                                .filter(guest -> context.hasAccount(guest.user()))
                                .toList(),
                        party.roomAnswer()));
    }

    private DrawPriority priority(DrawEntry entry) {
        return state.user(entry.user()).orElseThrow().standing().history().drawPriority();
    }

    private void setPriority(DrawEntry entry, DrawPriority priority) {
        if (!priority.equals(priority(entry))) {
            User user = state.user(entry.user()).orElseThrow();
            happens.accept(SeatEvent.Changed.updated(
                    Cause.DRAW_LOSSES_COUNTED,
                    user,
                    user.with(user.standing().history().with(priority))));
        }
    }

    /** Stores the totals. The first batch of a draw also deletes old results. */
    private void store(DrawResult before) {
        if (before.entries() > 0) {
            happens.accept(SeatEvent.Changed.updated(Cause.DRAW_COUNTED, before, totals));
        } else if (totals.entries() > 0) {
            LocalDate oldest = state.rules().day(Scope.ALL, context.now()).minusDays(DrawResult.KEPT_DAYS);
            state.draws()
                    .results()
                    .filter(each -> each.day().isBefore(oldest))
                    .toList()
                    .forEach(old -> happens.accept(SeatEvent.Changed.removed(Cause.DRAW_COUNTED, old)));
            happens.accept(SeatEvent.Changed.added(Cause.DRAW_COUNTED, totals));
        }
    }
}
