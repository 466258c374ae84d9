package dlsms.core.statemachine;

import dlsms.core.codec.CommandIdentity;
import dlsms.core.codec.Request;
import dlsms.core.model.Refusal;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.LatestTimeReset;
import dlsms.core.storage.LibraryRecords;
import dlsms.core.storage.RememberedRequest;
import dlsms.engine.hash.Sha256;
import dlsms.engine.raft.LogPosition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Applies each request only once: a duplicate within a day gets the original answer. The day is measured by log time
 * stamps, so all nodes give the same answers, even after a restart. Confined to the main loop's thread.
 */
final class RequestDeduplicator {

    static final long RETENTION_SECONDS = 86_400;

    /** The maximum number of remembered requests, at about 20 bytes of memory each. Further requests are refused. */
    static final int REQUEST_IDS_MAX = 4_000_000;

    private static final int COMMAND_HASH_BYTES = 16;

    private final LibraryRecords records;
    private final int requestIdsMax;
    private final RequestTable table = new RequestTable();
    private final MessageDigest sha256 = Sha256.digest();

    // The requests that have been applied but not yet written to disk, by log index.
    private final SortedMap<Long, RememberedRequest> unwrittenRequests = new TreeMap<>();

    RequestDeduplicator(LibraryRecords records, int requestIdsMax) {
        this.records = records;
        this.requestIdsMax = requestIdsMax;
    }

    /** Records that the state's time was set back. Existing requests' time stamps are capped at the new time. */
    void onTimeSetBack(LatestTimeReset timeReset) {
        table.onTimeSetBack(timeReset);
    }

    /** Loads the remembered requests from disk, except those that have expired by {@code nowMicros}. */
    void load(long nowMicros) {
        records.loadRequests(table::add);
        table.expire(nowMicros, RETENTION_SECONDS);
    }

    /**
     * Runs {@code apply}, unless the request is a duplicate. Refuses a request id that was used for another command.
     * Time stamps must never decrease, except after {@link #onTimeSetBack}.
     *
     * @param encoded the request as stored in the log
     */
    CommandAnswer applyOnce(
            Request request, byte[] encoded, LogPosition position, long stampMicros, Supplier<CommandAnswer> apply) {
        table.expire(stampMicros, RETENTION_SECONDS);
        int actorId = request.actor().user().value();
        int hash = hash(actorId, request.requestId());
        byte[] commandHash = commandHash(encoded, request);
        Optional<RememberedRequest> firstAttempt = find(hash, actorId, request.requestId());
        if (firstAttempt.isPresent()) {
            RememberedRequest original = firstAttempt.get();
            return matchesCommandHash(original, commandHash) || matchesInputHash(original, request.inputHash())
                    ? CommandAnswer.decode(original.answer())
                    : new CommandAnswer(Refusal.REQUEST_ID_REUSED.rejected(), position);
        }
        if (table.size() >= requestIdsMax) {
            return new CommandAnswer(Refusal.limitReached("requestIdsMax", requestIdsMax), position);
        }
        CommandAnswer answer = apply.get();
        var user = request.actor().user();
        unwrittenRequests.put(
                position.index(),
                new RememberedRequest(
                        user, request.requestId(), hash, commandHash, answer.encoded(), position, stampMicros));
        table.add(hash, position.index(), stampMicros);
        return answer;
    }

    /**
     * Removes expired answers when a command that deletes personal data is applied. Answers also contain personal data,
     * so they must be removed even if no new requests arrive.
     */
    void onApplied(LibraryCommand command, long stampMicros) {
        if (command instanceof NameRetentionCommand.DropNames) {
            table.expire(stampMicros, RETENTION_SECONDS);
        }
    }

    /** Returns the stored answer for this user and request id, if it has not expired. */
    Optional<CommandAnswer> findAnswer(UserId user, String requestId) {
        return find(hash(user.value(), requestId), user.value(), requestId)
                .map(request -> CommandAnswer.decode(request.answer()));
    }

    /** Like {@link #findAnswer(UserId, String)}, but only if the request had this input hash. */
    Optional<CommandAnswer> findAnswer(UserId user, String requestId, String inputHash) {
        return find(hash(user.value(), requestId), user.value(), requestId)
                .filter(request -> matchesInputHash(request, inputHash))
                .map(request -> CommandAnswer.decode(request.answer()));
    }

    private static boolean matchesCommandHash(RememberedRequest request, byte[] commandHash) {
        return Arrays.equals(request.commandHash(), 0, COMMAND_HASH_BYTES, commandHash, 0, COMMAND_HASH_BYTES);
    }

    private static boolean matchesInputHash(RememberedRequest request, String inputHash) {
        byte[] storedHash = request.commandHash();
        return !inputHash.isEmpty()
                && inputHash.equals(HexFormat.of().formatHex(storedHash, COMMAND_HASH_BYTES, storedHash.length));
    }

    private Optional<RememberedRequest> find(int hash, int actorId, String requestId) {
        OptionalLong logIndex = table.find(hash, index -> matches(requestAt(index), actorId, requestId));
        return logIndex.isPresent() ? Optional.of(requestAt(logIndex.getAsLong())) : Optional.empty();
    }

    private static boolean matches(RememberedRequest request, int actorId, String requestId) {
        return request.actor().value() == actorId && request.requestId().equals(requestId);
    }

    private RememberedRequest requestAt(long index) {
        RememberedRequest request = unwrittenRequests.get(index);
        return request != null
                ? request
                : records.readRequest(index)
                        .orElseThrow(() -> new IllegalStateException("request of entry " + index + " is not on disk"));
    }

    /** Returns the requests that have not been written to disk yet. */
    List<RememberedRequest> unwrittenRequests() {
        return List.copyOf(unwrittenRequests.values());
    }

    /** Marks the requests returned by {@link #unwrittenRequests} as written to disk. */
    void markWritten() {
        unwrittenRequests.clear();
    }

    /** Returns the index of the oldest remembered request, or {@code fallback} if there is none. */
    long oldestIndexOr(long fallback) {
        return table.oldestIndex().orElse(fallback);
    }

    // Uses SHA-256 so that callers cannot choose colliding ids, which would make every lookup slow.
    private int hash(int actorId, String requestId) {
        sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(actorId).array());
        return ByteBuffer.wrap(sha256.digest(requestId.getBytes(StandardCharsets.UTF_8)))
                .getInt();
    }

    /** Returns the hash of the command, followed by the request's input hash if it has one. */
    private byte[] commandHash(byte[] encoded, Request request) {
        byte[] input = HexFormat.of().parseHex(request.inputHash());
        return ByteBuffer.allocate(COMMAND_HASH_BYTES + input.length)
                .put(sha256.digest(CommandIdentity.of(encoded, request)), 0, COMMAND_HASH_BYTES)
                .put(input)
                .array();
    }
}
