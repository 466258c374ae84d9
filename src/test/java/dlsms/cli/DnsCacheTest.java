package dlsms.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.storage.ChildProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that DNS results are not cached, so that a node that restarts at a new address is found immediately. */
class DnsCacheTest {

    @TempDir
    Path folder;

    @Test
    void hostNameIsResolvedOnEveryLookup() throws Exception {
        String hosts = folder.resolve("hosts").toString();
        Process process = ChildProcess.start(Asker.class, 32, hosts);
        try (var said = process.inputReader()) {
            assertThat(said.lines()).containsExactly("none", "127.0.0.7", "127.0.0.8");
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    /** If the file lacked a property, setting it would make the JVM search all libraries at each start. */
    @Test
    void securityFileDisablesTheSameDnsCachesAsTheProgram() throws IOException {
        var told = new Properties();
        try (var file = Files.newBufferedReader(Path.of("compose/image/names.security"))) {
            told.load(file);
        }
        assertThat(told.stringPropertyNames()).containsExactlyInAnyOrderElementsOf(DnsCache.PROPERTIES);
        assertThat(told.values()).containsOnly("0");
    }

    /** Resolves a host name before it exists, once it exists, and after its address has changed. */
    static final class Asker {

        private Asker() {}

        public static void main(String[] arguments) throws IOException {
            System.setProperty("jdk.net.hosts.file", arguments[0]);
            DnsCache.disable();
            Path hosts = Path.of(arguments[0]);
            for (String line : new String[] {"127.0.0.9 other", "127.0.0.7 n7", "127.0.0.8 n7"}) {
                Files.writeString(hosts, line + System.lineSeparator());
                System.out.println(found());
            }
        }

        private static String found() {
            try {
                return InetAddress.getByName("n7").getHostAddress();
            } catch (UnknownHostException e) {
                return "none";
            }
        }
    }
}
