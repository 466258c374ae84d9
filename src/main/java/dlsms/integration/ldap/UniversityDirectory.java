package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyRequestControl;
import dlsms.core.seat.value.TypedText;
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
    private static final int WAITING_MAX = 64;

    private final DirectorySettings settings;
    private final WrongPasswords wrong;
    private final DirectoryConnections connections;
    private final PersonReader people;
    private final LibraryRoles roles;
    private final Semaphore places = new Semaphore(WAITING_MAX);

    public UniversityDirectory(DirectorySettings settings, WrongPasswords wrong) {
        this.settings = settings;
        this.wrong = wrong;
        this.connections = new DirectoryConnections(settings.servers());
        this.people = new PersonReader(settings);
        this.roles = new LibraryRoles(settings.details());
    }

    /**
     * The ID and password that a user typed.
     *
     * @param isKnown whether the account has been used from the same address before
     */
    public record Attempt(String typed, String password, boolean isKnown) {

        @Override
        public String toString() {
            return "Attempt()"; // hide the ID too: users sometimes type their password there
        }
    }

    /**
     * Checks a password. All expected failures are reported as a {@link DirectoryAnswer}; the future fails only on a
     * bug.
     */
    public CompletableFuture<DirectoryAnswer> ask(Attempt attempt) {
        if (attempt.password().isEmpty()) { // LDAP treats an empty password as an anonymous bind
            return CompletableFuture.completedFuture(new DirectoryAnswer.Wrong());
        }
        return answer(() -> switch (settings.people()) {
            case DirectorySettings.ByLogin lookup -> signIn(lookup, attempt);
            case DirectorySettings.BySearch lookup -> signIn(lookup, attempt);
        });
    }

    /**
     * Looks up a person whom another service has authenticated. The answer is {@link DirectoryAnswer.Wrong} if the
     * person is unknown, or if the directory can be queried only with the person's own password.
     *
     * @param name the person's sign-in name
     */
    public CompletableFuture<DirectoryAnswer> find(String name) {
        return settings.people() instanceof DirectorySettings.BySearch lookup
                ? answer(() -> find(lookup, name))
                : CompletableFuture.completedFuture(new DirectoryAnswer.Wrong());
    }

    /** A blocking request to the directory. */
    private interface Question {

        DirectoryAnswer ask() throws LDAPException, UnclearException;
    }

    private CompletableFuture<DirectoryAnswer> answer(Question question) {
        if (!places.tryAcquire()) {
            return CompletableFuture.completedFuture(new DirectoryAnswer.Busy());
        }
        var result = new CompletableFuture<DirectoryAnswer>();
        Threads.named("sign-in").start(() -> {
            try {
                result.complete(question.ask());
            } catch (UnclearException e) {
                result.complete(new DirectoryAnswer.Unclear(e.getMessage()));
            } catch (LDAPException e) {
                result.complete(new DirectoryAnswer.Silent(e.getResultCode() + ": " + e.getMessage()));
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            } finally {
                places.release();
            }
        });
        return result;
    }

    private DirectoryAnswer signIn(DirectorySettings.ByLogin lookup, Attempt attempt)
            throws LDAPException, UnclearException {
        String name = lookup.name(attempt.typed());
        try (var person = connections.open()) {
            Optional<DirectoryAnswer> refusal =
                    refusal(person.connection(), name, TypedText.key(attempt.typed()), attempt);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            var entries =
                    new PersonEntries(person.connection(), settings.servers().base(), people.attributes());
            return confirmed(person.connection(), entries.boundAs(name));
        }
    }

    private DirectoryAnswer signIn(DirectorySettings.BySearch lookup, Attempt attempt)
            throws LDAPException, UnclearException {
        try (var search = connections.open()) {
            lookup.signIn(search.connection());
            var entries =
                    new PersonEntries(search.connection(), settings.servers().base(), people.attributes());
            Optional<SearchResultEntry> found = entries.matching(lookup.filter(attempt.typed()));
            if (found.isEmpty()) {
                return new DirectoryAnswer.Wrong();
            }
            String name = found.get().getDN();
            try (var person = connections.open()) {
                Optional<DirectoryAnswer> refusal = refusal(person.connection(), name, name, attempt);
                return refusal.isPresent() ? refusal.get() : confirmed(search.connection(), found.get());
            }
        }
    }

    private DirectoryAnswer find(DirectorySettings.BySearch lookup, String name)
            throws LDAPException, UnclearException {
        try (var search = connections.open()) {
            lookup.signIn(search.connection());
            var entries =
                    new PersonEntries(search.connection(), settings.servers().base(), people.attributes());
            Optional<SearchResultEntry> found = entries.matching(lookup.filter(name));
            return found.isEmpty() ? new DirectoryAnswer.Wrong() : confirmed(search.connection(), found.get());
        }
    }

    /** @param account the key under which wrong passwords are counted */
    private Optional<DirectoryAnswer> refusal(LDAPConnection connection, String name, String account, Attempt attempt)
            throws LDAPException {
        DirectorySettings.Budget budget = settings.budget();
        // Reserve the last attempt for addresses that the owner has used, so that strangers can't lock the owner out.
        int max = attempt.isKnown() ? budget.passwordsMax() : Math.max(1, budget.passwordsMax() - 1);
        Duration pause = wrong.count(account, max, budget.pause()).join();
        if (pause.isPositive()) {
            return Optional.of(new DirectoryAnswer.TooManyWrong(pause));
        }
        try {
            BindResult result = connection.bind(
                    new SimpleBindRequest(name, attempt.password(), new PasswordPolicyRequestControl()));
            wrong.forget(account);
            return SignInRefusal.byPolicy(result)
                    .map(fault -> new DirectoryAnswer.Closed(fault, "it must be changed first"));
        } catch (LDAPException e) {
            return Optional.of(SignInRefusal.of(e.toLDAPResult()));
        }
    }

    /** @param reader a connection that may read the groups */
    private DirectoryAnswer confirmed(LDAPConnection reader, SearchResultEntry own)
            throws LDAPException, UnclearException {
        return new DirectoryAnswer.Confirmed(
                people.person(own, roles.role(reader, own)).assigned(roles.assignment(reader, own)));
    }

    @Override
    public String toString() {
        return settings.toString();
    }
}
