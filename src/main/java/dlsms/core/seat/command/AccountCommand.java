package dlsms.core.seat.command;

import dlsms.core.seat.value.UserId;
import java.util.List;

/** A command about the end of accounts. */
public sealed interface AccountCommand extends SeatCommand.SinceTwo, SeatCommand.ForStaff {

    /** The most accounts that one command names. */
    int ACCOUNTS_MAX = 200;

    /** Sets after how many months without use the end of an account is announced. With 0, unused accounts stay. */
    record SetUnusedMonths(int months) implements AccountCommand {}

    /** Notes that these accounts were used just now, which takes back their end. Staff keep accounts with it, too. */
    record NoteUse(List<UserId> users) implements AccountCommand {}

    /** Announces that these accounts end in so many days. */
    record EndAccounts(List<UserId> users, int days) implements AccountCommand {}

    /** Does what is due for these accounts: it announces their end, takes it back, or erases and removes them. */
    record ReviewAccounts(List<UserId> users) implements AccountCommand {}
}
