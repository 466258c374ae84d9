package dlsms.core.model.command;

import dlsms.core.hours.Calendar;
import dlsms.core.model.Loan;
import dlsms.core.model.LoanKey;
import dlsms.core.model.LoanPlace;
import dlsms.core.model.RuleTerms;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.UserId;
import java.util.List;
import java.util.Optional;

/** Adds or corrects loan places and their loans. It applies all items or none. */
public record ImportLoans(List<Item> items) implements LoanCommand, LibraryCommand.StaffOnly {

    public ImportLoans {
        items = List.copyOf(items);
    }

    @Override
    public Level requiredLevel() {
        return items.stream().flatMap(item -> item.loans().stream()).anyMatch(Row::notifiesHolder)
                ? Behaviour.IMPORTED_LOAN_NOTICES.level()
                : LoanCommand.super.requiredLevel();
    }

    /**
     * The changes to one loan place.
     *
     * @param place the place; a new place has the number 0
     * @param removed the numbers of the loans to delete
     */
    public record Item(LoanPlace place, List<Row> loans, List<Integer> removed) {

        public Item {
            loans = List.copyOf(loans);
            removed = List.copyOf(removed);
        }
    }

    /**
     * The values of a loan.
     *
     * @param loan the number of the loan to correct, or 0 for a new one
     * @param key present if the holder has the key or the lock code
     * @param notifiesHolder whether the holder gets the same notice as for a loan made at the desk
     */
    public record Row(
            int loan, UserId user, RuleTerms.Days days, int extensionDays, Optional<Key> key, boolean notifiesHolder) {

        public Row(int loan, UserId user, RuleTerms.Days days, int extensionDays, Optional<Key> key) {
            this(loan, user, days, extensionDays, key, false);
        }

        public Loan.Term toTerm(Calendar calendar) {
            return new Loan.Term(days, days.toSlot(calendar), extensionDays, false, Optional.empty());
        }

        public Row withNotice() {
            return new Row(loan, user, days, extensionDays, key, true);
        }
    }

    /** @param name the number on the key; may be empty */
    public record Key(String name, boolean isCode) {

        /** Returns the key if the holder currently has it. */
        public static Optional<Key> of(LoanKey key) {
            return key.isOut() ? Optional.of(new Key(key.name(), key.isCode())) : Optional.empty();
        }
    }
}
