package dlsms.feature.cluster;

/** Thrown when this node's state differs from the majority's. The node must stop and be rebuilt. */
public final class StateDiffersException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param index the first log index at which the state is known to differ */
    public StateDiffersException(long index) {
        super("the state of this node differs from the other nodes' at entry " + index
                + ": run bin/dlsms rebuild, and the cluster brings it up to date");
    }
}
