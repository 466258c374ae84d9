package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.command.CredentialCommand;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The seat rules: a pure function from a state and a command to a {@link Decision}. */
public final class SeatRules {

    private final CatalogueRules catalogue;
    private final ReservationRules reservations;
    private final AnySeatRules anySeat;
    private final StayRules stays;
    private final ChangeRules changes;
    private final UndoRules undoing;
    private final SeatProblemRules problems;
    private final WaitlistRules waitlist;
    private final TickRules ticks;
    private final ClosingRules closing;
    private final NamesRules names;
    private final HistoryRules history;
    private final ImportRules imports;
    private final ReservationImport pastImport;
    private final EraseRules erasing;
    private final LinkRules linking;
    private final StaffRights staffRights;
    private final PresenceRules presence;
    private final PartyRules parties;
    private final LoanRules loans;
    private final AllocationRules allocations;

    /** Creates rules that know only the reservations in the state. */
    public SeatRules(Policy policy) {
        this(policy, id -> Optional.empty());
    }

    /**
     * Creates rules that can also look up past reservations.
     *
     * @param past finds reservations that have left the state, so that a late check-in gets a precise refusal. It must
     *     know exactly those that left through earlier log entries, because all nodes must give the same answer
     */
    public SeatRules(Policy policy, Function<ReservationId, Optional<Reservation>> past) {
        this.catalogue = new CatalogueRules(policy);
        this.waitlist = new WaitlistRules(policy);
        var deadlines = new FairDeadlines(policy);
        this.ticks = new TickRules(policy, deadlines);
        this.reservations = new ReservationRules(policy, past, ticks);
        this.anySeat = new AnySeatRules(reservations, waitlist);
        this.stays = new StayRules(reservations);
        this.changes = new ChangeRules(policy, reservations);
        this.undoing = new UndoRules(policy, reservations);
        this.closing = new ClosingRules(policy, changes);
        this.problems = new SeatProblemRules(reservations, changes, closing);
        this.names = new NamesRules(policy, past);
        this.history = new HistoryRules(policy, past);
        this.imports = new ImportRules(policy);
        this.pastImport = new ReservationImport(policy, past);
        this.erasing = new EraseRules(policy);
        this.linking = new LinkRules(policy);
        this.staffRights = new StaffRights(past);
        this.presence = new PresenceRules(new ArrivalRules(policy, reservations, deadlines));
        this.parties = new PartyRules(reservations, ticks, deadlines);
        this.loans = new LoanRules(policy);
        this.allocations = new AllocationRules(policy);
    }

    /**
     * Decides a command without changing the state; {@link #apply} applies the decision.
     *
     * @param now the time of the log entry, which decreases only through {@code SeatEvent.TimeSetBack}
     */
    public Decision decide(SeatState state, Actor actor, Instant now, SeatCommand command) {
        var context = new RuleContext(state, withRights(state, actor, now, command), now);
        boolean isForOthers =
                command instanceof SeatCommand.ForStaff && !context.actor().staff()
                        || command instanceof SeatCommand.ForOperators
                                && !context.actor().operates();
        if (isForOthers) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        Decision decision = Eligibility.refusedByTerms(context, command)
                .map(Decision::of)
                .orElseGet(() -> decide(aboutItsReservation(context, command), command));
        decision = SeatProblemRules.withReportsEnded(context, command, decision);
        return DrawEntryRules.withConsequences(
                context, ChargeRules.recorded(context, PeriodRules.counted(context, decision)));
    }

    /**
     * Applies a command's decision, followed by the steps that each need the state left by the step before: offers from
     * the waitlist, and the entries of a draw.
     *
     * @param happens applies an event to the state
     * @return the outcome, with all events that were applied
     */
    public Decision apply(
            SeatState state, Instant now, SeatCommand command, Decision decision, Consumer<SeatEvent> happens) {
        return command instanceof DrawCommand.ServeDraw(long seed) && decision.outcome() instanceof Outcome.Done
                ? new DailyDraw(new RuleContext(state, Actor.SYSTEM, now), anySeat, happens).serve(seed)
                : SpanOffers.apply(state, now, decision, happens);
    }

    private static RuleContext aboutItsReservation(RuleContext context, SeatCommand command) {
        return command instanceof SeatCommand.OfReservation one
                        && context.state().rules().hasDays()
                ? context.state()
                        .reservation(one.reservation())
                        .map(found -> context.about(found.slot()))
                        .orElse(context)
                : context;
    }

    /**
     * Returns the actor with the rights for this command. A staff role counts only in its own branches.
     */
    public Actor withRights(SeatState state, Actor actor, Instant now, SeatCommand command) {
        return staffRights.withRights(state, actor, now, command);
    }

