package dlsms.servers;

import dlsms.process.Tool;
import java.nio.file.Path;
import java.util.List;

/**
 * Lets root start PostgreSQL, which refuses to run as root. It uses a user namespace, in which root appears as nobody
 * but still owns its files. If the kernel forbids namespaces, it runs the server as the user nobody.
 */
final class Unprivileged {
    private static final List<String> NAMESPACE_PREFIX = List.of("/usr/bin/unshare", "-U");
    private static final String NOBODY = "65534";
    private static final List<String> USER_PREFIX =
            List.of("/usr/bin/setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups");

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
    private static final boolean HAS_NAMESPACES =
            IS_ROOT && Tool.run("/usr/bin/unshare", List.of("-U", "/bin/true")).exitCode() == 0;

    private Unprivileged() {}

    /** Returns the words to put before the server's command. */
    static List<String> prefix() {
        if (!IS_ROOT) {
            return List.of();
        }
        return HAS_NAMESPACES ? NAMESPACE_PREFIX : USER_PREFIX;
    }

    /** Gives ownership of the folder's contents to the user who will run the server. */
    static void giveOwnership(Path folder) {
        if (IS_ROOT && !HAS_NAMESPACES) {
            Tool.run("/bin/chown", List.of("-R", NOBODY + ":" + NOBODY, folder.toString()));
        }
    }
}
