package dlsms.engine.port;

/**
 * Thrown when the disk or another node has data from a later release. Nothing is damaged or changed, but the node must
 * stop until it is upgraded.
 */
public final class NodeTooOldException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /**
     * @param level the cluster's level
     * @param supportedLevel the highest level that this release knows
     */
    public static NodeTooOldException of(int level, int supportedLevel) {
        return new NodeTooOldException("the cluster has level " + level + ", this release knows " + supportedLevel);
    }

    /** @param detail a one-line description of the unsupported data */
    public NodeTooOldException(String detail) {
        super("this node is older than the cluster: upgrade it (" + detail + ")");
    }
}
