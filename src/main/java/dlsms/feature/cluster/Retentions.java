package dlsms.feature.cluster;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.Retention;
import dlsms.core.seat.state.SeatState;
import dlsms.service.Call;
import dlsms.service.Failure;
import dlsms.service.Gateway;
import dlsms.service.Inputs;
import dlsms.service.Result;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads and sets how long the cluster keeps history and names. Thread-safe. */
public final class Retentions {

    /** The longest finite retention period that can be set. */
    public static final int DAYS_MAX = 36_500;

    private final Gateway gateway;

    public Retentions(Gateway gateway) {
        this.gateway = gateway;
    }

    /** Returns the retention period in days, or 0 if history is kept for ever. */
    public CompletableFuture<Result<Integer>> get(Call call) {
        return gateway.read(call, state -> state.retention().days());
    }

    /** @param days 1 to {@link #DAYS_MAX}, or 0 to keep history for ever */
    public CompletableFuture<Result<Integer>> set(Call call, int days) {
        return Inputs.check(days("days", days))
                .then(valid -> gateway.propose(
                        call,
                        new SeatCommand.SetRetention(days),
                        Outcome.RetentionSet.class,
                        Outcome.RetentionSet::days));
    }

    /** Returns the retention periods of both history and names. */
    public CompletableFuture<Result<Retention>> all(Call call) {
        return gateway.read(call, SeatState::retention);
    }

    /**
     * Sets how long names are kept ({@code keep_names_days}).
     *
     * @param days 1 to {@link #DAYS_MAX}, or 0 to keep them for ever
     */
    public CompletableFuture<Result<Integer>> keepNames(Call call, int days) {
        return Inputs.check(days("keep_names_days", days))
                .then(valid -> gateway.propose(
                        call,
                        new NamesCommand.KeepNames(days),
                        Outcome.RetentionSet.class,
                        Outcome.RetentionSet::days));
    }

    private static Optional<Failure> days(String field, int days) {
        return days >= 0 && days <= DAYS_MAX
                ? Optional.empty()
                : Optional.of(
                        Failure.Invalid.of(Failure.Flaw.BAD_VALUE, field, field + " is 1 to " + DAYS_MAX + ", or 0"));
    }
}
