package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Application;
import dlsms.core.seat.Cause;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanKey;
import dlsms.core.seat.LoanLimits;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.RuleTerms;
import dlsms.core.seat.Scope;
import dlsms.core.seat.SeatEvent;
import dlsms.core.seat.command.ImportLoans;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.state.LoanBook;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Rules for loans and their keys. */
final class LoanRules {

    private static final Duration BETWEEN_REMINDERS = Duration.ofDays(1);

    private final Policy policy;

    LoanRules(Policy policy) {
        this.policy = policy;
    }

    Decision decide(RuleContext context, LoanCommand command) {
        var draft = new LoanDraft(context);
        return switch (command) {
            case LoanCommand.AddLoanPlaces add -> LoanPlaceRules.add(context, add);
            case ImportLoans list -> new LoanImport(context, policy).decide(list);
            case LoanCommand.SetOutOfOrder set ->
                at(draft, set, place -> LoanPlaceRules.setOutOfOrder(draft, place, set.outOfOrder(), policy));
            case LoanCommand.RemoveLoanPlace remove -> at(draft, remove, place -> LoanPlaceRules.remove(draft, place));
            case LoanCommand.Lend lend -> at(draft, lend, place -> lend(draft, place, lend));
            case LoanCommand.HandOver key -> of(draft, key, loan -> handOver(draft, loan, key));
            case LoanCommand.TakeBack key ->
                of(
                        draft,
                        key,
                        loan -> loan.key().isOut()
                                ? draft.done(takeBack(draft, loan, key.lost()))
                                : Decision.of(Refusal.NO_KEY_OUT.rejected()));
            case LoanCommand.Remind remind -> of(draft, remind, loan -> remind(draft, loan));
            case LoanCommand.ExtendLoan extend -> of(draft, extend, loan -> extend(draft, loan, extend.last()));
            case LoanCommand.EndLoan end -> of(draft, end, loan -> endEarly(draft, loan, end.atDesk()));
        };
    }

    private static Decision at(LoanDraft draft, LoanCommand.OfPlace command, Function<LoanPlace, Decision> decide) {
        return draft.book()
                .place(command.place())
                .map(decide)
                .orElseGet(() -> Decision.of(Refusal.LOAN_PLACE_UNKNOWN.rejected()));
    }

    private static Decision of(LoanDraft draft, LoanCommand.OfLoan command, Function<Loan, Decision> decide) {
        return draft.book()
                .loan(command.loan())
                .map(loan -> draft.context().actor().mayActFor(loan.user())
                        ? decide.apply(loan)
                        : Decision.of(Refusal.NOT_ALLOWED.rejected()))
                .orElseGet(() -> Decision.of(Refusal.LOAN_UNKNOWN.rejected()));
    }

    private Decision lend(LoanDraft draft, LoanPlace place, LoanCommand.Lend command) {
        if (draft.context()
                .state()
                .user(command.user())
                .filter(user -> !user.isErased())
                .isEmpty()) {
            return Decision.of(Refusal.USER_UNKNOWN.rejected());
        }
        Slot slot = slot(draft.context(), place.branch(), command.days());
        if (!slot.end().isAfter(draft.now())) {
            return Decision.of(Refusal.LOAN_OVER.rejected());
        }
        var term = new Loan.Term(command.days(), slot, command.extensionDays(), false, Optional.empty());
        return draft.refuses(place, slot)
                .or(() -> full(draft))
                .map(Decision::of)
                .orElseGet(() -> draft.done(
                        make(draft, place.number(), command.user(), 0, term), command.cancelReservations(), policy));
    }

    /** Converts a range of days to a slot in the branch's time zone. */
    static Slot slot(RuleContext context, String branch, RuleTerms.Days days) {
        Calendar calendar = calendar(context, branch);
        return new Slot(calendar.begin(days.first()), calendar.begin(days.last().plusDays(1)));
    }

    static Calendar calendar(RuleContext context, String branch) {
        return context.state().calendars().at(new Scope(branch, ""));
    }

    static Optional<Outcome.Rejected> full(LoanDraft draft) {
        return draft.book().loans().size() >= LoanLimits.LOANS_MAX
                ? Optional.of(Refusal.limitReached("loansMax", LoanLimits.LOANS_MAX))
                : Optional.empty();
    }

