package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dlsms.net.tls.CertificateAuthority;
import dlsms.servers.RealPostgres;
import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests TLS connections to PostgreSQL, configured in the URL as docs/running/install.md describes. */
@Tier.All
class SecureDatabaseTest {

    @Test
    void tlsConnectionRequiresATrustedServerCertificate(@TempDir Path folder) throws IOException {
        var now = Instant.now();
        Path keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), now).issue("db", List.of("127.0.0.1"), now);
        Path strangers =
                CertificateAuthority.openOrCreate(folder.resolve("other"), now).issue("db", List.of("127.0.0.1"), now);
        try (var postgres = RealPostgres.withKeys("secure-database-test", keys)) {
            try (var database = new Database(url(postgres, keys), "n1")) {
                assertThat(database.<Boolean>inTransaction(
                                handle -> handle.createQuery("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()")
                                        .mapTo(Boolean.class)
                                        .one()))
                        .isTrue();
            }
            try (var database = new Database(url(postgres, strangers), "n1")) {
                assertThatThrownBy(() -> database.inTransaction(handle -> true))
                        .hasStackTraceContaining("unable to find valid certification path");
            }
        }
    }

    private static PostgresUrl url(RealPostgres postgres, Path keys) {
        return PostgresUrl.parse(postgres.uri() + "?sslmode=verify-full&sslrootcert=" + keys.resolve("ca.crt"));
    }
}
