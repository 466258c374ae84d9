package dlsms.feature.messages.mail;

import com.icegreen.greenmail.util.GreenMail;
import dlsms.core.model.value.MessageChannel;
import dlsms.feature.messages.delivery.MessageDispatcher;
import dlsms.feature.messages.delivery.MessageProducer;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.integration.auth.ActionLinks;
import dlsms.service.Gateway;
import dlsms.service.TestNode;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Sends a node's emails to a real SMTP server whenever the test says so. The hourly limit follows the node's clock. */
final class MailedNode implements AutoCloseable {

    private final GreenMail server = MailServers.of("smtp");
    private final MailSender sender;
    private final MessageDispatcher dispatcher;
    private final MessageProducer producer;

    MailedNode(TestNode node, URI site, int mailsPerHour) {
        this(node, site, mailsPerHour, Optional.empty());
    }

    MailedNode(TestNode node, URI site, int mailsPerHour, Optional<Integer> mailsPerMinute) {
        server.start();
        Gateway gateway = node.gateway;
        var settings = MailServers.settings(
                MailSettings.Server.parse("smtp://127.0.0.1:" + server.getSmtp().getPort() + "?tls=off"),
                mailsPerHour,
                mailsPerMinute);
        sender = new MailSender(
                settings, Optional.empty(), () -> gateway.now().toEpochMilli() * 1_000_000, Duration.ofSeconds(25));
        dispatcher = new MessageDispatcher(
                gateway,
                Map.of(MessageChannel.MAIL, sender),
                Optional.of(site),
                new MessageLinks(site, new ActionLinks(gateway::clusterSecret), gateway::translations),
                (channel, delivery) -> {});
        producer = new MessageProducer(gateway, node.personalNotices(), dispatcher);
        producer.createAndSend(); // only later events create messages
    }

    /** Queues all new messages, and starts to send the next few. */
    void runRound() {
        producer.createAndSend();
    }

    /** Returns whether no email is under way. */
    boolean isQuiet() {
        return dispatcher.inFlightIds().isEmpty();
    }

    boolean isHeldBack(Duration timeLeft) {
        return sender.sendsAllowedNow(timeLeft) == 0;
    }

    List<MimeMessage> received() {
        return List.of(server.getReceivedMessages());
    }

    List<String> subjects() {
        return Stream.of(server.getReceivedMessages()).map(MailedNode::subject).toList();
    }

    private static String subject(MimeMessage mail) {
        try {
            return mail.getSubject();
        } catch (MessagingException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        producer.close();
        sender.close();
        server.stop();
    }
}
