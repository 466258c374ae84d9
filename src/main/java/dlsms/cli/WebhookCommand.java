package dlsms.cli;

import com.google.protobuf.Timestamp;
import dlsms.client.LibraryClient;
import dlsms.server.exit.ExitCode;
import dlsms.wire.v1.CreateWebhookRequest;
import dlsms.wire.v1.DeleteWebhookRequest;
import dlsms.wire.v1.ListWebhooksRequest;
import dlsms.wire.v1.MessageQueueServiceGrpc;
import dlsms.wire.v1.ReplayWebhookRequest;
import dlsms.wire.v1.ReplayWebhookResponse;
import dlsms.wire.v1.TestWebhookRequest;
import dlsms.wire.v1.TestWebhookResponse;
import dlsms.wire.v1.Webhook;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The {@code webhook} command: manages the webhooks that send users' notices to other university systems. */
@Command(
        description = "Manages webhooks, which send seat events to other systems of the university. Times are UTC.",
        synopsisSubcommandLabel = "COMMAND")
final class WebhookCommand {

    private static final List<String> HEADER = List.of("NAME", "ADDRESS", "SINCE", "STATE");
    private static final String NAME_HELP = "the webhook's name";

    @Command(name = "list", description = "Lists all webhooks.")
    int list(@Mixin ClusterOptions cluster, @Mixin Output output) {
        try (LibraryClient client = cluster.open()) {
            List<Webhook> webhooks = client.call(
                            MessageQueueServiceGrpc.getListWebhooksMethod(), ListWebhooksRequest.getDefaultInstance())
                    .getWebhooksList();
            output.print(
                    () -> TextTable.of(HEADER, webhooks, WebhookCommand::row), () -> Json.list(webhooks, Json::of));
            return ExitCode.OK.number();
        }
    }

    private static List<String> row(Webhook webhook) {
        return List.of(
                webhook.getName(),
                webhook.getUrl(),
                TimeText.format(webhook.getCreateTime()),
                webhook.getProblem().isEmpty() ? "on" : "off: " + webhook.getProblem());
    }

    @Command(
            name = "add",
            description = "Adds a webhook and prints the key with which its receiver verifies"
                    + " signatures. An existing webhook with this name is replaced and enabled.")
    int add(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = "up to 50 letters, digits and hyphens") String name,
            @Parameters(paramLabel = "URL", description = "the URL that receives the messages") String url,
            @Mixin AddOptions choices) {
        var request = choices.toRequest().setName(name).setUrl(url).build();
        try (LibraryClient client = cluster.open()) {
            Webhook added = client.call(MessageQueueServiceGrpc.getCreateWebhookMethod(), request);
            output.print(added::getSecret, () -> Json.of(added));
            return ExitCode.OK.number();
        }
    }

    /** The options of {@code webhook add}. */
    static final class AddOptions {

        @Option(
                names = "--also",
                split = ",",
                paramLabel = "KIND",
                description = "optional kinds of notice to send too, such as pause_lifted")
        private List<String> kinds = new ArrayList<>();

        @Option(
                names = "--own-actions",
                arity = "1",
                paramLabel = "true|false",
                description = "whether to send what users do with their own reservations. By default true for a"
                        + " new webhook, and unchanged for an existing one")
        private Optional<Boolean> ownActions = Optional.empty();

        @Option(
                names = "--receiver-token-file",
                paramLabel = "FILE",
                converter = FileContentConverter.class,
                description = "file with a bearer token that the receiver requires. An empty file removes the token")
        private Optional<String> token = Optional.empty();

        CreateWebhookRequest.Builder toRequest() {
            var request = CreateWebhookRequest.newBuilder().addAllExtraKinds(kinds);
            ownActions.ifPresent(request::setOwnActions);
            token.ifPresent(request::setToken);
            return request;
        }
    }

    /** Reads an option's value from a file, because other users can read the command line. */
    static final class FileContentConverter implements ITypeConverter<String> {

        @Override
        public String convert(String file) {
            try {
                return Files.readString(Path.of(file)).strip();
            } catch (IOException e) {
                throw new TypeConversionException("can't read " + file);
            }
        }
    }

    @Command(name = "remove", description = "Removes a webhook and its waiting messages.")
    int remove(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = NAME_HELP) String name) {
        var request = DeleteWebhookRequest.newBuilder().setWebhook(name).build();
        try (LibraryClient client = cluster.open()) {
            var response = client.call(MessageQueueServiceGrpc.getDeleteWebhookMethod(), request);
            output.print(() -> "removed " + name, () -> Json.of(response));
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "test",
            description = "Sends a message of type 'test' and shows the result. Exits with code 10 if"
                    + " the receiver did not accept it.")
    int test(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = NAME_HELP) String name) {
        var request = TestWebhookRequest.newBuilder().setWebhook(name).build();
        try (LibraryClient client = cluster.open()) {
            TestWebhookResponse result = client.call(MessageQueueServiceGrpc.getTestWebhookMethod(), request);
            boolean accepted = result.getProblem().isEmpty();
            output.print(() -> accepted ? "accepted" : result.getProblem(), () -> Json.of(result));
            return (accepted ? ExitCode.OK : ExitCode.PROBLEMS_FOUND).number();
        }
    }

    @Command(name = "replay", description = "Resends all messages since a given time. They keep their original IDs.")
    int replay(
            @Mixin ClusterOptions cluster,
            @Mixin Output output,
            @Parameters(paramLabel = "NAME", description = NAME_HELP) String name,
            @Option(
                            names = "--from",
                            required = true,
                            paramLabel = "TIME",
                            converter = TimeText.class,
                            description = "start time in UTC, such as 2025-10-11T14:00")
                    Timestamp from) {
        var request = ReplayWebhookRequest.newBuilder().setWebhook(name).setFromTime(from);
        try (LibraryClient client = cluster.open()) {
            ReplayWebhookResponse replayed =
                    client.call(MessageQueueServiceGrpc.getReplayWebhookMethod(), request.build());
            output.print(
                    () -> replayed.getMessages() + " messages are sent again"
                            + (replayed.hasNextTime()
                                    ? ", the rest with --from " + TimeText.format(replayed.getNextTime())
                                    : ""),
                    () -> Json.of(replayed));
            return ExitCode.OK.number();
        }
    }
}
