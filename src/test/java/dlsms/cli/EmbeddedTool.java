package dlsms.cli;

import dlsms.process.Tool;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

/**
 * Runs a {@code bin/dlsms} command in the test's JVM, to avoid starting a JVM for each call. Use it for commands that
 * call nodes, with arguments that name the nodes and the token. Commands that open a data folder lock it and may change
 * its owner, so they need their own process: use {@link Tool}.
 */
public final class EmbeddedTool {

    private EmbeddedTool() {}

    public static Tool.Result run(List<String> words) {
        var output = new StringWriter();
        var writer = new PrintWriter(output);
        String[] arguments = words.toArray(String[]::new);
        int exitCode =
                Main.commandLineFor(arguments).setOut(writer).setErr(writer).execute(arguments);
        return new Tool.Result(exitCode, output.toString());
    }
}
