package dlsms.engine.node;

import dlsms.engine.port.Answer;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.port.StateMachine;
import dlsms.engine.raft.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A state machine that records all commands in a list and echoes each as its answer. */
public final class ListMachine implements StateMachine {

    private final List<LogEntry> applied = new CopyOnWriteArrayList<>();
    private volatile long installedIndex;

    @Override
    public List<AppliedProposal> apply(List<LogEntry> committed) {
        var answers = new ArrayList<AppliedProposal>();
        for (LogEntry entry : committed) {
            answers.add(new AppliedProposal(entry.position(), new Answer.Encoded(entry.command())));
        }
        applied.addAll(committed);
        return answers;
    }

    @Override
    public long appliedIndex() {
        return applied.isEmpty() ? installedIndex : applied.getLast().index();
    }

    /** Simulates installing a snapshot that covers the entries up to {@code index}. */
    public void install(long index) {
        applied.clear();
        installedIndex = index;
    }

    public List<LogEntry> entries() {
        return List.copyOf(applied);
    }

    /** Returns the text of the applied commands, in order. */
    public List<String> commands() {
        return applied.stream()
                .filter(entry -> entry.kind() == LogEntry.Kind.COMMAND)
                .map(entry -> new String(entry.command(), java.nio.charset.StandardCharsets.UTF_8))
                .toList();
    }

    @Override
    public void reload() {}
}
