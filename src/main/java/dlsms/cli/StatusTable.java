package dlsms.cli;

import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats node statuses as a text table. */
final class StatusTable {

    /** Explains the columns in {@code status --help}. */
    static final String HELP = """

            ROLE      leader, follower or candidate. learner, returning: receives the log
                      and doesn't vote. outside: not a member (removed or not yet added)
            TERM      Raft's term: increases with every election
            BASE      last entry removed from the log by compaction
            LAST, COMMIT, APPLIED
                      newest entry in the log, newest committed entry, and newest entry
                      applied to this node's state
            LEADER    the leader that this node follows
            DISK      good. full: less than --disk-reserve is free, no writes are accepted.
                      sick: a write failed or took more than a second
            CLOCK     good. A number: this machine's clock differs by that many seconds from
                      the time of a majority. apart: no majority agrees. unheard: too few
                      nodes have reported their clocks yet
            POSTGRES  with --postgres: state of the projector; on the leader also how many
                      entries PostgreSQL lacks and how many seconds the oldest has waited
            LEVEL     level of the cluster; after a slash the highest level that this node
                      supports, if that differs
            PEERS' MATCH
                      on the leader: the index up to which each other node's log is known
                      to match; (silent) if the node doesn't respond
            RELEASE   for nodes installed from packages: the release and its commit
            STATE HASH, LOG HASH
                      with --hash. At the same index they are equal on all nodes
            """;

    private static final List<String> HEADER = List.of(
            "NODE",
            "ADDRESS",
            "ROLE",
            "TERM",
            "BASE",
            "LAST",
            "COMMIT",
            "APPLIED",
            "LEADER",
            "DISK",
            "CLOCK",
            "POSTGRES",
            "LEVEL",
            "PEERS' MATCH");

    /** The clock offset at which a node starts to log a warning. */
    private static final long CLOCK_OFFSET_WARNING_MILLIS = 1_000;

    private StatusTable() {}

    static String of(List<StatusResult> statuses, boolean withHash) {
        boolean showsRelease = statuses.stream()
                .anyMatch(status -> status instanceof StatusResult.Answered answered
                        && !answered.status().getRelease().isEmpty());
        List<List<String>> rows = new ArrayList<>();
        List<String> header = showsRelease ? append(HEADER, "RELEASE") : HEADER;
        rows.add(withHash ? append(header, "STATE HASH", "LOG HASH") : header);
        for (StatusResult status : statuses) {
            rows.add(
                    switch (status) {
                        case StatusResult.Answered answered ->
                            withHash
                                    ? append(
                                            row(answered, showsRelease),
                                            answered.status().getStateHash(),
                                            answered.status().getLogHash())
                                    : row(answered, showsRelease);
                        case StatusResult.Failed failure ->
                            List.of("-", failure.address().toString(), failure.reason());
                    });
        }
        return TextTable.of(rows);
    }

    private static List<String> row(StatusResult.Answered answered, boolean showsRelease) {
        String release = answered.status().getRelease();
        return showsRelease ? append(row(answered), release.isEmpty() ? "-" : release) : row(answered);
    }

    private static List<String> row(StatusResult.Answered answered) {
        GetStatusResponse status = answered.status();
        return List.of(
                status.getNodeId(),
                answered.address().toString(),
                formatRole(status),
                Long.toString(status.getTerm()),
                Long.toString(status.getBaseIndex()),
                Long.toString(status.getLastIndex()),
                Long.toString(status.getCommitIndex()),
                Long.toString(status.getAppliedIndex()),
                status.getLeaderId().isEmpty() ? "-" : status.getLeaderId(),
                status.getDiskHealth(),
                formatClock(status),
                formatProjection(status),
                formatLevel(status),
                formatPeers(status));
    }

    /** Returns the clock offset in seconds, or the reason why the offset is unknown. */
    private static String formatClock(GetStatusResponse status) {
        long offsetMillis = status.getClockOffsetMillis();
        String offset = Math.abs(offsetMillis) < CLOCK_OFFSET_WARNING_MILLIS
                ? "good"
                : String.format(Locale.ROOT, "%+.1fs", offsetMillis / 1e3);
        return status.getClocksAgree().equals("yes") ? offset : status.getClocksAgree();
    }

    /** Returns the cluster's level. If the node supports a higher level, appends a slash and that level. */
    private static String formatLevel(GetStatusResponse status) {
        boolean canUpgrade = status.getLevelKnown() > status.getLevel();
        return status.getLevel()
                + (canUpgrade ? "/" + status.getLevelKnown() : "")
                + (status.getUpgradeHeld() && canUpgrade ? "(held)" : "");
    }

    /** Returns the state of the PostgreSQL projection and, if known, its lag in entries and in seconds. */
    private static String formatProjection(GetStatusResponse status) {
        if (!status.hasProjection()) {
            return "-";
        }
        var projection = status.getProjection();
        boolean isLagKnown = projection.hasIndex() || projection.getLagMillis() > 0;
        return projection.getState()
                + (projection.hasIndex() ? ":-" + projection.getLagEntries() : "")
                + (isLagKnown ? "(" + ProjectionCommand.formatLagSeconds(projection) + "s)" : "");
    }

    /** Returns the node's Raft role, or {@code learner} or {@code returning} for a non-voting member. */
    private static String formatRole(GetStatusResponse status) {
        if (status.getOutside()) {
            return "outside";
        }
        return status.getMembersList().stream()
                .filter(member -> member.getId().equals(status.getNodeId()))
                .map(Member::getRole)
                .filter(role -> !role.equals("voter"))
                .findFirst()
                .orElse(status.getRole());
    }

    private static String formatPeers(GetStatusResponse status) {
        return status.getPeersList().stream()
                .map(peer -> peer.getNodeId() + ":" + peer.getMatchIndex() + (peer.getActive() ? "" : "(silent)"))
                .collect(Collectors.joining(" "));
    }

    private static List<String> append(List<String> row, String... more) {
        List<String> longer = new ArrayList<>(row);
        longer.addAll(List.of(more));
        return longer;
    }
}
