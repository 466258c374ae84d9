package dlsms.integration.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.Actor;
import dlsms.core.model.User;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

class TokensTest {

    private static final Instant START = Instant.parse("2026-11-22T10:00:00Z");
    private static final User ALICE =
            new User(new UserId(1), "S2021001", "Alice Johnson", "-", Role.STUDENT, START, AccountDetails.NEW);

    private Optional<byte[]> secret = Optional.of(secretOf(1));
    private Instant now = START;
    private final Tokens tokens = new Tokens(() -> secret.stream().toList(), () -> now);

    @Test
    void tokenIdentifiesItsUser() {
        String token = tokens.issue(ALICE).orElseThrow();

        assertThat(tokens.verify(token))
                .isEqualTo(new TokenStatus.Valid(
                        new Actor(new UserId(1), Role.STUDENT, "Alice Johnson"),
                        "S2021001",
                        START,
                        START.plus(Tokens.LIFETIME),
                        false,
                        Optional.empty(),
                        new TokenStatus.Origin(
                                START,
                                Optional.of(Instant.EPOCH),
                                new UserId(0),
                                false,
                                false,
                                Assurance.SECOND_FACTOR)));
    }

    @Test
    void tokenHasTheClaimsTheOriginalClientsExpect() throws Exception {
        JWTClaimsSet claims = SignedJWT.parse(tokens.issue(ALICE).orElseThrow()).getJWTClaimsSet();

        assertThat(claims.getIntegerClaim("user_id")).isEqualTo(1);
        assertThat(claims.getStringClaim("student_id")).isEqualTo("S2021001");
        assertThat(claims.getIssueTime()).isEqualTo(Date.from(START));
        assertThat(claims.getExpirationTime()).isEqualTo(Date.from(START.plus(Duration.ofHours(24))));
    }

    @Test
    void longestNamesFitIntoAToken() {
        for (String letter : new String[] {"<", "\"", "\u00e9", "\u4e2d", "\ud83d\ude00", "\u2060"}) {
            var user = new User(
                    new UserId(1), letter.repeat(64), letter.repeat(200), "-", Role.STUDENT, START, AccountDetails.NEW);

            assertThat(tokens.verify(tokens.issue(user).orElseThrow()))
                    .isInstanceOfSatisfying(
                            TokenStatus.Valid.class,
                            valid -> assertThat(valid.actor().name()).isEqualTo(user.name()));
        }
    }

    @Test
    void operatorTokenHasStaffRightsWithoutAnAccount() {
        var operator = new Actor(new UserId(0), Role.STAFF, "operator");

        assertThat(tokens.verify(tokens.issue(operator, "").orElseThrow()))
                .isEqualTo(new TokenStatus.Valid(operator, "", START, START.plus(Tokens.LIFETIME), false));
    }

    @Test
    void tokenExpiresAfterADayEvenIfCached() {
        String token = tokens.issue(ALICE).orElseThrow();
        assertThat(tokens.verify(token)).isInstanceOf(TokenStatus.Valid.class);

        now = START.plus(Tokens.LIFETIME).minusSeconds(1);
        assertThat(tokens.verify(token)).isInstanceOf(TokenStatus.Valid.class);
        now = START.plus(Tokens.LIFETIME);
        assertThat(tokens.verify(token)).isEqualTo(new TokenStatus.Expired());
        assertThat(new Tokens(() -> secret.stream().toList(), () -> now).verify(token))
                .isEqualTo(new TokenStatus.Expired());
    }

    @Test
    void tokenSignedWithAnotherSecretIsInvalid() {
        String forged =
                new Tokens(() -> List.of(secretOf(2)), () -> now).issue(ALICE).orElseThrow();

        assertThat(tokens.verify(forged)).isEqualTo(new TokenStatus.Invalid());
    }

    @Test
    void tokenWithModifiedClaimsIsInvalid() {
        String[] parts = tokens.issue(ALICE).orElseThrow().split("\\.");
        String claims = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8);
        String staff = claims.replace("\"staff\":false", "\"staff\":true");
        assertThat(staff).isNotEqualTo(claims);
        String forged = parts[0] + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(staff.getBytes()) + "."
                + parts[2];

