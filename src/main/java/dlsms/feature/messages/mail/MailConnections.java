package dlsms.feature.messages.mail;

import dlsms.feature.messages.mail.MailSettings.Security;
import dlsms.threads.Threads;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.Properties;
import java.util.function.LongSupplier;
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
    private final Optional<AccessTokens> tokens;
    // The idle connections, most recently used first. Guarded by this.
    private final Deque<Connection> idleConnections = new ArrayDeque<>();
    private boolean isClosed;

    MailConnections(MailSettings settings, LongSupplier nanoClock) {
        this.settings = settings;
        this.session = Session.getInstance(properties(settings));
        this.tokens =
                settings.oauthClient().map(client -> new AccessTokens(client, settings.sslSocketFactory(), nanoClock));
    }

    /** @param credential the password or the OAuth token with which the connection has signed in */
    private record Connection(Transport transport, Optional<String> credential, long lastUsedNanos) {}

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

    /** Connects and signs in, without sending an email. Replaces an idle connection, to stay within the limit. */
    void testConnection() throws MessagingException {
        Optional.ofNullable(pollIdle()).ifPresent(idle -> close(idle.transport()));
        close(connect().transport());
    }

    /**
     * Sends an email, and blocks until the server has accepted it. Many servers defer emails once a connection has
     * carried a certain number, so an email that is deferred on a used connection is tried again on a new one.
     */
    void send(Message mail, Runnable onConnected) throws MessagingException {
        Optional<Connection> used = acquireIdle();
        if (used.isPresent()) {
            onConnected.run();
            try {
                send(mail, used.get());
                return;
            } catch (SendFailedException e) {
                if (!MailFault.isDeferral(e)) {
                    throw e;
                }
            }
        }
        Connection fresh = connect();
        onConnected.run();
        send(mail, fresh);
    }

    private void send(Message mail, Connection connection) throws MessagingException {
        Transport transport = connection.transport();
        boolean isUsable = false;
        try {
            transport.sendMessage(mail, mail.getAllRecipients());
            isUsable = true;
        } catch (SendFailedException e) {
            isUsable = !MailFault.isDeferral(e);
            throw e;
        } catch (MessagingException e) {
            throw new BrokenConnectionException(e);
        } finally {
            // Don't reuse the connection after a timeout: the next email would read this email's response.
            if (!isUsable || !release(connection)) {
                close(transport);
            }
        }
    }

    private Optional<Connection> acquireIdle() {
        for (Connection next = pollIdle(); next != null; next = pollIdle()) {
            // A session must not outlive its token. isConnected() pings the server, which may have closed it.
            if (next.credential().equals(currentCredential())
                    && next.transport().isConnected()) {
                return Optional.of(next);
            }
            close(next.transport());
        }
        return Optional.empty();
    }

    private Optional<String> currentCredential() {
        return tokens.flatMap(AccessTokens::current).or(settings::password);
    }

    private Connection connect() throws MessagingException {
        Optional<String> credential = currentCredential();
        if (tokens.isEmpty()) {
            return connect(credential);
        }
        if (credential.isPresent()) {
            try {
                return connect(credential);
            } catch (AuthenticationFailedException e) {
                // The token may have been revoked, or issued before a permission was granted. Try a new one.
            }
        }
        return connect(Optional.of(tokens.get().replace(credential)));
    }

    private Connection connect(Optional<String> credential) throws MessagingException {
        var transport = (SMTPTransport) session.getTransport();
        transport.setLocalHost(settings.ehlo()
                .resolveForSender(MailSettings.parseAddress(settings.from()).getAddress()));
        String user = settings.server().user().orElse(null);
        transport.connect(
                settings.server().host().replaceAll("[\\[\\]]", ""),
                settings.server().port(),
                user,
                credential.orElse(null));
        return new Connection(transport, credential, System.nanoTime());
    }

    private synchronized Connection pollIdle() {
        return idleConnections.pollFirst();
    }

    private synchronized boolean release(Connection connection) {
        if (isClosed) {
            return false;
        }
        if (idleConnections.isEmpty()) {
            Threads.named("mail-idle").start(this::closeIdle);
        }
        idleConnections.addFirst(new Connection(connection.transport(), connection.credential(), System.nanoTime()));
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

    void closeAllIdle() {
        closeIdleLongerThan(Duration.ZERO);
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
        closeAllIdle();
    }

    private static Properties properties(MailSettings settings) {
        boolean isTls = settings.server().security() == Security.TLS;
        String protocol = isTls ? "smtps" : "smtp";
        var properties = new Properties();
        properties.put("mail.transport.protocol", protocol);
        properties.put(
                "mail." + protocol + ".auth", "" + settings.server().user().isPresent());
        if (settings.oauthClient().isPresent()) {
            properties.put("mail." + protocol + ".auth.mechanisms", "XOAUTH2");
        }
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
