package dlsms.feature.account;

import dlsms.core.seat.Profile;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Behaviour;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.service.OwnerMails;
import dlsms.service.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Emails the owner of an account about a password that somebody else may have set. Thread-safe. */
final class PasswordMails {

    /** How long the email about a first password waits for the pages to report their language after the sign-in. */
    static final Duration LANGUAGE_WAIT_MAX = Duration.ofMinutes(1);

    private static final int POLL_SECONDS = 2;
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    private static final String FIRST_PASSWORD = "password-set";

    private final Gateway gateway;
    private final OwnerMails mails;
    // Both are guarded by this.
    private final List<User> waiting = new ArrayList<>();
    private boolean isStopping;

    PasswordMails(Gateway gateway, OwnerMails mails) {
        this.gateway = gateway;
        this.mails = mails;
    }

    /** @param proof as in {@link SeatCommand.SetPassword} */
    void announce(User before, User after, String proof) {
        if (!hasNeverHadCredentials(before)) {
            mails.send(after, "password-changed");
        } else if (!proof.equals(SeatCommand.SetPassword.BY_EMAIL)) {
            announceFirst(after, gateway.node().clock().instant().plus(LANGUAGE_WAIT_MAX));
        }
    }

    /** Sends the emails that wait for a language, and lets no later one wait. */
    synchronized void sendWaiting() {
        isStopping = true;
        waiting.forEach(owner -> mails.send(owner, FIRST_PASSWORD));
        waiting.clear();
    }

    private static boolean hasNeverHadCredentials(User user) {
        return user.passwordHash().isEmpty()
                && user.standing().identities().isEmpty()
                && user.standing().signedOut().isEmpty();
    }

    private synchronized void announceFirst(User owner, Instant latest) {
        Profile profile = owner.standing().profile();
        boolean waits = !isStopping
                && profile.messageLanguage().isEmpty()
                && !profile.get(ProfileField.EMAIL).isEmpty()
                && gateway.has(Behaviour.FALLBACK_LANGUAGES)
                && gateway.node().clock().instant().isBefore(latest);
        if (waits) {
            waiting.add(owner);
            CompletableFuture.delayedExecutor(POLL_SECONDS, TimeUnit.SECONDS)
                    .execute(() -> readLanguage(owner, latest));
        } else {
            mails.send(owner, FIRST_PASSWORD);
        }
    }

    // Takes only the language from the current account, because an intruder may have replaced the address by now.
    private void readLanguage(User owner, Instant latest) {
        gateway.read(Call.bySystem("", READ_TIMEOUT), state -> state.user(owner.id()))
                .whenComplete((result, error) -> resume(owner, result, latest));
    }

    private synchronized void resume(User owner, Result<Optional<User>> result, Instant latest) {
        if (!waiting.remove(owner)) {
            return;
        }
        if (result instanceof Result.Ok<Optional<User>> read && read.value().isPresent()) {
            String tag = read.value().get().standing().profile().messageLanguage();
            Profile profile = owner.standing().profile().withPageLanguage(tag);
            announceFirst(owner.with(owner.standing().with(profile)), latest);
        } else {
            mails.send(owner, FIRST_PASSWORD);
        }
    }
}
