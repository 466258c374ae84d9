package dlsms.server.conversion;

import dlsms.core.codec.CommandCodec;
import dlsms.core.codec.Request;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Policy;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Micros;
import dlsms.core.statemachine.CommandAnswer;
import dlsms.core.statemachine.LibraryMachine;
import dlsms.core.storage.FolderFiles;
import dlsms.core.storage.LibraryStore;
import dlsms.core.storage.LiveFolder;
import dlsms.core.storage.RocksDatabase;
import dlsms.core.storage.RocksLogStore;
import dlsms.engine.port.AppliedProposal;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.LogReadRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Raises the state of one stopped node to {@link Level#OLDEST}, and empties its log, so that no other node ever decides
 * its commands. All work is done on a copy. The old database stays live and unchanged until {@link Step#SWITCHED}, so
 * the conversion can be interrupted at any point and run again.
 */
public final class FolderConversion {

    private static final String COPY_FOLDER = "conversion.new"; // a node deletes files ending in ".new" at startup

    /** The steps, in order. */
    public enum Step {
        /** The database has been copied. */
        COPIED,
        /** The copy's log has the new members and the new level, followed by the commands that were not applied. */
        LOG_REWRITTEN,
        /** The copy has applied its whole log. */
        APPLIED,
        /** The copy's log is empty, and its state is durable. */
        COMPACTED,
        /** The copy lies beside the live database. */
        STAGED,
        /** The copy is the live database. The old one is deleted next. */
        SWITCHED
    }

    /** A command that the old release had not applied, and that this release refuses. */
    public record RefusedCommand(Instant time, Request request, String reason) {}

    /** Follows a conversion. If a method throws before the switch, the old database stays live. */
    public interface Observer {

        /** Called after each step. */
        default void onStep(Step step) {}

        /** Called before the switch, with the number of commands that the old release had not applied. */
        void onDecided(int commandCount, List<RefusedCommand> refused);
    }

    private final StoppedFolder folder;
    private final ClusterPositions positions;
    private final Observer observer;

    /** @param folder the folder of the node that has applied the most */
    FolderConversion(StoppedFolder folder, ClusterPositions positions, Observer observer) {
        this.folder = folder;
        this.positions = positions;
        this.observer = observer;
    }

    void run() {
        folder.change(folders -> {
            Path copy = folder.dataDir().resolve(COPY_FOLDER);
            FolderFiles.delete(copy);
            FolderFiles.discard(folders.staged());
            try {
                folders.copyLiveInto(copy);
                observer.onStep(Step.COPIED);
                convert(copy);
                FolderFiles.move(LiveFolder.inspect(copy).live(), folders.staged());
                FolderFiles.syncFolder(folder.dataDir());
                observer.onStep(Step.STAGED);
                folders.switchOver();
                observer.onStep(Step.SWITCHED);
                folders.deleteLeftovers();
            } finally {
                FolderFiles.delete(copy);
            }
        });
    }

    private void convert(Path copy) {
        try (var database = new RocksDatabase(copy, folder.position().node())) {
            var log = new RocksLogStore(database);
            var machine = new LibraryMachine(new LibraryStore(database), Policy.DEFAULT);
            long appliedIndex = machine.appliedIndex();
            List<LogEntry> commands = log.read(new LogReadRequest(appliedIndex + 1, Integer.MAX_VALUE)).stream()
                    .filter(entry -> entry.kind() == LogEntry.Kind.COMMAND)
                    .toList();
            List<LogEntry> entries = rewriteLog(log, appliedIndex, database.disk(), commands);
            observer.onStep(Step.LOG_REWRITTEN);
            List<AppliedProposal> answers = machine.apply(entries);
            observer.onStep(Step.APPLIED);
            log.compact(machine.appliedIndex());
            observer.onStep(Step.COMPACTED);
            observer.onDecided(commands.size(), findRefused(entries, answers));
        }
    }

    // Replaces the entries that were not applied. The new term is above that of every log, so that no other log has an
    // entry at the same position. The commands keep their time stamps, and so are decided as of when they were sent.
    private List<LogEntry> rewriteLog(RocksLogStore log, long appliedIndex, long diskId, List<LogEntry> commands) {
        long ownTerm = log.restore(appliedIndex, 0, 0).hardState().term();
        long term = Math.max(ownTerm, positions.highestTerm()) + 1;
        var entries = new ArrayList<LogEntry>();
        entries.add(LogEntry.chained(
                log.compact(appliedIndex).chain(),
                new LogPosition(term, appliedIndex + 1),
                LogEntry.Kind.MEMBERS,
                0,
                positions.membersAfterConversion(diskId).encode()));
        var raise = new Request("", Actor.SYSTEM, new LibraryCommand.RaiseLevel(Level.OLDEST, appliedIndex + 1));
        addCommand(entries, folder.applied().stampMicros(), CommandCodec.encode(raise));
        commands.forEach(entry -> addCommand(entries, entry.stampMicros(), entry.command()));
        log.append(Optional.of(new HardState(term, Optional.empty())), entries);
        return entries;
    }

    private static void addCommand(List<LogEntry> entries, long stampMicros, byte[] command) {
        LogEntry previous = entries.getLast();
        var position = new LogPosition(previous.term(), previous.index() + 1);
        entries.add(LogEntry.chained(previous.chain(), position, LogEntry.Kind.COMMAND, stampMicros, command));
    }

    private static List<RefusedCommand> findRefused(List<LogEntry> entries, List<AppliedProposal> answers) {
        var refused = new ArrayList<RefusedCommand>();
        for (int i = 0; i < entries.size(); i++) {
            if (answers.get(i).answer() instanceof CommandAnswer(Outcome.Rejected rejection, var _)) {
                LogEntry entry = entries.get(i);
                refused.add(new RefusedCommand(
                        Micros.toInstant(entry.stampMicros()), CommandCodec.decode(entry.command()), rejection.text()));
            }
        }
        return refused;
    }
}
