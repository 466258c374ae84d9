package dlsms.server;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.User;
import dlsms.core.model.value.MessageChannel;
import dlsms.core.statemachine.PersonalNotices;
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
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.messages.text.MessageLinks;
import dlsms.feature.messages.webhook.WebhookSender;
import dlsms.integration.auth.ActionLinks;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.NodeStorage;
import dlsms.server.metrics.MessageMetrics;
import dlsms.service.Gateway;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Creates and runs the configured email, push notification and webhook senders. */
final class Messaging implements AutoCloseable {

    private final ServerConfig.ExternalServices config;
    private final Gateway gateway;
    private final PersonalNotices notices;
    private final CloseableStack parts = new CloseableStack();
    private final BounceTokens tokens;
    private final Optional<MailSender> mail;
    private final Optional<EmailCodeSender> codeSender;
    private final Optional<PushSender> push;
    private final Optional<WebhookSender> webhooks;

    private Messaging(ServerConfig.ExternalServices config, Gateway gateway, NodeStorage store) {
        this.config = config;
        this.gateway = gateway;
        this.notices = store.notices();
        this.tokens = new BounceTokens(gateway::clusterSecret, gateway::now);
        this.mail = config.mail().map(settings -> parts.own(new MailSender(settings, tokens)));
        this.codeSender = mail.map(sender -> parts.own(new AccountMailSender(sender, gateway::translations)));
        this.push = config.pushServices().names().isEmpty()
                ? Optional.empty()
                : config.site().map(site -> parts.own(new PushSender(gateway, config.pushServices(), site)));
        this.webhooks = config.webhooks()
                .map(settings -> parts.own(new WebhookSender(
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
        return push.map(sender -> sender);
    }

    /** Returns the sender of emails to the operator, or empty if no address is configured. */
    Optional<DailyChecks.Operator> operatorMailer() {
        return config.mail()
                .flatMap(MailSettings::operator)
                .map(address -> (subject, lines) -> mail.orElseThrow()
                        .sendToOperator(subject, lines, address)
                        .failure());
    }

    MessageQueues queues() {
        return new MessageQueues(gateway, notices, webhooks, mail);
    }

    private void start(MessageMetrics counts) {
        Map<MessageChannel, MessageSender> senders = new EnumMap<>(MessageChannel.class);
        mail.ifPresent(sender -> senders.put(MessageChannel.MAIL, sender));
        push.ifPresent(sender -> senders.put(MessageChannel.PHONE, sender));
        webhooks.ifPresent(sender -> senders.put(MessageChannel.WEBHOOK, sender));
        var dispatch = new MessageDispatcher(gateway, senders, config.site(), links(), counts);
        parts.own(new MessageProducer(gateway, notices, dispatch)).start();
        config.mail()
                .flatMap(settings -> settings.bounces().map(bounces -> new BounceMailbox(bounces, settings.trust())))
                .ifPresent(mailbox -> parts.own(new BounceReader(gateway, mailbox, tokens, counts::recordAttempt))
                        .start());
    }

    private BiFunction<User, PersonalNotice, List<MessageContent.Link>> links() {
        var actions = new ActionLinks(gateway::clusterSecret);
        return config.site()
                .<BiFunction<User, PersonalNotice, List<MessageContent.Link>>>map(
                        site -> new MessageLinks(site, actions, gateway::translations))
                .orElse((user, notice) -> List.of());
    }

    @Override
    public void close() {
        parts.close();
    }
}
