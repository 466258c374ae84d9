package dlsms.feature.messages.mail;

import dlsms.feature.messages.delivery.DeliveryResult;
import dlsms.feature.messages.delivery.DeliveryResult.PermanentFailure;
import dlsms.feature.messages.delivery.DeliveryResult.Sent;
import dlsms.feature.messages.delivery.DeliveryResult.TemporaryFailure;
import dlsms.feature.messages.delivery.MessageSender;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageFormatter;
import dlsms.feature.messages.text.MessageText;
import dlsms.feature.messages.text.SingleLine;
import dlsms.integration.language.Translations;
import dlsms.service.Blocking;
import dlsms.threads.Threads;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.MimeMessage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends emails through the university's mail server.
 *
 * <p>The mail server is checked on demand, which needs no log entry and can't become stale. Cost: one follower's fault
 * shows only when that node serves the staff's page.
 */
public final class MailSender implements MessageSender, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MailSender.class);

    /** How long to wait for the server's response. Must be below the 30-second limit of {@link MessageSender#send}. */
    private static final Duration SEND_TIMEOUT = Duration.ofSeconds(25);

    /** How long {@link #checkServer} waits. A call usually has a deadline of ten seconds. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(8);

    private static final Duration BUSY_RETRY_DELAY = Duration.ofSeconds(30);

    /**
     * After the mail server has refused the sender, {@link #checkServer} keeps reporting that problem for this long, or
     * until the server accepts an email.
     */
    private static final Duration REFUSAL_REPORT_DURATION = Duration.ofMinutes(10);

    /** The maximum number of timed-out attempts whose results are kept for the next retry. */
    private static final int TIMED_OUT_ATTEMPTS_MAX = 100;

    private final MailSettings settings;
    private final MailConnections connections;
    private final MailWriter writer;
    private final Optional<BounceTokens> bounceTokens;
    private final HourlyLimit hourlyLimit;
    private final Optional<MinuteLimit> minuteLimit;
    private final MailCircuitBreaker circuitBreaker;
    // Records that the mail server has refused the sender address, so that the problem can be reported. Unlike
    // circuitBreaker, it never delays emails.
    private final MailCircuitBreaker senderRefusals;
    private final Duration sendTimeout;
    private final Semaphore connectionPermits;
    private final AtomicInteger shortMailCount = new AtomicInteger();
    private volatile boolean hasSentMail;
    // The attempts that timed out, by message id. Guarded by itself.
    private final SequencedMap<String, Attempt> timedOutAttempts = new LinkedHashMap<>();
    // Guarded by this.
    private CompletableFuture<Optional<String>> lastCheck = CompletableFuture.completedFuture(Optional.empty());

    public MailSender(MailSettings settings) {
        this(settings, Optional.empty(), System::nanoTime, SEND_TIMEOUT);
    }

    /** Creates a sender that adds a token to each email, so that bounces can be recognized. */
    public MailSender(MailSettings settings, BounceTokens bounceTokens) {
        this(settings, Optional.of(bounceTokens), System::nanoTime, SEND_TIMEOUT);
    }

    MailSender(
            MailSettings settings, Optional<BounceTokens> bounceTokens, LongSupplier nanoClock, Duration sendTimeout) {
        this.bounceTokens = bounceTokens;
        this.settings = settings;
        this.connections = new MailConnections(settings, nanoClock);
        this.connectionPermits = new Semaphore(concurrentSendsMax());
        this.writer = new MailWriter(connections.session(), settings);
        this.hourlyLimit = new HourlyLimit(settings.mailsPerHour(), nanoClock);
        this.minuteLimit = settings.effectiveMailsPerMinute().map(count -> new MinuteLimit(count, nanoClock));
        this.circuitBreaker = new MailCircuitBreaker(nanoClock);
        this.senderRefusals = new MailCircuitBreaker(nanoClock);
        this.sendTimeout = sendTimeout;
    }

    @Override
    public int concurrentSendsMax() {
        return settings.connectionsMax();
    }

    @Override
    public int sendsAllowedNow(Duration timeLeft) {
        int thisMinute = minuteLimit.map(MinuteLimit::available).orElse(Integer.MAX_VALUE);
        return Math.min(concurrentSendsMax(), Math.min(thisMinute, hourlyLimit.available(timeLeft)));
    }

    /** Waits for a minute if the server has a limit per minute. By then, the former leader's connections are closed. */
    @Override
    public void takeOver() {
        minuteLimit.ifPresent(MinuteLimit::exhaust);
    }

    @Override
    public boolean isDown() {
        return circuitBreaker.currentFailure().isPresent();
    }

    @Override
    public DeliveryResult send(MessageContent content, String target) {
        Attempt runningAttempt;
        synchronized (timedOutAttempts) {
            runningAttempt = timedOutAttempts.remove(content.id());
        }
        if (runningAttempt != null) {
            return await(content.id(), runningAttempt);
        }
        return circuitBreaker.currentFailure().<DeliveryResult>map(each -> each).orElseGet(() -> {
            hourlyLimit.record();
            return startAndAwaitAttempt(content.id(), target, () -> buildMessage(content, target));
        });
    }

    /**
     * Returns the problem that prevents sending, if any. If no problem is known, this signs in to the server as a test,
     * because a follower may not have sent an email for days. Concurrent callers share one connection.
     */
    public Optional<String> checkServer() {
        return Blocking.await(sharedCheck());
    }

    private synchronized CompletableFuture<Optional<String>> sharedCheck() {
        if (lastCheck.isDone()) {
            lastCheck = CompletableFuture.supplyAsync(
                            () -> circuitBreaker
                                    .currentFailure()
                                    .or(senderRefusals::currentFailure)
                                    .or(this::signIn)
                                    .map(TemporaryFailure::problem),
                            Threads.threadPerTaskExecutor("mail-check"))
                    .completeOnTimeout(
                            Optional.of(timeoutFailure().problem()), CHECK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        }
        return lastCheck;
    }

    private Optional<TemporaryFailure> signIn() {
        if (!connectionPermits.tryAcquire()) {
            return Optional.empty(); // the emails that are under way will show any problem
        }
        try {
            connections.testConnection();
            return Optional.empty();
        } catch (MessagingException e) {
            return Optional.of(
                    beginOutage((TemporaryFailure) MailFault.of(e, settings).result()));
        } finally {
            connectionPermits.release();
        }
    }

    /** Sends a test email. */
    public DeliveryResult sendTest(String target) {
        return sendShortMail(new MessageFormatter(Translations.bundled().choose(), false), "test", Map.of(), target);
    }

    /**
     * Sends a short email that a person is waiting for, ignoring the hourly limit.
     *
     * @param text the key of the text in the language files
     */
    DeliveryResult sendShortMail(MessageFormatter formatter, String text, Map<String, String> values, String target) {
        return sendNow(text, MessageText.of(formatter, text, values), target);
    }

    /** Sends an English email to an operator, ignoring the hourly limit. */
    public DeliveryResult sendToOperator(String subject, List<String> lines, String target) {
        return sendNow("operator", new MessageText(Translations.bundled().choose(), subject, "", lines), target);
    }

    private DeliveryResult sendNow(String kind, MessageText text, String target) {
        String id = kind + "-" + System.currentTimeMillis() + "-" + shortMailCount.incrementAndGet();
        // Don't send during an outage: retrying a wrong password would lock the account at the mail server.
        DeliveryResult result = circuitBreaker
                .currentFailure()
                .<DeliveryResult>map(each -> each)
                .orElseGet(() -> startAndAwaitAttempt(id, target, () -> writer.writeShortMail(id, target, text)));
        // Any node sends these, and the server's limit on connections applies to all nodes together.
        connections.closeAllIdle();
        return result;
    }

    /**
     * Counts a short email against the hourly limit, and returns whether it may be sent. Used for emails that
     * unauthenticated callers can trigger.
     */
    boolean tryAcquirePermit() {
        return hourlyLimit.tryAcquire();
    }

    private MimeMessage buildMessage(MessageContent content, String target) throws MessagingException {
        MimeMessage mail = writer.write(content, target);
        if (bounceTokens.isPresent()) {
            mail.setHeader(
                    BounceTokens.HEADER,
                    bounceTokens.get().create(content.recipient().id(), target));
        }
        return mail;
    }

    private interface MailSupplier {
        MimeMessage write() throws MessagingException;
    }

    private record Attempt(String target, AtomicBoolean hasConnected, FutureTask<DeliveryResult> task) {}

    private DeliveryResult startAndAwaitAttempt(String id, String target, MailSupplier mailSupplier) {
        var hasConnected = new AtomicBoolean();
        var task = new FutureTask<>(() -> attemptDelivery(mailSupplier, target, () -> hasConnected.set(true)));
        Threads.named("sender").start(task);
        return await(id, new Attempt(target, hasConnected, task));
    }

    /**
     * Waits for the result of a send attempt. If the wait times out, the attempt keeps running, and the next retry of
     * the message uses that attempt's result instead of sending again. Otherwise a slow server would deliver a
     * duplicate for each retry.
     */
    private DeliveryResult await(String id, Attempt attempt) {
        try {
            return attempt.task().get(sendTimeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            synchronized (timedOutAttempts) {
                timedOutAttempts.put(id, attempt);
                if (timedOutAttempts.size() > TIMED_OUT_ATTEMPTS_MAX) {
                    timedOutAttempts.pollFirstEntry();
                }
            }
            return attempt.hasConnected().get()
                    ? beginOutageIfWidespread(timeoutFailure(), attempt.target())
                    : beginOutage(timeoutFailure());
        } catch (InterruptedException e) {
            attempt.task().cancel(true);
            Thread.currentThread().interrupt();
            return new TemporaryFailure("This node is stopping", BUSY_RETRY_DELAY);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a mail could not be written", e.getCause());
        }
    }

    private DeliveryResult attemptDelivery(MailSupplier mailSupplier, String target, Runnable onConnected)
            throws InterruptedException {
        if (!connectionPermits.tryAcquire(sendTimeout.toMillis() / 2, TimeUnit.MILLISECONDS)) {
            return new TemporaryFailure("All connections with " + settings.server() + " are in use", BUSY_RETRY_DELAY);
        }
        try {
            connections.send(mailSupplier.write(), onConnected);
            hasSentMail = true;
            senderRefusals.recordSuccess();
            if (circuitBreaker.recordSuccess()) {
                LOG.info("event=mail-works server={}", settings.server());
            }
            return new Sent();
        } catch (AddressException e) {
            return new PermanentFailure(
                    "This is no mail address: " + SingleLine.of(String.valueOf(e.getMessage())), true);
        } catch (MessagingException e) {
            MailFault fault = MailFault.of(e, settings);
            return switch (fault.scope()) {
                case MAIL -> fault.result();
                case SETTINGS -> onSenderRefused((TemporaryFailure) fault.result(), target);
                case UNCLEAR -> beginOutageIfWidespread((TemporaryFailure) fault.result(), target);
                case SERVER -> beginOutage((TemporaryFailure) fault.result());
            };
        } finally {
            // The server's minute runs from the email's arrival, which can be seconds after the attempt began.
            minuteLimit.ifPresent(MinuteLimit::record);
            connectionPermits.release();
        }
    }

    private TemporaryFailure onSenderRefused(TemporaryFailure fault, String target) {
        senderRefusals.recordFailure(new TemporaryFailure(fault.problem(), REFUSAL_REPORT_DURATION));
        return hasSentMail ? fault : beginOutageIfWidespread(fault, target);
    }

    private TemporaryFailure timeoutFailure() {
        return new TemporaryFailure(MailFault.describeTimeout(settings.server().toString()), BUSY_RETRY_DELAY);
    }

    private TemporaryFailure beginOutageIfWidespread(TemporaryFailure fault, String target) {
        return circuitBreaker.recordAmbiguousFailure(target) ? beginOutage(fault) : fault;
    }

    private TemporaryFailure beginOutage(TemporaryFailure fault) {
        TemporaryFailure failure;
        synchronized (circuitBreaker) {
            Optional<TemporaryFailure> currentFailure = circuitBreaker.currentFailure();
            if (currentFailure.isPresent()) {
                return currentFailure.get(); // a concurrent failure already began the outage
            }
            failure = circuitBreaker.recordFailure(fault);
        }
        LOG.warn("event=mail-failed problem=\"{}\" again_in={}", failure.problem(), failure.retryDelay());
        return failure;
    }

    @Override
    public void close() {
        connections.close();
    }
}
