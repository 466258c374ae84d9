package dlsms.engine.raft;

import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * An entry of the log (§5.3). Raft doesn't interpret the command.
 *
 * @param stampMicros the leader's clock when it appended the entry, in microseconds since 1970; 0 except for a {@link
 *     Kind#COMMAND}
 * @param command never modified after construction; empty for a {@link Kind#NOOP}
 * @param chain rolling hash over this entry and all earlier entries: two logs with the same hash at an index are
 *     identical up to that index
 */
public record LogEntry(LogPosition position, Kind kind, long stampMicros, byte[] command, long chain) {

    /**
     * The type of an entry. A NOOP is the first entry of a leader's term, and commits entries of earlier terms (§8).
     * MEMBERS carries a {@link Membership}, which takes effect as soon as the entry is in the log (T§4.1).
     */
    public enum Kind {
        COMMAND,
        NOOP,
        MEMBERS
    }

    /** Creates an entry that follows the entry with the rolling hash {@code previousChainHash}. */
    public static LogEntry chained(
            long previousChainHash, LogPosition position, Kind kind, long stampMicros, byte[] command) {
        return new LogEntry(
                position,
                kind,
                stampMicros,
                command,
                computeChainHash(previousChainHash, position, kind, stampMicros, command));
    }

    public long index() {
        return position.index();
    }

    public long term() {
        return position.term();
    }

    /** Returns the size in bytes that counts towards limits: the command plus a fixed overhead. */
    public int size() {
        return command.length + 48;
    }

    /** Returns whether this entry continues a log whose rolling hash is {@code previousChainHash}. */
    public boolean follows(long previousChainHash) {
        return chain == computeChainHash(previousChainHash, position, kind, stampMicros, command);
    }

    /** Returns this entry with its rolling hash recomputed to follow {@code previousChainHash}. */
    public LogEntry rehashAfter(long previousChainHash) {
        long newHash = computeChainHash(previousChainHash, position, kind, stampMicros, command);
        return newHash == chain ? this : new LogEntry(position, kind, stampMicros, command, newHash);
    }

    private static long computeChainHash(
            long previousChainHash, LogPosition position, Kind kind, long stampMicros, byte[] command) {
        var crc = new CRC32C();
        crc.update(command, 0, command.length);
        long hash = mix(previousChainHash ^ position.index());
        hash = mix(hash ^ position.term());
        hash = mix(hash ^ stampMicros);
        return mix(hash ^ (crc.getValue() << 2 | kind.ordinal()) ^ ((long) command.length << 33));
    }

    // The finalizer of SplitMix64: each input bit changes about half of the output bits.
    private static long mix(long value) {
        long hash = value + 0x9E3779B97F4A7C15L;
        hash = (hash ^ (hash >>> 30)) * 0xBF58476D1CE4E5B9L;
        hash = (hash ^ (hash >>> 27)) * 0x94D049BB133111EBL;
        return hash ^ (hash >>> 31);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LogEntry entry
                && chain == entry.chain
                && position.equals(entry.position)
                && kind == entry.kind
                && stampMicros == entry.stampMicros
                && Arrays.equals(command, entry.command);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(chain);
    }

    @Override
    public String toString() {
        return kind + "(" + position + ", " + command.length + " bytes)";
    }
}
