package dlsms.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.tier.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the renewal of a node's certificate and of its authority. */
class SelfRenewalTest {

    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    @TempDir
    private Path folder;

    private Path node;
    private TlsFolder.Material first;
    private SelfRenewal renewal;

    @BeforeEach
    void issue() throws IOException {
        node = CertificateAuthority.openOrCreate(folder, START)
                .issue("n1", List.of("seats.example.org", "10.0.0.1"), START);
        Files.copy(folder.resolve("ca.key"), node.resolve("ca.key"));
        first = new TlsFolder(node).currentMaterial();
        renewal = new SelfRenewal(node);
    }

    @Test
    @Tier.All
    void certificateAndAuthorityStayValidForDecades() throws Exception {
        for (int days = 0; days < 25 * 365; days += 50) {
            TlsFolder.Material keys = onDay(days);
            assertThat(keys.expiry()).isAfter(day(days + 89));
            assertThat(keys.authorityExpiry().orElseThrow()).isAfter(keys.expiry());
        }
        X509Certificate last =
                new TlsFolder(node).currentMaterial().node().chain().getFirst();
        last.verify(first.authorities().getFirst().getPublicKey());
        assertThat(last.getSubjectAlternativeNames())
                .containsExactlyElementsOf(first.node().chain().getFirst().getSubjectAlternativeNames());
    }

    @Test
    void nothingChangesUntilTheLastMonths() {
        assertThat(onDay(300)).isEqualTo(first);
        assertThat(onDay(310).expiry()).isEqualTo(day(310 + 397));
    }

    @Test
    void aRenewalWithAWrongClockIsRepeatedOnceTheClockIsRight() throws Exception {
        onDay(5_000);
        TlsFolder.Material keys = onDay(10);
        keys.node().chain().getFirst().checkValidity(Date.from(day(10)));
        keys.authorities().getFirst().checkValidity(Date.from(day(10)));
    }

    @Test
    void theKeyOfAnotherAuthorityRenewsNothing() throws IOException {
        CertificateAuthority.openOrCreate(folder.resolve("other"), START);
        Files.copy(folder.resolve("other/ca.key"), node.resolve("ca.key"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(onDay(390)).isEqualTo(first);
        assertThat(renewal.findRenewalProblem().orElseThrow()).contains("ca.key is not the key of");

        Files.copy(folder.resolve("other/ca.crt"), node.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
        assertThat(onDay(391).node()).isEqualTo(first.node());
        assertThat(renewal.findRenewalProblem().orElseThrow()).contains("has not signed");
    }

    @Test
    void issuingExtendsAnAuthorityThatWouldExpireFirst() throws IOException {
        CertificateAuthority.openOrCreate(folder, day(3_500)).issue("n1", List.of("10.0.0.1"), day(3_500));
        assertThat(new TlsFolder(node).currentMaterial().authorityExpiry()).contains(day(2 * 3_650));
    }

    private TlsFolder.Material onDay(int days) {
        renewal.renewIfDue(day(days));
        return new TlsFolder(node).currentMaterial();
    }

    private static Instant day(int days) {
        return START.plus(Duration.ofDays(days));
    }
}
