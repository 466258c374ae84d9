package dlsms.feature.messages.mail;

import dlsms.core.model.Profile;
import dlsms.core.model.ProfileField;
import dlsms.core.model.User;
import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.text.MessageFormatter;
import dlsms.integration.language.Translations;
import dlsms.service.Blocking;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import dlsms.service.Inputs;
import dlsms.threads.Threads;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the codes with which users confirm their email address or reset their password. Thread-safe. */
public final class AccountMailSender implements EmailCodeSender, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(AccountMailSender.class);

    /** How long shutdown waits for emails that are still being sent. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final ExecutorService executor =
            Executors.newThreadPerTaskExecutor(Threads.named("sender").factory());
    private final MailSender mailSender;
    private final Supplier<Translations> translations;

    public AccountMailSender(MailSender mailSender, Supplier<Translations> translations) {
        this.mailSender = mailSender;
        this.translations = translations;
    }

    @Override
    public void send(User recipient, String email, String code) {
        // Formatting needs a platform thread (see Threads), and close() waits for the executor.
        DeliveryResult delivery = Blocking.await(executor.submit(() -> mailSender.sendShortMail(
                MessageFormatter.of(translations.get(), recipient), "code", Map.of("code", code), email)));
        switch (delivery) {
            case DeliveryResult.Sent _ -> {}
            case DeliveryResult.TemporaryFailure(String _, Duration retryDelay) ->
                throw new FailureException(new Failure.Busy("mailServer", retryDelay.toMillis()));
            case DeliveryResult.PermanentFailure _ ->
                throw Inputs.badValue("email", "The mail server refuses this address");
        }
    }

    @Override
    public void sendToOwner(User owner, String textKey, Map<String, String> values) {
        Profile profile = owner.details().profile();
        executor.execute(() -> {
            boolean isSent = mailSender.tryAcquirePermit()
                    && mailSender.sendShortMail(
                                    MessageFormatter.of(translations.get(), owner),
                                    textKey,
                                    values,
                                    profile.get(ProfileField.EMAIL))
                            instanceof DeliveryResult.Sent;
            if (!isSent) {
                LOG.warn("event=account-mail-failed user={} text={}", owner.number(), textKey);
            }
        });
    }

    @Override
    public boolean isDown() {
        return mailSender.isDown();
    }

    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                executor.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
