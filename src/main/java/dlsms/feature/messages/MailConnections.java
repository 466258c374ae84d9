package dlsms.feature.messages;

import dlsms.feature.messages.MailSettings.Security;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Properties;

/**
 * The open connections to the mail server. Each is used for many mails, and closed when it was idle for a while.
 * Thread-safe.
 */
final class MailConnections implements AutoCloseable {

    private static final Duration CONNECT_MAX = Duration.ofSeconds(10);

    /** Servers that check a mail before they accept it may take minutes (RFC 5321, section 4.5.3.2). */
    private static final Duration ANSWER_MAX = Duration.ofMinutes(5);

    /** Shorter than any server waits for the next mail. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(20);

    private final MailSettings settings;
    private final Session session;
    // Guarded by this: the one used last comes first.
    private final Deque<Connection> idle = new ArrayDeque<>();
    private boolean isClosed;

    MailConnections(MailSettings settings) {
        this.settings = settings;
        this.session = Session.getInstance(properties(settings));
    }

    private record Connection(Transport transport, long usedNanos) {}

    Session session() {
        return session;
    }

    /** Returns when the server has accepted the mail. Waits for it. */
    void send(Message mail) throws MessagingException {
        Transport transport = open();
        boolean isUsable = false;
        try {
            transport.sendMessage(mail, mail.getAllRecipients());
            isUsable = true;
        } catch (SendFailedException e) {
            isUsable = true; // The server has answered.
            throw e;
        } finally {
            // After a timeout the next mail would read the answer to this one.
            if (!isUsable || !keep(transport)) {
                close(transport);
            }
        }
    }

    private Transport open() throws MessagingException {
        for (Connection next = next(); next != null; next = next()) {
            // Asks the server, which may have closed it.
            if (next.transport().isConnected()) {
                return next.transport();
            }
        }
        Transport transport = session.getTransport();
        String user = settings.server().user().orElse(null);
        transport.connect(
                settings.server().host().replaceAll("[\\[\\]]", ""),
                settings.server().port(),
                user,
                settings.password().orElse(null));
        return transport;
    }

    private synchronized Connection next() {
        return idle.pollFirst();
    }

    private synchronized boolean keep(Transport transport) {
        if (isClosed) {
            return false;
        }
        if (idle.isEmpty()) {
            Thread.ofVirtual().name("mail-idle").start(this::closeIdle);
        }
        idle.addFirst(new Connection(transport, System.nanoTime()));
        return true;
    }

    /** Runs until no connection is idle. */
    private void closeIdle() {
        try {
            do {
                Thread.sleep(IDLE_MAX);
            } while (closeOld(IDLE_MAX));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean closeOld(Duration age) {
        Deque<Connection> old = new ArrayDeque<>();
        boolean isMore;
        synchronized (this) {
            while (!idle.isEmpty() && System.nanoTime() - idle.peekLast().usedNanos() >= age.toNanos()) {
                old.add(idle.removeLast());
            }
            isMore = !idle.isEmpty();
        }
        old.forEach(each -> close(each.transport()));
        return isMore;
    }

    private static void close(Transport transport) {
        try {
            transport.close();
        } catch (MessagingException e) {
            // It is closed anyway: only the farewell failed.
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        closeOld(Duration.ZERO);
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
        settings.trust().ifPresent(trust -> properties.put("mail." + protocol + ".ssl.socketFactory", trust));
        properties.put("mail." + protocol + ".connectiontimeout", "" + CONNECT_MAX.toMillis());
        properties.put("mail." + protocol + ".timeout", "" + ANSWER_MAX.toMillis());
        properties.put("mail." + protocol + ".quitwait", "false");
        return properties;
    }
}
