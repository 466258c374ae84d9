package dlsms.integration.auth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Cluster;
import dlsms.core.seat.User;
import dlsms.core.seat.value.Micros;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.UserId;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Issues and checks bearer tokens: JWT with HS256, valid for a day by default. Thread-safe. */
public final class Tokens {

    /** How long a token is valid. */
    public static final Duration LIFETIME = Duration.ofHours(24);

    /** How long a session that stays signed in lasts without a renewal. */
    public static final Duration IDLE_MAX = Duration.ofDays(30);

    /** The default for the number of days after which a session that stays signed in ends. */
    public static final int STAY_DAYS_DEFAULT = 90;

    /** The minimum length of a secret. HS256 needs a secret at least as long as its hash. */
    public static final int SECRET_BYTES_MIN = 32;

    /** The maximum length of a token. Longer tokens are rejected without being parsed. */
    public static final int TOKEN_CHARS_MAX = 8_192;

    /** The capacity of the verified-token cache. The cache is cleared when it is full. */
    static final int VERIFIED_MAX = 10_000;

    /** The claim that marks a user who signed in through the university. */
    private static final String BY_UNIVERSITY = "by_university";

    /** The claim with the time of the last renewal. Only sessions that stay signed in have it. */
    private static final String RENEWED = "renewed_at";

    // The claims of TokenStatus.Origin. Its times are in microseconds.
    private static final String SIGN_IN = "sid";
    private static final String SIGNED_OUT = "signed_out";
    private static final String ISSUER = "issued_by";
    private static final String BY_ADMINISTRATOR = "by_administrator";
    private static final String ENDS_WHEN_IDLE = "idle";

    private static final JWSHeader HEADER = new JWSHeader(JWSAlgorithm.HS256);

    private final Supplier<List<byte[]>> secrets;
    private final Supplier<Optional<Cluster>> cluster;
    private final InstantSource clock;
    private final Duration stayMax;
    private final AtomicReference<Optional<TokenKeys>> keys = new AtomicReference<>(Optional.empty());
    private final TokenKeyFingerprints prints = new TokenKeyFingerprints(this::ownPrints);
    private final ConfirmationTokens confirmations;

    public Tokens(Supplier<List<byte[]>> secrets, InstantSource clock) {
        this(secrets, clock, Duration.ofDays(STAY_DAYS_DEFAULT));
    }

    /**
     * @param secrets supplies the current secrets, or an empty list if there is none yet. The first is used for
     *     signing, and all are used for verifying. Called on every use, so the secrets may change. Each has at least
     *     {@link #SECRET_BYTES_MIN} bytes
     * @param clock the wall clock
     * @param stayMax how long after the sign-in a session that stays signed in ends, or zero to allow none
     */
    public Tokens(Supplier<List<byte[]>> secrets, InstantSource clock, Duration stayMax) {
        this(secrets, Optional::empty, clock, stayMax);
    }

    /** @param cluster supplies the cluster's identity, which decides about tokens from before a restore */
    public Tokens(
            Supplier<List<byte[]>> secrets,
            Supplier<Optional<Cluster>> cluster,
            InstantSource clock,
            Duration stayMax) {
        this.secrets = secrets;
        this.cluster = cluster;
        this.stayMax = stayMax;
        this.clock = clock;
        this.confirmations = new ConfirmationTokens(secrets, clock);
    }

    /** Issues a token for a user. Returns empty if there is no secret yet. */
    public Optional<String> issue(User user) {
        return issueSession(user, false, false);
    }

    /**
     * Issues the first token of a session. Returns empty if there is no secret yet.
     *
     * @param byUniversity whether the user signed in through the university
     */
    public Optional<String> issueSession(User user, boolean byUniversity, boolean endsWhenIdle) {
        var origin = new TokenStatus.Origin(clock.instant(), signedOut(user), new UserId(0), false, endsWhenIdle);
        return sign(content(user, end(endsWhenIdle ? StrictMode.IDLE_MAX : LIFETIME), byUniversity, origin));
    }

    /** Issues a token for any actor, even one without an account. Returns empty if there is no secret yet. */
    public Optional<String> issue(Actor actor, String studentId) {
        return sign(new TokenStatus.Valid(actor, studentId, clock.instant(), end(LIFETIME), false));
    }

    /** A token and its expiry time. */
    public record Lasting(String text, Instant until) {}

    /** Issues an API key. Returns empty if there is no secret yet. */
    public Optional<Lasting> issueKey(User program, Duration lifetime, UserId issuer, boolean byAdministrator) {
        Instant end = end(lifetime);
        var origin = new TokenStatus.Origin(clock.instant(), signedOut(program), issuer, byAdministrator, false);
        return sign(content(program, end, false, origin)).map(text -> new Lasting(text, end));
    }

