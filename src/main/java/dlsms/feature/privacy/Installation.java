package dlsms.feature.privacy;

import java.util.List;
import java.util.Optional;

/**
 * The node options that determine where personal data goes. No value contains a password.
 *
 * @param folder the node's data folder
 * @param backups the nightly backup folder, if known to the node
 */
public record Installation(
        String node,
        String folder,
        HistoryLimits history,
        Optional<String> backups,
        Servers servers,
        SecurityOptions security) {

    /** The maximum numbers of entries retained in the log and the outbox. */
    public record HistoryLimits(int logEntriesMax, long eventEntriesMax) {}

    /** The addresses of external servers. An empty list means that the integration is disabled. */
    public record Servers(
            List<String> postgres,
            List<String> redis,
            List<String> mail,
            List<String> push,
            List<String> webhookHosts,
            List<String> signIn) {}

    /**
     * @param hasTls whether the node encrypts its connections
     * @param allowsPlainText whether the node also accepts unencrypted connections
     * @param allowsUnauthenticated whether callers without a token act as staff
     * @param allowsPasswords whether anybody may sign in with a password that the library stores
     * @param hasPlainMail whether emails go to the mail server unencrypted
     * @param staySignedInDays how long people can stay signed in on their own device, or 0 if they can't
     */
    public record SecurityOptions(
            boolean hasTls,
            boolean allowsPlainText,
            boolean allowsUnauthenticated,
            boolean allowsPasswords,
            boolean hasPlainMail,
            int staySignedInDays) {}
}
