package dlsms.cli;

import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;

/** Asks the operator to confirm an irreversible action. */
final class Confirmation {

    private Confirmation() {}

    /** @throws FatalCondition if there is no terminal for the prompt */
    static boolean ask(Output output, String question) {
        requireTerminal(output);
        return "yes".equals(System.console().readLine("%s", question));
    }

    static boolean canAsk(Output output) {
        return !output.isJson() && hasTerminal();
    }

    /** @throws FatalCondition if there is no terminal for a prompt */
    static void requireTerminal(Output output) {
        if (output.isJson()) {
            throw new FatalCondition(ExitCode.USAGE, "with --json nobody is asked whether this is meant: give --yes");
        }
        if (!hasTerminal()) {
            throw new FatalCondition(ExitCode.USAGE, "there is no terminal to ask whether this is meant: give --yes");
        }
    }

    static boolean hasTerminal() {
        return System.console() != null && System.console().isTerminal();
    }
}
