package dlsms.feature.messages;

import dlsms.core.seat.value.MessagePriority;
import dlsms.feature.messages.Delivery.Later;
import dlsms.feature.messages.Delivery.Never;
import dlsms.feature.messages.Delivery.Sent;
import dlsms.integration.language.Translations;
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

/** Sends emails through the university's mail server. */
public final class MailSender implements Sender, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MailSender.class);

    /** The maximum number of concurrent connections. Google allows ten, and Postfix fifty by default. */
    private static final int CONNECTIONS_MAX = 8;

    /** How long to wait for the server's response. Must be below the 30-second limit of {@link Sender#send}. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(25);

    /** How long {@link #check} waits. A call usually has a deadline of ten seconds. */
    private static final Duration CHECK_WAIT_MAX = Duration.ofSeconds(8);

    private static final Duration BUSY_PAUSE = Duration.ofSeconds(30);

    /** How long {@link #check} reports a refused sender, unless an email is accepted first. */
    private static final Duration REFUSAL_REPORTED = Duration.ofMinutes(10);

    /** The maximum number of timed-out attempts whose results are kept for the next retry. */
    private static final int LATE_MAX = 100;

    private final MailSettings settings;
    private final MailConnections connections;
    private final MailWriter writer;
    private final Optional<BounceTokens> tokens;
    private final HourlyLimit limit;
    private final Outage outage;
    // Only reported: it holds back no emails.
    private final Outage refusedSender;
    private final Duration waitMax;
    private final Semaphore free = new Semaphore(CONNECTIONS_MAX);
    private final AtomicInteger shortMailCount = new AtomicInteger();
    private volatile boolean hasWorked;
    // The attempts that timed out, by message id. Guarded by itself.
    private final SequencedMap<String, Attempt> late = new LinkedHashMap<>();
    // Guarded by this.
    private CompletableFuture<Optional<String>> lastCheck = CompletableFuture.completedFuture(Optional.empty());

    public MailSender(MailSettings settings) {
        this(settings, Optional.empty(), System::nanoTime, WAIT_MAX);
    }

    /** Creates a sender that adds a token to each email, so that bounces can be recognized. */
    public MailSender(MailSettings settings, BounceTokens tokens) {
        this(settings, Optional.of(tokens), System::nanoTime, WAIT_MAX);
    }

    MailSender(MailSettings settings, Optional<BounceTokens> tokens, LongSupplier nanoClock, Duration waitMax) {
        this.tokens = tokens;
        this.settings = settings;
        this.connections = new MailConnections(settings);
        this.writer = new MailWriter(connections.session(), settings);
        this.limit = new HourlyLimit(settings.mailsPerHour(), nanoClock);
        this.outage = new Outage(nanoClock);
        this.refusedSender = new Outage(nanoClock);
        this.waitMax = waitMax;
    }

    @Override
    public int atOnceMax() {
        return CONNECTIONS_MAX;
    }

    @Override
    public boolean isAway() {
        return outage.now().isPresent();
    }

    @Override
    public Delivery send(Letter letter, String target) {
        Attempt running;
        synchronized (late) {
            running = late.remove(letter.id());
        }
        if (running != null) {
            return await(letter.id(), running);
        }
        return outage.now().<Delivery>map(each -> each).orElseGet(() -> begin(letter, target));
    }

    /**
     * Returns why no emails can be sent. Unless an outage is known, it signs in to the server, because a follower may
     * not have sent anything for days. Concurrent callers share one connection.
     */
    synchronized CompletableFuture<Optional<String>> check() {
        if (lastCheck.isDone()) {
            lastCheck = CompletableFuture.supplyAsync(
                            () -> outage.now()
                                    .or(refusedSender::now)
                                    .or(this::signIn)
                                    .map(Later::problem),
                            Threads.perTask("mail-check"))
                    .completeOnTimeout(
                            Optional.of(silence().problem()), CHECK_WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS);
        }
        return lastCheck;
    }

    private Optional<Later> signIn() {
        try {
            connections.check();
            return Optional.empty();
        } catch (MessagingException e) {
            return Optional.of(beginOutage((Later) MailFault.of(e, settings).delivery()));
        }
    }

    /** Sends a test email. */
    public Delivery test(String target) {
        return say(new MessageWords(Translations.bundled().choose(), false), "test", Map.of(), target);
    }

    /**
     * Sends a short email that a person is waiting for, ignoring the hourly limit.
     *
     * @param text the key of the text in the language files
     */
    Delivery say(MessageWords words, String text, Map<String, String> values, String target) {
        return sendNow(text, MessageText.of(words, text, values), target);
    }

    /** Sends an English email to an operator, ignoring the hourly limit. */
    public Delivery sendToOperator(String subject, List<String> lines, String target) {
        return sendNow("operator", new MessageText(Translations.bundled().choose(), subject, "", lines), target);
    }

    private Delivery sendNow(String kind, MessageText text, String target) {
        String id = kind + "-" + System.currentTimeMillis() + "-" + shortMailCount.incrementAndGet();
        // Don't send during an outage: retrying a wrong password would lock the account at the mail server.
        return outage.now()
                .<Delivery>map(each -> each)
                .orElseGet(() -> start(id, target, () -> writer.say(id, target, text)));
    }

    /** Counts a short email that strangers can cause against the hourly limit, and returns whether it may be sent. */
    boolean takePermit() {
        return limit.take(MessagePriority.USUAL).isZero();
    }

    private Delivery begin(Letter letter, String target) {
        Duration wait = limit.take(letter.notice().priority());
        return wait.isZero()
                ? start(letter.id(), target, () -> write(letter, target))
                : new Later(
                        "This node has sent " + settings.mailsPerHour()
                                + " mails in an hour, as many as --mail-per-hour" + " allows",
                        wait);
    }

    private MimeMessage write(Letter letter, String target) throws MessagingException {
        MimeMessage mail = writer.write(letter, target);
        if (tokens.isPresent()) {
            mail.setHeader(BounceTokens.HEADER, tokens.get().of(letter.reader().id(), target));
        }
        return mail;
    }

    private interface Draft {
        MimeMessage write() throws MessagingException;
    }

    private record Attempt(String target, AtomicBoolean hasConnected, FutureTask<Delivery> task) {}

    private Delivery start(String id, String target, Draft draft) {
        var hasConnected = new AtomicBoolean();
        var task = new FutureTask<>(() -> attempt(draft, target, () -> hasConnected.set(true)));
        Threads.named("sender").start(task);
        return await(id, new Attempt(target, hasConnected, task));
    }

    /**
     * Waits for an attempt. After a timeout the attempt keeps running, and the next retry takes its result. Otherwise a
     * slow server would deliver a duplicate for each retry.
     */
    private Delivery await(String id, Attempt attempt) {
        try {
            return attempt.task().get(waitMax.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            synchronized (late) {
                late.put(id, attempt);
                if (late.size() > LATE_MAX) {
                    late.pollFirstEntry();
                }
            }
            return attempt.hasConnected().get()
                    ? beginOutageIfWidespread(silence(), attempt.target())
                    : beginOutage(silence());
        } catch (InterruptedException e) {
            attempt.task().cancel(true);
            Thread.currentThread().interrupt();
            return new Later("This node is stopping", BUSY_PAUSE);
        } catch (ExecutionException e) {
            throw new IllegalStateException("a mail could not be written", e.getCause());
        }
    }

    private Delivery attempt(Draft draft, String target, Runnable onConnected) throws InterruptedException {
        if (!free.tryAcquire(waitMax.toMillis() / 2, TimeUnit.MILLISECONDS)) {
            return new Later("All connections with " + settings.server() + " are in use", BUSY_PAUSE);
        }
        try {
            connections.send(draft.write(), onConnected);
            hasWorked = true;
            refusedSender.end();
            if (outage.end()) {
                LOG.info("event=mail-works server={}", settings.server());
            }
            return new Sent();
        } catch (AddressException e) {
            return new Never("This is no mail address: " + PlainLine.of(String.valueOf(e.getMessage())), true);
        } catch (MessagingException e) {
            MailFault fault = MailFault.of(e, settings);
            return switch (fault.scope()) {
                case MAIL -> fault.delivery();
                case SETTINGS -> senderRefused((Later) fault.delivery(), target);
                case UNCLEAR -> beginOutageIfWidespread((Later) fault.delivery(), target);
                case SERVER -> beginOutage((Later) fault.delivery());
            };
        } finally {
            free.release();
        }
    }

    private Later senderRefused(Later fault, String target) {
        refusedSender.begin(new Later(fault.problem(), REFUSAL_REPORTED));
        return hasWorked ? fault : beginOutageIfWidespread(fault, target);
    }

    private Later silence() {
        return new Later(MailFault.silent(settings.server().toString()), BUSY_PAUSE);
    }

    private Later beginOutageIfWidespread(Later fault, String target) {
        return outage.isWidespread(target) ? beginOutage(fault) : fault;
    }

    private Later beginOutage(Later fault) {
        Later pause;
        synchronized (outage) {
            Optional<Later> known = outage.now();
            if (known.isPresent()) {
                return known.get(); // a concurrent failure already began the outage
            }
            pause = outage.begin(fault);
        }
        LOG.warn("event=mail-failed problem=\"{}\" again_in={}", pause.problem(), pause.pause());
        return pause;
    }

    @Override
    public void close() {
        connections.close();
    }
}
