package dlsms.core.rules;

import dlsms.core.model.Actor;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The seat rules: a pure function from a state and a command to a {@link Decision}. */
public final class LibraryRules {

    private final CatalogueRules catalogue;
    private final ReservationRules reservations;
    private final AnySeatRules anySeat;
    private final AttendanceRules stays;
    private final ReservationChangeRules changes;
    private final UndoRules undoRules;
    private final SeatProblemRules problems;
    private final WaitlistRules waitlist;
    private final TickRules ticks;
    private final SeatChangeRules seatChanges;
    private final RetentionRules nameRetention;
    private final HistoryRules history;
    private final ImportRules imports;
    private final ReservationImport reservationImport;
    private final ErasureRules erasure;
    private final AccountLinkRules accountLinks;
    private final StaffRights staffRights;
    private final PresenceRules presence;
    private final PartyRules parties;
    private final LoanRules loans;
    private final AllocationRules allocations;

    /** Creates rules that know only the reservations in the state. */
    public LibraryRules(Policy policy) {
        this(policy, id -> Optional.empty());
    }

    /**
     * Creates rules that can also look up past reservations.
     *
     * @param pastReservations finds reservations that are no longer in memory, so that a late check-in gets a precise
     *     refusal. It must find exactly the reservations that earlier log entries evicted, so that all nodes reach the
     *     same decision
     */
    public LibraryRules(Policy policy, Function<ReservationId, Optional<Reservation>> pastReservations) {
        this.catalogue = new CatalogueRules(policy);
        this.waitlist = new WaitlistRules(policy);
        var deadlines = new DeadlineExtensions(policy);
        this.ticks = new TickRules(policy, deadlines);
        this.reservations = new ReservationRules(policy, pastReservations, ticks);
        this.anySeat = new AnySeatRules(reservations, waitlist);
        this.stays = new AttendanceRules(reservations);
        this.changes = new ReservationChangeRules(policy, reservations);
        this.undoRules = new UndoRules(policy, reservations);
        this.seatChanges = new SeatChangeRules(policy, changes);
        this.problems = new SeatProblemRules(reservations, changes, seatChanges);
        this.nameRetention = new RetentionRules(policy, pastReservations);
        this.history = new HistoryRules(policy, pastReservations);
        this.imports = new ImportRules(policy);
        this.reservationImport = new ReservationImport(policy, pastReservations);
        this.erasure = new ErasureRules(policy);
        this.accountLinks = new AccountLinkRules(policy);
        this.staffRights = new StaffRights(pastReservations);
        this.presence = new PresenceRules(new ArrivalRules(policy, reservations, deadlines));
        this.parties = new PartyRules(reservations, ticks, deadlines);
        this.loans = new LoanRules(policy);
        this.allocations = new AllocationRules(policy);
    }

    /**
     * Decides a command without changing the state; {@link #apply} applies the decision.
     *
     * @param now the time of the log entry, which decreases only through {@code LibraryEvent.TimeSetBack}
     */
    public Decision decide(LibraryState state, Actor actor, Instant now, LibraryCommand command) {
        var context = new RuleContext(state, withRights(state, actor, now, command), now);
        boolean lacksPermission =
                command instanceof LibraryCommand.StaffOnly && !context.actor().isStaff()
                        || command instanceof LibraryCommand.OperatorsOnly
                                && !context.actor().mayOperate();
        if (lacksPermission) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        Decision decision = Eligibility.checkTermsAccepted(context, command)
                .map(Decision::of)
                .orElseGet(() -> decide(contextForReservation(context, command), command));
        decision = SeatProblemRules.withReportsEnded(context, command, decision);
        return DrawEntryRules.withConsequences(
                context, QuotaChargeRules.withCharges(context, PeriodQuotaRules.withUsageCounted(context, decision)));
    }

    /**
     * Applies a command's decision, and then makes waitlist offers and processes draw entries. Each of these steps sees
     * the state produced by the previous one.
     *
     * @param eventSink applies an event to the state
     * @return the outcome, with all events that were applied
     */
    public Decision apply(
            LibraryState state,
            Instant now,
            LibraryCommand command,
            Decision decision,
            Consumer<LibraryEvent> eventSink) {
        return command instanceof DrawCommand.ServeDraw(long seed) && decision.outcome() instanceof Outcome.Done
                ? new DailyDraw(new RuleContext(state, Actor.SYSTEM, now), anySeat, eventSink).serve(seed)
                : SpanOffers.apply(state, now, decision, eventSink);
    }

    private static RuleContext contextForReservation(RuleContext context, LibraryCommand command) {
        return command instanceof LibraryCommand.ReservationScoped one
                        && context.state().rules().dependsOnDay()
                ? context.state()
                        .reservation(one.reservation())
                        .map(found -> context.forSlot(found.slot()))
                        .orElse(context)
                : context;
    }

    /**
     * Returns the actor with the rights for this command. A staff role counts only in its own branches.
     */
    public Actor withRights(LibraryState state, Actor actor, Instant now, LibraryCommand command) {
        return staffRights.withRights(state, actor, now, command);
    }

