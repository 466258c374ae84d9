package dlsms.feature.messages.mail;

import dlsms.feature.messages.mail.MailSettings.Security;
import dlsms.threads.Threads;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Properties;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** A pool of connections to the mail server. Connections are reused, and closed after an idle timeout. Thread-safe. */
final class MailConnections implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** The read timeout. Servers that scan an email before accepting it may take minutes (RFC 5321, 4.5.3.2). */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);

    /** How long an idle connection is kept. Shorter than any mail server's own idle timeout. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);

    private final MailSettings settings;
    private final Session session;
    // The idle connections, most recently used first. Guarded by this.
    private final Deque<Connection> idleConnections = new ArrayDeque<>();
    private boolean isClosed;

    MailConnections(MailSettings settings) {
        this.settings = settings;
        this.session = Session.getInstance(properties(settings));
    }

    private record Connection(Transport transport, long lastUsedNanos) {}

    /** Thrown if the connection breaks while an email is being sent. The server may still be up. */
    static final class BrokenConnectionException extends MessagingException {

        private static final long serialVersionUID = 1;

        BrokenConnectionException(MessagingException cause) {
            super(cause.getMessage(), cause);
        }
    }

    Session session() {
        return session;
    }

    /** Connects and signs in, without sending an email. */
    void testConnection() throws MessagingException {
        close(connect());
    }

    /** Sends an email, and blocks until the server has accepted it. */
    void send(Message mail, Runnable onConnected) throws MessagingException {
        Transport transport = acquire();
        onConnected.run();
        boolean isUsable = false;
        try {
            transport.sendMessage(mail, mail.getAllRecipients());
            isUsable = true;
        } catch (SendFailedException e) {
            isUsable = true; // the server did respond
            throw e;
        } catch (MessagingException e) {
            throw new BrokenConnectionException(e);
        } finally {
            // Don't reuse the connection after a timeout: the next email would read this email's response.
            if (!isUsable || !release(transport)) {
                close(transport);
            }
        }
    }

    private Transport acquire() throws MessagingException {
        for (Connection next = pollIdle(); next != null; next = pollIdle()) {
            // isConnected() pings the server, which may have closed the connection.
            if (next.transport().isConnected()) {
                return next.transport();
            }
        }
        return connect();
    }

    private Transport connect() throws MessagingException {
        var transport = (SMTPTransport) session.getTransport();
        transport.setLocalHost(settings.ehlo()
                .resolveForSender(MailSettings.parseAddress(settings.from()).getAddress()));
        String user = settings.server().user().orElse(null);
        transport.connect(
                settings.server().host().replaceAll("[\\[\\]]", ""),
                settings.server().port(),
                user,
                settings.password().orElse(null));
        return transport;
    }

    private synchronized Connection pollIdle() {
        return idleConnections.pollFirst();
    }

    private synchronized boolean release(Transport transport) {
        if (isClosed) {
            return false;
        }
        if (idleConnections.isEmpty()) {
            Threads.named("mail-idle").start(this::closeIdle);
        }
        idleConnections.addFirst(new Connection(transport, System.nanoTime()));
        return true;
    }

    /** Closes connections that reach the idle timeout, until no idle connection is left. */
    private void closeIdle() {
        try {
            do {
                Thread.sleep(IDLE_TIMEOUT);
            } while (closeIdleLongerThan(IDLE_TIMEOUT));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean closeIdleLongerThan(Duration age) {
        Deque<Connection> expiredConnections = new ArrayDeque<>();
        boolean hasMore;
        synchronized (this) {
            while (!idleConnections.isEmpty()
                    && System.nanoTime() - idleConnections.peekLast().lastUsedNanos() >= age.toNanos()) {
                expiredConnections.add(idleConnections.removeLast());
            }
            hasMore = !idleConnections.isEmpty();
        }
        expiredConnections.forEach(each -> close(each.transport()));
        return hasMore;
    }

    private static void close(Transport transport) {
        try {
            transport.close();
        } catch (MessagingException e) {
            // Only the QUIT command failed; the connection is closed anyway.
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        closeIdleLongerThan(Duration.ZERO);
    }

    private static Properties properties(MailSettings settings) {
        boolean isTls = settings.server().security() == Security.TLS;
        String protocol = isTls ? "smtps" : "smtp";
        var properties = new Properties();
        properties.put("mail.transport.protocol", protocol);
        properties.put("mail." + protocol + ".auth", "" + settings.password().isPresent());
        properties.put("mail." + protocol + ".starttls.enable", "true");
        properties.put(
                "mail." + protocol + ".starttls.required",
                "" + (settings.server().security() == Security.STARTTLS));
        properties.put("mail." + protocol + ".ssl.checkserveridentity", "true");
        properties.put("mail." + protocol + ".ssl.protocols", "TLSv1.3 TLSv1.2");
        settings.sslSocketFactory()
                .ifPresent(trust -> properties.put("mail." + protocol + ".ssl.socketFactory", trust));
        properties.put("mail." + protocol + ".connectiontimeout", "" + CONNECT_TIMEOUT.toMillis());
        properties.put("mail." + protocol + ".timeout", "" + READ_TIMEOUT.toMillis());
        properties.put("mail." + protocol + ".quitwait", "false");
        return properties;
    }
}
