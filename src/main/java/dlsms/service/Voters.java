package dlsms.service;

import dlsms.engine.node.Majority;
import java.util.List;

/**
 * How many of the nodes that vote answer one of them.
 *
 * @param answering itself too, where it votes
 * @param needed a majority of them
 * @param away the names of those that don't answer
 * @param majorityLost so few answer, and no leader is known, for so long that nothing can be written
 * @param sentence the first three in words: the same wherever it is said
 */
public record Voters(int answering, int needed, int all, List<String> away, boolean majorityLost, String sentence) {

    public static Voters of(Majority majority) {
        return new Voters(
                majority.answering(),
                majority.needed(),
                majority.voters(),
                majority.away(),
                majority.lost(),
                majority.sentence());
    }
}
