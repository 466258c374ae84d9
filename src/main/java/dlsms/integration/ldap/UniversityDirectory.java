package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyRequestControl;
import dlsms.core.model.value.TypedText;
import dlsms.threads.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * Checks passwords against a university's LDAP directory, for universities without an account service. Anybody who can
 * bind to the directory is accepted. Blocking calls run on separate threads. Thread-safe.
 */
public final class UniversityDirectory {

    /** The maximum number of concurrent requests to the directory. Further requests are refused. */
    private static final int CONCURRENT_REQUESTS_MAX = 64;

    private final DirectorySettings settings;
    private final WrongPasswordCounter wrongPasswords;
    private final DirectoryConnections connections;
    private final PersonReader personReader;
    private final DirectoryRoleResolver roles;
    private final Semaphore permits = new Semaphore(CONCURRENT_REQUESTS_MAX);

    public UniversityDirectory(DirectorySettings settings, WrongPasswordCounter wrongPasswords) {
        this.settings = settings;
        this.wrongPasswords = wrongPasswords;
        this.connections = new DirectoryConnections(settings.servers());
        this.personReader = new PersonReader(settings);
        this.roles = new DirectoryRoleResolver(settings.mapping());
    }

    /**
     * The ID and password that a user typed.
     *
     * @param isKnownAddress whether the account has been used from the same address before
     */
    public record Attempt(String username, String password, boolean isKnownAddress) {

        @Override
        public String toString() {
            return "Attempt()"; // hide the ID too: users sometimes type their password there
        }
    }

    /**
     * Checks a password. All expected failures are reported as a {@link DirectoryResult}; the future fails only on a
     * bug.
     */
    public CompletableFuture<DirectoryResult> authenticate(Attempt attempt) {
        if (attempt.password().isEmpty()) { // LDAP treats an empty password as an anonymous bind
            return CompletableFuture.completedFuture(new DirectoryResult.InvalidCredentials());
        }
        return runAsync(() -> switch (settings.lookup()) {
            case DirectorySettings.ByLogin lookup -> signIn(lookup, attempt);
            case DirectorySettings.BySearch lookup -> signIn(lookup, attempt);
        });
    }

    /**
     * Looks up a person whom another service has authenticated. The answer is
     * {@link DirectoryResult.InvalidCredentials} if the person is unknown, or if the directory can be queried only with
     * the person's own password.
     *
     * @param name the person's sign-in name
     */
    public CompletableFuture<DirectoryResult> find(String name) {
        return settings.lookup() instanceof DirectorySettings.BySearch lookup
                ? runAsync(() -> find(lookup, name))
                : CompletableFuture.completedFuture(new DirectoryResult.InvalidCredentials());
    }

    /** A blocking request to the directory. */
    private interface DirectoryCall {

        DirectoryResult run() throws LDAPException, AmbiguousIdentityException;
    }

    private CompletableFuture<DirectoryResult> runAsync(DirectoryCall call) {
        if (!permits.tryAcquire()) {
            return CompletableFuture.completedFuture(new DirectoryResult.Busy());
        }
        var result = new CompletableFuture<DirectoryResult>();
        Threads.named("sign-in").start(() -> {
            try {
                result.complete(call.run());
            } catch (AmbiguousIdentityException e) {
                result.complete(new DirectoryResult.Ambiguous(e.getMessage()));
            } catch (LDAPException e) {
                result.complete(new DirectoryResult.Unavailable(e.getResultCode() + ": " + e.getMessage()));
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            } finally {
                permits.release();
            }
        });
        return result;
    }

    private DirectoryResult signIn(DirectorySettings.ByLogin lookup, Attempt attempt)
            throws LDAPException, AmbiguousIdentityException {
        String name = lookup.bindName(attempt.username());
        try (var userSession = connections.open()) {
            Optional<DirectoryResult> refusal =
                    tryBind(userSession.connection(), name, TypedText.key(attempt.username()), attempt);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            var entries = new PersonEntryFinder(
                    userSession.connection(), settings.servers().baseDn(), personReader.attributes());
            return authenticated(userSession.connection(), entries.findBoundEntry(name));
        }
    }

    private DirectoryResult signIn(DirectorySettings.BySearch lookup, Attempt attempt)
            throws LDAPException, AmbiguousIdentityException {
        try (var searchSession = connections.open()) {
            lookup.bind(searchSession.connection());
            var entries = new PersonEntryFinder(
                    searchSession.connection(), settings.servers().baseDn(), personReader.attributes());
            Optional<SearchResultEntry> found = entries.findMatching(lookup.filter(attempt.username()));
            if (found.isEmpty()) {
                return new DirectoryResult.InvalidCredentials();
            }
            String name = found.get().getDN();
            try (var userSession = connections.open()) {
                Optional<DirectoryResult> refusal = tryBind(userSession.connection(), name, name, attempt);
                return refusal.isPresent() ? refusal.get() : authenticated(searchSession.connection(), found.get());
            }
        }
    }

    private DirectoryResult find(DirectorySettings.BySearch lookup, String name)
            throws LDAPException, AmbiguousIdentityException {
        try (var searchSession = connections.open()) {
            lookup.bind(searchSession.connection());
            var entries = new PersonEntryFinder(
                    searchSession.connection(), settings.servers().baseDn(), personReader.attributes());
            Optional<SearchResultEntry> found = entries.findMatching(lookup.filter(name));
            return found.isEmpty()
                    ? new DirectoryResult.InvalidCredentials()
                    : authenticated(searchSession.connection(), found.get());
        }
    }

    /** @param account the key under which wrong passwords are counted */
    private Optional<DirectoryResult> tryBind(LDAPConnection connection, String name, String account, Attempt attempt)
            throws LDAPException {
        DirectorySettings.FailureLimit limit = settings.failureLimit();
        // Reserve the last attempt for addresses that the owner has used, so that strangers can't lock the owner out.
        int max = attempt.isKnownAddress() ? limit.failuresMax() : Math.max(1, limit.failuresMax() - 1);
        Duration retryDelay =
                wrongPasswords.countAttempt(account, max, limit.resetAfter()).join();
        if (retryDelay.isPositive()) {
            return Optional.of(new DirectoryResult.TooManyFailures(retryDelay));
        }
        try {
            BindResult result = connection.bind(
                    new SimpleBindRequest(name, attempt.password(), new PasswordPolicyRequestControl()));
            wrongPasswords.reset(account);
            return BindFailures.fromPolicyControl(result)
                    .map(fault -> new DirectoryResult.AccountUnusable(fault, "it must be changed first"));
        } catch (LDAPException e) {
            return Optional.of(BindFailures.classify(e.toLDAPResult()));
        }
    }

    /** @param reader a connection that may read the groups */
    private DirectoryResult authenticated(LDAPConnection reader, SearchResultEntry entry)
            throws LDAPException, AmbiguousIdentityException {
        return new DirectoryResult.Authenticated(
                personReader.read(entry, roles.role(reader, entry)).withAssignment(roles.assignment(reader, entry)));
    }

    @Override
    public String toString() {
        return settings.toString();
    }
}