    private Decision decide(RuleContext context, SeatCommand command) {
        return switch (command) {
            case SeatCommand.InitializeCluster found -> catalogue.found(context, found);
            case SeatCommand.Register register -> catalogue.register(context, register);
            case SeatCommand.AddSeat addSeat -> catalogue.addSeat(context, addSeat);
            case SeatCommand.Reserve reserve ->
                OfferChecks.asMove(context, reserve)
                        .map(move -> changes.takeOffer(context, move, reserve.party()))
                        .orElseGet(() -> reservations.reserve(context, reserve));
            case SeatCommand.CheckIn checkIn -> reservations.checkIn(context, checkIn);
            case SeatCommand.Cancel cancel -> reservations.cancel(context, cancel);
            case SeatCommand.ChangeEnd change -> changes.changeEnd(context, change);
            case SeatCommand.Move move -> changes.move(context, move);
            case SeatCommand.ReportProblem report -> problems.report(context, report);
            case SeatCommand.EndSeatReport end -> problems.end(context, end);
            case SeatCommand.Undo undo -> undoing.undo(context, undo);
            case SeatCommand.ReserveSeveral several -> reservations.reserveSeveral(context, several);
            case SeatCommand.ReserveAny any -> anySeat.reserve(context, any);
            case SeatCommand.JoinWaitlist join -> waitlist.join(context, join);
            case SeatCommand.LeaveWaitlist leave -> waitlist.leave(context, leave);
            case SeatCommand.Notify notify -> waitlist.notify(context, notify);
            case SeatCommand.Operation operation -> catalogue.operation(context, operation);
            case SeatCommand.Tick tick -> ticks.tick(context);
            case SeatCommand.SetRetention retention -> history.setRetention(context, retention);
            case SeatCommand.DropHistory drop -> history.drop(context);
            case SeatCommand.SitDown sitDown -> stays.sitDown(context, sitDown);
            case SeatCommand.StepAway away -> stays.stepAway(context, away);
            case SeatCommand.End end -> stays.end(context, end);
            case SeatCommand.ChangeSeat change -> closing.changeSeat(context, change);
            case SeatCommand.SetPassword password -> CredentialRules.setPassword(context, password);
            case SeatCommand.SetBookingRules rules -> BookingRuleChecks.set(context, rules);
            case SeatCommand.EraseUser erase -> erasing.erase(context, erase);
            case SeatCommand.LinkPerson link -> linking.link(context, link);

            case SeatCommand.SignOut out -> UserRules.signOut(context, out);
            case SeatCommand.SetCode code -> CredentialRules.setCode(context, code);
            case SeatCommand.ImportUsers users -> imports.users(context, users);
            case SeatCommand.ImportSeats seats -> imports.seats(context, seats);
            case SeatCommand.ChangeUser change -> UserRules.change(context, change);
            case SeatCommand.SetOpeningHours hours -> OpeningRules.set(context, hours);
            case SeatCommand.SetTexts set -> OwnTextRules.set(context, set);
            case SeatCommand.SetPicture set -> PictureRules.set(context, set);
            case SeatCommand.ChangePlace change -> PlaceRules.change(context, change);
            case SeatCommand.RenewTimeZone renew -> OpeningRules.renew(context, renew);
            case SeatCommand.OfFeature feature -> decide(context, feature);
            case SeatCommand.SetTimeBack back -> TimeRules.setBack(context, back);
            case SeatCommand.RaiseLevel raise -> LevelRules.raise(context, raise);
        };
    }

    private Decision decide(RuleContext context, SeatCommand.OfFeature command) {
        return switch (command) {
            case SeatCommand.OwnMessages own -> UserRules.decide(context, own);
            case NamesCommand old -> names.decide(context, old);
            case MessagingCommand messages -> MessageRules.decide(context, messages);
            case PresenceCommand present -> presence.decide(context, present);
            case PartyCommand party -> parties.decide(context, party);
            case ImportReservations list -> pastImport.decide(context, list);
            case PrivacyCommand privacy -> PrivacyRules.decide(context, privacy);
            case CredentialCommand.IssueKey key -> CredentialRules.issueKey(context, key);
            case CredentialCommand.AddSecondFactor add -> SecondFactorRules.add(context, add);
            case CredentialCommand.UseSecondFactor use -> SecondFactorRules.use(context, use);
            case CredentialCommand.RemoveSecondFactor(UserId user) -> SecondFactorRules.remove(context, user);
            case AccountCommand accounts -> AccountEndRules.decide(context, accounts);
            case LoanCommand loan -> loans.decide(context, loan);
            case AllocationCommand allocation -> allocations.decide(context, allocation);
            case DrawCommand.EnterDraw enter -> DrawEntryRules.enter(context, enter);
            case DrawCommand.LeaveDraw leave -> DrawEntryRules.leave(context, leave);
            case DrawCommand.ServeDraw _ -> Decision.of(new Outcome.Done()); // see apply
        };
    }
}
