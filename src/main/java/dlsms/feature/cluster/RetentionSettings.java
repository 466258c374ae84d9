package dlsms.feature.cluster;

import dlsms.core.model.Outcome;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.Retention;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import java.util.Optional;

/** Reads and sets how long the cluster keeps history and names. Thread-safe. */
public final class RetentionSettings {

    /** The longest finite retention period that can be set. */
    public static final int DAYS_MAX = 36_500;

    private final Gateway gateway;

    public RetentionSettings(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Returns the retention period in days, or 0 if history is kept for ever. */
    public int historyDays(Call call) {
        return gateway.read(call, state -> state.retention().days());
    }

    /** @param days 1 to {@link #DAYS_MAX}, or 0 to keep history for ever */
    public int setHistoryDays(Call call, int days) {
        Inputs.check(validateDays("days", days));
        return gateway.propose(call, new LibraryCommand.SetRetention(days), Outcome.RetentionSet.class)
                .days();
    }

    /** Returns the retention periods of both history and names. */
    public Retention getAll(Call call) {
        return gateway.read(call, LibraryState::retention);
    }

    /**
     * Sets how long names are kept ({@code keep_names_days}).
     *
     * @param days 1 to {@link #DAYS_MAX}, or 0 to keep them for ever
     */
    public int setNameRetentionDays(Call call, int days) {
        Inputs.check(validateDays("keep_names_days", days));
        return gateway.propose(call, new NameRetentionCommand.KeepNames(days), Outcome.RetentionSet.class)
                .days();
    }

    private static Optional<Failure> validateDays(String field, int days) {
        return days >= 0 && days <= DAYS_MAX
                ? Optional.empty()
                : Optional.of(Failure.Invalid.of(
                        Failure.InvalidReason.BAD_VALUE, field, field + " is 1 to " + DAYS_MAX + ", or 0"));
    }
}
