package dlsms.core.seat.state;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.Allocation;
import dlsms.core.seat.Application.Status;
import dlsms.core.seat.DrawProgress;
import dlsms.core.seat.KeptNames;
import dlsms.core.seat.Loan;
import dlsms.core.seat.LoanKey;
import dlsms.core.seat.LoanLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A scheduled step for a loan or an allocation. A {@code SeatCommand.Tick} performs it when it is due. */
public record LoanChore(Instant due, Kind kind, int number) implements Comparable<LoanChore> {

    private static final Comparator<LoanChore> ORDER =
            Comparator.comparing(LoanChore::due).thenComparing(LoanChore::kind).thenComparingInt(LoanChore::number);

    private static final Duration FIRST_REMINDER = Duration.ofDays(1);
    private static final Duration NEXT_REMINDER = Duration.ofDays(7);

    /** The kind of step. The first five apply to a loan, the others to an allocation. */
    public enum Kind {
        TELL_END,
        PASS_KEY_ON,
        REMIND,
        FORGET_HOLDER,
        DELETE_LOAN,
        FREEZE,
        TELL_LIST,
        TELL_WAITING,
        TELL_CANCELLED,
        END_OFFERS,
        FORGET_APPLICANTS,
        ARCHIVE;

        public boolean isOfLoan() {
            return compareTo(DELETE_LOAN) <= 0;
        }
    }

    /**
     * Returns the next step for a loan, or empty if its key is still out and no more reminders are due.
     *
     * @param keepsKey true if the holder's next loan takes over the key
     * @param calendar postpones reminders until the key can be returned
     */
    static Optional<LoanChore> of(Loan loan, KeptNames names, boolean keepsKey, Calendar calendar) {
        if (keepsKey && loan.key().isOut()) {
            return Optional.of(new LoanChore(loan.end(), Kind.PASS_KEY_ON, loan.number()));
        }
        if (!loan.toldOfEnd() && loan.term().ended().isEmpty()) {
            return Optional.of(new LoanChore(loan.end().minus(LoanLimits.ENDS_SOON), Kind.TELL_END, loan.number()));
        }
        LoanKey key = loan.key();
        if (key.isOut()) {
            if (!key.isToBring() || key.reminded().size() >= LoanLimits.KEY_REMINDERS_MAX) {
                return Optional.empty();
            }
            Instant due = key.reminded().isEmpty()
                    ? loan.end().plus(FIRST_REMINDER)
                    : key.reminded().getLast().plus(NEXT_REMINDER);
            return Optional.of(new LoanChore(
                    calendar.openFor(Duration.ofMinutes(1), due).orElse(due), Kind.REMIND, loan.number()));
        }
        Instant settled = Collections.max(List.of(loan.end(), key.since()));
        Optional<Instant> anonymizeAt = loan.owner().isPresent() ? anonymizeAt(settled, names) : Optional.empty();
        return Optional.of(anonymizeAt
                .map(due -> new LoanChore(due, Kind.FORGET_HOLDER, loan.number()))
                .orElseGet(() -> new LoanChore(settled.plus(LoanLimits.KEPT), Kind.DELETE_LOAN, loan.number())));
    }

    /** Returns the next step for an allocation. */
    static LoanChore of(Allocation allocation, Applications applications, KeptNames names) {
        int number = allocation.number();
        return beforeEnd(allocation, applications)
                .or(() -> forgetApplicants(allocation, applications, names))
                .orElseGet(() -> new LoanChore(allocation.end().plus(LoanLimits.KEPT), Kind.ARCHIVE, number));
    }

    private static Optional<LoanChore> beforeEnd(Allocation allocation, Applications applications) {
        int number = allocation.number();
        DrawProgress draw = allocation.draw();
        if (allocation.cancelled().isPresent()) {
            return applications.count(Status.ACCEPTED, Status.LEFT) < applications.size()
                    ? Optional.of(new LoanChore(allocation.cancelled().get().time(), Kind.TELL_CANCELLED, number))
                    : Optional.empty();
        }
        if (draw.freeze().isEmpty()) {
            return Optional.of(new LoanChore(allocation.terms().applyUntil(), Kind.FREEZE, number));
        }
        if (draw.drawn().isEmpty()) {
            return applications.count(Status.APPLIED) > 0
                    ? Optional.of(new LoanChore(draw.freeze().get().time(), Kind.TELL_LIST, number))
                    : Optional.empty();
        }
        if (applications.count(Status.APPLIED, Status.LISTED) > 0) {
            return Optional.of(new LoanChore(draw.drawn().get().time(), Kind.TELL_WAITING, number));
        }
        return applications
                .in(Status.OFFERED)
                .map(offered -> offered.award().answerBy().orElseThrow())
                .min(Instant::compareTo)
                .map(due -> new LoanChore(due, Kind.END_OFFERS, number));
    }

    private static Optional<LoanChore> forgetApplicants(
            Allocation allocation, Applications applications, KeptNames names) {
        Optional<Instant> due = anonymizeAt(allocation.end(), names);
        return due.isPresent() && applications.named().findAny().isPresent()
                ? Optional.of(new LoanChore(due.get(), Kind.FORGET_APPLICANTS, allocation.number()))
                : Optional.empty();
    }

    /** Returns when the record must be anonymized, or empty if it is deleted before then. */
    private static Optional<Instant> anonymizeAt(Instant end, KeptNames names) {
        return names.days() == 0 || names.days() >= LoanLimits.KEPT.toDays()
                ? Optional.empty()
                : Optional.of(end.plus(Duration.ofDays(names.days())));
    }

    @Override
    public int compareTo(LoanChore other) {
        return ORDER.compare(this, other);
    }
}
