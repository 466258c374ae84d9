package dlsms.cli;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints a command's result: text for people, or one JSON value for programs if {@code --json} is given. */
final class Output {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(names = "--json", description = "print JSON")
    private boolean json;

    private final List<String> lines = new ArrayList<>();

    /** Prints the whole result as text or as JSON. Calls only the supplier of the requested format. */
    void print(Supplier<String> text, Supplier<JsonElement> value) {
        print(json ? Json.format(value.get()) : text.get().stripTrailing());
    }

    /** Prints one line of a text result. With {@code --json}, {@link #end} prints all lines together. */
    void printLine(String line) {
        if (json) {
            lines.add(line);
        } else {
            print(line);
        }
    }

    /** Ends a result that was printed with {@link #printLine}. */
    void end() {
        if (json) {
            var all = new JsonObject();
            all.add("lines", Json.stringArray(lines));
            print(Json.format(all));
        }
    }

    /** Prints a remark on standard error, where it doesn't disturb programs that read the result. */
    void printNote(String text) {
        PrintWriter err = command.commandLine().getErr();
        err.println(text);
        err.flush();
    }

    boolean isJson() {
        return json;
    }

    private void print(String text) {
        PrintWriter out = command.commandLine().getOut();
        out.println(text);
        out.flush();
    }
}