    /** Adds a loan. A log entry may call this only once. */
    static Loan make(LoanDraft draft, int place, UserId user, int allocation, Loan.Term term) {
        int number = LoanBook.nextNumber(draft.book().loans());
        return draft.add(
                Cause.LOAN_MADE,
                new Loan(number, place, user, allocation, term, LoanKey.NONE, isShort(draft, term.slot())));
    }

    /** Returns whether the loan is so short that its holder needs no reminder of the end. */
    static boolean isShort(LoanDraft draft, Slot slot) {
        return draft.context().rest(slot).length().compareTo(LoanLimits.ENDS_SOON) <= 0;
    }

    private static Decision handOver(LoanDraft draft, Loan loan, LoanCommand.HandOver command) {
        if (loan.isOver(draft.now())) {
            return Decision.of(Refusal.LOAN_OVER.rejected());
        }
        Optional<Loan> holding = draft.book()
                .loansAt(loan.place())
                .filter(each -> each.key().isOut())
                .findFirst();
        boolean hasItAlready = draft.context().has(Behaviour.HANDOVER_OF_KEPT_KEY)
                && holding.filter(old -> old.user().equals(loan.user()) && old.isOver(draft.now()))
                        .isPresent();
        if (holding.isPresent() && !hasItAlready) {
            return Decision.of(Refusal.KEY_STILL_OUT.rejected());
        }
        holding.ifPresent(old -> releaseKey(draft, old));
        settle(draft, loan);
        var key = new LoanKey(LoanKey.State.OUT, command.key(), command.isCode(), draft.now(), List.of());
        return draft.done(draft.change(Cause.KEY_GIVEN, loan, loan.with(key)));
    }

    /** Moves the key of a loan that has ended to the holder's next loan of the place. */
    static void passKeyOn(LoanDraft draft, Loan old) {
        Loan next = draft.loan(draft.book().next(old).orElseThrow().number());
        releaseKey(draft, old);
        settle(draft, next);
        LoanKey key = old.key().withoutReminders().in(LoanKey.State.OUT, draft.now());
        draft.change(Cause.KEY_PASSED_ON, next, next.with(key));
    }

    private static void releaseKey(LoanDraft draft, Loan old) {
        draft.change(Cause.KEY_PASSED_ON, old, old.with(old.key().in(LoanKey.State.RETURNED, draft.now())));
    }

    /**
     * Pins the holder's ticket to its place. After getting a key or an extension, a holder no longer moves to a
     * preferred place.
     */
    private static void settle(LoanDraft draft, Loan loan) {
        var line = new Line(draft, loan.allocation());
        line.of(loan).ifPresent(line::keep);
    }

    private static Loan takeBack(LoanDraft draft, Loan loan, boolean lost) {
        LoanKey key = loan.key().in(lost ? LoanKey.State.LOST : LoanKey.State.RETURNED, draft.now());
        return draft.change(lost ? Cause.KEY_LOST : Cause.KEY_RETURNED, loan, loan.with(key));
    }

    private static Decision remind(LoanDraft draft, Loan loan) {
        if (!loan.key().isToBring()) {
            return Decision.of(Refusal.NO_KEY_OUT.rejected());
        }
        List<Instant> reminded = loan.key().reminded();
        Instant possible = reminded.isEmpty() ? loan.end() : reminded.getLast().plus(BETWEEN_REMINDERS);
        return draft.now().isBefore(possible)
                ? Decision.of(Refusal.NO_REMINDER_DUE.rejected().from(possible))
                : draft.done(reminded(draft, loan));
    }

    static Loan reminded(LoanDraft draft, Loan loan) {
        return draft.change(Cause.KEY_REMINDED, loan, loan.with(loan.key().remindedAt(draft.now())));
    }