    private static Optional<Instant> signedOut(User user) {
        return Optional.of(user.standing().signedOut().orElse(Instant.EPOCH));
    }

    private static TokenStatus.Valid content(User user, Instant end, boolean byUniversity, TokenStatus.Origin origin) {
        return new TokenStatus.Valid(
                Actor.of(user), user.studentId(), origin.signIn(), end, byUniversity, Optional.empty(), origin);
    }

    /**
     * Issues the next token of a session that stays signed in or ends when idle. It keeps the origin, so a sign-out
     * revokes it even if this node has not applied that sign-out yet. Returns empty if there is no secret yet.
     */
    public Optional<String> renew(TokenStatus.Valid session) {
        return sign(
                session.origin().endsWhenIdle()
                        ? session.until(
                                Collections.min(List.of(
                                        end(StrictMode.IDLE_MAX), session.made().plus(LIFETIME))),
                                Optional.empty())
                        : session.until(limited(end(IDLE_MAX), session.made()), Optional.of(clock.instant())));
    }

    public Instant now() {
        return clock.instant();
    }

    public Duration stayMax() {
        return stayMax;
    }

    /** Returns whether more time has passed since a moment than an ordinary token lasts. */
    public boolean isLifetimeOver(Instant since) {
        return !clock.instant().isBefore(since.plus(LIFETIME));
    }

    private Instant limited(Instant end, Instant signedIn) {
        Instant latest = signedIn.plus(stayMax.isZero() ? LIFETIME : stayMax);
        return end.isAfter(latest) ? latest : end;
    }

    private Instant end(Duration lifetime) {
        return clock.instant().plus(lifetime).truncatedTo(ChronoUnit.SECONDS); // JWT times are whole seconds
    }

    /** Verifies a token. Never throws an exception, even for malformed input. */
    public TokenStatus verify(String token) {
        return keys().map(current -> verify(current, token)).orElseGet(TokenStatus.NoSecret::new);
    }

    /** Returns the content of a valid token, or of an expired one whose session a renewed copy may continue. */
    public Optional<TokenStatus.Valid> ofLiveSession(String token) {
        return keys().map(current -> examine(current, token)).orElse(null) instanceof TokenStatus.Valid valid
                        && (valid.isRenewable() || unlessExpired(valid) == valid)
                ? Optional.of(valid)
                : Optional.empty();
    }

    /** Returns the issuer of confirmation tokens for university sign-ins, which uses the same secrets. */
    public ConfirmationTokens confirmations() {
        return confirmations;
    }

    /** Returns the issuer of CAS session names, which uses the same secrets. */
    public CasSessions casSessions() {
        return new CasSessions(secrets, clock);
    }

    /** Returns the object that compares this node's secrets with those of other nodes. */
    public TokenKeyFingerprints prints() {
        return prints;
    }

    private List<String> ownPrints() {
        return keys().map(current ->
                        current.keys().stream().map(TokenKeys.Key::print).toList())
                .orElse(List.of());
    }

    /** Returns the number of verified tokens in the cache. */
    int remembered() {
        return keys.get().map(current -> current.verified().size()).orElse(0);
    }

    private Optional<TokenKeys> keys() {
        List<byte[]> now = secrets.get();
        Optional<TokenKeys> known = keys.get();
        if (known.isPresent() && known.get().areOf(now) && known.get().cluster().equals(cluster.get())) {
            return known;
        }
        Optional<TokenKeys> fresh = now.isEmpty() ? Optional.empty() : Optional.of(TokenKeys.of(now, cluster.get()));
        keys.set(fresh);
        return fresh;
    }

    private Optional<String> sign(TokenStatus.Valid content) {
        return keys().map(current -> sign(current, content));
    }

