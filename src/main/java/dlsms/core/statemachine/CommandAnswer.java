package dlsms.core.statemachine;

import com.google.protobuf.InvalidProtocolBufferException;
import dlsms.core.codec.CorruptDataException;
import dlsms.core.codec.OutcomeCodec;
import dlsms.core.model.Outcome;
import dlsms.engine.port.Answer;
import dlsms.engine.raft.LogPosition;

/**
 * A command's outcome and log position.
 *
 * @param position the applied entry's position; for a duplicate request, the first attempt's position
 */
public record CommandAnswer(Outcome outcome, LogPosition position) implements Answer {

    /**
     * Converts an answer, decoding it if it came from another node.
     *
     * @throws CorruptDataException if it can't be decoded
     */
    public static CommandAnswer of(Answer answer) {
        return answer instanceof CommandAnswer local ? local : decode(answer.encoded());
    }

    public long index() {
        return position.index();
    }

    public long term() {
        return position.term();
    }

    static CommandAnswer decode(byte[] encoded) {
        try {
            var answer = dlsms.wire.command.Answer.parseFrom(encoded);
            return new CommandAnswer(OutcomeCodec.decode(answer), new LogPosition(answer.getTerm(), answer.getIndex()));
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptDataException("an answer of " + encoded.length + " bytes can't be decoded", e);
        }
    }

    @Override
    public byte[] encoded() {
        return OutcomeCodec.encode(outcome)
                .setIndex(position.index())
                .setTerm(position.term())
                .build()
                .toByteArray();
    }
}
