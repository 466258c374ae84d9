package dlsms.feature.account;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** External programs for the sign-in tests, which {@code bin/check --release} unpacks without installing. */
final class SignInTools {

    static final Path FOLDER = Path.of("target/tools/sign-in").toAbsolutePath();

    /** The environment in which the programs find their shared libraries. */
    static final Map<String, String> LIBRARIES =
            Map.of("LD_LIBRARY_PATH", FOLDER + "/usr/lib/x86_64-linux-gnu:" + FOLDER + "/lib/x86_64-linux-gnu");

    private static final List<Path> MODULES =
            List.of(Path.of("/usr/lib/apache2/modules"), FOLDER.resolve("usr/lib/apache2/modules"));

    private SignInTools() {}

    /** Returns whether Apache and the tools are available. Fails on CI if they are missing. */
    static boolean areThere() {
        boolean areThere = Files.isExecutable(FOLDER.resolve("usr/sbin/shibd")) && ApacheProxy.isThere();
        if (!areThere && "true".equals(System.getenv("CI"))) {
            throw new AssertionError("bin/check --release must install Apache and unpack the tools");
        }
        if (!areThere) {
            System.err.println("SKIPPED: signing in through Apache. bin/check --release installs what it needs.");
        }
        return areThere;
    }

    /** Returns the file of an Apache module. */
    static Path module(String name) {
        return MODULES.stream()
                .map(folder -> folder.resolve("mod_" + name + ".so"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("there is no mod_" + name + ": run bin/check --release"));
    }
}
