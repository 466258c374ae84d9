package dlsms.feature.account;

import dlsms.core.model.User;
import dlsms.core.model.command.AccountCommand;
import dlsms.core.model.state.AccountReview;
import dlsms.core.model.state.Capacity;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.UnusedAccountExpiry;
import dlsms.core.model.value.UserId;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Lets staff view, schedule and cancel account expiry. Thread-safe. */
public final class AccountEnds {

    /** The maximum number of accounts in one request or response. */
    public static final int ACCOUNTS_MAX = 20_000;

    private static final int DAYS_MAX = 365;

    private final Gateway gateway;

    public AccountEnds(Gateway gateway) {
        this.gateway = gateway;
    }

    /**
     * @param unusedMonths the number of months after which an unused account expires; 0 if unused accounts are kept
     * @param expiringCount the number of accounts that are scheduled to expire
     */
    public record Overview(int unusedMonths, int expiringCount, Capacity capacity) {}

    public Overview overview(Call call) {
        return gateway.read(call, this::overview);
    }

    private Overview overview(LibraryState state) {
        return new Overview(
                UnusedAccountExpiry.of(state).map(UnusedAccountExpiry::months).orElse(0),
                state.accounts().expiringCount(),
                Capacity.of(state, gateway.machine().policy(), gateway.now()));
    }

    public Overview setUnusedMonths(Call call, Optional<Integer> months) {
        boolean isValid = months.filter(each ->
                        each == 0 || each >= UnusedAccountExpiry.MONTHS_MIN && each <= UnusedAccountExpiry.MONTHS_MAX)
                .isPresent();
        String range = UnusedAccountExpiry.MONTHS_MIN + " to " + UnusedAccountExpiry.MONTHS_MAX + ", or 0";
        Inputs.check(Inputs.require(isValid, "unused_months", "unused_months is " + range));
        gateway.propose(call, new AccountCommand.SetUnusedMonths(months.orElseThrow()));
        return overview(call.withLocalRead());
    }

    /** Returns the accounts that are scheduled to expire, earliest first. */
    public List<User> listExpiring(Call call) {
        Collection<User> users = gateway.read(call, state -> state.users());
        return Blocking.compute(() -> users.stream()
                .filter(user -> user.lifecycle().expiresAt().isPresent())
                .sorted(Comparator.comparing(
                        user -> user.lifecycle().expiresAt().orElseThrow()))
                .toList());
    }

    /**
     * Schedules accounts to expire.
     *
     * @param days the number of days until the accounts expire; 0 for the default
     */
    public Overview scheduleExpiry(Call call, List<UserId> users, int days) {
        int daysLeft = days == 0 ? (int) AccountReview.NOTICE_PERIOD.toDays() : days;
        Inputs.check(validateUserIds(users), Inputs.between("days", daysLeft, 1, DAYS_MAX));
        Optional<Failure> problem = gateway.read(call, state -> checkCanExpire(state, users));
        Inputs.check(problem);
        return writeInBatches(call, users, batch -> new AccountCommand.EndAccounts(batch, daysLeft));
    }

    private static Optional<Failure> checkCanExpire(LibraryState state, List<UserId> users) {
        return users.stream()
                .filter(id -> state.user(id).filter(User::canExpire).isEmpty())
                .findFirst()
                .map(id -> Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE,
                        "user_ids",
                        "account " + id + " can't end: it is unknown, erased, or belongs to staff or a device"));
    }

    public Overview cancelExpiry(Call call, List<UserId> users) {
        Inputs.check(validateUserIds(users));
        return writeInBatches(call, users, AccountCommand.NoteUse::new);
    }

    /**
     * Proposes one command for each batch of accounts, one batch at a time. The commands are idempotent, so they need
     * no request id.
     */
    private Overview writeInBatches(Call call, List<UserId> users, Function<List<UserId>, AccountCommand> command) {
        for (int start = 0; start < users.size(); start += AccountCommand.ACCOUNTS_MAX) {
            List<UserId> batch = users.subList(start, Math.min(users.size(), start + AccountCommand.ACCOUNTS_MAX));
            gateway.propose(call.withRequestId(""), command.apply(batch));
        }
        return overview(call.withLocalRead());
    }

    private static Optional<Failure> validateUserIds(List<UserId> users) {
        return Inputs.require(
                !users.isEmpty() && users.size() <= ACCOUNTS_MAX,
                "user_ids",
                "user_ids names 1 to " + ACCOUNTS_MAX + " accounts");
    }
}