    private Decision decide(RuleContext context, LibraryCommand command) {
        return switch (command) {
            case LibraryCommand.InitializeCluster found -> catalogue.initializeCluster(context, found);
            case LibraryCommand.Register register -> catalogue.register(context, register);
            case LibraryCommand.AddSeat addSeat -> catalogue.addSeat(context, addSeat);
            case LibraryCommand.Reserve reserve ->
                OfferChecks.asMove(context, reserve)
                        .map(move -> changes.takeOffer(context, move, reserve.party()))
                        .orElseGet(() -> reservations.reserve(context, reserve));
            case LibraryCommand.CheckIn checkIn -> reservations.checkIn(context, checkIn);
            case LibraryCommand.Cancel cancel -> reservations.cancel(context, cancel);
            case LibraryCommand.ChangeEnd change -> changes.changeEnd(context, change);
            case LibraryCommand.Move move -> changes.move(context, move);
            case LibraryCommand.ReportProblem report -> problems.report(context, report);
            case LibraryCommand.EndSeatReport end -> problems.endReport(context, end);
            case LibraryCommand.Undo undo -> undoRules.undo(context, undo);
            case LibraryCommand.ReserveSeveral several -> reservations.reserveSeveral(context, several);
            case LibraryCommand.ReserveAny any -> anySeat.reserve(context, any);
            case LibraryCommand.JoinWaitlist join -> waitlist.join(context, join);
            case LibraryCommand.LeaveWaitlist leave -> waitlist.leave(context, leave);
            case LibraryCommand.Notify notify -> waitlist.notify(context, notify);
            case LibraryCommand.Operation operation -> catalogue.recordOperation(context, operation);
            case LibraryCommand.Tick tick -> ticks.tick(context);
            case LibraryCommand.SetRetention retention -> history.setRetention(context, retention);
            case LibraryCommand.DropHistory drop -> history.dropExpired(context);
            case LibraryCommand.SitDown sitDown -> stays.sitDown(context, sitDown);
            case LibraryCommand.StepAway away -> stays.startBreak(context, away);
            case LibraryCommand.End end -> stays.checkOut(context, end);
            case LibraryCommand.ChangeSeat change -> seatChanges.changeSeat(context, change);
            case LibraryCommand.SetPassword password -> CredentialRules.setPassword(context, password);
            case LibraryCommand.SetBookingRules rules -> BookingRuleChecks.setRules(context, rules);
            case LibraryCommand.EraseUser erase -> erasure.erase(context, erase);
            case LibraryCommand.LinkPerson link -> accountLinks.link(context, link);

            case LibraryCommand.SignOut out -> UserRules.signOut(context, out);
            case LibraryCommand.SetCode code -> CredentialRules.setCode(context, code);
            case LibraryCommand.ImportUsers users -> imports.importUsers(context, users);
            case LibraryCommand.ImportSeats seats -> imports.importSeats(context, seats);
            case LibraryCommand.ChangeUser change -> UserRules.change(context, change);
            case LibraryCommand.SetOpeningHours hours -> OpeningHoursRules.set(context, hours);
            case LibraryCommand.SetTexts set -> CustomTextRules.set(context, set);
            case LibraryCommand.SetPicture set -> PictureRules.set(context, set);
            case LibraryCommand.ChangePlace change -> PlaceRules.change(context, change);
            case LibraryCommand.RenewTimeZone renew -> OpeningHoursRules.renewTimeZone(context, renew);
            case LibraryCommand.FeatureCommand feature -> decide(context, feature);
            case LibraryCommand.SetTimeBack back -> TimeRules.setBack(context, back);
            case LibraryCommand.RaiseLevel raise -> LevelRules.raise(context, raise);
        };
    }

    private Decision decide(RuleContext context, LibraryCommand.FeatureCommand command) {
        return switch (command) {
            case LibraryCommand.MessageSettingsCommand own -> UserRules.decide(context, own);
            case NameRetentionCommand old -> nameRetention.decide(context, old);
            case MessagingCommand messages -> MessageRules.decide(context, messages);
            case PresenceCommand present -> presence.decide(context, present);
            case PartyCommand party -> parties.decide(context, party);
            case ImportReservations list -> reservationImport.decide(context, list);
            case PrivacyCommand privacy -> PrivacyRules.decide(context, privacy);
            case CredentialCommand.IssueKey key -> CredentialRules.issueKey(context, key);
            case CredentialCommand.AddSecondFactor add -> SecondFactorRules.add(context, add);
            case CredentialCommand.UseSecondFactor use -> SecondFactorRules.use(context, use);
            case CredentialCommand.RemoveSecondFactor(UserId user) -> SecondFactorRules.remove(context, user);
            case AccountCommand accounts -> AccountExpiryRules.decide(context, accounts);
            case LoanCommand loan -> loans.decide(context, loan);
            case AllocationCommand allocation -> allocations.decide(context, allocation);
            case DrawCommand.EnterDraw enter -> DrawEntryRules.enter(context, enter);
            case DrawCommand.LeaveDraw leave -> DrawEntryRules.leave(context, leave);
            case DrawCommand.ServeDraw _ -> Decision.of(new Outcome.Done()); // handled in apply()
        };
    }
}
