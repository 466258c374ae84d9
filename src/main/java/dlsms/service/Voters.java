package dlsms.service;

import dlsms.engine.node.Majority;
import java.util.List;

/**
 * The number of voters that a node can reach.
 *
 * @param answering the number of responding voters, including this node if it is a voter
 * @param needed the size of a majority
 * @param away the ids of the unresponsive voters
 * @param majorityLost true if writes are impossible, because no leader is known and too few voters have responded for
 *     some time
 * @param sentence the three counts as a sentence, so that all messages use the same wording
 */
public record Voters(int answering, int needed, int all, List<String> away, boolean majorityLost, String sentence) {

    public static Voters of(Majority majority) {
        return new Voters(
                majority.answering(),
                majority.needed(),
                majority.voters(),
                majority.away(),
                majority.lost(),
                majority.describe());
    }
}
