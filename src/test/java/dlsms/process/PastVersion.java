package dlsms.process;

import dlsms.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An earlier commit of this repository, whose nodes can run alongside current nodes.
 *
 * @param commit the full hash
 */
public record PastVersion(String commit) {

    /**
     * Builds a version with its own scripts, including all libraries in target/lib. Skips the training run, which early
     * releases start from one of two shell functions. The version's own lock doesn't cover the merging of libraries.
     */
    private static final String BUILD_SCRIPT = """
            . "$0/bin/lib/run.sh"; home=$0; find_jdk
            if command -v flock; then exec 7>"$0.lock"; flock 7; fi
            build_cache() { :; }; build_archives() { :; }
            build_once
            if declare -F merge_libraries && ! [ -f "$home/target/lib/shaded.jar" ]; then
              run_build "$home" package
            fi""";

    private static final String TRAIN_SCRIPT = """
            . "$0/bin/lib/run.sh"; home=$0; find_jdk
            if compgen -G "$home/target/app/*.aot"; then :
            elif declare -F train; then train
            elif declare -F build_cache; then build_cache
            else build_archives; fi""";

    /**
     * @param name any revision that git knows, such as a branch
     * @return the version, or empty if this clone lacks the commit
     */
    public static Optional<PastVersion> find(String name) {
        Tool.Result found = git("rev-parse", "--verify", "--quiet", "--end-of-options", name + "^{commit}");
        return found.exitCode() == 0
                ? Optional.of(new PastVersion(found.output().strip()))
                : Optional.empty();
    }

    /** Returns the commit's short hash and subject. */
    public String title() {
        return git("log", "-1", "--format=%h (%s)", commit).output().strip();
    }

    /** Describes the checked-out commit and says whether there are uncommitted changes, which are built and run too. */
    public static String describeCheckout() {
        String title = find("HEAD").map(PastVersion::title).orElse("without a commit");
        return git("status", "--porcelain").output().isBlank() ? title : title + " with uncommitted changes";
    }

    /**
     * Returns the checkout of this version. The first call on a machine extracts and builds it in the user's cache
     * folder, which all clones share.
     */
    public Path home() {
        Tier.requireSlowTier("the build of another version");
        Path home = cacheFolder().resolve("versions").resolve(commit);
        synchronized (PastVersion.class) { // a file lock can't exclude threads of the same JVM
            unpack(home);
        }
        run("/usr/bin/env", "bash", "-euc", BUILD_SCRIPT, home.toString());
        return home;
    }

    /** Returns the checkout after its AOT training run, which is needed for a fair speed comparison. */
    public Path trainedHome() {
        Path home = home();
        run("/usr/bin/env", "bash", "-euc", TRAIN_SCRIPT, home.toString());
        return home;
    }

    /** Returns the project's folder in the user's cache. */
    public static Path cacheFolder() {
        String configured = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path cache = configured.isEmpty()
                ? Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".cache")
                : Path.of(configured);
        return cache.resolve("dlsms").toAbsolutePath();
    }

    /** Extracts the version under a file lock, because two JVMs may do so concurrently. */
    private void unpack(Path home) {
        try (var channel = FileChannel.open(
                Files.createDirectories(home.getParent()).resolve("lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            channel.lock(); // held until the channel is closed
            if (Files.exists(home)) {
                return;
            }
            Path parent = home.getParent();
            Path folder = Files.createTempDirectory(parent, "new-");
            Path archive = parent.resolve(commit + ".tar");
            run("/usr/bin/env", "git", "archive", "--format=tar", "--output=" + archive, commit);
            run("/usr/bin/env", "tar", "-xf", archive.toString(), "-C", folder.toString());
            Files.delete(archive);
            Files.move(folder, home);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Tool.Result git(String... arguments) {
        var words = new ArrayList<>(List.of("git"));
        words.addAll(List.of(arguments));
        return Tool.run("/usr/bin/env", words);
    }

    private static void run(String program, String... arguments) {
        Tool.Result result = Tool.run(program, List.of(arguments));
        if (result.exitCode() != 0) {
            throw new IllegalStateException(program + " " + List.of(arguments) + ": " + result.output());
        }
    }
}
