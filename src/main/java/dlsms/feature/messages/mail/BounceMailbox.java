package dlsms.feature.messages.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.FetchProfile;
import jakarta.mail.Flags;
import jakarta.mail.Folder;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Store;
import jakarta.mail.UIDFolder;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.angus.mail.imap.IMAPFolder;
import org.eclipse.angus.mail.imap.IMAPMessage;

/**
 * The IMAP mailbox that receives reports about undeliverable emails. A report is marked as read once it is handled, so
 * the next leader continues with the unread reports. Other emails stay unread, and nothing is deleted. Not thread-safe.
 */
public final class BounceMailbox implements AutoCloseable {

    private static final int MAILS_PER_READ_MAX = 500;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final MailSettings.Mailbox mailbox;
    private final Session session;
    private Optional<Store> connection = Optional.empty();
    private long uidValidity;
    private long lastUid;

    /** @param sslSocketFactory the socket factory that validates the server's certificate; empty for Java's default */
    public BounceMailbox(MailSettings.Mailbox mailbox, Optional<SSLSocketFactory> sslSocketFactory) {
        this.mailbox = mailbox;
        MailSettings.Security security = mailbox.server().security();
        var properties = new Properties();
        properties.put("mail.imap.ssl.enable", "" + (security == MailSettings.Security.TLS));
        properties.put("mail.imap.starttls.required", "" + (security == MailSettings.Security.STARTTLS));
        properties.put("mail.imap.ssl.checkserveridentity", "true");
        properties.put("mail.imap.ssl.protocols", "TLSv1.3 TLSv1.2");
        sslSocketFactory.ifPresent(factory -> properties.put("mail.imap.ssl.socketFactory", factory));
        properties.put("mail.imap.socketFactory.fallback", "false");
        properties.put("mail.imap.connectiontimeout", "" + TIMEOUT.toMillis());
        properties.put("mail.imap.timeout", "" + TIMEOUT.toMillis());
        properties.put("mail.imap.peek", "true");
        this.session = Session.getInstance(properties);
    }

    /** Opens the mailbox without changing it. On failure, returns a description of the problem and how to fix it. */
    public Optional<String> testConnection() {
        try {
            open().close(false);
            return Optional.empty();
        } catch (MessagingException e) {
            return Optional.of(describeFailure(e));
        }
    }

    /**
     * Passes each unread report to {@code handler}. If the handler throws, the next call delivers that report again.
     */
    void read(Consumer<DeliveryReport> handler) throws MessagingException, IOException {
        IMAPFolder inbox = open();
        try {
            int readCount = 0;
            for (Message mail : fetchNewMails(inbox)) {
                // An open-ended UID range always includes the newest email, even if its UID is below the range.
                if (!mail.isExpunged() && inbox.getUID(mail) > lastUid && readCount < MAILS_PER_READ_MAX) {
                    if (!mail.isSet(Flags.Flag.SEEN)) {
                        read((IMAPMessage) mail, handler);
                        readCount += 1;
                    }
                    lastUid = inbox.getUID(mail);
                }
            }
        } finally {
            if (inbox.isOpen()) {
                inbox.close(false);
            }
        }
    }

    private IMAPFolder open() throws MessagingException {
        if (connection.filter(Store::isConnected).isEmpty()) {
            MailSettings.Server server = mailbox.server();
            Store store = session.getStore("imap");
            store.connect(
                    server.host().replaceAll("[\\[\\]]", ""),
                    server.port(),
                    server.user().orElseThrow(),
                    mailbox.password());
            connection = Optional.of(store);
        }
        var inbox = (IMAPFolder) connection.orElseThrow().getFolder("INBOX");
        inbox.open(Folder.READ_WRITE);
        return inbox;
    }

    private Message[] fetchNewMails(IMAPFolder inbox) throws MessagingException {
        if (inbox.getUIDValidity() != uidValidity) {
            uidValidity = inbox.getUIDValidity();
            lastUid = 0;
        }
        if (inbox.getMessageCount() == 0) {
            return new Message[0];
        }
        Message[] mails = inbox.getMessagesByUID(lastUid + 1, UIDFolder.LASTUID);
        var flags = new FetchProfile();
        flags.add(FetchProfile.Item.FLAGS);
        inbox.fetch(mails, flags);
        return mails;
    }

    private static void read(IMAPMessage mail, Consumer<DeliveryReport> handler)
            throws MessagingException, IOException {
        try (InputStream bytes = mail.getMimeStream()) {
            Optional<DeliveryReport> report = DeliveryReport.parse(bytes.readNBytes(DeliveryReport.MAIL_BYTES_MAX));
            if (report.isPresent()) {
                handler.accept(report.get());
                mail.setFlag(Flags.Flag.SEEN, true);
            }
        }
    }

    String describeFailure(Exception failure) {
        String advice = failure instanceof AuthenticationFailedException
                ? "Check the user in --mail-bounces, and --mail-bounces-password-file"
                : failure.getCause() instanceof SSLException
                        ? "Check the host's name in --mail-bounces, and name the certificate's authority with --mail-ca"
                        : "Check --mail-bounces: imaps:// is for TLS from the start, and imap:// needs STARTTLS";
        return "The mailbox at " + mailbox + " can't be read: " + MailFault.responseText(failure) + ". " + advice;
    }

    /** Closes the connection. The next use of the mailbox reconnects. */
    @Override
    public void close() {
        try {
            if (connection.isPresent()) {
                connection.get().close();
            }
        } catch (MessagingException e) {
            // The connection is closed even if the server did not answer.
        }
        connection = Optional.empty();
    }
}
