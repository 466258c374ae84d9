package dlsms.core.seat;

import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/**
 * A place belongs to somebody for months.
 *
 * @param user is {@link LoanRecord#NOBODY} once the name is too old
 * @param allocation has given the place; it is 0 if staff have lent it directly
 * @param toldOfEnd is true if the holder needs no notice that the end is near, or has had it
 */
public record Loan(int number, int place, UserId user, int allocation, Term term, LoanKey key, boolean toldOfEnd)
        implements LoanRecord {

    /**
     * The time of a loan.
     *
     * @param slot has the same days as moments
     * @param extensionDays is the most that the one extension may add
     * @param ended is present if the loan has ended early
     */
    public record Term(RuleTerms.Days days, Slot slot, int extensionDays, boolean extended, Optional<Instant> ended) {

        public boolean canBeExtended() {
            return !extended && extensionDays > 0;
        }

        /** Returns the last day after the longest extension. */
        public LocalDate latestDay() {
            return days.last().plusDays(extensionDays);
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
        return Optional.of(user).filter(known -> !known.equals(NOBODY));
    }

    public Instant end() {
        return term.ended().orElse(term.slot().end());
    }

    public boolean isOver(Instant now) {
        return term.ended().isPresent() || !now.isBefore(end());
    }

    /** Returns when the place is the holder's. It is absent if the loan ended before it began. */
    public Optional<Slot> held() {
        return Optional.of(new Slot(term.slot().start(), end()))
                .filter(slot -> slot.length().isPositive());
    }

    /** Whether the loan is over, and the key must still come back or the code be changed. */
    public boolean isOverdue(Instant now) {
        return isOver(now) && key.isOut();
    }

    /** Whether the loan lasts, or its key is still out. */
    public boolean isOpen(Instant now) {
        return !isOver(now) || key.isOut();
    }

    public Loan at(int other) {
        return new Loan(number, other, user, allocation, term, key, toldOfEnd);
    }

    public Loan with(Term next) {
        return new Loan(number, place, user, allocation, next, key, toldOfEnd);
    }

    public Loan with(LoanKey next) {
        return new Loan(number, place, user, allocation, term, next, toldOfEnd);
    }

    public Loan withToldOfEnd(boolean next) {
        return new Loan(number, place, user, allocation, term, key, next);
    }

    public Loan withoutUser() {
        return new Loan(number, place, NOBODY, allocation, term, key, toldOfEnd);
    }
}
