package dlsms.core.rules.reservations;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Seat;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.state.StateDraft;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import dlsms.core.rules.eligibility.PeriodQuotaRules;
import dlsms.core.rules.eligibility.QuotaChargeRules;
import dlsms.core.rules.penalties.NoShowRules;
import dlsms.core.rules.seating.SimilarSeats;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Decides a list of changes to reservations. Each change follows the rule of its single command, on a
 * {@link StateDraft} that has the allowed changes before it. A refused change leaves no trace, so leaving it out
 * changes no other result.
 *
 * <p>The list is one decision, so the waitlist is offered only the time that is free after its last change.
 */
public final class ChangeListRules {

    private final ReservationRules reservationRules;
    private final ReservationChangeRules changeRules;
    private final BiFunction<RuleContext, LibraryCommand, Decision> commandRules;

    /** @param commandRules decides a single command */
    public ChangeListRules(
            ReservationRules reservationRules,
            ReservationChangeRules changeRules,
            BiFunction<RuleContext, LibraryCommand, Decision> commandRules) {
        this.commandRules = commandRules;
        this.reservationRules = reservationRules;
        this.changeRules = changeRules;
    }

    /** @param actorFor returns the actor with the rights for one change */
    public Decision decide(
            RuleContext context, ChangeReservations command, Function<ChangeReservations.Change, Actor> actorFor) {
        Optional<Outcome.Rejected> tooMany =
                ChangeReservations.checkSize(command.changes().size());
        if (tooMany.isPresent()) {
            return Decision.of(tooMany.get());
        }
        ChangeListPreview preview = preview(context, command, actorFor);
        List<Reservation> results =
                preview.allowed().stream().map(ChangeListPreview.Allowed::after).toList();
        return preview.check(command.previewToken())
                .map(Decision::of)
                .orElseGet(() -> new Decision(new Outcome.ReservedSeveral(results), preview.events()));
    }

    /** @param actorFor returns the actor with the rights for one change */
    public ChangeListPreview preview(
            RuleContext original, ChangeReservations command, Function<ChangeReservations.Change, Actor> actorFor) {
        var draft = new StateDraft(original.state());
        var similarSeats = new SimilarSeats(new RuleContext(draft.state(), original.actor(), original.now()));
        List<ChangeListPreview.Item> items = new ArrayList<>();
        List<LibraryEvent> events = new ArrayList<>();
        for (ChangeReservations.Change change : command.changes()) {
            // The original has no reservation that an earlier change has made, whose number the caller can only guess.
            Optional<Reservation> current = reservationRules.find(original, change.reservation());
            if (current.isEmpty()) {
                items.add(new ChangeListPreview.Refused(change, current, Refusal.RESERVATION_UNKNOWN.rejected()));
                continue;
            }
            Reservation before = current.get();
            RuleContext context =
                    new RuleContext(draft.state(), actorFor.apply(change), original.now()).forSlot(before.slot());
            Decision decision = decide(context, change, before, similarSeats);
            if (decision.outcome() instanceof Outcome.Rejected refusal) {
                items.add(new ChangeListPreview.Refused(change, current, refusal));
                continue;
            }
            Reservation after = decision.outcome().changedReservation().orElseThrow();
            items.add(describe(context, change, before, after));
            List<LibraryEvent> ownEvents = QuotaChargeRules.withCharges(
                            context, PeriodQuotaRules.withUsageCounted(context, decision))
                    .events();
            ownEvents.forEach(draft::apply);
            events.addAll(ownEvents);
            similarSeats.onChanged(
                    before, after, change instanceof ChangeReservations.Edit edit && edit.toSimilarSeat());
        }
        return new ChangeListPreview(List.copyOf(items), List.copyOf(events), original.now());
    }

    private Decision decide(
            RuleContext context, ChangeReservations.Change change, Reservation current, SimilarSeats similarSeats) {
        return switch (change) {
            case ChangeReservations.Step step -> commandRules.apply(context, step.command());
            case ChangeReservations.WithdrawNoShow _ -> NoShowRules.forgive(context, current);
            case ChangeReservations.Edit edit -> {
                var statusCheck = new ReservationRules.StatusCheck(
                        edit.moves() ? Refusal.CANNOT_MOVE : Refusal.CANNOT_EXTEND, status -> !status.isOpen());
                yield reservationRules.checkAndChange(
                        context, current.id(), statusCheck, open -> edit(context, edit, open, similarSeats));
            }
        };
    }

    private Decision edit(
            RuleContext context, ChangeReservations.Edit edit, Reservation open, SimilarSeats similarSeats) {
        Slot period = edit.applyTo(open.slot());
        SeatId seat = edit.seat().orElse(open.seat());
        if (edit.toSimilarSeat()) {
            Slot rest = period.end().isAfter(context.now()) ? context.remainingSlot(period) : period;
            Optional<Outcome.Rejected> badPeriod = context.checkSlot(context.seatOf(open), rest);
            Optional<Seat> similar = badPeriod.isPresent() ? Optional.empty() : similarSeats.find(open, rest);
            if (similar.isEmpty()) {
                return Decision.of(badPeriod.orElseGet(() -> similarSeats.refusalFor(open)));
            }
            seat = similar.get().id();
        }
        Decision changed = changeRules.change(context, open, seat, period);
        return edit.checksIn() && changed.outcome() instanceof Outcome.Changed(Reservation target)
                ? ReservationRules.ensurePresent(context.forSlot(target.slot()), target, Optional.empty())
                        .precededBy(changed.events())
                : changed;
    }

    private static ChangeListPreview.Allowed describe(
            RuleContext context, ChangeReservations.Change change, Reservation before, Reservation after) {
        if (!(change instanceof ChangeReservations.Edit)) {
            return new ChangeListPreview.Allowed(change, before, after, List.of(), Optional.empty(), Optional.empty());
        }
        Seat seat = context.seatOf(after);
        Calendar calendar = context.calendar(seat);
        Slot rest = context.remainingSlot(after.slot());
        Instant closesAt = calendar.openUntil(rest.start(), rest.end());
        return new ChangeListPreview.Allowed(
                change,
                before,
                after,
                requestFor(before, after)
                        .map(request -> Overrides.of(context, seat, request))
                        .orElse(List.of()),
                Overrides.hoursThatDoNotFit(calendar, rest),
                closesAt.isAfter(rest.start()) && closesAt.isBefore(rest.end())
                        ? Optional.of(closesAt)
                        : Optional.empty());
    }

    /** Returns the request for what a change gives the user. Shortening and checking in give nothing. */
    private static Optional<SeatRequest> requestFor(Reservation before, Reservation after) {
        if (!after.seat().equals(before.seat())
                || !after.slot().start().equals(before.slot().start())) {
            return Optional.of(SeatRequest.replacing(BookingPath.MOVE, before, after.slot()));
        }
        return after.slot().end().isAfter(before.slot().end())
                ? Optional.of(
                        ReservationChangeRules.extension(before, after.slot().end()))
                : Optional.empty();
    }
}
