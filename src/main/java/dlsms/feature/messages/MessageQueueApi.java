package dlsms.feature.messages;

import com.google.protobuf.Empty;
import dlsms.core.model.MessageProgress;
import dlsms.core.model.value.MessageChannel;
import dlsms.feature.messages.webhook.WebhookRequest;
import dlsms.service.grpc.Convert;
import dlsms.service.grpc.Replies;
import dlsms.wire.v1.Announcement;
import dlsms.wire.v1.CreateWebhookRequest;
import dlsms.wire.v1.DeleteWebhookRequest;
import dlsms.wire.v1.ListAnnouncementsRequest;
import dlsms.wire.v1.ListAnnouncementsResponse;
import dlsms.wire.v1.ListWaitingMessagesRequest;
import dlsms.wire.v1.ListWaitingMessagesResponse;
import dlsms.wire.v1.ListWebhooksRequest;
import dlsms.wire.v1.ListWebhooksResponse;
import dlsms.wire.v1.MessageQueueServiceGrpc;
import dlsms.wire.v1.ReplayWebhookRequest;
import dlsms.wire.v1.ReplayWebhookResponse;
import dlsms.wire.v1.RetryMessagesRequest;
import dlsms.wire.v1.RetryMessagesResponse;
import dlsms.wire.v1.TestWebhookRequest;
import dlsms.wire.v1.TestWebhookResponse;
import dlsms.wire.v1.WaitingMessage;
import dlsms.wire.v1.Webhook;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Implements the gRPC service dlsms.v1.MessageQueueService. */
public final class MessageQueueApi extends MessageQueueServiceGrpc.MessageQueueServiceImplBase {

    private final MessageQueues queues;
    private final boolean sendsPush;

    public MessageQueueApi(MessageQueues queues, boolean sendsPush) {
        this.sendsPush = sendsPush;
        this.queues = queues;
    }

    @Override
    public void listWaitingMessages(
            ListWaitingMessagesRequest request, StreamObserver<ListWaitingMessagesResponse> to) {
        Replies.send(to, incoming -> {
            MessageQueues.QueueStatus queueStatus = queues.status(incoming.read());
            return toResponse(queueStatus, request.getCheckMailServer() ? queues.mailProblem() : Optional.empty());
        });
    }

    private ListWaitingMessagesResponse toResponse(
            MessageQueues.QueueStatus queueStatus, Optional<String> mailProblem) {
        return ListWaitingMessagesResponse.newBuilder()
                .addAllMessages(queueStatus.listed().stream()
                        .map(MessageQueueApi::message)
                        .toList())
                .setTotal(queueStatus.total())
                .setSent(queueStatus.progress().map(MessageProgress::sent).orElse(0L))
                .setDropped(queueStatus.progress().map(MessageProgress::dropped).orElse(0L))
                .setMailProblem(mailProblem.orElse(""))
                .setSendsPush(sendsPush)
                .setMailOff(!queues.hasMailServer())
                .build();
    }

    public static WaitingMessage message(dlsms.core.model.QueuedMessage message) {
        return WaitingMessage.newBuilder()
                .setId(message.id())
                .setChannel(
                        message.channel() == MessageChannel.WEBHOOK
                                ? "webhook " + message.target()
                                : message.channel().name().toLowerCase(Locale.ROOT))
                .setUserId(message.notice().user().value())
                .setKind(message.notice().name())
                .setAttempts(message.attempts())
                .setNextAttemptTime(Convert.timestamp(message.nextAttempt()))
                .setUsefulUntilTime(Convert.timestamp(message.usefulUntil()))
                .setProblem(message.problem())
                .build();
    }

    @Override
    public void listAnnouncements(ListAnnouncementsRequest request, StreamObserver<ListAnnouncementsResponse> to) {
        Replies.send(to, incoming -> {
            Optional<List<MessageQueues.AnnouncementStatus>> found = queues.recentAnnouncements(incoming.read());
            return ListAnnouncementsResponse.newBuilder()
                    .setSendsMessages(found.isPresent())
                    .setMailOff(!queues.hasMailServer())
                    .addAllAnnouncements(found.orElse(List.of()).stream()
                            .map(MessageQueueApi::toAnnouncement)
                            .toList())
                    .build();
        });
    }

    private static Announcement toAnnouncement(MessageQueues.AnnouncementStatus status) {
        dlsms.core.model.Announcement announcement = status.announcement();
        return Announcement.newBuilder()
                .setTime(Convert.timestamp(announcement.time()))
                .setReason(announcement.reason())
                .setPeople(announcement.people().size())
                .setTold(announcement.told().size())
                .setWaiting(status.waiting())
                .build();
    }

    @Override
    public void retryMessages(RetryMessagesRequest request, StreamObserver<RetryMessagesResponse> to) {
        Replies.send(
                to,
                incoming -> RetryMessagesResponse.newBuilder()
                        .setMessages(queues.retry(incoming.callWithInputHash(request)))
                        .build());
    }

    @Override
    public void listWebhooks(ListWebhooksRequest request, StreamObserver<ListWebhooksResponse> to) {
        Replies.send(
                to,
                incoming -> ListWebhooksResponse.newBuilder()
                        .addAllWebhooks(queues.webhooks(incoming.read()).stream()
                                .map(webhook -> toWebhook(webhook).build())
                                .toList())
                        .build());
    }

    private static Webhook.Builder toWebhook(dlsms.core.model.Webhook webhook) {
        return Webhook.newBuilder()
                .setName(webhook.name())
                .setUrl(webhook.url())
                .setCreateTime(Convert.timestamp(webhook.created()))
                .addAllExtraKinds(webhook.extraKinds().stream().map(Enum::name).toList())
                .setOwnActions(webhook.ownActions())
                .setHasToken(!webhook.token().isEmpty())
                .setProblem(webhook.problem());
    }

    @Override
    public void createWebhook(CreateWebhookRequest request, StreamObserver<Webhook> to) {
        var webhookRequest = new WebhookRequest(
                request.getName(),
                request.getUrl(),
                request.getExtraKindsList(),
                request.hasOwnActions() ? Optional.of(request.getOwnActions()) : Optional.empty(),
                request.hasToken() ? Optional.of(request.getToken()) : Optional.empty());
        Replies.send(to, incoming -> {
            dlsms.core.model.Webhook webhook = queues.setWebhook(incoming.callWithInputHash(request), webhookRequest);
            return toWebhook(webhook).setSecret(webhook.secret()).build();
        });
    }

    @Override
    public void deleteWebhook(DeleteWebhookRequest request, StreamObserver<Empty> to) {
        Replies.send(to, incoming -> {
            queues.removeWebhook(incoming.callWithInputHash(request), request.getWebhook());
            return Empty.getDefaultInstance();
        });
    }

    @Override
    public void testWebhook(TestWebhookRequest request, StreamObserver<TestWebhookResponse> to) {
        Replies.send(
                to,
                incoming -> TestWebhookResponse.newBuilder()
                        .setProblem(queues.testWebhook(incoming.read(), request.getWebhook()))
                        .build());
    }

    @Override
    public void replayWebhook(ReplayWebhookRequest request, StreamObserver<ReplayWebhookResponse> to) {
        Replies.send(to, incoming -> {
            Instant from = Convert.instant("from_time", request.getFromTime());
            MessageQueues.ReplayResult replayed =
                    queues.replay(incoming.callWithInputHash(request), request.getWebhook(), from);
            var response = ReplayWebhookResponse.newBuilder().setMessages(replayed.messages());
            replayed.next().map(Convert::timestamp).ifPresent(response::setNextTime);
            return response.build();
        });
    }
}
