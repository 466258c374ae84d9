package dlsms.sim;

/** Thrown when an invariant is violated. */
final class InvariantViolation extends AssertionError {
    private static final long serialVersionUID = 1;

    private final Invariant invariant;

    InvariantViolation(Invariant invariant, String how) {
        super(invariant + ": " + how);
        this.invariant = invariant;
    }

    Invariant invariant() {
        return invariant;
    }
}
