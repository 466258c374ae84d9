package dlsms.engine.raft;

import java.util.List;
import java.util.Optional;

/**
 * The actions that a step requires, to be performed in this order (see {@code NodeLoop.runTurn}).
 *
 * @param messages messages that don't depend on this step's writes, so they may be sent first
 * @param hardState to be made durable together with the entries
 * @param entries to be made durable; the log on disk is first truncated at the index of the first entry
 * @param messagesAfterWrite messages that may be sent only after {@code hardState} and {@code entries} are durable;
 *     some are addressed to the node itself
 * @param committed entries to apply, in order, each once
 * @param proposalResults results of the proposals in this step
 * @param reads results of reads
 * @param logRead entries to read from the log on disk and return as {@link Input.EntriesLoaded}
 * @param snapshotToInstall a received snapshot that replaces log and state before {@code hardState} and {@code entries}
 *     are written
 * @param snapshotTargets followers that need a snapshot, because the log no longer has their entries; each is answered
 *     by an {@link Input.SnapshotSent}
 */
public record Ready(
        List<Envelope> messages,
        Optional<HardState> hardState,
        List<LogEntry> entries,
        List<Envelope> messagesAfterWrite,
        List<LogEntry> committed,
        List<ProposalResult> proposalResults,
        List<ReadAnswer> reads,
        Optional<LogReadRequest> logRead,
        Optional<SnapshotMeta> snapshotToInstall,
        List<NodeId> snapshotTargets) {}
