package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Actor;
import dlsms.core.model.AvailabilityChange;
import dlsms.core.model.BookingDay;
import dlsms.core.model.BookingRules;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.NextStep;
import dlsms.core.model.OfferResult;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeriesPreview;
import dlsms.core.model.TimeQuota;
import dlsms.core.model.User;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.command.AllocationCommand;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.CredentialCommand;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.ImportReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LoanCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.command.OwnFeatureCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.command.PrivacyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.rules.accounts.AccountLinkRules;
import dlsms.core.rules.accounts.CredentialRules;
import dlsms.core.rules.accounts.PrivacyRules;
import dlsms.core.rules.accounts.SecondFactorRules;
import dlsms.core.rules.accounts.UserRules;
import dlsms.core.rules.administration.AccountExpiryRules;
import dlsms.core.rules.administration.ErasureRules;
import dlsms.core.rules.administration.HistoryRules;
import dlsms.core.rules.administration.ImportRules;
import dlsms.core.rules.administration.OpeningHoursRules;
import dlsms.core.rules.administration.ReservationImport;
import dlsms.core.rules.administration.RetentionRules;
import dlsms.core.rules.administration.SeatChangeRules;
import dlsms.core.rules.administration.SeatProblemRules;
import dlsms.core.rules.administration.UserChangeRules;
import dlsms.core.rules.context.Decision;
import dlsms.core.rules.context.OpeningPeriods;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.draw.DailyDraw;
import dlsms.core.rules.draw.DrawEntryRules;
import dlsms.core.rules.eligibility.BookingDays;
import dlsms.core.rules.eligibility.BookingRuleChecks;
import dlsms.core.rules.eligibility.Eligibility;
import dlsms.core.rules.eligibility.PeriodQuotaRules;
import dlsms.core.rules.eligibility.QuotaChargeRules;
import dlsms.core.rules.eligibility.ShortestStays;
import dlsms.core.rules.eligibility.TimeQuotas;
import dlsms.core.rules.loans.AllocationRules;
import dlsms.core.rules.loans.LoanRules;
import dlsms.core.rules.presence.DeadlineExtensions;
import dlsms.core.rules.reservations.AnySeatRules;
import dlsms.core.rules.reservations.ArrivalRules;
import dlsms.core.rules.reservations.AttendanceRules;
import dlsms.core.rules.reservations.ChangeListRules;
import dlsms.core.rules.reservations.DueDeadlines;
import dlsms.core.rules.reservations.NextSteps;
import dlsms.core.rules.reservations.PartyRules;
import dlsms.core.rules.reservations.PresenceRules;
import dlsms.core.rules.reservations.ReservationChangeRules;
import dlsms.core.rules.reservations.ReservationRules;
import dlsms.core.rules.reservations.SeriesPreviews;
import dlsms.core.rules.reservations.UndoRules;
import dlsms.core.rules.settings.CatalogueRules;
import dlsms.core.rules.settings.CustomTextRules;
import dlsms.core.rules.settings.LevelRules;
import dlsms.core.rules.settings.MessageRules;
import dlsms.core.rules.settings.OwnFeatureRules;
import dlsms.core.rules.settings.PictureRules;
import dlsms.core.rules.settings.PlaceRules;
import dlsms.core.rules.settings.Preconditions;
import dlsms.core.rules.settings.TimeRules;
import dlsms.core.rules.waitlist.OfferChecks;
import dlsms.core.rules.waitlist.OfferDeadlines;
import dlsms.core.rules.waitlist.SpanOffers;
import dlsms.core.rules.waitlist.UnsatisfiableWaitlistEntries;
import dlsms.core.rules.waitlist.WaitlistRules;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The seat rules: a pure function from a state and a command to a {@link Decision}. */
public final class LibraryRules {

    private final CatalogueRules catalogueRules;
    private final ReservationRules reservationRules;
    private final AnySeatRules anySeatRules;
    private final AttendanceRules attendanceRules;
    private final ReservationChangeRules changeRules;
    private final ChangeListRules changeListRules;
    private final UndoRules undoRules;
    private final SeatProblemRules seatProblemRules;
    private final WaitlistRules waitlistRules;
    private final TickRules tickRules;
    private final SeatChangeRules seatChangeRules;
    private final RetentionRules retentionRules;
    private final HistoryRules historyRules;
    private final ImportRules importRules;
    private final ReservationImport reservationImport;
    private final ErasureRules erasureRules;
    private final AccountLinkRules accountLinkRules;
    private final StaffRights staffRights;
    private final PresenceRules presenceRules;
    private final PartyRules partyRules;
    private final LoanRules loanRules;
    private final AllocationRules allocationRules;

