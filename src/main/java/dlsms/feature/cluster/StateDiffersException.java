package dlsms.feature.cluster;

/** This node has come to another state than a majority of the cluster: it must stop and be brought up to date. */
public final class StateDiffersException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** @param index of the first entry known at which it differs */
    public StateDiffersException(long index) {
        super("the state of this node differs from the other nodes' at entry " + index
                + ": run bin/dlsms rebuild, and the cluster brings it up to date");
    }
}
