package dlsms.chaos;

import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import dlsms.feature.messages.mail.MailServers;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A real SMTP server on a free port that keeps all emails, including repeated ones. */
final class MailServer implements AutoCloseable {

    /**
     * GreenMail's threads inherit this group. One of them throws when a node is killed in the middle of an email, and
     * Awaitility would rethrow that uncaught exception in whichever thread is waiting.
     */
    private static final ThreadGroup THREADS = new ThreadGroup("mail-server") {
        @Override
        public void uncaughtException(Thread thread, Throwable error) {
            System.out.println("the mail server has lost a connection: " + thread.getName());
        }
    };

    private final GreenMail server;

    record Mail(String to, String subject, String messageId) {}

    MailServer(String host) {
        server = CompletableFuture.supplyAsync(
                        () -> start(host), Thread.ofPlatform().group(THREADS)::start)
                .join();
    }

    private static GreenMail start(String host) {
        var server = new GreenMail(MailServers.setup(host, ServerSetup.PROTOCOL_SMTP));
        server.start();
        // With a single mailbox, concurrent deliveries don't race to create one.
        GreenMailUser everybody = server.setUser("all@" + ExpectedMails.DOMAIN, "unused");
        server.getUserManager().setMessageDeliveryHandler((message, recipient) -> everybody);
        return server;
    }

    /** Returns the value for {@code --mail-server}. */
    String url() {
        return "smtp://" + server.getSmtp().getBindTo() + ":" + server.getSmtp().getPort() + "?tls=off";
    }

    List<Mail> received() {
        return Stream.of(server.getReceivedMessages()).map(MailServer::mail).toList();
    }

    private static Mail mail(MimeMessage message) {
        try {
            return new Mail(message.getHeader("To", ","), message.getSubject(), message.getMessageID());
        } catch (MessagingException e) {
            throw new IllegalStateException("an email can't be read", e);
        }
    }

    @Override
    public void close() {
        server.stop();
    }
}
