package dlsms.engine.node;

import java.util.List;

/**
 * How many voters are connected to this node. Without a majority nothing can be written and no read can be confirmed.
 *
 * @param answering voters with a connection to this node, including this node if it votes
 * @param needed size of a majority of the voters
 * @param away names of the other voters
 * @param lost whether there has been neither a majority nor a leader for so long that callers are refused at once
 */
public record Majority(int answering, int needed, int voters, List<String> away, boolean lost) {

    /** Describes the majority for people, with the same words everywhere. */
    public String sentence() {
        return answering + " of " + voters + (voters == 1 ? " node " : " nodes ")
                + (answering == 1 ? "answers" : "answer") + ", " + needed
                + (needed == 1 ? " is needed" : " are needed");
    }
}
