package dlsms.server.exit;

/** The exit codes of nodes and commands. docs/running/reference.md explains what to do about each. */
public enum ExitCode {
    OK(0),
    UNEXPECTED(1),
    USAGE(2),
    PORT_IN_USE(3),
    DATA_LOCKED(4),
    DATA_OF_ANOTHER(5),
    DATA_UNREADABLE(6),
    DISK_FAILED(7),
    CLUSTER_REFUSED(8),
    CLUSTER_UNREACHABLE(9),
    PROBLEMS_FOUND(10),
    ALREADY_THERE(11),
    BACKUP_UNREADABLE(12),
    NODE_TOO_OLD(13),
    STATE_DIFFERS(14),
    NO_MAJORITY(15),
    LEFT_BEHIND(16),
    HEAP_TOO_SMALL(17),
    DATA_TOO_OLD(18);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
