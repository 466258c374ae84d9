package dlsms.core.model.state;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Allocation;
import dlsms.core.model.Application.Status;
import dlsms.core.model.DrawProgress;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanLimits;
import dlsms.core.model.NameRetention;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A scheduled step for a loan or an allocation. A {@code LibraryCommand.Tick} performs it when it is due. */
public record LoanTask(Instant due, Kind kind, int number) implements Comparable<LoanTask> {

    private static final Comparator<LoanTask> ORDER =
            Comparator.comparing(LoanTask::due).thenComparing(LoanTask::kind).thenComparingInt(LoanTask::number);

    private static final Duration FIRST_REMINDER_DELAY = Duration.ofDays(1);
    private static final Duration REMINDER_INTERVAL = Duration.ofDays(7);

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

        public boolean isForLoan() {
            return compareTo(DELETE_LOAN) <= 0;
        }
    }

    /**
     * Returns the next step for a loan. Returns empty if the loan is waiting only for the return of its key, and no
     * more reminders will be sent.
     *
     * @param keepsKey true if the holder keeps the key for their next loan
     * @param calendar the opening hours; a reminder is postponed until the branch is open
     */
    static Optional<LoanTask> of(Loan loan, NameRetention nameRetention, boolean keepsKey, Calendar calendar) {
        if (keepsKey && loan.key().isOut()) {
            return Optional.of(new LoanTask(loan.end(), Kind.PASS_KEY_ON, loan.number()));
        }
        if (!loan.expiryNotified() && loan.term().ended().isEmpty()) {
            return Optional.of(
                    new LoanTask(loan.end().minus(LoanLimits.EXPIRY_NOTICE_PERIOD), Kind.TELL_END, loan.number()));
        }
        LoanKey key = loan.key();
        if (key.isOut()) {
            if (!key.mustBeReturned() || key.reminders().size() >= LoanLimits.KEY_REMINDERS_MAX) {
                return Optional.empty();
            }
            Instant due = key.reminders().isEmpty()
                    ? loan.end().plus(FIRST_REMINDER_DELAY)
                    : key.reminders().getLast().plus(REMINDER_INTERVAL);
            return Optional.of(new LoanTask(
                    calendar.findOpenPeriodStart(Duration.ofMinutes(1), due).orElse(due), Kind.REMIND, loan.number()));
        }
        Instant settledAt = Collections.max(List.of(loan.end(), key.since()));
        Optional<Instant> anonymizeAt =
                loan.owner().isPresent() ? anonymizationTime(settledAt, nameRetention) : Optional.empty();
        return Optional.of(anonymizeAt
                .map(due -> new LoanTask(due, Kind.FORGET_HOLDER, loan.number()))
                .orElseGet(() -> new LoanTask(settledAt.plus(LoanLimits.RETENTION), Kind.DELETE_LOAN, loan.number())));
    }

    /** Returns the next step for an allocation. */
    static LoanTask of(Allocation allocation, Applications applications, NameRetention nameRetention) {
        int number = allocation.number();
        return nextWorkflowTask(allocation, applications)
                .or(() -> anonymizationTask(allocation, applications, nameRetention))
                .orElseGet(() -> new LoanTask(allocation.end().plus(LoanLimits.RETENTION), Kind.ARCHIVE, number));
    }

    private static Optional<LoanTask> nextWorkflowTask(Allocation allocation, Applications applications) {
        int number = allocation.number();
        DrawProgress draw = allocation.draw();
        if (allocation.cancelled().isPresent()) {
            return applications.count(Status.ACCEPTED, Status.LEFT) < applications.size()
                    ? Optional.of(new LoanTask(allocation.cancelled().get().time(), Kind.TELL_CANCELLED, number))
                    : Optional.empty();
        }
        if (draw.freeze().isEmpty()) {
            return Optional.of(new LoanTask(allocation.terms().applyUntil(), Kind.FREEZE, number));
        }
        if (draw.drawn().isEmpty()) {
            return applications.count(Status.APPLIED) > 0
                    ? Optional.of(new LoanTask(draw.freeze().get().time(), Kind.TELL_LIST, number))
                    : Optional.empty();
        }
        if (applications.count(Status.APPLIED, Status.LISTED) > 0) {
            return Optional.of(new LoanTask(draw.drawn().get().time(), Kind.TELL_WAITING, number));
        }
        return applications
                .withStatus(Status.OFFERED)
                .map(offered -> offered.award().answerBy().orElseThrow())
                .min(Instant::compareTo)
                .map(due -> new LoanTask(due, Kind.END_OFFERS, number));
    }

    private static Optional<LoanTask> anonymizationTask(
            Allocation allocation, Applications applications, NameRetention nameRetention) {
        Optional<Instant> due = anonymizationTime(allocation.end(), nameRetention);
        return due.isPresent() && applications.nonAnonymized().findAny().isPresent()
                ? Optional.of(new LoanTask(due.get(), Kind.FORGET_APPLICANTS, allocation.number()))
                : Optional.empty();
    }

    /** Returns when the record must be anonymized, or empty if it is deleted before then. */
    private static Optional<Instant> anonymizationTime(Instant end, NameRetention nameRetention) {
        return nameRetention.days() == 0 || nameRetention.days() >= LoanLimits.RETENTION.toDays()
                ? Optional.empty()
                : Optional.of(end.plus(Duration.ofDays(nameRetention.days())));
    }

    @Override
    public int compareTo(LoanTask other) {
        return ORDER.compare(this, other);
    }
}
