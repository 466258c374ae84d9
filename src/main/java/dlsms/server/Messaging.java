package dlsms.server;

import dlsms.core.seat.PersonalNotice;
import dlsms.core.seat.User;
import dlsms.core.seat.value.MessageChannel;
import dlsms.core.statemachine.PersonalNotices;
import dlsms.feature.doctor.DailyChecks;
import dlsms.feature.messages.BounceMailbox;
import dlsms.feature.messages.BounceReader;
import dlsms.feature.messages.BounceTokens;
import dlsms.feature.messages.Courier;
import dlsms.feature.messages.Dispatch;
import dlsms.feature.messages.EmailCodeSender;
import dlsms.feature.messages.Letter;
import dlsms.feature.messages.MailSender;
import dlsms.feature.messages.MailSettings;
import dlsms.feature.messages.MailedCodes;
import dlsms.feature.messages.MessageLinks;
import dlsms.feature.messages.MessageQueues;
import dlsms.feature.messages.NotificationSender;
import dlsms.feature.messages.PushSender;
import dlsms.feature.messages.Sender;
import dlsms.feature.messages.WebhookSender;
import dlsms.integration.auth.ActionLinks;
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
    private final Optional<EmailCodeSender> codes;
    private final Optional<PushSender> push;
    private final Optional<WebhookSender> webhooks;

    private Messaging(ServerConfig.ExternalServices config, Gateway gateway, NodeStorage store) {
        this.config = config;
        this.gateway = gateway;
        this.notices = store.notices();
        this.tokens = new BounceTokens(gateway::clusterSecret, gateway::now);
        this.mail = config.mail().map(settings -> parts.own(new MailSender(settings, tokens)));
        this.codes = mail.map(sender -> parts.own(new MailedCodes(sender, gateway::translations)));
        this.push = config.pushServices().names().isEmpty()
                ? Optional.empty()
                : config.site().map(site -> parts.own(new PushSender(gateway, config.pushServices(), site)));
        this.webhooks = config.webhooks()
                .map(settings -> parts.own(
                        new WebhookSender(settings, name -> MessageQueues.known(gateway, name), gateway::now)));
    }

    /** Starts the senders. A node sends messages only while it is the leader. */
    static Messaging start(
            ServerConfig.ExternalServices config, Gateway gateway, NodeStorage store, MeterRegistry registry) {
        var messaging = new Messaging(config, gateway, store);
        messaging.start(new MessageMetrics(registry, gateway.machine()));
        return messaging;
    }

    /** Returns the sender of confirmation codes, or empty if email is not configured. */
    Optional<EmailCodeSender> codes() {
        return codes;
    }

    /** Returns the push notification sender, or empty if push is not configured. */
    Optional<NotificationSender> notifications() {
        return push.map(sender -> sender);
    }

    /** Returns the sender of emails to the operator, or empty if no address is configured. */
    Optional<DailyChecks.Operator> operator() {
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
        Map<MessageChannel, Sender> senders = new EnumMap<>(MessageChannel.class);
        mail.ifPresent(sender -> senders.put(MessageChannel.MAIL, sender));
        push.ifPresent(sender -> senders.put(MessageChannel.PHONE, sender));
        webhooks.ifPresent(sender -> senders.put(MessageChannel.WEBHOOK, sender));
        var dispatch = new Dispatch(gateway, senders, config.site(), links(), counts);
        parts.own(new Courier(gateway, notices, dispatch)).start();
        config.mail()
                .flatMap(settings -> settings.bounces().map(bounces -> new BounceMailbox(bounces, settings.trust())))
                .ifPresent(mailbox -> parts.own(new BounceReader(gateway, mailbox, tokens, counts::count))
                        .start());
    }

    private BiFunction<User, PersonalNotice, List<Letter.Link>> links() {
        var actions = new ActionLinks(gateway::clusterSecret);
        return config.site()
                .<BiFunction<User, PersonalNotice, List<Letter.Link>>>map(
                        site -> new MessageLinks(site, actions, gateway::translations))
                .orElse((user, notice) -> List.of());
    }

    @Override
    public void close() {
        parts.close();
    }
}
