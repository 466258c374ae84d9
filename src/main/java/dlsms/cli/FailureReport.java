package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.io.PrintWriter;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a failure as one line on stderr and as an exit code. */
final class FailureReport {

    private static final String TOKEN_HINT = " (run it on a member's machine, as root or the node's user,"
            + " or give a token: --token-file, or --data of a node here)";

    private static final String NODES_HINT =
            " (say which nodes to ask, by their public gRPC ports: --nodes HOST:PORT,...; --timeout says for how long)";

    private FailureReport() {}

    static int reportUsageError(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        PrintWriter err = command.getErr();
        err.println(toSingleLine(failure.getMessage()) + suggestCorrection(failure) + " (try: "
                + command.getCommandSpec().qualifiedName() + " --help)");
        err.flush();
        return ExitCode.USAGE.number();
    }

    private static String suggestCorrection(ParameterException failure) {
        if (!(failure instanceof UnmatchedArgumentException unmatched)) {
            return "";
        }
        String unknownArgument = unmatched.getUnmatched().getFirst();
        return unmatched.getSuggestions().stream()
                .findFirst()
                .or(() -> failure.getCommandLine().getSubcommands().keySet().stream()
                        .filter(name -> sortLetters(name).equals(sortLetters(unknownArgument)))
                        .findFirst())
                .map(candidate -> ", did you mean '" + candidate + "'?")
                .orElse("");
    }

    /**
     * Sorts a word's letters, so that a mistyped word with swapped letters matches the intended word. Picocli's own
     * suggestions miss letters that are swapped near the start of a word.
     */
    private static String sortLetters(String word) {
        return word.chars().sorted().mapToObj(Character::toString).collect(Collectors.joining());
    }

    static int report(Exception failure, CommandLine command) {
        PrintWriter err = command.getErr();
        ExitCode exitCode = exitCodeOf(failure);
        err.println(command.getCommandSpec().qualifiedName() + ": " + toSingleLine(messageOf(failure)));
        if (exitCode == ExitCode.UNEXPECTED) {
            failure.printStackTrace(err);
        }
        err.flush();
        return exitCode.number();
    }

    private static ExitCode exitCodeOf(Exception failure) {
        return switch (failure) {
            case FatalCondition fatal -> fatal.exitCode();
            case ClusterError error when error.lacksMajority() -> ExitCode.NO_MAJORITY;
            case ClusterError error -> error.unreachable() ? ExitCode.CLUSTER_UNREACHABLE : ExitCode.CLUSTER_REFUSED;
            case Exception other -> ExitCode.UNEXPECTED;
        };
    }

    private static String messageOf(Exception failure) {
        return switch (failure) {
            case FatalCondition fatal -> fatal.getMessage();
            case ClusterError error -> describe(error);
            case Exception other -> other.toString();
        };
    }

    static String describe(ClusterError error) {
        if (error.lacksMajority()) {
            return toSingleLine(error.getMessage());
        }
        if (error.unreachable()) {
            // Replace gRPC's message: it quotes the per-attempt timeout, which would suggest that --timeout was
            // ignored.
            String reason = error.code().equals("DEADLINE_EXCEEDED") ? "no answer in time" : error.getMessage();
            return "no node can be reached: " + reason + NODES_HINT;
        }
        return toSingleLine(error.code() + ": " + error.getMessage() + describeTimes(error) + hint(error));
    }

    /** Describes the conflicting period and the earliest time at which the request would succeed. */
    private static String describeTimes(ClusterError error) {
        String from = error.named().get("start_time");
        String possibleFrom = error.named().get("possible_from_time");
        return (from == null ? "" : ", from " + from + " to " + error.named().get("end_time"))
                + (possibleFrom == null ? "" : "; possible from " + possibleFrom);
    }

    private static String hint(ClusterError error) {
        return switch (error.reason()) {
            case "CLOSING_HITS_RESERVATIONS" -> " (--cancel-reservations does that, and moves the others)";
            case "SEAT_HAS_RESERVATIONS" -> " (--move-reservations does that, and moves the others)";
            case "NOT_LEADER" -> " (name all nodes with --nodes, or run it on the leader's machine)";
            default -> error.code().equals("UNAUTHENTICATED") ? TOKEN_HINT : "";
        };
    }

    private static String toSingleLine(String text) {
        return text.strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