        assertThat(tokens.verify(forged)).isEqualTo(new TokenStatus.Invalid());
    }

    @Test
    void unsignedTokenIsInvalid() {
        JWTClaimsSet claims = claims().build();
        String bare = new PlainJWT(claims).serialize();

        assertThat(tokens.verify(bare)).isEqualTo(new TokenStatus.Invalid());
        assertThat(tokens.verify(bare + "AAAA")).isEqualTo(new TokenStatus.Invalid());
    }

    @Test
    void otherAlgorithmsAreRejectedEvenWithTheRightSecret() throws Exception {
        secret = Optional.of(Arrays.copyOf(secretOf(1), 64));
        var other = new SignedJWT(new JWSHeader(JWSAlgorithm.HS512), claims().build());
        other.sign(new MACSigner(secret.orElseThrow()));

        assertThat(tokens.verify(other.serialize())).isEqualTo(new TokenStatus.Invalid());
    }

    @Test
    void tokenWithoutAnExpiryOrAValidUserIdIsInvalid() throws Exception {
        assertThat(tokens.verify(signed(claims().expirationTime(null)))).isEqualTo(new TokenStatus.Invalid());
        assertThat(tokens.verify(signed(claims().claim("user_id", null)))).isEqualTo(new TokenStatus.Invalid());
        assertThat(tokens.verify(signed(claims().claim("user_id", -1)))).isEqualTo(new TokenStatus.Invalid());
        assertThat(tokens.verify(signed(claims().claim("user_id", 1L << 40)))).isEqualTo(new TokenStatus.Invalid());
        assertThat(tokens.verify(signed(claims().claim("user_id", "one")))).isEqualTo(new TokenStatus.Invalid());
        assertThat(tokens.verify(signed(claims()))).isInstanceOf(TokenStatus.Valid.class);
    }

    @Test
    void malformedTokensAreInvalid() {
        for (String text : new String[] {"", ".", "..", "a.b.c", "null", "\0", "{}", "x".repeat(1 << 20)}) {
            assertThat(tokens.verify(text)).isEqualTo(new TokenStatus.Invalid());
        }
    }

    @Test
    void changingTheSecretInvalidatesCachedTokens() {
        String token = tokens.issue(ALICE).orElseThrow();
        assertThat(tokens.verify(token)).isInstanceOf(TokenStatus.Valid.class);

        secret = Optional.of(secretOf(2));
        assertThat(tokens.verify(token)).isEqualTo(new TokenStatus.Invalid());
        assertThat(tokens.verify(tokens.issue(ALICE).orElseThrow())).isInstanceOf(TokenStatus.Valid.class);
    }

    /** Nodes are updated one at a time, so some are always one step behind the others. */
    @Test
    void threeStepSecretRotationSignsNobodyOut() {
        byte[] old = secretOf(1);
        byte[] fresh = secretOf(2);
        var steps = List.of(List.of(old), List.of(old, fresh), List.of(fresh, old), List.of(fresh));
        for (int step = 1; step < steps.size(); step++) {
            Tokens behind = tokensOf(steps.get(step - 1));
            Tokens ahead = tokensOf(steps.get(step));

            assertThat(ahead.verify(behind.issue(ALICE).orElseThrow())).isInstanceOf(TokenStatus.Valid.class);
            assertThat(behind.verify(ahead.issue(ALICE).orElseThrow())).isInstanceOf(TokenStatus.Valid.class);
            assertThat(differing(ahead, behind)).isEmpty();
            assertThat(differing(behind, ahead)).isEmpty();
        }
        assertThat(differing(tokensOf(steps.get(0)), tokensOf(steps.get(2)))).containsExactly("n2");
        assertThat(differing(tokensOf(steps.get(3)), tokensOf(steps.get(1)))).containsExactly("n2");
    }

    @Test
    void fingerprintsRevealNodesWithADifferentSecret() {
        Tokens here = tokensOf(List.of(secretOf(1)));
        assertThat(here.fingerprints().localFingerprints())
                .singleElement()
                .asString()
                .matches("[0-9a-f]{16}");
        here.fingerprints()
                .recordPeer("n2", tokensOf(List.of(secretOf(2))).fingerprints().encode());
        here.fingerprints().recordPeer("n3", here.fingerprints().encode());
        assertThat(here.fingerprints().mismatchedNodes()).containsExactly("n2");

        here.fingerprints().recordPeer("n2", "");
        assertThat(here.fingerprints().mismatchedNodes()).isEmpty();
        here.fingerprints().recordPeer("n2", "x".repeat(10_000));
        assertThat(here.fingerprints().mismatchedNodes()).isEmpty();
        assertThat(tokensOf(List.of()).fingerprints().encode()).isEmpty();
    }

    private static SortedSet<String> differing(Tokens here, Tokens there) {
        here.fingerprints().recordPeer("n2", there.fingerprints().encode());
        return here.fingerprints().mismatchedNodes();
    }

    private Tokens tokensOf(List<byte[]> secrets) {
        return new Tokens(() -> secrets, () -> now);
    }

    @Test
    void tokensCannotBeIssuedOrVerifiedWithoutASecret() {
        String token = tokens.issue(ALICE).orElseThrow();
        secret = Optional.empty();

        assertThat(tokens.verify(token)).isEqualTo(new TokenStatus.NoSecret());
        assertThat(tokens.issue(ALICE)).isEmpty();
        secret = Optional.of(secretOf(1));
        assertThat(tokens.verify(token)).isInstanceOf(TokenStatus.Valid.class);
    }

    @Test
    void tooShortSecretIsRefused() {
        secret = Optional.of(new byte[Tokens.SECRET_BYTES_MIN - 1]);

        assertThatThrownBy(() -> tokens.issue(ALICE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at least 32 bytes");
    }

    @Test
    void tokensAreStillVerifiedWhenTheCacheIsFull() {
        var many = new Tokens(() -> secret.stream().toList(), () -> now);
        String first = many.issue(ALICE).orElseThrow();
        for (int number = 0; number < Tokens.CACHED_TOKENS_MAX + 10; number++) {
            var actor = new Actor(new UserId(number), Role.STUDENT, "");
            assertThat(many.verify(many.issue(actor, "").orElseThrow())).isInstanceOf(TokenStatus.Valid.class);
        }

        assertThat(many.cachedTokenCount()).isLessThanOrEqualTo(Tokens.CACHED_TOKENS_MAX);
        assertThat(many.verify(first)).isInstanceOf(TokenStatus.Valid.class);
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .claim("user_id", 1)
                .claim("student_id", "S2021001")
                .expirationTime(Date.from(START.plusSeconds(60)));
    }

    private String signed(JWTClaimsSet.Builder claims) throws Exception {
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims.build());
        token.sign(new MACSigner(secret.orElseThrow()));
        return token.serialize();
    }

    private static byte[] secretOf(int filling) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) filling);
        return bytes;
    }
}
