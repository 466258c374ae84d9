package dlsms.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dlsms.integration.ldap.DirectorySettings;
import dlsms.server.exit.ExitCode;
import dlsms.server.exit.FatalCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryOptionsTest {

    private static final String URL = "ldaps://ldap.example.org/dc=example,dc=org";

    private static Optional<DirectorySettings> read(Map<NodeOption, String> options) {
        var all = new EnumMap<NodeOption, String>(options);
        all.put(NodeOption.ID, "n1");
        return ServerConfig.read(all, Map.of()).access().directory();
    }

    @Test
    void directoryCanBeConfiguredWithOnlyALoginName() {
        var settings = read(Map.of(NodeOption.LDAP, URL, NodeOption.LDAP_LOGIN, "{}@example.org"))
                .orElseThrow();
        assertThat(settings).hasToString(URL);
        assertThat(settings.lookup()).isEqualTo(new DirectorySettings.ByLogin("{}@example.org"));
        assertThat(settings.failureLimit()).isEqualTo(new DirectorySettings.FailureLimit(4, Duration.ofMinutes(30)));
    }

    @Test
    void searchAccountPasswordComesFromAFileAndTheFilterUsesTheIdAttribute(@TempDir Path folder) throws IOException {
        String file =
                Files.writeString(folder.resolve("password"), "for-searching\n").toString();
        var settings = read(Map.of(
                        NodeOption.LDAP,
                        URL + " ldaps://ldap2.example.org/dc=example,dc=org",
                        NodeOption.LDAP_SEARCH_LOGIN,
                        "cn=searcher",
                        NodeOption.LDAP_SEARCH_PASSWORD_FILE,
                        file,
                        NodeOption.LDAP_ID,
                        "employeeNumber"))
                .orElseThrow();
        var account = new DirectorySettings.SearchAccount("cn=searcher", "for-searching");
        assertThat(settings.lookup())
                .isEqualTo(new DirectorySettings.BySearch(Optional.of(account), "(employeeNumber={})"));
        assertThat(settings.toString()).contains("ldap2").doesNotContain("searching");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LDAP_STAFF           | cn=staff     | --ldap-staff needs --ldap
            LDAP                 | LDAPS        | needs either --ldap-login, or --ldap-search-login or --ldap-filter
            LDAP, LDAP_LOGIN     | http://x, {} | must be ldaps://HOST/BASE, not 'http://x'
            LDAP, LDAP_LOGIN     | LDAPS?tls=off, {} | ldaps:// is TLS, so tls=off contradicts it
            LDAP, LDAP_LOGIN     | LDAPS, s77   | must have {} in the place of the ID
            LDAP, LDAP_FILTER    | LDAPS, (uid={} | the filter '(uid={}' can't be read
            LDAP, LDAP_FILTER, LDAP_LOGIN | LDAPS, (uid={}), {} | needs either
            LDAP, LDAP_SEARCH_LOGIN | LDAPS, cn=x | --ldap-search-login and --ldap-search-password-file belong together
            LDAP, LDAP_LOGIN, LDAP_WRONG_PASSWORDS | LDAPS, {}, 0/5 | must be COUNT/MINUTES, such as 4/30, not '0/5'
            """)
    void invalidOptionsAreReported(String options, String values, String text) {
        var all = new EnumMap<NodeOption, String>(NodeOption.class);
        for (int i = 0; i < options.split(", ").length; i++) {
            all.put(NodeOption.valueOf(options.split(", ")[i]), values.split(", ")[i].replace("LDAPS", URL));
        }
        assertThatExceptionOfType(FatalCondition.class)
                .isThrownBy(() -> read(all))
                .withMessageContaining(text)
                .matches(failure -> failure.exitCode() == ExitCode.USAGE);
    }
}