    private static Decision extend(LoanDraft draft, Loan loan, Optional<LocalDate> wanted) {
        Loan.Term term = loan.term();
        LocalDate latest = term.latestDay();
        LocalDate last = wanted.orElse(latest);

        boolean isLate = draft.context().state().canExtendLate(loan, draft.now());
        if (loan.isOver(draft.now()) && !isLate) {
            return Decision.of(Refusal.LOAN_OVER.rejected());
        }
        if (!term.canBeExtended()) {
            return Decision.of(Refusal.NO_EXTENSION.rejected());
        }
        Optional<Outcome.Rejected> notNow = refusesExtension(draft, loan);
        if (notNow.isPresent()) {
            return Decision.of(notNow.get());
        }
        if (!last.isAfter(term.days().last()) || last.isAfter(latest)) {
            return Decision.of(Refusal.EXTENSION_TOO_LONG.rejected(term.extensionDays()));
        }
        LoanPlace place = draft.book().place(loan.place()).orElseThrow();
        Instant end = calendar(draft.context(), place.branch()).begin(last.plusDays(1));
        if (isLate && !end.isAfter(draft.now())) {
            return Decision.of(Refusal.LOAN_OVER.rejected());
        }
        return draft.refusesOrReserved(place, new Slot(loan.end(), end))
                .map(Decision::of)
                .orElseGet(() -> {
                    settle(draft, loan);
                    Loan longer = loan.with(term.extendedTo(last, end))
                            .with(isLate ? loan.key().withoutReminders() : loan.key());
                    return draft.done(draft.change(
                            Cause.LOAN_EXTENDED,
                            loan,
                            longer.withToldOfEnd(isShort(draft, longer.term().slot()))));
                });
    }

    /**
     * Returns why the loan can't be extended. Staff can't extend it before its start, because that would keep the
     * holder from moving to a preferred place.
     */
    private static Optional<Outcome.Rejected> refusesExtension(LoanDraft draft, Loan loan) {
        boolean isStaff = draft.context().actor().staff();
        if (!isStaff
                && draft.context()
                        .state()
                        .user(loan.user())
                        .filter(user -> user.standing().blocked())
                        .isPresent()) {
            return Optional.of(Refusal.BLOCKED.rejected());
        }
        Instant possible = isStaff ? loan.term().slot().start() : loan.end().minus(LoanLimits.EXTEND_WITHIN);
        return draft.now().isBefore(possible)
                ? Optional.of(Refusal.EXTENSION_TOO_EARLY
                        .rejected(LoanLimits.EXTEND_WITHIN.toDays())
                        .from(possible))
                : Optional.empty();
    }

    private static Decision endEarly(LoanDraft draft, Loan loan, boolean atDesk) {
        Actor actor = draft.context().actor();
        boolean isOwn = actor.user().equals(loan.user()) && !atDesk;
        if (atDesk && !actor.staff()) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (loan.isOver(draft.now())) {
            return Decision.of(Refusal.LOAN_OVER.rejected());
        }
        if (isOwn && loan.key().isToBring()) {
            return Decision.of(Refusal.KEY_STILL_OUT.rejected());
        }
        if (!isOwn && !atDesk && actor.reason().isBlank()) {
            return Decision.of(Refusal.REASON_NEEDED.rejected());
        }
        Loan ending = atDesk && loan.key().isToBring() ? takeBack(draft, loan, false) : loan;
        Application.Why why = isOwn
                ? Application.Why.GAVE_BACK
                : atDesk ? Application.Why.GAVE_BACK_AT_DESK : Application.Why.REMOVED;
        giveBack(draft, ending, why, isOwn ? "" : actor.reason());
        return draft.done(draft.loan(loan.number()));
    }

    /** Ends a current loan. If it came from an allocation, the next applicant gets the place. */
    static void giveBack(LoanDraft draft, Loan loan, Application.Why why, String reason) {
        if (!loan.isOver(draft.now())) {
            end(draft, loan);
            var line = new Line(draft, loan.allocation());
            line.of(loan).ifPresent(application -> {
                line.leave(application, why, reason);
                line.round();
            });
        }
    }

    /** Ends a loan unless it is over. */
    static void end(LoanDraft draft, Loan loan) {
        if (!loan.isOver(draft.now())) {
            draft.change(Cause.LOAN_ENDED, loan, loan.with(loan.term().endedAt(draft.now())));
        }
    }

    /**
     * Ends the loans and applications of an erased user. The tickets stay in the public lists, so draws remain
     * verifiable.
     */
    static List<SeatEvent> erased(RuleContext context, UserId user) {
        var draft = new LoanDraft(context);
        draft.book()
                .applicationsOf(user)
                .filter(each -> !each.hasLeft()
                        && context.now()
                                .isBefore(draft.allocation(each.allocation()).end()))
                .forEach(application -> {
                    var line = new Line(draft, application.allocation());
                    line.leave(application, Application.Why.ERASED, "");
                    line.round();
                });
        draft.book().loansOf(user).forEach(loan -> end(draft, draft.loan(loan.number())));
        return draft.events();
    }
}
