package dlsms.core.model;

import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/**
 * The long-term loan of a locker, carrel or seat to a user.
 *
 * @param user the holder, or {@link LoanRecord#ANONYMOUS_USER} once the retention period for names has passed
 * @param allocation the allocation that granted the place, or 0 if staff lent it directly
 * @param expiryNotified true if the expiry reminder has been sent or is not needed
 * @param lastUse when the holder first scanned the lent seat on the latest day on which they did
 */
public record Loan(
        int number,
        int place,
        UserId user,
        int allocation,
        Term term,
        LoanKey key,
        boolean expiryNotified,
        Optional<Instant> lastUse)
        implements LoanRecord {

    /** Creates a loan whose place has not been used yet. */
    public Loan(int number, int place, UserId user, int allocation, Term term, LoanKey key, boolean expiryNotified) {
        this(number, place, user, allocation, term, key, expiryNotified, Optional.empty());
    }

    /**
     * The duration of a loan.
     *
     * @param slot the same period as {@code days}, as instants
     * @param extensionDays the maximum number of days by which the loan can be extended. It can be extended only once
     * @param ended present if the loan has ended early
     */
    public record Term(RuleTerms.Days days, Slot slot, int extensionDays, boolean extended, Optional<Instant> ended) {

        public boolean canBeExtended() {
            return !extended && extensionDays > 0;
        }

        /** Returns the last day to which the loan can be extended. */
        public LocalDate lastExtensionDay() {
            return days.last().plusDays(extensionDays);
        }

        /** Returns whether this term begins in the future, on a later day than the old one. */
        public boolean startsAfter(Term old, Instant now) {
            return days.first().isAfter(old.days.first()) && slot.start().isAfter(now);
        }

        /** Returns whether this term ends on an earlier day than the old one, or starts after it. */
        public boolean lacksDaysOf(Term old, Instant now) {
            return startsAfter(old, now) || days.last().isBefore(old.days.last());
        }

        public Term withSlot(Slot next) {
            return new Term(days, next, extensionDays, extended, ended);
        }

        public Term endedAt(Instant now) {
            return new Term(days, slot, extensionDays, extended, Optional.of(now));
        }

        public Term extendedTo(LocalDate last, Instant end) {
            return new Term(
                    new RuleTerms.Days(days.first(), last), new Slot(slot.start(), end), extensionDays, true, ended);
        }
    }

    @Override
    public Optional<UserId> owner() {
        return Optional.of(user).filter(userId -> !userId.equals(ANONYMOUS_USER));
    }

    public Instant end() {
        return term.ended().orElse(term.slot().end());
    }

    public boolean isOver(Instant now) {
        return term.ended().isPresent() || !now.isBefore(end());
    }

    /** Returns whether the loan is running, and neither began nor was used in {@link LoanLimits#UNUSED_PERIOD}. */
    public boolean isUnused(Instant now) {
        return !isOver(now) && !now.isBefore(lastUse.orElse(term.slot().start()).plus(LoanLimits.UNUSED_PERIOD));
    }

    /** Returns the period in which the holder has the place, or empty if the loan ended before it began. */
    public Optional<Slot> heldPeriod() {
        return Optional.of(new Slot(term.slot().start(), end()))
                .filter(slot -> slot.length().isPositive());
    }

    /** Returns whether the loan is over but the key has not been returned, or the lock code not changed. */
    public boolean isOverdue(Instant now) {
        return isOver(now) && key.isOut();
    }

    /**
     * Returns whether an expired loan can still be extended. This requires that the holder still has the key, and that
     * the extended loan would end in the future.
     */
    public boolean canBeExtendedLate(Instant now) {
        return isOverdue(now)
                && term.ended().isEmpty()
                && term.canBeExtended()
                && now.isBefore(end().plus(Duration.ofDays(term.extensionDays())));
    }

    /** Returns whether the other loan gives the same user the same place without interruption. */
    public boolean isFollowedBy(Loan next) {
        return next.place == place
                && next.user.equals(user)
                && term.ended().isEmpty()
                && next.term.ended().isEmpty()
                && next.term.slot().start().equals(end());
    }

    /** Returns whether the loan has not ended yet, or its key is still out. */
    public boolean isOpen(Instant now) {
        return !isOver(now) || key.isOut();
    }

    /**
     * Returns whether an import may correct or delete the loan. An import must not undo a draw, an extension, an early
     * end or the return of a key, so the result is false if any of these applies to the loan.
     */
    public boolean canBeReimported() {
        return allocation == 0
                && !term.extended()
                && term.ended().isEmpty()
                && (key.isOut() || key.state() == LoanKey.State.NOT_GIVEN);
    }

    public Loan withPlace(int other) {
        return new Loan(number, other, user, allocation, term, key, expiryNotified, lastUse);
    }

    public Loan with(Term next) {
        return new Loan(number, place, user, allocation, next, key, expiryNotified, lastUse);
    }

    public Loan with(LoanKey next) {
        return new Loan(number, place, user, allocation, term, next, expiryNotified, lastUse);
    }

    public Loan withExpiryNotified(boolean next) {
        return new Loan(number, place, user, allocation, term, key, next, lastUse);
    }

    public Loan withLastUse(Optional<Instant> time) {
        return new Loan(number, place, user, allocation, term, key, expiryNotified, time);
    }

    /** Returns the loan without its holder and their last use. */
    public Loan withoutUser() {
        return new Loan(number, place, ANONYMOUS_USER, allocation, term, key, expiryNotified);
    }
}
