package dlsms.core.storage;

import dlsms.core.codec.CorruptDataException;
import dlsms.engine.raft.HardState;
import dlsms.engine.raft.LogBase;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.Membership;
import dlsms.engine.raft.MembershipAt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Verifies each entry of the log, and the log's metadata. Not thread-safe. */
final class LogVerification {

    private final RocksFolder folder;
    private final VerificationFindings findings;
    private final Consumer<byte[]> commandCheck;
    private final List<LogPosition> termStarts = new ArrayList<>();
    private final List<MembershipAt> memberships = new ArrayList<>();

    // The position and hash of the previous entry; empty if that entry was unreadable.
    private Optional<LogBase> previousEntry;
    private long lastIndex;
    private long lastTerm;

    /** @param commandCheck throws if it can't decode a command */
    LogVerification(RocksFolder folder, VerificationFindings findings, Consumer<byte[]> commandCheck) {
        this.commandCheck = commandCheck;
        this.folder = folder;
        this.findings = findings;
        LogBase base = readBase();
        this.previousEntry = Optional.of(base);
        this.lastIndex = base.index();
        this.lastTerm = base.position().term();
    }

    // Reads the log's base. An unreadable base is ignored here, because {@link MetaVerification} reports it.
    private LogBase readBase() {
        try {
            return folder.get(ColumnFamily.META, MetaKey.BASE)
                    .map(MetaRecords::decodeBase)
                    .orElse(LogBase.NONE);
        } catch (CorruptDataException e) {
            return LogBase.NONE;
        }
    }

    void verify() {
        LogBase base = previousEntry.orElseThrow();
        try (Cursor cursor = folder.cursor(ColumnFamily.LOG).seekToFirst()) {
            for (; cursor.isValid(); cursor.next()) {
                byte[] key = cursor.key();
                byte[] record = cursor.value();
                findings.increment("log.entries");
                findings.runCheck(ColumnFamily.LOG, key, () -> verifyEntry(key, record));
            }
        } catch (CorruptDataException e) {
            findings.addProblem(ColumnFamily.LOG.label(), "", e.getMessage());
        }
        findings.setCount("log.last", lastIndex);
        verify(this::verifySummary, "outline");
        verify(this::verifyHardState, "hard-state");
        verify(() -> verifyApplied(base), "applied");
    }

    private void verify(Runnable check, String name) {
        try {
            check.run();
        } catch (CorruptDataException e) {
            findings.addProblem(ColumnFamily.META.label(), name, e.getMessage());
        }
    }

    private void verifyEntry(byte[] key, byte[] record) {
        long actualIndex = BigEndianKeys.decodeIndex(ColumnFamily.LOG, key);
        long expectedIndex = lastIndex + 1;
        Optional<LogBase> previous = actualIndex == expectedIndex ? previousEntry : Optional.empty();
        lastIndex = actualIndex;
        previousEntry = Optional.empty();
        LogEntry entry = LogRecord.decode(key, record);
        previousEntry = Optional.of(new LogBase(entry.position(), entry.chain()));
        trackTermAndMembers(entry);
        if (actualIndex != expectedIndex) {
            throw new CorruptDataException(
                    "log entries " + expectedIndex + " to " + (actualIndex - 1) + " are missing");
        }
        if (entry.term() < lastTerm) {
            throw new CorruptDataException(
                    "log entry " + actualIndex + " is of term " + entry.term() + ", after " + lastTerm);
        }
        lastTerm = entry.term();
        if (previous.filter(base -> !entry.follows(base.chain())).isPresent()) {
            throw new CorruptDataException(
                    "log entry " + actualIndex + " does not follow the entry before it: the rolling hash differs");
        }
        if (entry.kind() == LogEntry.Kind.COMMAND) {
            commandCheck.accept(entry.command());
        }
    }

    private void trackTermAndMembers(LogEntry entry) {
        if (termStarts.isEmpty() || termStarts.getLast().term() != entry.term()) {
            termStarts.add(entry.position());
        }
        if (entry.kind() == LogEntry.Kind.MEMBERS) {
            memberships.add(new MembershipAt(entry.index(), Membership.decode(entry.command())));
        }
    }

    /** Compares the summary of the log with the entries themselves. */
    private void verifySummary() {
        LogSummary summary = LogSummaryRecords.read(folder);
        if (!summary.termStarts().equals(termStarts)) {
            throw new CorruptDataException(
                    "the terms are said to begin at " + summary.termStarts() + ", but begin at " + termStarts);
        }
        List<MembershipAt> storedMemberships = summary.memberships().stream()
                .filter(each -> each.index() > summary.base().index())
                .toList();
        if (!storedMemberships.equals(memberships)) {
            throw new CorruptDataException("the members are not those of their entries");
        }
    }

    private void verifyHardState() {
        HardState hardState = folder.get(ColumnFamily.META, MetaKey.HARD_STATE)
                .map(MetaRecords::decodeHardState)
                .orElse(HardState.INITIAL);
        if (hardState.term() < lastTerm) {
            throw new CorruptDataException(
                    "the log ends in term " + lastTerm + ", but the newest term seen is " + hardState.term());
        }
    }

    private void verifyApplied(LogBase base) {
        LogPosition appliedPosition = AppliedRecords.read(folder).position();
        if (appliedPosition.index() > lastIndex || appliedPosition.index() < base.index()) {
            throw new CorruptDataException("the state has applied entry " + appliedPosition.index()
                    + ", but the log goes from " + base.index() + " to " + lastIndex);
        }
        LogSummary summary = new LogSummary(base, lastIndex, termStarts, List.of());
        if (appliedPosition.term() != summary.termAt(appliedPosition.index())) {
            throw new CorruptDataException("the state has applied entry " + appliedPosition + ", but that is of term "
                    + summary.termAt(appliedPosition.index()));
        }
    }
}
