package dlsms.cli;

import com.google.gson.JsonObject;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.ListWaitingMessagesRequest;
import dlsms.wire.v1.ListWaitingMessagesResponse;
import dlsms.wire.v1.MessageQueueServiceGrpc;
import dlsms.wire.v1.RetryMessagesRequest;
import dlsms.wire.v1.RetryMessagesResponse;
import dlsms.wire.v1.WaitingMessage;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code message} command: lists and retries the messages that are waiting to be sent. */
@Command(
        description = "Lists and retries the messages that are waiting to be sent. Times are UTC.",
        synopsisSubcommandLabel = "COMMAND")
final class MessageCommand {

    private static final List<String> HEADER =
            List.of("MESSAGE", "BY", "USER", "ABOUT", "FAILED", "NEXT ATTEMPT", "PROBLEM");

    @Command(name = "list", description = "Lists up to 100 waiting messages, those with failed attempts first.")
    int list(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            ListWaitingMessagesResponse waiting = client.call(
                    MessageQueueServiceGrpc.getListWaitingMessagesMethod(),
                    ListWaitingMessagesRequest.getDefaultInstance());
            output.print(
                    () -> TextTable.of(HEADER, waiting.getMessagesList(), MessageCommand::row) + "\n"
                            + waiting.getTotal() + " waiting, " + waiting.getSent() + " sent, " + waiting.getDropped()
                            + " not sent (refused, too late or out of date)",
                    () -> Json.of(waiting));
            return ExitCode.OK.number();
        }
    }

    private static List<String> row(WaitingMessage message) {
        return List.of(
                message.getId(),
                message.getChannel(),
                Integer.toString(message.getUserId()),
                message.getKind(),
                Integer.toString(message.getAttempts()),
                TimeText.format(message.getNextAttemptTime()),
                message.getProblem());
    }

    @Command(name = "retry", description = "Retries all messages whose last attempt failed, without the usual delay.")
    int retry(@Mixin ClusterOptions cluster, @Mixin Output output) {
        int retriedCount = 0;
        try (LibraryClient client = cluster.open()) {
            RetryMessagesResponse response;
            do {
                response = client.call(
                        MessageQueueServiceGrpc.getRetryMessagesMethod(), RetryMessagesRequest.getDefaultInstance());
                retriedCount += response.getMessages();
            } while (response.getMessages() > 0);
        }
        int count = retriedCount;
        var json = new JsonObject();
        json.addProperty("messages", count);
        output.print(() -> count + " messages are sent again", () -> json);
        return ExitCode.OK.number();
    }
}
