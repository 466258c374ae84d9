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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Implements the gRPC service dlsms.v1.MessageQueueService. */
public final class MessageQueueApi extends MessageQueueServiceGrpc.MessageQueueServiceImplBase {

    private final MessageQueues queues;

    public MessageQueueApi(MessageQueues queues) {
        this.queues = queues;
    }

    @Override
    public void listWaitingMessages(
            ListWaitingMessagesRequest request, StreamObserver<ListWaitingMessagesResponse> to) {
        CompletableFuture<Optional<String>> mailProblem = request.getCheckMailServer()
                ? queues.mailProblem()
                : CompletableFuture.completedFuture(Optional.empty());
        Replies.send(
                to,
                incoming -> queues.status(incoming.read())
                        .thenCombine(
                                mailProblem, (result, problem) -> result.map(waiting -> response(waiting, problem))),
                response -> response);
    }

    private ListWaitingMessagesResponse response(MessageQueues.QueueStatus waiting, Optional<String> mailProblem) {
        return ListWaitingMessagesResponse.newBuilder()
                .addAllMessages(
                        waiting.listed().stream().map(MessageQueueApi::message).toList())
                .setTotal(waiting.total())
                .setSent(waiting.progress().map(MessageProgress::sent).orElse(0L))
                .setDropped(waiting.progress().map(MessageProgress::dropped).orElse(0L))
                .setMailProblem(mailProblem.orElse(""))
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
        Replies.send(
                to,
                incoming -> queues.recentAnnouncements(incoming.read()),
                found -> ListAnnouncementsResponse.newBuilder()
                        .setSendsMessages(found.isPresent())
                        .setMailOff(!queues.hasMailServer())
                        .addAllAnnouncements(found.orElse(List.of()).stream()
                                .map(MessageQueueApi::announcement)
                                .toList())
                        .build());
    }

    private static Announcement announcement(MessageQueues.AnnouncementStatus announced) {
        dlsms.core.model.Announcement step = announced.announcement();
        return Announcement.newBuilder()
                .setTime(Convert.timestamp(step.time()))
                .setReason(step.reason())
                .setPeople(step.people().size())
                .setTold(step.told().size())
                .setWaiting(announced.waiting())
                .build();
    }

    @Override
    public void retryMessages(RetryMessagesRequest request, StreamObserver<RetryMessagesResponse> to) {
        Replies.send(
                to,
                incoming -> queues.retry(incoming.callWithInputHash(request)),
                count -> RetryMessagesResponse.newBuilder().setMessages(count).build());
    }

    @Override
    public void listWebhooks(ListWebhooksRequest request, StreamObserver<ListWebhooksResponse> to) {
        Replies.send(
                to,
                incoming -> queues.webhooks(incoming.read()),
                webhooks -> ListWebhooksResponse.newBuilder()
                        .addAllWebhooks(webhooks.stream()
                                .map(webhook -> webhook(webhook).build())
                                .toList())
                        .build());
    }

    private static Webhook.Builder webhook(dlsms.core.model.Webhook webhook) {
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
        Replies.send(
                to,
                incoming -> queues.setWebhook(incoming.callWithInputHash(request), webhookRequest),
                webhook -> webhook(webhook).setSecret(webhook.secret()).build());
    }

    @Override
    public void deleteWebhook(DeleteWebhookRequest request, StreamObserver<Empty> to) {
        Replies.send(
                to,
                incoming -> queues.removeWebhook(incoming.callWithInputHash(request), request.getWebhook()),
                name -> Empty.getDefaultInstance());
    }

    @Override
    public void testWebhook(TestWebhookRequest request, StreamObserver<TestWebhookResponse> to) {
        Replies.send(
                to,
                incoming -> queues.testWebhook(incoming.read(), request.getWebhook()),
                problem -> TestWebhookResponse.newBuilder().setProblem(problem).build());
    }

    @Override
    public void replayWebhook(ReplayWebhookRequest request, StreamObserver<ReplayWebhookResponse> to) {
        Replies.send(
                to,
                incoming -> Convert.instant("from_time", request.getFromTime())
                        .then(from -> queues.replay(incoming.callWithInputHash(request), request.getWebhook(), from)),
                replayed -> {
                    var response = ReplayWebhookResponse.newBuilder().setMessages(replayed.messages());
                    replayed.next().map(Convert::timestamp).ifPresent(response::setNextTime);
                    return response.build();
                });
    }
}
