package dlsms.process;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The environment in which a node runs.
 *
 * @param host the address that the node listens on
 * @param prefix the words put before the node's command; may be empty
 * @param environment variables added to those of this process
 * @param folder the parent of the nodes' data folders, which are named after the nodes
 * @param logs the folder for the nodes' output
 */
public record NodeEnvironment(
        String host, List<String> prefix, SortedMap<String, String> environment, Path folder, Path logs) {
    /** Returns a place on this machine's loopback address, with no special environment. */
    public static NodeEnvironment onLoopback(Path folder) {
        return new NodeEnvironment("127.0.0.1", List.of(), new TreeMap<>(), folder, folder);
    }

    public NodeEnvironment {
        prefix = List.copyOf(prefix);
        environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    }
}
