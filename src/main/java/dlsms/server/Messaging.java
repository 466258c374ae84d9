package dlsms.server;

import dlsms.core.model.value.MessageChannel;
import dlsms.core.notification.PersonalNotices;
import dlsms.feature.doctor.DailyChecks;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.messages.delivery.MessageDispatcher;
import dlsms.feature.messages.delivery.MessageProducer;
import dlsms.feature.messages.delivery.MessageSender;
import dlsms.feature.messages.mail.AccountMailSender;
import dlsms.feature.messages.mail.BounceMailbox;
import dlsms.feature.messages.mail.BounceReader;
import dlsms.feature.messages.mail.BounceTokens;
import dlsms.feature.messages.mail.EmailCodeSender;
import dlsms.feature.messages.mail.MailSender;
import dlsms.feature.messages.mail.MailSettings;
import dlsms.feature.messages.push.NotificationSender;
import dlsms.feature.messages.push.PushSender;
import dlsms.feature.messages.text.LinkFactory;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.feature.messages.webhook.WebhookSender;
import dlsms.integration.auth.ActionLinks;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.NodeStorage;
import dlsms.server.metrics.MessageMetrics;
import dlsms.service.Gateway;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Creates and runs the configured email, push notification and webhook senders. */
final class Messaging implements AutoCloseable {

    private final ServerConfig.ExternalServices config;
    private final Gateway gateway;
    private final PersonalNotices notices;
    private final CloseableStack closeables = new CloseableStack();
    private final BounceTokens bounceTokens;
    private final Optional<MailSender> mailSender;
    private final Optional<EmailCodeSender> codeSender;
    private final Optional<PushSender> pushSender;
    private final Optional<WebhookSender> webhookSender;

    private Messaging(ServerConfig.ExternalServices config, Gateway gateway, NodeStorage store) {
        this.config = config;
        this.gateway = gateway;
        this.notices = store.notices();
        this.bounceTokens = new BounceTokens(gateway::clusterSecret, gateway::now);
        this.mailSender = config.mail().map(settings -> closeables.register(new MailSender(settings, bounceTokens)));
        this.codeSender =
                mailSender.map(sender -> closeables.register(new AccountMailSender(sender, gateway::translations)));
        this.pushSender = config.pushServices().names().isEmpty()
                ? Optional.empty()
                : config.site().map(site -> closeables.register(new PushSender(gateway, config.pushServices(), site)));
        this.webhookSender = config.webhooks()
                .map(settings -> closeables.register(new WebhookSender(
                        settings, name -> MessageQueues.currentWebhook(gateway, name), gateway::now)));
    }

    /** Starts the senders. A node sends messages only while it is the leader. */
    static Messaging start(
            ServerConfig.ExternalServices config, Gateway gateway, NodeStorage store, MeterRegistry registry) {
        var messaging = new Messaging(config, gateway, store);
        messaging.start(new MessageMetrics(registry, gateway.machine()));
        return messaging;
    }

    /** Returns the sender of confirmation codes, or empty if email is not configured. */
    Optional<EmailCodeSender> codeSender() {
        return codeSender;
    }

    /** Returns the push notification sender, or empty if push is not configured. */
    Optional<NotificationSender> notificationSender() {
        return pushSender.map(sender -> sender);
    }

    /** Returns the sender of emails to the operator, or empty if no address is configured. */
    Optional<DailyChecks.Operator> operatorMailer() {
        return config.mail()
                .flatMap(MailSettings::operatorAddress)
                .map(address -> (subject, lines) -> mailSender
                        .orElseThrow()
                        .sendToOperator(subject, lines, address)
                        .failure());
    }

    MessageQueues queues() {
        return new MessageQueues(gateway, notices, webhookSender, mailSender);
    }

    private void start(MessageMetrics metrics) {
        Map<MessageChannel, MessageSender> senders = new EnumMap<>(MessageChannel.class);
        mailSender.ifPresent(sender -> senders.put(MessageChannel.MAIL, sender));
        pushSender.ifPresent(sender -> senders.put(MessageChannel.PHONE, sender));
        webhookSender.ifPresent(sender -> senders.put(MessageChannel.WEBHOOK, sender));
        var dispatcher = new MessageDispatcher(gateway, senders, config.site(), createLinkProvider(), metrics);
        closeables.register(new MessageProducer(gateway, notices, dispatcher)).start();
        config.mail()
                .flatMap(settings -> settings.bounceMailbox()
                        .map(bounces -> new BounceMailbox(bounces, settings.sslSocketFactory())))
                .ifPresent(mailbox -> closeables
                        .register(new BounceReader(gateway, mailbox, bounceTokens, metrics::recordBounce))
                        .start());
    }

    private LinkFactory createLinkProvider() {
        var actions = new ActionLinks(gateway::clusterSecret);
        return config.site()
                .<LinkFactory>map(site -> new MessageLinks(site, actions, gateway::translations))
                .orElse(LinkFactory.NONE);
    }

    @Override
    public void close() {
        closeables.close();
    }
}
