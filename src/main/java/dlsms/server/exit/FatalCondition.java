package dlsms.server.exit;

/** An error that keeps a node from starting or continuing. It has a one-line message and an exit code. */
public final class FatalCondition extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final ExitCode exitCode;

    public FatalCondition(ExitCode exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public FatalCondition(ExitCode exitCode, String message, Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** Creates a usage error for an invalid option, environment variable or configuration file. */
    public static FatalCondition usage(String message) {
        return new FatalCondition(ExitCode.USAGE, message);
    }

    public ExitCode exitCode() {
        return exitCode;
    }
}
