package dlsms.feature.messages.push;

import static dlsms.feature.messages.push.PushCipherTest.decoded;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PushIdentityTest {

    /** The example of RFC 8292, section 2.4. */
    private static final String EXAMPLE = "vapid t=eyJ0eXAiOiJKV1QiLCJhbGciOiJFUzI1NiJ9.eyJhdWQiOiJodHRwczovL3"
            + "B1c2guZXhhbXBsZS5uZXQiLCJleHAiOjE0NTM1MjM3NjgsInN1YiI6Im1ha"
            + "Wx0bzpwdXNoQGV4YW1wbGUuY29tIn0.i3CYb7t4xfxCDquptFOepC9GAu_H"
            + "LGkMlMuCGSK2rpiUfnK9ojFwDXb1JrErtmysazNjjvW2L9OkSSHzvoD1oA, "
            + "k=BA1Hxzyi1RUM1b5wjxsn7nGxAszw2u61m164i3MrAIxHF6YK5h4SDYic-dRuU_RCPCfA5aq9ojSwk5Y2EmClBPs";

    private static final Instant NOW = Instant.parse("2026-03-02T10:00:00Z");

    /** Verifies the signature as a push service does, and returns the signed claims. */
    static JsonObject claims(String authorization) throws GeneralSecurityException {
        String[] parts = authorization.replaceFirst("^vapid t=", "").split(", k=");
        int end = parts[0].lastIndexOf('.');
        String signed = parts[0].substring(0, end);
        var verifier = Signature.getInstance("SHA256withECDSAinP1363Format");
        verifier.initVerify(CurveKeys.decodePublic(decoded(parts[1])));
        verifier.update(signed.getBytes(US_ASCII));
        assertThat(verifier.verify(decoded(parts[0].substring(end + 1))))
                .as("signature")
                .isTrue();
        String[] token = signed.split("\\.");
        assertThat(token[0]).as("header").isEqualTo("eyJ0eXAiOiJKV1QiLCJhbGciOiJFUzI1NiJ9");
        return JsonParser.parseString(new String(decoded(token[1]), UTF_8)).getAsJsonObject();
    }

    @Test
    void rfcExampleTokenIsVerified() throws GeneralSecurityException {
        assertThat(claims(EXAMPLE).get("aud").getAsString()).isEqualTo("https://push.example.net");
    }

    @Test
    void authorizationHeaderHasAValidSignatureAndClaims() throws GeneralSecurityException {
        var endpoint = URI.create("https://Push.example:443/send/1?a=b");
        // Try several secrets, because half of all public keys need the other square root.
        for (byte secret = 0; secret < 8; secret++) {
            var identity = PushIdentity.of(new byte[] {secret, 1, 2});
            String header = identity.authorization(endpoint, Optional.of(URI.create("https://seats.example")), NOW);
            JsonObject claims = claims(header);
            assertThat(claims.get("aud").getAsString()).isEqualTo("https://push.example");
            assertThat(claims.get("sub").getAsString()).isEqualTo("https://seats.example");
            assertThat(claims.get("exp").getAsLong()).isEqualTo(NOW.getEpochSecond() + 43_200);
            assertThat(header).endsWith(identity.publicKey());
        }
    }

    @Test
    void tokenIsReusedForOneServiceUntilHalfOfItsLifetimeIsOver() throws GeneralSecurityException {
        var identity = PushIdentity.of(new byte[] {1});
        var endpoint = URI.create("https://push.example/1");
        String first = identity.authorization(endpoint, Optional.empty(), NOW);

        assertThat(identity.authorization(endpoint.resolve("2"), Optional.empty(), NOW.plusSeconds(3_600)))
                .isEqualTo(first);
        assertThat(identity.authorization(URI.create("https://other.example/1"), Optional.empty(), NOW))
                .isNotEqualTo(first);
        assertThat(identity.authorization(endpoint, Optional.empty(), NOW.plusSeconds(6 * 3_600)))
                .isNotEqualTo(first);
    }

    /**
     * Browsers accept only messages signed with the key that they subscribed with, so an upgrade must not change it.
     */
    @Test
    void keyDerivedFromTheSecretNeverChanges() {
        assertThat(PushIdentity.of("secret".getBytes(US_ASCII)).publicKey())
                .isEqualTo("BG8g4z8bRYH5o5vds7rGVfUoQ6sLnI1ksSSEjjlHWZylXXXld96VtXw11_WpAO6HTIe6yjHiE2mDv-NZ_lgMCoQ");
    }
}
