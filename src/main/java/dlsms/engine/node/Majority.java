package dlsms.engine.node;

import java.util.List;

/**
 * The number of voters that are connected to this node. Without a majority nothing can be written and no read can be
 * confirmed.
 *
 * @param answering voters with a connection to this node, including this node if it votes
 * @param needed size of a majority of the voters
 * @param away names of the voters that are not connected
 * @param lost whether the node has had neither a majority nor a leader for the whole grace period. If so, requests are
 *     refused immediately
 */
public record Majority(int answering, int needed, int voters, List<String> away, boolean lost) {

    /** Returns a human-readable description, such as "2 of 5 nodes answer, 3 are needed". */
    public String describe() {
        return answering + " of " + voters + (voters == 1 ? " node " : " nodes ")
                + (answering == 1 ? "answers" : "answer") + ", " + needed
                + (needed == 1 ? " is needed" : " are needed");
    }
}
