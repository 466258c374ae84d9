package dlsms.core.codec;

import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.value.UserId;
import dlsms.wire.command.Command;
import dlsms.wire.command.EndAccounts;
import dlsms.wire.command.NoteUse;
import dlsms.wire.command.ReviewAccounts;
import java.util.List;

/** Encodes and describes the commands for account expiry. */
final class AccountExpiryCodec {

    private AccountExpiryCodec() {}

    static void put(Command.Builder target, AccountCommand command) {
        switch (command) {
            case AccountCommand.SetUnusedMonths(int months) -> target.setSetUnusedMonths(months);
            case AccountCommand.NoteUse(List<UserId> users) ->
                target.setNoteUse(NoteUse.newBuilder().addAllUserIds(encodeUsers(users)));
            case AccountCommand.EndAccounts(List<UserId> users, int days) ->
                target.setEndAccounts(EndAccounts.newBuilder()
                        .addAllUserIds(encodeUsers(users))
                        .setDays(days));
            case AccountCommand.ReviewAccounts(List<UserId> users) ->
                target.setReviewAccounts(ReviewAccounts.newBuilder().addAllUserIds(encodeUsers(users)));
        }
    }

    private static List<Integer> encodeUsers(List<UserId> users) {
        return users.stream().map(UserId::value).toList();
    }

    static List<UserId> decodeUsers(List<Integer> ids) {
        return ids.stream().map(UserId::new).toList();
    }

    static String describe(AccountCommand command) {
        return switch (command) {
            case AccountCommand.SetUnusedMonths(int months) ->
                months == 0 ? "keep unused accounts" : "end accounts that are unused for " + months + " months";
            case AccountCommand.NoteUse(List<UserId> users) -> "note the use of " + users.size() + " accounts";
            case AccountCommand.EndAccounts(List<UserId> users, int days) ->
                "end " + users.size() + " accounts in " + days + " days";
            case AccountCommand.ReviewAccounts(List<UserId> users) -> "review " + users.size() + " accounts";
        };
    }
}
