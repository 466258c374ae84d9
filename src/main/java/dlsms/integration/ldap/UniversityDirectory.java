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
    private final WrongPasswordCounter wrongPasswordCounter;
    private final DirectoryConnections connections;
    private final PersonReader personReader;
    private final DirectoryRoleResolver roleResolver;
    private final Semaphore requestPermits = new Semaphore(CONCURRENT_REQUESTS_MAX);

    public UniversityDirectory(DirectorySettings settings, WrongPasswordCounter wrongPasswordCounter) {
        this.settings = settings;
        this.wrongPasswordCounter = wrongPasswordCounter;
        this.connections = new DirectoryConnections(settings.servers());
        this.personReader = new PersonReader(settings);
        this.roleResolver = new DirectoryRoleResolver(settings.mapping());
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
        if (!requestPermits.tryAcquire()) {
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
                requestPermits.release();
            }
        });
        return result;
    }

    private DirectoryResult signIn(DirectorySettings.ByLogin lookup, Attempt attempt)
            throws LDAPException, AmbiguousIdentityException {
        String name = lookup.bindName(attempt.username());
        try (LDAPConnection userConnection = connections.open()) {
            Optional<DirectoryResult> refusal =
                    tryBind(userConnection, name, TypedText.comparisonKey(attempt.username()), attempt);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            var entryFinder = new PersonEntryFinder(
                    userConnection, settings.servers().baseDn(), personReader.requestedAttributes());
            return readAuthenticatedPerson(userConnection, entryFinder.findBoundEntry(name));
        }
    }

    private DirectoryResult signIn(DirectorySettings.BySearch lookup, Attempt attempt)
            throws LDAPException, AmbiguousIdentityException {
        try (LDAPConnection searchConnection = connections.open()) {
            lookup.bind(searchConnection);
            var entryFinder = new PersonEntryFinder(
                    searchConnection, settings.servers().baseDn(), personReader.requestedAttributes());
            Optional<SearchResultEntry> found = entryFinder.findMatching(lookup.createFilter(attempt.username()));
            if (found.isEmpty()) {
                return new DirectoryResult.InvalidCredentials();
            }
            String name = found.get().getDN();
            try (LDAPConnection userConnection = connections.open()) {
                Optional<DirectoryResult> refusal = tryBind(userConnection, name, name, attempt);
                return refusal.isPresent() ? refusal.get() : readAuthenticatedPerson(searchConnection, found.get());
            }
        }
    }

    private DirectoryResult find(DirectorySettings.BySearch lookup, String name)
            throws LDAPException, AmbiguousIdentityException {
        try (LDAPConnection searchConnection = connections.open()) {
            lookup.bind(searchConnection);
            var entryFinder = new PersonEntryFinder(
                    searchConnection, settings.servers().baseDn(), personReader.requestedAttributes());
            Optional<SearchResultEntry> found = entryFinder.findMatching(lookup.createFilter(name));
            return found.isEmpty()
                    ? new DirectoryResult.InvalidCredentials()
                    : readAuthenticatedPerson(searchConnection, found.get());
        }
    }

    /** @param account the key under which wrong passwords are counted */
    private Optional<DirectoryResult> tryBind(LDAPConnection connection, String name, String account, Attempt attempt)
            throws LDAPException {
        DirectorySettings.FailureLimit limit = settings.failureLimit();
        // Reserve the last attempt for addresses that the owner has used, so that strangers can't lock the owner out.
        int attemptsMax = attempt.isKnownAddress() ? limit.failuresMax() : Math.max(1, limit.failuresMax() - 1);
        Duration retryDelay = wrongPasswordCounter.countAttempt(account, attemptsMax, limit.resetAfter());
        if (retryDelay.isPositive()) {
            return Optional.of(new DirectoryResult.TooManyFailures(retryDelay));
        }
        try {
            BindResult result = connection.bind(
                    new SimpleBindRequest(name, attempt.password(), new PasswordPolicyRequestControl()));
            wrongPasswordCounter.reset(account);
            return BindFailures.fromPolicyControl(result)
                    .map(problem -> new DirectoryResult.AccountUnusable(problem, "it must be changed first"));
        } catch (LDAPException e) {
            return Optional.of(BindFailures.classify(e.toLDAPResult()));
        }
    }

    /** @param reader a connection that may read the groups */
    private DirectoryResult readAuthenticatedPerson(LDAPConnection reader, SearchResultEntry entry)
            throws LDAPException, AmbiguousIdentityException {
        return new DirectoryResult.Authenticated(personReader
                .read(entry, roleResolver.resolveRole(reader, entry))
                .withAssignment(roleResolver.resolveAssignment(reader, entry)));
    }

    @Override
    public String toString() {
        return settings.toString();
    }
}
