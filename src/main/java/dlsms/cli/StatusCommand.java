package dlsms.cli;

import dlsms.client.ClusterError;
import dlsms.client.LibraryClient;
import dlsms.client.NodeAddress;
import dlsms.server.exit.ExitCode;
import dlsms.threads.Threads;
import dlsms.wire.library.GetStatusResponse;
import dlsms.wire.library.VotersAnswering;
import dlsms.wire.v1.ListWaitingMessagesRequest;
import dlsms.wire.v1.ListWaitingMessagesResponse;
import dlsms.wire.v1.ListWebhooksRequest;
import dlsms.wire.v1.MessageQueueServiceGrpc;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code status} command: shows the status of each node. */
@Command(
        description = "Shows each node's role, term, log and leader. Exits with code 9 if no node"
                + " responds, or 15 if too few respond to accept writes.",
        footer = StatusTable.HELP)
final class StatusCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ClusterOptions cluster;

    @Option(
            names = "--hash",
            description = "also show the hash of each node's state, and the index at which it was computed."
                    + " This pauses all nodes, for seconds if the state is large")
    private boolean includeStateHash;

    @Mixin
    private Output output;

    @Override
    public Integer call() throws Exception {
        List<StatusResult> statuses = new ArrayList<>();
        try (LibraryClient client = includeStateHash ? cluster.openForSlowNode() : cluster.open();
                ExecutorService threads = Executors.newThreadPerTaskExecutor(
                        Threads.named("status").factory())) {
            List<Future<StatusResult>> answers = client.nodes().stream()
                    .map(node -> threads.submit(() -> queryStatus(client, node)))
                    .toList();
            for (Future<StatusResult> answer : answers) {
                statuses.add(answer.get());
            }
        }
        output.print(() -> StatusTable.of(statuses, includeStateHash), () -> StatusJson.of(statuses));
        lostMajorityWarning(statuses).ifPresent(this::warn);
        differingSecretsWarning(statuses).ifPresent(this::warn);
        if (successfulResponses(statuses).stream()
                .anyMatch(status -> !status.getLeaderId().isEmpty())) {
            fetchDeliveryProblems().forEach(this::warn);
        }
        return exitCodeOf(statuses).number();
    }

    private List<String> fetchDeliveryProblems() {
        try (LibraryClient client = cluster.open()) {
            ListWaitingMessagesResponse waiting = client.call(
                    MessageQueueServiceGrpc.getListWaitingMessagesMethod(),
                    ListWaitingMessagesRequest.getDefaultInstance());
            Stream<String> disabledWebhooks = client
                    .call(MessageQueueServiceGrpc.getListWebhooksMethod(), ListWebhooksRequest.getDefaultInstance())
                    .getWebhooksList()
                    .stream()
                    .filter(webhook -> !webhook.getProblem().isEmpty())
                    .map(webhook -> "webhook " + webhook.getName() + " is switched off: " + webhook.getProblem());
            Stream<String> deliveryFailures = waiting.getMessagesList().stream()
                    .filter(message -> message.getAttempts() > 0)
                    .limit(1)
                    .map(first -> waiting.getTotal() + " messages to people wait, see 'dlsms message list': "
                            + first.getProblem());
            return Stream.concat(deliveryFailures, disabledWebhooks).toList();
        } catch (ClusterError e) {
            return List.of(); // the call was refused, or no node is reachable
        }
    }

    private StatusResult queryStatus(LibraryClient client, NodeAddress node) {
        try {
            return new StatusResult.Answered(node, client.status(node, includeStateHash));
        } catch (ClusterError e) {
            return StatusResult.Failed.of(node, e);
        }
    }

    private void warn(String warning) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(spec.qualifiedName() + ": " + warning);
        err.flush();
    }

    /**
     * Returns a warning if the cluster has lost its majority. Returns empty if any node knows a leader, because the
     * nodes that report the loss may just be partitioned from that leader.
     */
    private static Optional<String> lostMajorityWarning(List<StatusResult> statuses) {
        List<GetStatusResponse> answers = successfulResponses(statuses);
        boolean hasLeader =
                answers.stream().anyMatch(status -> !status.getLeaderId().isEmpty());
        return answers.stream()
                .map(GetStatusResponse::getVoters)
                .filter(voters -> voters.getMajorityLost() && !hasLeader)
                .max(Comparator.comparingInt(VotersAnswering::getAnswering))
                .map(voters -> voters.getSentence() + " (away: " + String.join(", ", voters.getAwayList()) + ")");
    }

    /**
     * Returns a warning if nodes have different token secrets. A user who signs in at one such node is then rejected by
     * another.
     */
    private static Optional<String> differingSecretsWarning(List<StatusResult> statuses) {
        String pairs = successfulResponses(statuses).stream()
                .filter(status -> status.getTokenSecretsDifferCount() > 0)
                .map(status -> status.getNodeId() + " from " + String.join(", ", status.getTokenSecretsDifferList()))
                .collect(Collectors.joining("; "));
        return Optional.of(pairs)
                .filter(text -> !text.isEmpty())
                .map(text -> "token secrets differ, " + text + ": give all nodes the same --jwt-secret-file");
    }

    private static List<GetStatusResponse> successfulResponses(List<StatusResult> statuses) {
        return statuses.stream()
                .filter(StatusResult.Answered.class::isInstance)
                .map(status -> ((StatusResult.Answered) status).status())
                .toList();
    }

    private static ExitCode exitCodeOf(List<StatusResult> statuses) {
        if (lostMajorityWarning(statuses).isPresent()) {
            return ExitCode.NO_MAJORITY;
        }
        if (statuses.stream().anyMatch(StatusResult.Answered.class::isInstance)) {
            return ExitCode.OK;
        }
        boolean refused = statuses.stream()
                .anyMatch(status -> status instanceof StatusResult.Failed failure && failure.refused());
        return refused ? ExitCode.CLUSTER_REFUSED : ExitCode.CLUSTER_UNREACHABLE;
    }
}
