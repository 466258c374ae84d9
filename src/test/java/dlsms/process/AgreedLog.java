package dlsms.process;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.LogLine;
import java.util.List;

/**
 * The committed log entries that all running nodes hold: index, term, stamp, text and rolling hash. Later entries are
 * ignored, because a new leader appends an entry of its own and uncommitted entries may be truncated. Works only for
 * logs of at most {@link #LINES_MAX} entries.
 */
record AgreedLog(List<LogLine> lines) {
    private static final int LINES_MAX = 1000;

    /** Waits until all running nodes have applied the same log. Fails if their committed entries differ. */
    static AgreedLog of(RealCluster cluster) {
        var views = cluster.awaitSameState();
        assertThat(views)
                .extracting(GetStatusResponse::getStateHash)
                .doesNotContain("")
                .containsOnly(views.getFirst().getStateHash());
        // Committed entries are never truncated, so they still exist when the log is fetched.
        long through = views.stream()
                .mapToLong(GetStatusResponse::getCommitIndex)
                .min()
                .orElseThrow();
        var logs = cluster.nodes().stream()
                .filter(RealNode::isRunning)
                .map(node -> heldBy(cluster.operator(node), through))
                .toList();
        assertThat(logs).containsOnly(logs.getFirst());
        assertThat(logs.getFirst().lastIndex()).isEqualTo(through);
        return logs.getFirst();
    }

    /** Returns the node's log from the first entry up to index {@code through}. */
    static AgreedLog heldBy(NodeClient node, long through) {
        var lines = node.tail(LINES_MAX).stream()
                .filter(line -> line.getIndex() <= through)
                .toList();
        assertThat(lines).first().extracting(LogLine::getIndex).isEqualTo(1L);
        return new AgreedLog(lines);
    }

    /** Returns the index of the last entry. */
    long lastIndex() {
        return lines.getLast().getIndex();
    }

    /** Asserts that this log starts with all entries of {@code before}. */
    void assertExtends(AgreedLog before) {
        assertThat(lines).startsWith(before.lines().toArray(LogLine[]::new));
    }

    /** Asserts that the entry named in the answer contains {@code text}, and returns its index. */
    long assertContains(String text, String answer) {
        assertThat(answer).matches("Executed \\Q" + text + "\\E at index \\d+ \\(term \\d+\\)");
        long index = Long.parseLong(answer.replaceAll(".* at index (\\d+) .*", "$1"));
        assertThat(index).isBetween(1L, lastIndex());
        var line = lines.get((int) index - 1);
        assertThat(line.getText()).contains("operation " + text + " by ");
        assertThat(answer).endsWith("(term " + line.getTerm() + ")");
        return index;
    }
}