    /** Creates rules that know only the reservations in the state. */
    public LibraryRules(Policy policy) {
        this(policy, id -> Optional.empty());
    }

    /** Creates rules that assume that seats and time zones have never changed when they add up old reservations. */
    public LibraryRules(Policy policy, Function<ReservationId, Optional<Reservation>> pastReservations) {
        this(policy, pastReservations, subject -> List.of());
    }

    /**
     * Creates rules that can also look up the history.
     *
     * @param pastReservations finds reservations that are no longer in memory, so that a late check-in gets a precise
     *     refusal. It must find exactly the reservations that earlier log entries evicted, so that all nodes reach the
     *     same decision
     * @param availabilityChanges must likewise find exactly the changes of earlier log entries
     */
    public LibraryRules(
            Policy policy,
            Function<ReservationId, Optional<Reservation>> pastReservations,
            AvailabilityChange.Source availabilityChanges) {
        this.catalogueRules = new CatalogueRules(policy);
        this.waitlistRules = new WaitlistRules(policy);
        var deadlines = new DeadlineExtensions(policy);
        var dueDeadlines = new DueDeadlines(policy, deadlines);
        this.tickRules = new TickRules(policy, deadlines, dueDeadlines);
        this.reservationRules = new ReservationRules(policy, pastReservations, dueDeadlines);
        this.anySeatRules = new AnySeatRules(reservationRules, waitlistRules);
        this.attendanceRules = new AttendanceRules(reservationRules);
        this.changeRules = new ReservationChangeRules(reservationRules);
        this.changeListRules = new ChangeListRules(reservationRules, changeRules, this::decide);
        this.undoRules = new UndoRules(policy, reservationRules);
        this.seatChangeRules = new SeatChangeRules(policy);
        this.seatProblemRules = new SeatProblemRules(reservationRules, changeRules, seatChangeRules);
        this.retentionRules = new RetentionRules(policy, pastReservations, availabilityChanges);
        this.historyRules = new HistoryRules(policy, pastReservations, retentionRules);
        this.importRules = new ImportRules(policy);
        this.reservationImport = new ReservationImport(policy, pastReservations);
        this.erasureRules = new ErasureRules(policy);
        this.accountLinkRules = new AccountLinkRules(policy);
        this.staffRights = new StaffRights(pastReservations);
        this.presenceRules = new PresenceRules(new ArrivalRules(policy, reservationRules, deadlines));
        this.partyRules = new PartyRules(reservationRules, dueDeadlines, deadlines);
        this.loanRules = new LoanRules(policy);
        this.allocationRules = new AllocationRules(policy);
    }

    /**
     * Decides a command without changing the state; {@link #apply} applies the decision.
     *
     * @param now the time of the log entry, which decreases only through {@code LibraryEvent.TimeSetBack}
     */
    public Decision decide(LibraryState state, Actor actor, Instant now, LibraryCommand command) {
        return decide(state, actor, now, command, true);
    }

    /** Decides a user's command as if they had accepted the terms of use. For suggestions only. */
    public Decision decideAssumingTerms(LibraryState state, Actor actor, Instant now, LibraryCommand command) {
        return decide(state, actor, now, command, false);
    }

    private Decision decide(LibraryState state, Actor actor, Instant now, LibraryCommand command, boolean checksTerms) {
        var context = new RuleContext(state, withRights(state, actor, now, command), now);
        boolean lacksPermission =
                command instanceof LibraryCommand.StaffOnly && !context.actor().isStaff()
                        || command instanceof LibraryCommand.StaffOrOperatorOnly
                                && !context.actor().mayOperate();
        if (lacksPermission) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        Optional<Outcome.Rejected> termsRefusal =
                checksTerms ? Eligibility.checkTermsAccepted(context, command) : Optional.empty();
        Decision decision = termsRefusal
                .map(Decision::of)
                .orElseGet(() -> decide(contextForReservation(context, command), command));
        decision = SeatProblemRules.withReportsEnded(context, command, decision);
        if (!(command instanceof ChangeReservations)) { // a list counts after each change, so that the next sees it
            decision = QuotaChargeRules.withCharges(context, PeriodQuotaRules.withUsageCounted(context, decision));
        }
        return DrawEntryRules.withDrawEntryUpdates(context, decision);
    }

