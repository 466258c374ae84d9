package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.lot.SeededOrder;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Cause;
import dlsms.core.seat.DrawEntry;
import dlsms.core.seat.DrawResult;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.PartyWish;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.DrawBook;
import dlsms.core.seat.state.SeatState;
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

/**
 * Serves one batch of a daily draw. Each entry is an ordinary request for any seat that fits, and is applied to the
 * state before the next one is decided.
 */
final class DailyDraw {

    /** The number of entries per log entry. Other calls are served between two batches. */
    static final int BATCH_ENTRIES = 200;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private final RuleContext context;
    private final SeatState state;
    private final AnySeatRules anySeat;
    private final Consumer<SeatEvent> happens;
    private final List<SeatEvent> applied = new ArrayList<>();

    /** @param happens applies an event to the state */
    DailyDraw(RuleContext context, AnySeatRules anySeat, Consumer<SeatEvent> happens) {
        this.context = context;
        this.state = context.state();
        this.anySeat = anySeat;
        this.happens = happens.andThen(applied::add);
    }

    /** Refuses a request for a day whose entries are due, even if the first batch is not in the log yet. */
    static Optional<Outcome.Rejected> underWay(RuledRequest asked) {
        DrawBook book = asked.context().state().draws();
        return book.isDue(asked.now())
                        && book.isUnderWay(asked.seat().branch(), dayOf(asked.calendar(), asked.slot()), asked.now())
                ? Optional.of(Refusal.DRAW_UNDER_WAY.rejected().from(asked.now().plus(RETRY_AFTER)))
                : Optional.empty();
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
        DrawResult totals = before;
        boolean isLastOfDay = isLastDraw(before.branch(), before.day());
        for (DrawEntry entry :
                SeededOrder.first(BATCH_ENTRIES, seed, due, each -> each.user().value(), this::losses)) {
            if (!entry.isActive()) {
                happens.accept(SeatEvent.Changed.removed(Cause.DRAW_LEFT, entry));
                continue;
            }
            SeatWish wish = withoutErasedGuests(entry.wish());
            AnySeatRules.Choice choice = anySeat.choose(
                    contextOf(state, entry.user(), context.now()),
                    BookingPath.DRAW,
                    new SeatCommand.ReserveAny(wish, 1, true));
            OptionalInt won = choice.preference();
            if (won.isEmpty()
                    && !isLastOfDay
                    && DrawEntryRules.placed(context, entry, wish) instanceof Outcome.Changed(DrawEntry later)) {
                happens.accept(SeatEvent.Changed.updated(Cause.DRAW_ENTERED, entry, later));
            } else {
                apply(entry, wish, choice);
                totals = won.isPresent() ? totals.plusWinner(won.getAsInt()) : totals.plusLoser();
            }
        }
        store(before, totals);
        return new Decision(
                due.size() > BATCH_ENTRIES ? new Outcome.Done() : new Outcome.Changed(totals), List.copyOf(applied));
    }

    /** Returns false if some areas are drawn later. An entry that accepts their seats hasn't lost before then. */
    private boolean isLastDraw(String branch, LocalDate day) {
        return state.seatIndex()
                .firstOfEachArea(state.seatIndex().in(new Scope(branch, "")))
                .flatMap(seat -> state.draws().drawTime(Scope.of(seat), day).stream())
                .noneMatch(context.now()::isBefore);
    }

    private void apply(DrawEntry entry, SeatWish wish, AnySeatRules.Choice choice) {
        Cause result = switch (choice.decision().outcome()) {
            case Outcome.ReservedSeveral _ -> Cause.DRAW_WON;
            case Outcome.WaitlistJoined _ -> Cause.DRAW_LOST;
            default -> Cause.DRAW_REFUSED;
        };
        boolean repeats = !entry.weekdays().isEmpty();
        happens.accept(
                repeats ? SeatEvent.Changed.updated(result, entry, entry) : SeatEvent.Changed.removed(result, entry));
        if (state.waitlistOf(entry.user()).isEmpty()) {
            choice.decision().events().forEach(happens); // there is no entry to end and no offer to pass on
        } else {
            SpanOffers.apply(state, context.now(), choice.decision(), happens);
        }
        if (result == Cause.DRAW_WON) {
            setLosses(entry, 0);
        } else if (result == Cause.DRAW_LOST
                && Preferences.wasOutdrawn(state, wish, state.draws().servedAt(entry.area(), entry.day()))) {
            setLosses(entry, losses(entry) + 1);
        }
        if (repeats) {
            happens.accept(DrawEntryRules.repeat(context, entry, wish));
        }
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

    private int losses(DrawEntry entry) {
        return state.user(entry.user()).orElseThrow().standing().history().drawLosses();
    }

    private void setLosses(DrawEntry entry, int losses) {
        if (losses != losses(entry)) {
            User user = state.user(entry.user()).orElseThrow();
            User after =
                    user.with(user.standing().with(user.standing().history().withDrawLosses(losses)));
            happens.accept(SeatEvent.Changed.updated(Cause.DRAW_LOSSES_COUNTED, user, after));
        }
    }

    /** Stores the totals. The first batch of a draw also deletes old results. */
    private void store(DrawResult before, DrawResult totals) {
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
