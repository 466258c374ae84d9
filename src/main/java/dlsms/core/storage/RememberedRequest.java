package dlsms.core.storage;

import dlsms.core.model.value.UserId;
import dlsms.engine.raft.LogPosition;

/**
 * An applied request, remembered so that a retry gets the same answer.
 *
 * @param actor the caller; request ids are separate for each caller
 * @param idHash hash of actor and request id
 * @param commandHash distinguishes a retry from a different command with the same id. The request's input hash, if it
 *     has one, is appended
 * @param answer the encoded answer
 * @param position position of the applied entry
 * @param stampMicros time stamp of that entry
 */
public record RememberedRequest(
        UserId actor,
        String requestId,
        int idHash,
        byte[] commandHash,
        byte[] answer,
        LogPosition position,
        long stampMicros) {}
