package dlsms.core.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dlsms.engine.port.NodeTooOldException;
import dlsms.engine.raft.LogEntry;
import dlsms.engine.raft.Membership;
import dlsms.wire.command.Command;
import java.util.HexFormat;

/** Encodes and decodes the requests in the log. Thread-safe. */
public final class CommandCodec {

    private static final Parser<Command> KNOWN_FIELDS_PARSER = DiscardUnknownFieldsParser.wrap(Command.parser());

    private CommandCodec() {}

    /** Encodes a request for the log. Times are truncated to microseconds. */
    public static byte[] encode(Request request) {
        var command =
                Command.newBuilder().setRequestId(request.requestId()).setActor(ValueCodec.encode(request.actor()));
        if (!request.inputHash().isEmpty()) {
            command.setInputHash(ByteString.copyFrom(HexFormat.of().parseHex(request.inputHash())));
        }
        CommandEncoder.put(command, request.command());
        return command.build().toByteArray();
    }

    /**
     * Decodes a request from the log.
     *
     * @throws CorruptDataException if the bytes are not a valid request
     * @throws NodeTooOldException if a later release has written them
     */
    public static Request decode(byte[] command) {
        try {
            Command decoded = Command.parseFrom(command);
            return new Request(
                    decoded.getRequestId(),
                    ValueCodec.decode(decoded.getActor()),
                    CommandDecoder.decode(decoded),
                    HexFormat.of().formatHex(decoded.getInputHash().toByteArray()));
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptDataException("a command of " + command.length + " bytes can't be decoded", e);
        }
    }

    /**
     * Returns whether this release knows the command and all its fields. Unknown fields are detected by comparing the
     * encoded size with and without them.
     */
    public static boolean supports(byte[] command) {
        try {
            Command knownFields = KNOWN_FIELDS_PARSER.parseFrom(command);
            return knownFields.getBodyCase() != Command.BodyCase.BODY_NOT_SET
                    && knownFields.getSerializedSize() == command.length;
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    /** Describes a log entry in one line for operators, without secrets or password hashes. */
    public static String describe(LogEntry entry) {
        return switch (entry.kind()) {
            case NOOP -> "noop";
            case MEMBERS -> "members " + Membership.decode(entry.command());
            case COMMAND -> CommandDescriptions.describe(decode(entry.command()));
        };
    }

    public static String describe(Request request) {
        return CommandDescriptions.describe(request);
    }

    /** Like {@link #describe(Request)}, but without anything that could identify a person other than by number. */
    public static String describeAnonymously(Request request) {
        return CommandDescriptions.describeAnonymously(request);
    }
}