    /** Returns what the holder of a reservation must do next; {@link NextStep#seenBy} gives a guest's step. */
    public static NextStep nextStep(LibraryState state, Reservation reservation) {
        return NextSteps.of(state, reservation);
    }

    /**
     * Applies a command's decision, and then makes waitlist offers and processes draw entries. Each of these steps sees
     * the state produced by the previous one.
     *
     * @param actor the result of {@link #withRights}
     * @param eventSink applies an event to the state
     * @return the outcome, with all events that were applied
     */
    public Decision apply(
            LibraryState state,
            Actor actor,
            Instant now,
            LibraryCommand command,
            Decision decision,
            Consumer<LibraryEvent> eventSink) {
        return command instanceof DrawCommand.ServeDraw(long seed) && decision.outcome() instanceof Outcome.Done
                ? new DailyDraw(
                                new RuleContext(state, Actor.SYSTEM, now),
                                anySeatRules,
                                (next, sink) -> DecisionApplier.apply(state, actor, now, next, sink),
                                eventSink)
                        .processBatch(seed)
                : DecisionApplier.apply(state, actor, now, decision, eventSink);
    }

    private static RuleContext contextForReservation(RuleContext context, LibraryCommand command) {
        return command instanceof LibraryCommand.ReservationScoped scopedCommand
                        && context.state().rules().dependsOnDay()
                ? context.state()
                        .reservation(scopedCommand.reservation())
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

    /** Returns whether a command to reserve an offered seat would give a new reservation or move one. */
    public static OfferResult resultOfAccepting(
            LibraryState state, Actor actor, Instant now, LibraryCommand.Reserve command) {
        Actor withRights = new StaffRights(id -> Optional.empty()).withRights(state, actor, now, command);
        return OfferChecks.whenAccepting(new RuleContext(state, withRights, now), command);
    }

    /**
     * Returns whether and when the given days can be reserved. The supplier may run on any thread.
     *
     * @param scope the area and the group
     */
    public static Supplier<List<BookingDay>> bookingDays(
            LibraryState state, Scope scope, LocalDate first, LocalDate last) {
        return new BookingDays(state, scope, first, last)::list;
    }

    /**
     * Returns the shortest stay for each start in an opening day. The supplier may run on any thread.
     *
     * @param scope the area and the group
     */
    public static Supplier<List<Slot>> shortestStays(LibraryState state, Scope scope, LocalDate day, Instant now) {
        Calendar calendar = state.calendars().at(scope.of(""));
        var stays = new ShortestStays(
                state.policy(), calendar, state.rules().resolve(scope, day).rules());
        return () -> stays.startingIn(
                new Slot(calendar.startOfOpeningDay(day), calendar.startOfOpeningDay(day.plusDays(1))), now);
    }

    /** Returns the booking rules that apply to a user's reservation of a seat with this start. */
    public static BookingRules rulesFor(LibraryState state, Seat seat, UserId user, Instant start) {
        return new RuleContext(state, Actor.SYSTEM, start).rules(seat, user);
    }

    /** Returns how much is left of the user's current quotas of time at a seat. */
    public static List<TimeQuota> timeQuotas(LibraryState state, User user, Seat seat, Instant now) {
        return TimeQuotas.allAt(state, user, seat, now);
    }

    /** Adds what would become of the next few dates of a series, or returns a refusal of the whole request. */
    public SeriesPreview preview(
            LibraryState state,
            Actor actor,
            Instant now,
            LibraryCommand.ReserveSeveral command,
            SeriesPreview.Dates earlier) {
        var context = new RuleContext(state, withRights(state, actor, now, command), now);
        return Eligibility.checkTermsAccepted(context, command)
                .or(() -> ReservationRules.checkUser(context, command.user()))
                .<SeriesPreview>map(SeriesPreview.Refused::new)
                .orElseGet(() -> new SeriesPreviews(reservationRules).withNextDates(context, command, earlier));
    }

    /** Returns what would become of each change of a list. */
    public ChangeListPreview preview(LibraryState state, Actor actor, Instant now, ChangeReservations command) {
        var context = new RuleContext(state, withRights(state, actor, now, command), now);
        return changeListRules.preview(context, command, change -> withRights(context, change));
    }

    /** Staff who lack the rights for a whole list keep them for its other changes. */
    private Actor withRights(RuleContext context, ChangeReservations.Change change) {
        return context.actor().isStaff()
                ? context.actor()
                : withRights(context.state(), context.actor(), context.now(), new ChangeReservations(List.of(change)));
    }

    /** Returns the parts of the slot that lie within opening hours, in order. */
    public static List<Slot> openParts(Calendar hours, Slot slot) {
        return OpeningPeriods.openParts(hours, slot);
    }

    /**
     * Returns the period that a waiting user gets by accepting their offer. Returns empty if there is no offer, or if
     * the user has yet to choose a length.
     */
    public static Optional<Slot> offeredPeriod(LibraryState state, WaitlistEntry entry, Instant now) {
        return OfferChecks.offeredPeriod(entry, resultOfAccepting(state, entry, now));
    }

    /** Returns what a waiting user gets by accepting their offer now. */
    public static OfferResult resultOfAccepting(LibraryState state, WaitlistEntry entry, Instant now) {
        RuleContext context = new RuleContext(state, Actor.SYSTEM, now).asUser(entry.user());
        return OfferChecks.acceptance(context, entry)
                .map(command -> resultOfAccepting(state, context.actor(), now, command))
                .orElseGet(OfferResult.Unusable::new);
    }

    /** Returns empty if offers have no deadline under these rules. */
    public static Optional<Integer> minutesToAnswerOffer(BookingRules rules) {
        return OfferDeadlines.minutesToAnswer(rules);
    }

    /** Returns the areas with a seat that the waitlist entry asks for. */
    public static List<Scope> wantedAreas(LibraryState state, WaitlistEntry entry) {
        return state.seatIndex()
                .firstOfEachArea(SpanOffers.seatNumbers(state, entry))
                .map(Scope::of)
                .toList();
    }

    /** Returns whether closures and rules let the waitlist entry get an offer. */
    public static boolean canBeOffered(LibraryState state, WaitlistEntry entry, Instant now) {
        return UnsatisfiableWaitlistEntries.canBeOffered(new RuleContext(state, Actor.SYSTEM, now), entry);
    }

    private Decision decide(RuleContext context, LibraryCommand command) {
        return switch (command) {
            case LibraryCommand.InitializeCluster found -> catalogueRules.initializeCluster(context, found);
            case LibraryCommand.Register register -> catalogueRules.register(context, register);
            case LibraryCommand.AddSeat addSeat -> catalogueRules.addSeat(context, addSeat);
            case LibraryCommand.Reserve reserve ->
                OfferChecks.whenAccepting(context, reserve) instanceof OfferResult.Move move
                        ? changeRules.acceptOffer(context, reserve, move)
                        : reservationRules.reserve(context, reserve);
            case LibraryCommand.CheckIn checkIn -> reservationRules.checkIn(context, checkIn);
            case LibraryCommand.Cancel cancel -> reservationRules.cancel(context, cancel);
            case LibraryCommand.ChangeEnd change -> changeRules.changeEnd(context, change);
            case LibraryCommand.Move move -> changeRules.move(context, move);
            case LibraryCommand.ReportProblem report -> seatProblemRules.report(context, report);
            case LibraryCommand.EndSeatReport end -> seatProblemRules.endReport(context, end);
            case LibraryCommand.Undo undo -> undoRules.undo(context, undo);
            case LibraryCommand.ReserveSeveral several -> reservationRules.reserveSeveral(context, several);
            case LibraryCommand.ReserveAny any -> anySeatRules.reserve(context, any);
            case LibraryCommand.JoinWaitlist join -> waitlistRules.join(context, join);
            case LibraryCommand.LeaveWaitlist leave -> waitlistRules.leave(context, leave);
            case LibraryCommand.Notify notify -> waitlistRules.notify(context, notify);
            case LibraryCommand.Operation operation -> catalogueRules.recordOperation(operation);
            case LibraryCommand.Tick tick -> tickRules.tick(context);
            case LibraryCommand.SetRetention retention -> historyRules.setRetention(context, retention);
            case LibraryCommand.DropHistory drop -> historyRules.dropExpired(context);
            case LibraryCommand.SitDown sitDown -> attendanceRules.sitDown(context, sitDown);
            case LibraryCommand.StepAway stepAway -> attendanceRules.startBreak(context, stepAway);
            case LibraryCommand.End end -> attendanceRules.checkOut(context, end);
            case LibraryCommand.ChangeSeat change -> seatChangeRules.changeSeat(context, change);
            case LibraryCommand.SetPassword password -> CredentialRules.setPassword(context, password);
            case LibraryCommand.SetBookingRules rules -> BookingRuleChecks.setRules(context, rules);
            case LibraryCommand.EraseUser erase -> erasureRules.erase(context, erase);
            case LibraryCommand.LinkPerson link -> accountLinkRules.link(context, link);

            case LibraryCommand.SignOut signOut -> UserRules.signOut(context, signOut);
            case LibraryCommand.SetCode code -> CredentialRules.issueSignInCode(context, code);
            case LibraryCommand.ImportUsers users -> importRules.importUsers(context, users);
            case LibraryCommand.ImportSeats seats -> importRules.importSeats(context, seats);
            case LibraryCommand.ChangeUser change -> UserChangeRules.change(context, change);
            case LibraryCommand.SetOpeningHours hours -> OpeningHoursRules.setHours(context, hours);
            case LibraryCommand.IfUnchanged guarded ->
                Preconditions.currentRevision(context.state(), guarded.change()).equals(guarded.revision())
                        ? decide(context, guarded.command())
                        : Decision.of(Refusal.SETTINGS_CHANGED.rejected());
            case LibraryCommand.SetTexts set -> CustomTextRules.set(context, set);
            case LibraryCommand.SetPicture set -> PictureRules.set(context, set);
            case LibraryCommand.ChangePlace change -> PlaceRules.change(context, change);
            case LibraryCommand.RenewTimeZone renew -> OpeningHoursRules.updateZoneOffsets(context, renew);
            case LibraryCommand.FeatureCommand feature -> decide(context, feature);
            case LibraryCommand.SetTimeBack setTimeBack -> TimeRules.setBack(context, setTimeBack);
            case LibraryCommand.RaiseLevel raise -> LevelRules.raise(context, raise);
        };
    }

    private Decision decide(RuleContext context, LibraryCommand.FeatureCommand command) {
        return switch (command) {
            case LibraryCommand.MessageSettingsCommand settingsCommand -> UserRules.decide(context, settingsCommand);
            case NameRetentionCommand retentionCommand -> retentionRules.decide(context, retentionCommand);
            case MessagingCommand messages ->
                MessageRules.decide(context, messages)
                        .followedBy(new DeadlineRestarts(context.state(), context.now()).after(messages));
            case PresenceCommand presenceCommand -> presenceRules.decide(context, presenceCommand);
            case PartyCommand party -> partyRules.decide(context, party);
            case ImportReservations importCommand -> reservationImport.decide(context, importCommand);
            case ChangeReservations list ->
                changeListRules.decide(context, list, change -> withRights(context, change));
            case PrivacyCommand privacy -> PrivacyRules.decide(context, privacy);
            case CredentialCommand.IssueKey key -> CredentialRules.issueKey(context, key);
            case CredentialCommand.AdoptKeys adopt -> CredentialRules.adoptKeys(context, adopt);
            case CredentialCommand.NoteKeyUse _ -> Decision.of(new Outcome.Done()); // read by PresenceTracker
            case CredentialCommand.AddSecondFactor add -> SecondFactorRules.add(context, add);
            case CredentialCommand.UseSecondFactor use -> SecondFactorRules.checkCode(context, use);
            case CredentialCommand.RemoveSecondFactor(UserId user) -> SecondFactorRules.remove(context, user);
            case AccountCommand accounts -> AccountExpiryRules.decide(context, accounts);
            case LoanCommand loan -> loanRules.decide(context, loan);
            case AllocationCommand allocation -> allocationRules.decide(context, allocation);
            case OwnFeatureCommand own -> OwnFeatureRules.decide(context, own);
            case DrawCommand.EnterDraw enter -> DrawEntryRules.enter(context, enter);
            case DrawCommand.LeaveDraw leave -> DrawEntryRules.leave(context, leave);
            case DrawCommand.ServeDraw _ -> Decision.of(new Outcome.Done()); // handled in apply()
        };
    }
}
