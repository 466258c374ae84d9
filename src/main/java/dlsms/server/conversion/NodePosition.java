package dlsms.server.conversion;

import dlsms.engine.hash.Sha256;
import dlsms.engine.raft.LogPosition;
import dlsms.engine.raft.NodeId;
import dlsms.server.exit.FatalCondition;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a stopped node has got. The text {@code n1=7.1234+5} means that n1 has applied entry 1234, and that its log
 * has five more entries and ends in term 7.
 *
 * @param last the newest entry of its log
 */
record NodePosition(NodeId node, long appliedIndex, LogPosition last) {

    private static final Pattern TEXT =
            Pattern.compile("([A-Za-z0-9_-]{1,32})=([0-9]{1,18})\\.([0-9]{1,18})(?:\\+([0-9]{1,18}))?");

    /** @throws FatalCondition if the text is malformed */
    static NodePosition parse(String text) {
        Matcher matcher = TEXT.matcher(text.strip());
        if (!matcher.matches()) {
            throw FatalCondition.usage("--positions must list the first line that convert prints on each node, such as"
                    + " n1=7.1234,n2=7.1230+4, not '" + text + "'");
        }
        long appliedIndex = Long.parseLong(matcher.group(3));
        long unappliedCount = matcher.group(4) == null ? 0 : Long.parseLong(matcher.group(4));
        return new NodePosition(
                new NodeId(matcher.group(1)),
                appliedIndex,
                new LogPosition(Long.parseLong(matcher.group(2)), appliedIndex + unappliedCount));
    }

    /**
     * Returns this node's disk id in the converted cluster, which is a hash of its position. A match proves that the
     * operator gave the node's real position, so the converted node has applied at least as much.
     */
    long diskIdAfterConversion() {
        byte[] hash = Sha256.digest().digest(toString().getBytes(StandardCharsets.US_ASCII));
        return ByteBuffer.wrap(hash).getLong() >>> 1 | 1; // a disk id is above 0
    }

    @Override
    public String toString() {
        long unappliedCount = last.index() - appliedIndex;
        return node + "=" + last.term() + "." + appliedIndex + (unappliedCount == 0 ? "" : "+" + unappliedCount);
    }
}
