package dlsms.core.seat.command;

import dlsms.core.seat.value.UserId;
import java.util.List;

/** A command about the expiry of accounts. */
public sealed interface AccountCommand extends SeatCommand.SinceTwo, SeatCommand.ForStaff {

    /** The maximum number of accounts in one command. */
    int ACCOUNTS_MAX = 200;

    /** Sets after how many months without use the end of an account is announced. 0 means unused accounts are kept. */
    record SetUnusedMonths(int months) implements AccountCommand {}

    /**
     * Records a use of these accounts, which cancels an announced end. Staff also use this command to keep accounts.
     */
    record NoteUse(List<UserId> users) implements AccountCommand {}

    /** Announces that these accounts will end after the given number of days. */
    record EndAccounts(List<UserId> users, int days) implements AccountCommand {}

    /** Takes the due step for each account: announces or cancels its end, or erases and removes it. */
    record ReviewAccounts(List<UserId> users) implements AccountCommand {}
}
