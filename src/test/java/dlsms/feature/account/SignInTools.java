package dlsms.feature.account;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Programs for the tests of signing in that bin/check --release unpacks instead of installing them. */
final class SignInTools {

    static final Path FOLDER = Path.of("target/tools/sign-in").toAbsolutePath();

    /** The variable with which the programs find their libraries. */
    static final Map<String, String> LIBRARIES =
            Map.of("LD_LIBRARY_PATH", FOLDER + "/usr/lib/x86_64-linux-gnu:" + FOLDER + "/lib/x86_64-linux-gnu");

    private static final List<Path> MODULES =
            List.of(Path.of("/usr/lib/apache2/modules"), FOLDER.resolve("usr/lib/apache2/modules"));

    private SignInTools() {}

    /** Whether Apache and the tools are there. On CI they must be. */
    static boolean areThere() {
        boolean areThere = Files.isExecutable(FOLDER.resolve("usr/sbin/shibd")) && Apache.isThere();
        if (!areThere && "true".equals(System.getenv("CI"))) {
            throw new AssertionError("bin/check --release must install Apache and unpack the tools");
        }
        if (!areThere) {
            System.err.println("SKIPPED: signing in through Apache. bin/check --release installs what it needs.");
        }
        return areThere;
    }

    /** Returns the file with a module of Apache. */
    static Path module(String name) {
        return MODULES.stream()
                .map(folder -> folder.resolve("mod_" + name + ".so"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("there is no mod_" + name + ": run bin/check --release"));
    }
}
