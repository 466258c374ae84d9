package dlsms.feature.doctor;

import dlsms.core.model.QueuedMessage;
import dlsms.core.model.User;
import dlsms.core.model.Webhook;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.state.MessageQueue;
import dlsms.core.model.value.MachineAccountIds;
import dlsms.core.model.value.MessageChannel;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.Gateway;
import dlsms.service.Voters;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The checks of the replicated state. They run only on the node that receives the request. */
final class ClusterChecks {

    static final Finding NO_LEADER = CheckTopic.NODES.problem(
            "There is no leader. If this lasts, check the network between the nodes.", Remedy.RESTORE_QUORUM);

    /** Below the limit, so that the finding lasts while a queue that has shed messages begins to drain. */
    private static final int FULL_QUEUE_MESSAGES = MessageQueue.USER_MESSAGES_MAX / 10 * 9;

    private ClusterChecks() {}

    static List<HealthCheck> of(Gateway gateway) {
        return List.of(
                HealthCheck.local(CheckTopic.NODES, () -> List.of(checkMajority(gateway))),
                HealthCheck.local(CheckTopic.NODES, () -> checkUpgradeHold(gateway)),
                HealthCheck.local(CheckTopic.KEYS, () -> checkKeys(gateway)),
                HealthCheck.local(CheckTopic.MESSAGES, () -> checkMessages(gateway)));
    }

    private static Finding checkMajority(Gateway gateway) {
        Voters voters = gateway.voters();
        if (voters.answering() < voters.needed()) {
            return CheckTopic.NODES.problem(
                    voters.sentence() + ". Nothing can be reserved until you start more nodes.", Remedy.RESTORE_QUORUM);
        }
        return gateway.node()
                .leader()
                .map(leader -> CheckTopic.NODES.ok("The leader is " + leader + "."))
                .orElse(NO_LEADER);
    }

    private static List<Finding> checkUpgradeHold(Gateway gateway) {
        return gateway.machine().upgradeHold().held()
                ? List.of(CheckTopic.NODES.warning(
                        "Upgrades are on hold, so new features stay disabled.", Remedy.RELEASE_UPGRADE))
                : List.of();
    }

    private static List<Finding> checkKeys(Gateway gateway) {
        Instant now = gateway.now();
        try {
            List<User> programs =
                    gateway.read(Call.bySystem("", HealthCheck.TIMEOUT).withLocalRead(0), LibraryState::users).stream()
                            .filter(user -> MachineAccountIds.isProgram(user.studentId()))
                            .toList();
            return KeyFindings.of(programs, gateway.machine().userAccess()::rightsOfKeyOwner, now);
        } catch (FailureException _) {
            return List.of(
                    CheckTopic.KEYS.warning("The node is too busy to read the keys. Try again.", Remedy.REDUCE_LOAD));
        }
    }

    private static List<Finding> checkMessages(Gateway gateway) {
        record MessagesAndWebhooks(List<QueuedMessage> messages, List<Webhook> webhooks) {}
        try {
            MessagesAndWebhooks queue = gateway.read(
                    Call.bySystem("", HealthCheck.TIMEOUT).withLocalRead(0),
                    state -> new MessagesAndWebhooks(
                            List.copyOf(state.messages().all()),
                            state.messages().webhooks()));
            return messages(queue.messages(), queue.webhooks());
        } catch (FailureException _) {
            return List.of(CheckTopic.MESSAGES.warning(
                    "The node is too busy to read the queue. Try again.", Remedy.REDUCE_LOAD));
        }
    }

    /**
     * Reports a full queue, disabled webhooks and failed messages. A failed message is only a warning, because a single
     * full mailbox or unreachable phone can cause it.
     */
    static List<Finding> messages(List<QueuedMessage> queue, List<Webhook> webhooks) {
        var findings = new ArrayList<Finding>();
        long userMessages = queue.stream()
                .filter(message -> message.channel() != MessageChannel.WEBHOOK)
                .count();
        if (userMessages >= FULL_QUEUE_MESSAGES) {
            findings.add(CheckTopic.MESSAGES.problem(
                    "The message queue is full or nearly full: " + userMessages + " emails and push notifications wait."
                            + " Above " + MessageQueue.USER_MESSAGES_MAX + ", the least urgent are dropped.",
                    Remedy.DRAIN_MESSAGE_QUEUE));
        }
        webhooks.stream()
                .filter(webhook -> !webhook.isEnabled())
                .forEach(webhook -> findings.add(CheckTopic.MESSAGES.problem(
                        "The webhook " + webhook.name() + " is disabled. Add it again when its receiver works. Reason: "
                                + webhook.problem(),
                        Remedy.ADD_WEBHOOK_AGAIN)));
        queue.stream()
                .filter(message -> !message.problem().isEmpty())
                .collect(Collectors.groupingBy(QueuedMessage::channel, TreeMap::new, Collectors.toList()))
                .forEach((channel, failedMessages) ->
                        findings.add(CheckTopic.MESSAGES.warning(channelName(channel) + " waiting for another attempt: "
                                + failedMessages.size() + ". 'dlsms message list' shows the reasons, such as: "
                                + failedMessages.getLast().problem())));
        return findings.isEmpty()
                ? List.of(CheckTopic.MESSAGES.ok("No message is waiting after a failed attempt."))
                : findings;
    }

    private static String channelName(MessageChannel channel) {
        return switch (channel) {
            case MAIL -> "Emails";
            case PHONE -> "Push notifications";
            case WEBHOOK -> "Webhook events";
        };
    }
}
