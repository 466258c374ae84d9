package dlsms.integration.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.MACVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dlsms.core.model.value.Assignment;
import dlsms.core.model.value.ExternalIdentity;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.StaffRole;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Issues and verifies confirmation tokens, which attest that a university sign-in service has authenticated a person.
 * CreateSession accepts such a token in place of an ID token, so all sign-in methods create sessions the same way.
 *
 * <p>The signing keys are derived from the secrets of API tokens. Every node can therefore verify a confirmation token,
 * but because the keys differ, it is not valid as an API token. Thread-safe.
 */
public final class ConfirmationTokens {

    /**
     * The default lifetime. The node calls CreateSession immediately, so the lifetime only has to allow for a slow
     * cluster.
     */
    static final Duration DEFAULT_LIFETIME = Duration.ofSeconds(60);

    /** The token lifetime when the user must enter an account's password to link it to their identity. */
    public static final Duration ACCOUNT_LINK_LIFETIME = Duration.ofMinutes(10);

    private static final String KEY_DERIVATION_LABEL = "confirmation of a person by the university";
    private static final String ISSUER_CLAIM = "identity_issuer";
    private static final String SUBJECT_CLAIM = "identity_subject";
    private static final String STUDENT_ID_CLAIM = "student_id";
    private static final String NAME_CLAIM = "name";
    private static final String GROUPS_CLAIM = "groups";
    private static final String GROUP_CLAIM = "group";
    private static final String ROLE_CLAIM = "role";
    private static final String STAFF_ROLE_CLAIM = "staff_role";
    private static final String BRANCHES_CLAIM = "branches";
    private static final String ALL_BRANCHES_CLAIM = "everywhere";
    private static final String EMAIL_CLAIM = "email";

    private final Supplier<List<byte[]>> secrets;
    private final InstantSource clock;

    /** @param secrets the token secrets; the first is used for signing, and all are used for verifying */
    ConfirmationTokens(Supplier<List<byte[]>> secrets, InstantSource clock) {
        this.secrets = secrets;
        this.clock = clock;
    }

    /** Issues a token with the default lifetime. Returns empty if there is no secret yet. */
    public Optional<String> issue(Person person) {
        return issue(person, DEFAULT_LIFETIME);
    }

    /** @param lifetime the time after which the token expires */
    public Optional<String> issue(Person person, Duration lifetime) {
        var claims = new JWTClaimsSet.Builder()
                .claim(STUDENT_ID_CLAIM, person.studentId())
                .claim(NAME_CLAIM, person.name())
                .expirationTime(Date.from(clock.instant().plus(lifetime)));
        person.identity()
                .ifPresent(identity ->
                        claims.claim(ISSUER_CLAIM, identity.issuer()).claim(SUBJECT_CLAIM, identity.subject()));
        // A node of the previous release reads only the first group.
        person.groups()
                .ifPresent(groups -> claims.claim(GROUP_CLAIM, groups.isEmpty() ? "" : groups.getFirst())
                        .claim(GROUPS_CLAIM, groups));
        person.role().ifPresent(role -> claims.claim(ROLE_CLAIM, role.name()));
        person.assignment()
                .ifPresent(assignment -> claims.claim(
                                STAFF_ROLE_CLAIM, assignment.role().name())
                        .claim(BRANCHES_CLAIM, assignment.branches())
                        .claim(ALL_BRANCHES_CLAIM, assignment.everywhere()));
        person.email().ifPresent(email -> claims.claim(EMAIL_CLAIM, email));
        return secrets.get().stream().findFirst().map(secret -> sign(claims.build(), secret));
    }

    private static String sign(JWTClaimsSet claims, byte[] secret) {
        var token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
        try {
            token.sign(new MACSigner(deriveKey(secret)));
        } catch (JOSEException e) {
            throw new IllegalStateException("HS256 is in every JDK", e);
        }
        return token.serialize();
    }

    private static byte[] deriveKey(byte[] secret) {
        return Hmac.of(secret, KEY_DERIVATION_LABEL);
    }

    /**
     * Returns the person in a confirmation token, or empty if the token has expired or is of another type, such as an
     * ID token.
     */
    public Optional<Person> verify(String text) {
        try {
            var token = SignedJWT.parse(text);
            if (!JWSAlgorithm.HS256.equals(token.getHeader().getAlgorithm()) || !hasValidSignature(token)) {
                return Optional.empty();
            }
            JWTClaimsSet claims = token.getJWTClaimsSet();
            return clock.instant().isBefore(claims.getExpirationTime().toInstant())
                    ? Optional.of(toPerson(claims))
                    : Optional.empty();
        } catch (ParseException | JOSEException e) {
            return Optional.empty();
        }
    }

    private boolean hasValidSignature(SignedJWT token) throws JOSEException {
        for (byte[] secret : secrets.get()) {
            if (token.verify(new MACVerifier(deriveKey(secret)))) {
                return true;
            }
        }
        return false;
    }

    private static Person toPerson(JWTClaimsSet claims) throws ParseException {
        String issuer = claims.getStringClaim(ISSUER_CLAIM);
        Optional<String> firstGroup = Optional.ofNullable(claims.getStringClaim(GROUP_CLAIM));
        return new Person(
                issuer == null
                        ? Optional.empty()
                        : Optional.of(new ExternalIdentity(issuer, claims.getStringClaim(SUBJECT_CLAIM))),
                claims.getStringClaim(STUDENT_ID_CLAIM),
                claims.getStringClaim(NAME_CLAIM),
                Optional.ofNullable(claims.getStringListClaim(GROUPS_CLAIM)).or(() -> firstGroup.map(List::of)),
                Optional.ofNullable(claims.getStringClaim(ROLE_CLAIM)).map(Role::valueOf),
                Optional.ofNullable(claims.getStringClaim(EMAIL_CLAIM)),
                toAssignment(claims));
    }

    private static Optional<Assignment> toAssignment(JWTClaimsSet claims) throws ParseException {
        String role = claims.getStringClaim(STAFF_ROLE_CLAIM);
        return role == null
                ? Optional.empty()
                : Optional.of(new Assignment(
                        StaffRole.valueOf(role),
                        claims.getStringListClaim(BRANCHES_CLAIM),
                        claims.getBooleanClaim(ALL_BRANCHES_CLAIM)));
    }
}
