package dlsms.cli;

import dlsms.server.SignInSettings;
import dlsms.server.config.NodeOption;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the addresses and operator tokens that nodes on this machine have written to their data folders. */
record LocalNodes(List<Path> roots) {

    static final String TOKEN_FILE = "operator-token";

    /** The data folder that the documentation recommends. */
    private static final Path DEFAULT_DATA_DIR = Path.of("/var/lib/dlsms");

    /**
     * Creates an instance that searches three locations: the data folder of an installed node, the data folder in a
     * source checkout, and the folder used by {@code dlsms-cluster}. The start scripts pass the last two locations to
     * this process.
     */
    static LocalNodes ofThisProcess() {
        Stream<Path> folders = Stream.of(
                        Optional.ofNullable(System.getenv("DLSMS_CLUSTER_DIR")).map(Path::of),
                        Optional.of(Path.of("data", "cluster")),
                        Optional.of(Path.of("data")),
                        resolveInHome("data", "cluster"),
                        resolveInHome("data"),
                        Optional.of(installedDataDir()))
                .flatMap(Optional::stream);
        return new LocalNodes(folders.map(Path::toAbsolutePath).distinct().toList());
    }

    /** Returns DLSMS_DATA from the environment or the package's settings, or else the default folder. */
    private static Path installedDataDir() {
        String variable = NodeOption.DATA.environmentVariable();
        return Optional.ofNullable(System.getenv(variable))
                .or(() -> Optional.of(NodeVariables.PACKAGE_CONFIG)
                        .filter(Files::isReadable)
                        .map(file -> SignInSettings.readVariables(file).get(variable)))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .orElse(DEFAULT_DATA_DIR);
    }

    private static Optional<Path> resolveInHome(String first, String... more) {
        return Optional.ofNullable(System.getProperty("dlsms.home"))
                .map(home -> Path.of(home).resolve(Path.of(first, more)));
    }

    /** Returns the node addresses that {@code dlsms-cluster} has saved. */
    Optional<String> addresses() {
        return roots.stream()
                .map(root -> root.resolve("nodes"))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(LocalNodes::readLine);
    }

    Optional<String> newestToken() {
        return roots.stream()
                .flatMap(root -> Stream.concat(Stream.of(root), listNodeFolders(root)))
                .map(node -> node.resolve(TOKEN_FILE))
                .filter(Files::isReadable)
                .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                .map(LocalNodes::readLine);
    }

    /**
     * Returns the token in a node's data folder, or empty if the node has not written one yet.
     *
     * @throws FatalCondition if the folder doesn't exist
     */
    static Optional<String> findToken(Path node) {
        if (!Files.isDirectory(node)) {
            throw new FatalCondition(ExitCode.USAGE, "--data: there is no folder " + node);
        }
        Path file = node.resolve(TOKEN_FILE);
        return Files.exists(file) ? Optional.of(readToken(file)) : Optional.empty();
    }

    static String readToken(Path file) {
        try {
            return readLine(file);
        } catch (UncheckedIOException e) {
            throw new FatalCondition(ExitCode.USAGE, "can't read the token file " + file);
        }
    }

    private static Stream<Path> listNodeFolders(Path root) {
        if (!Files.isDirectory(root) || !Files.isReadable(root)) {
            return Stream.empty();
        }
        try (Stream<Path> nodes = Files.list(root)) {
            return nodes.toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String readLine(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
