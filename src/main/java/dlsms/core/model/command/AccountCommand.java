package dlsms.core.model.command;

import dlsms.core.model.value.UserId;
import java.util.List;

/** A command about the expiry of accounts. */
public sealed interface AccountCommand extends LibraryCommand.FeatureCommand, LibraryCommand.StaffOnly {

    /** The maximum number of accounts in one command. */
    int ACCOUNTS_MAX = 200;

    /** Sets the months of inactivity after which an account's expiry is announced. 0 means unused accounts are kept. */
    record SetUnusedMonths(int months) implements AccountCommand {}

    /**
     * Marks these accounts as used, cancelling any announced expiry. Staff also use this command to keep accounts from
     * expiring.
     */
    record NoteUse(List<UserId> users) implements AccountCommand {}

    /** Announces that these accounts will expire after the given number of days. */
    record EndAccounts(List<UserId> users, int days) implements AccountCommand {}

    /**
     * Takes the next step that is due in each account's expiry. That step is to announce the expiry, to cancel the
     * expiry, or to erase and remove the account.
     */
    record ReviewAccounts(List<UserId> users) implements AccountCommand {}
}