    private static String sign(TokenKeys current, TokenStatus.Valid content) {
        Actor actor = content.actor();
        var claims = new JWTClaimsSet.Builder()
                .claim("user_id", actor.user().value())
                .claim("student_id", content.studentId())
                .claim("name", actor.name())
                .claim("staff", actor.staff())
                .issueTime(Date.from(content.made()))
                .expirationTime(Date.from(content.expires()));
        content.renewed().ifPresent(moment -> claims.claim(RENEWED, moment.getEpochSecond()));
        if (content.byUniversity()) {
            claims.claim(BY_UNIVERSITY, true);
        }
        TokenStatus.Origin origin = content.origin();
        claims.claim(SIGN_IN, Long.toString(Micros.of(origin.signIn())));
        origin.signedOut().ifPresent(moment -> claims.claim(SIGNED_OUT, Micros.of(moment)));
        if (origin.issuer().value() != 0) {
            claims.claim(ISSUER, origin.issuer().value());
        }
        if (origin.byAdministrator()) {
            claims.claim(BY_ADMINISTRATOR, true);
        }
        if (origin.endsWhenIdle()) {
            claims.claim(ENDS_WHEN_IDLE, true);
        }
        current.cluster().flatMap(TokenOrigins::mark).ifPresent(mark -> claims.claim(TokenOrigins.CLAIM, mark));
        var token = new SignedJWT(HEADER, claims.build());
        try {
            token.sign(current.signer());
        } catch (JOSEException e) {
            throw new IllegalStateException("HS256 is in every JDK", e);
        }
        return token.serialize();
    }

    private TokenStatus verify(TokenKeys current, String token) {
        TokenStatus.Valid remembered = current.verified().get(token);
        if (remembered != null) {
            return unlessExpired(remembered);
        }
        TokenStatus authentic = examine(current, token);
        TokenStatus verdict = authentic instanceof TokenStatus.Valid valid ? unlessExpired(valid) : authentic;
        if (verdict instanceof TokenStatus.Valid valid) {
            if (current.verified().size() >= VERIFIED_MAX) {
                current.verified().clear();
            }
            current.verified().put(token, valid);
        }
        return verdict;
    }

    private TokenStatus examine(TokenKeys current, String token) {
        if (token.length() > TOKEN_CHARS_MAX) {
            return new TokenStatus.Invalid();
        }
        try {
            var jwt = SignedJWT.parse(token);
            // The algorithm is fixed and not taken from the token. Otherwise anybody could forge a token with "none".
            if (!JWSAlgorithm.HS256.equals(jwt.getHeader().getAlgorithm())) {
                return new TokenStatus.Invalid();
            }
            return read(jwt.getJWTClaimsSet()) instanceof TokenStatus.Valid content
                            && TokenOrigins.accepts(current, jwt, content)
                    ? content
                    : new TokenStatus.Invalid();
        } catch (ParseException | JOSEException | RuntimeException e) {
            return new TokenStatus.Invalid();
        }
    }

    private TokenStatus read(JWTClaimsSet claims) throws ParseException {
        Long user = claims.getLongClaim("user_id");
        String studentId = claims.getStringClaim("student_id");
        Date expires = claims.getExpirationTime();
        if (user == null || user < 0 || user > Integer.MAX_VALUE || expires == null) {
            return new TokenStatus.Invalid();
        }
        var role = Role.of(Boolean.TRUE.equals(claims.getBooleanClaim("staff")));
        String name = Optional.ofNullable(claims.getStringClaim("name")).orElse("");
        var actor = new Actor(new UserId(user.intValue()), role, name);
        String student = Optional.ofNullable(studentId).orElse("");
        Instant made = Optional.ofNullable(claims.getIssueTime())
                .map(Date::toInstant)
                .orElse(expires.toInstant().minus(LIFETIME));
        Optional<Instant> renewed =
                Optional.ofNullable(claims.getDateClaim(RENEWED)).map(Date::toInstant);
        // The limit may have been lowered since the token was issued.
        Instant end = renewed.isPresent() ? limited(expires.toInstant(), made) : expires.toInstant();
        return new TokenStatus.Valid(
                actor,
                student,
                made,
                end,
                Boolean.TRUE.equals(claims.getBooleanClaim(BY_UNIVERSITY)),
                renewed,
                origin(claims, made));
    }

    private static TokenStatus.Origin origin(JWTClaimsSet claims, Instant made) throws ParseException {
        return new TokenStatus.Origin(
                Optional.ofNullable(claims.getStringClaim(SIGN_IN))
                        .map(Long::parseLong)
                        .map(Micros::toInstant)
                        .orElse(made),
                Optional.ofNullable(claims.getLongClaim(SIGNED_OUT)).map(Micros::toInstant),
                new UserId(Optional.ofNullable(claims.getIntegerClaim(ISSUER)).orElse(0)),
                Boolean.TRUE.equals(claims.getBooleanClaim(BY_ADMINISTRATOR)),
                Boolean.TRUE.equals(claims.getBooleanClaim(ENDS_WHEN_IDLE)));
    }

    private TokenStatus unlessExpired(TokenStatus.Valid valid) {
        return clock.instant().isBefore(valid.expires()) ? valid : new TokenStatus.Expired();
    }
}
