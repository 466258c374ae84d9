package dlsms.service;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import java.io.Serial;

/** Ends a use case with a {@link Failure}. Failures are expected, so it has no stack trace. */
public final class FailureException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final transient Failure failure;

    public FailureException(Failure failure) {
        super(null, null, false, false);
        this.failure = failure;
    }

    public FailureException(Outcome.Rejected rejected) {
        this(new Failure.Rejected(rejected));
    }

    public FailureException(Refusal refusal) {
        this(refusal.rejected());
    }

    public Failure failure() {
        return failure;
    }

    public boolean is(Refusal refusal) {
        return failure instanceof Failure.Rejected(Outcome.Rejected why) && why.refusal() == refusal;
    }

    /** Returns whether the cluster gave no answer, as opposed to refusing the call. */
    public boolean isUnanswered() {
        return failure instanceof Failure.Unavailable || failure instanceof Failure.NoMajority;
    }

    @Override
    public String getMessage() {
        return failure.toString();
    }
}
