package dlsms.backing;

import dlsms.process.Stack;
import java.util.ArrayList;
import java.util.List;

/** Checks for correctness problems during a PostgreSQL measurement, regardless of speed. Not thread-safe. */
final class CorrectnessCheck {
    private static final String GAPS = "SELECT count(*) FROM audit_log WHERE event = 'Gap'";

    /** A changed epoch means that the projection was rebuilt. */
    private static final String REBUILDS = "SELECT concat_ws(', then ', epoch, rebuilding) FROM projection";

    private final Stack stack;
    private final String rebuilds;

    private CorrectnessCheck(Stack stack) {
        this.stack = stack;
        this.rebuilds = value(REBUILDS);
    }

    /** Records the baseline. PostgreSQL and the projection must be running. */
    static CorrectnessCheck from(Stack stack) {
        stack.awaitProjected();
        return new CorrectnessCheck(stack);
    }

    /** Waits until PostgreSQL has caught up, and returns one line for each problem. */
    List<String> wrong(Failures failures) {
        stack.awaitProjected();
        var wrong = new ArrayList<>(failed(failures));
        var gaps = value(GAPS);
        if (!gaps.equals("0")) {
            wrong.add("gaps in audit_log: " + gaps);
        }
        var now = value(REBUILDS);
        if (!now.equals(rebuilds)) {
            wrong.add("PostgreSQL's rows were written anew: epoch " + rebuilds + " before, " + now + " after");
        }
        return wrong;
    }

    static List<String> failed(Failures failures) {
        return failures.count() == 0
                ? List.of()
                : List.of("failed reservations: " + failures.count() + ", the last one: " + failures.last());
    }

    private String value(String query) {
        return stack.postgres().queryValue(query).orElseThrow();
    }
}
