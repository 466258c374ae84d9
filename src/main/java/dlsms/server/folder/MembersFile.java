package dlsms.server.folder;

import dlsms.engine.node.Node;
import dlsms.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a running node's {@link KnownMembers} file up to date. Confined to one thread. */
public final class MembersFile {

    private static final Logger LOG = LoggerFactory.getLogger(MembersFile.class);

    private final ServerConfig config;
    private final Node node;
    private final Supplier<Optional<String>> clusterId;
    private String lastWrittenText = "";

    public MembersFile(ServerConfig config, Node node, Supplier<Optional<String>> clusterId) {
        this.config = config;
        this.node = node;
        this.clusterId = clusterId;
    }

    /** Rewrites the file if the members have changed. Called periodically. */
    public void writeIfChanged() {
        String text = KnownMembers.of(
                        config, clusterId.get(), node.status().membership().membership())
                .format();
        if (text.equals(lastWrittenText)) {
            return;
        }
        lastWrittenText = text; // a failed write is retried at the next change
        Path file = config.dataDir().resolve(KnownMembers.FILE_NAME);
        try {
            Path temporaryFile = Files.writeString(file.resolveSibling(KnownMembers.FILE_NAME + ".new"), text);
            Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn("event=members-file-failed file={} why=\"{}\"", file, e.toString());
        }
    }
}
