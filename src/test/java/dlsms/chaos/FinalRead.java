package dlsms.chaos;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.TextFormat;
import dlsms.process.NodeClient;
import dlsms.process.RealNode;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/** Reads from one node of a healed cluster, and describes the node if it doesn't answer. */
record FinalRead(RealNode node, NodeClient client, Duration timeout) {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final int LOG_LINES = 12;

    /** Repeats the request until it is answered. The evidence is in the exception, because CI keeps little else. */
    RequestSender.Answer send(RequestSender.SeatCall question) {
        List<String> failures = new CopyOnWriteArrayList<>();
        try {
            return await("an answer at the end")
                    .atMost(timeout)
                    .ignoreException(StatusRuntimeException.class)
                    .until(() -> attempt(question, failures), answer -> true);
        } catch (ConditionTimeoutException e) {
            String last = failures.isEmpty() ? "none" : failures.getLast();
            throw new AssertionError(
                    "%s did not answer %s within %s; %d attempts failed, last status: %s\n%s"
                            .formatted(node.id(), question, timeout, failures.size(), last, diagnosis()),
                    e);
        }
    }

    private RequestSender.Answer attempt(RequestSender.SeatCall question, List<String> failures) {
        try {
            return RequestSender.send(client, question);
        } catch (StatusRuntimeException e) {
            // The timeout interrupts the last attempt, whose status says nothing about the node.
            if (!(e.getCause() instanceof InterruptedException)) {
                failures.add(describe(e));
            }
            throw e;
        }
    }

    // A listing needs a read index and then a disk read on a virtual thread, so each is also tried alone.
    private String diagnosis() {
        var probing = client.withTimeout(PROBE_TIMEOUT);
        long now = Instant.now().getEpochSecond();
        var free = new RequestSender.SeatCall(1, new SeatOperation.CheckAvailability(new Span(now, now + 3_600)), "");
        return String.join(
                "\n",
                "linearizable read from memory: " + probe(() -> RequestSender.send(probing, free)),
                "local read from disk: " + probe(() -> probing.tail(1).size() + " entry"),
                "status: "
                        + probe(() ->
                                TextFormat.printer().emittingSingleLine(true).printToString(probing.status())),
                node.tailOfLog(LOG_LINES),
                probe(node::threadDump));
    }

    private static String probe(Supplier<Object> call) {
        try {
            return call.get().toString();
        } catch (RuntimeException e) {
            return describe(e);
        }
    }

    private static String describe(RuntimeException error) {
        return error instanceof StatusRuntimeException status
                ? (status.getMessage() + " " + ApiConversions.reason(status)).strip()
                : error.toString();
    }
}
