package dlsms.engine.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the output of a step, and turns it into a {@link Ready} when the step ends. */
final class StepOutput {

    private List<Envelope> messages = new ArrayList<>();
    private List<Envelope> messagesAfterWrite = new ArrayList<>();
    private List<ProposalResult> proposalResults = new ArrayList<>();
    private List<ReadAnswer> readAnswers = new ArrayList<>();
    private Optional<LogReadRequest> logReadRequest = Optional.empty();
    private Optional<SnapshotMeta> snapshotToInstall = Optional.empty();
    private List<NodeId> snapshotTargets = new ArrayList<>();

    void send(NodeId to, Message message) {
        messages.add(new Envelope(to, message));
    }

    /** Adds a message that may be sent only when the writes of this step are durable. */
    void sendAfterWrite(NodeId to, Message message) {
        messagesAfterWrite.add(new Envelope(to, message));
    }

    /**
     * Drops the pending votes and acknowledgements when a newer term begins within the step, because the writes that
     * they depend on are superseded.
     */
    void dropMessagesAfterWrite() {
        messagesAfterWrite.clear();
    }

    void addProposalResult(ProposalResult result) {
        proposalResults.add(result);
    }

    void addReadAnswer(ReadAnswer answer) {
        readAnswers.add(answer);
    }

    void requestLogRead(LogReadRequest entries) {
        logReadRequest = Optional.of(entries);
    }

    /** Requests that a received snapshot replace the log and the state. */
    void requestInstall(SnapshotMeta meta) {
        snapshotToInstall = Optional.of(meta);
    }

    /** Requests a snapshot for the follower {@code to}, whose next entries were compacted. */
    void sendSnapshot(NodeId to) {
        snapshotTargets.add(to);
    }

    /** Returns the collected output, together with the data to write and apply, and resets this collector. */
    Ready take(Optional<HardState> hardState, List<LogEntry> entries, List<LogEntry> committedEntries) {
        var ready = new Ready(
                messages,
                hardState,
                entries,
                messagesAfterWrite,
                committedEntries,
                proposalResults,
                readAnswers,
                logReadRequest,
                snapshotToInstall,
                snapshotTargets);
        messages = new ArrayList<>();
        messagesAfterWrite = new ArrayList<>();
        proposalResults = new ArrayList<>();
        readAnswers = new ArrayList<>();
        logReadRequest = Optional.empty();
        snapshotToInstall = Optional.empty();
        snapshotTargets = new ArrayList<>();
        return ready;
    }
}
