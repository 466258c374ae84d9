package dlsms.feature.messages;

import dlsms.core.seat.Profile;
import dlsms.core.seat.ProfileField;
import dlsms.core.seat.User;
import dlsms.integration.language.Translations;
import dlsms.service.Failure;
import dlsms.service.Inputs;
import dlsms.service.Result;
import dlsms.threads.Threads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the codes with which users confirm their email address or reset their password. Thread-safe. */
public final class MailedCodes implements EmailCodeSender, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MailedCodes.class);

    /** How long a node that stops waits for the emails that are being sent. */
    private static final Duration CLOSE_WAIT_MAX = Duration.ofSeconds(5);

    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Threads.named("sender").factory());
    private final MailSender mails;
    private final Supplier<Translations> translations;

    public MailedCodes(MailSender mails, Supplier<Translations> translations) {
        this.mails = mails;
        this.translations = translations;
    }

    @Override
    public CompletableFuture<Result<Inputs.Success>> send(User reader, String email, String code) {

        return CompletableFuture.supplyAsync(
                () -> switch (mails.say(
                        MessageWords.of(translations.get(), reader), "code", Map.of("code", code), email)) {
                    case Delivery.Sent sent -> Result.ok(new Inputs.Success());
                    case Delivery.Later(String problem, Duration pause) ->
                        Result.failed(new Failure.Busy("mailServer", pause.toMillis()));
                    case Delivery.Never never ->
                        Result.failed(Failure.Invalid.of(
                                Failure.Flaw.BAD_VALUE, "email", "The mail server refuses this address"));
                },
                threads);
    }

    @Override
    public void sendToOwner(User owner, String text, Map<String, String> values) {
        Profile profile = owner.standing().profile();
        threads.execute(() -> {
            boolean isSent = mails.takePermit()
                    && mails.say(
                                    MessageWords.of(translations.get(), owner),
                                    text,
                                    values,
                                    profile.get(ProfileField.EMAIL))
                            instanceof Delivery.Sent;
            if (!isSent) {
                LOG.warn("event=account-mail-failed user={} text={}", owner.number(), text);
            }
        });
    }

    @Override
    public boolean isDown() {
        return mails.isAway();
    }

    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(CLOSE_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
