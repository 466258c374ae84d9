package dlsms.feature.messages;

import dlsms.core.seat.User;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Behaviour;
import dlsms.service.Call;
import dlsms.service.Gateway;
import dlsms.threads.Threads;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks addresses as bounced when an email bounces after the mail server accepted it. Runs on the leader, on its own
 * thread, so that a slow mailbox does not delay messages.
 */
public final class BounceReader implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(BounceReader.class);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration FAILURE_PAUSE = Duration.ofMinutes(1);

    /** The classification of a delivery report. The names are used as metric labels. */
    public enum Finding {
        /** The address does not exist and has been marked as bounced. */
        UNKNOWN_ADDRESS,
        /** Delivery failed for another reason, such as a full mailbox. */
        OTHER_FAILURE,
        /** The report only warns of a delay, is forged or too old, or concerns a former address. */
        IGNORED
    }

    private final Gateway gateway;
    private final BounceMailbox mailbox;
    private final BounceTokens tokens;
    private final Consumer<Finding> counts;
    private final Thread thread = Threads.named("mail-bounces").unstarted(this::run);
    private volatile boolean isClosed;

    public BounceReader(Gateway gateway, BounceMailbox mailbox, BounceTokens tokens, Consumer<Finding> counts) {
        this.gateway = gateway;
        this.mailbox = mailbox;
        this.tokens = tokens;
        this.counts = counts;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        try (mailbox) {
            while (!isClosed) {
                Thread.sleep(pollMailbox());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Polls the mailbox once if this node is the leader. Returns the delay before the next poll. */
    Duration pollMailbox() {
        try {
            if (gateway.node().leads() && gateway.has(Behaviour.MESSAGES)) {
                mailbox.read(report -> counts.accept(handle(report)));
            } else {
                mailbox.close();
            }
            return POLL_INTERVAL;
        } catch (MessagingException | IOException e) {
            if (!isClosed) {
                LOG.warn("event=mailbox-failed problem=\"{}\"", mailbox.problem(e));
            }
            mailbox.close();
            return e instanceof AuthenticationFailedException ? MailFault.PASSWORD_PAUSE : FAILURE_PAUSE;
        } catch (RuntimeException e) {
            if (!isClosed) {
                LOG.warn("event=messages-failed", e);
            }
            return FAILURE_PAUSE;
        }
    }

    private Finding handle(DeliveryReport report) {
        Call call = Call.bySystem("", Dispatch.TIMEOUT);
        Optional<User> recipient = BounceTokens.user(report.token())
                .flatMap(id -> Dispatch.value(
                        gateway.read(call, state -> state.user(id)).join()))
                .filter(user -> tokens.isFor(report.token(), user));
        if (recipient.isEmpty() || report.failures().isEmpty()) {
            return Finding.IGNORED;
        }
        User user = recipient.get();
        boolean isUnknown = report.isAddressUnknown();
        if (isUnknown) {
            var mark = new SeatCommand.MarkAddress(user.id(), Addresses.email(user), true);
            Dispatch.value(gateway.propose(call, mark, answer -> true).join());
        }
        LOG.warn(
                "event=mail-bounced user={} stopped={} problem={}",
                user.id(),
                isUnknown,
                report.failures().getFirst());
        return isUnknown ? Finding.UNKNOWN_ADDRESS : Finding.OTHER_FAILURE;
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
    }
}
