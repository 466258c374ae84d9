package dlsms.integration.ldap;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.unboundidds.controls.PasswordPolicyRequestControl;
import dlsms.core.seat.value.TypedText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/**
 * A university's LDAP directory, for universities without an account service. A person who can sign in there with a
 * password is accepted. Waits for the directory on separate threads. Thread-safe.
 */
public final class UniversityDirectory {

    /** The most people who may wait for the directory at once; further ones are refused. */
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

    /** Contains what a person typed. @param isKnown whether the account was used from the same place before */
    public record Attempt(String typed, String password, boolean isKnown) {

        @Override
        public String toString() {
            return "Attempt()"; // people type their password in the wrong field too
        }
    }

    /** Checks a password. Any answer but a bug comes as a {@link DirectoryAnswer}. */
    public CompletableFuture<DirectoryAnswer> ask(Attempt attempt) {
        if (attempt.password().isEmpty()) { // directories accept an empty password as an anonymous sign-in
            return CompletableFuture.completedFuture(new DirectoryAnswer.Wrong());
        }
        return answer(() -> switch (settings.people()) {
            case DirectorySettings.ByLogin way -> signIn(way, attempt);
            case DirectorySettings.BySearch way -> signIn(way, attempt);
        });
    }

    /**
     * Describes a person whom another service has signed in. The answer is {@link DirectoryAnswer.Wrong} if the
     * directory doesn't know the person, or can only be asked with a person's password.
     *
     * @param name with which people sign in
     */
    public CompletableFuture<DirectoryAnswer> find(String name) {
        return settings.people() instanceof DirectorySettings.BySearch way
                ? answer(() -> find(way, name))
                : CompletableFuture.completedFuture(new DirectoryAnswer.Wrong());
    }

    /** Asks the directory something. */
    private interface Question {

        DirectoryAnswer ask() throws LDAPException, UnclearException;
    }

    private CompletableFuture<DirectoryAnswer> answer(Question question) {
        if (!places.tryAcquire()) {
            return CompletableFuture.completedFuture(new DirectoryAnswer.Busy());
        }
        var result = new CompletableFuture<DirectoryAnswer>();
        Thread.startVirtualThread(() -> {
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

    private DirectoryAnswer signIn(DirectorySettings.ByLogin way, Attempt attempt)
            throws LDAPException, UnclearException {
        String name = way.name(attempt.typed());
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

    private DirectoryAnswer signIn(DirectorySettings.BySearch way, Attempt attempt)
            throws LDAPException, UnclearException {
        try (var search = connections.open()) {
            way.signIn(search.connection());
            var entries =
                    new PersonEntries(search.connection(), settings.servers().base(), people.attributes());
            Optional<SearchResultEntry> found = entries.matching(way.filter(attempt.typed()));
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

    private DirectoryAnswer find(DirectorySettings.BySearch way, String name) throws LDAPException, UnclearException {
        try (var search = connections.open()) {
            way.signIn(search.connection());
            var entries =
                    new PersonEntries(search.connection(), settings.servers().base(), people.attributes());
            Optional<SearchResultEntry> found = entries.matching(way.filter(name));
            return found.isEmpty() ? new DirectoryAnswer.Wrong() : confirmed(search.connection(), found.get());
        }
    }

    /** @param account whose wrong passwords count together */
    private Optional<DirectoryAnswer> refusal(LDAPConnection connection, String name, String account, Attempt attempt)
            throws LDAPException {
        DirectorySettings.Budget budget = settings.budget();
        // The last try is the owner's: strangers can't use it up.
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

    /** @param reader connection of somebody who may read the groups */
    private DirectoryAnswer confirmed(LDAPConnection reader, SearchResultEntry own)
            throws LDAPException, UnclearException {
        return new DirectoryAnswer.Confirmed(people.person(own, roles.role(reader, own)));
    }

    @Override
    public String toString() {
        return settings.toString();
    }
}
