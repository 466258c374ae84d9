package dlsms.process;

import static dlsms.process.LargeLibrary.assertImported;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Times lists of 1,000 changes on one node with 20,000 seats, for docs/contributing/benchmarks.md. Run it with
 * {@code bin/build && bin/test ChangeListBenchmark}. Besides another reader's longest wait, it prints the processor
 * time of the main loop's thread, which other work on the machine changes less. That needs Linux.
 *
 * <p>The profile of moves is flat: the search for a seat, the rules and the overridden rules take about a fifth each.
 */
@Tier.All
class ChangeListBenchmark {

    private static final int CHANGES = 1_000;
    private static final int SEATS_PER_LIST = 50;
    private static final int BRANCH_SEATS = 2_000;
    private static final List<String> KINDS =
            List.of("similar_seat", "similar_seat", "similar_seat", "similar_seat", "cancel", "cancel", "cancel");

    /** Each list has 50 seats on 20 days, in a branch and on days of its own. */
    @Test
    @Timeout(900)
    void measure(@TempDir Path folder) {
        try (var planned = RealCluster.prepare("ChangeListBenchmark", 1, List.of())) {
            var node = new RealNode(planned.node(0).plan());
            try (var cluster = RealCluster.of(folder, List.of(node), false).startAll()) {
                measure(new LargeLibrary(node, cluster.operatorToken()));
            }
        }
    }

    private static void measure(LargeLibrary staff) {
        int days = CHANGES / SEATS_PER_LIST;
        assertImported(staff.importSeats(20_000));
        assertImported(staff.importAccounts(0, CHANGES));
        for (int list = 0; list < KINDS.size(); list++) {
            LocalDate first = LocalDate.now(ZoneOffset.UTC).plusDays(2L + list * days);
            assertImported(staff.importReservations(list * BRANCH_SEATS, SEATS_PER_LIST, first, days));
        }
        int lastId = 0;
        for (String kind : KINDS) {
            String changes = IntStream.rangeClosed(lastId + 1, lastId + CHANGES)
                    .mapToObj(id -> "{'reservation_id':%d,'%s':true}".formatted(id, kind))
                    .collect(Collectors.joining(",", "'reason':'Works','changes':[", "]"));
            lastId += CHANGES;
            JsonObject preview = measure(staff, kind + ", preview", "{" + changes + ",'validate_only':true}");
            String token = preview.get("preview_token").getAsString();
            JsonArray changed = measure(staff, kind + ", change", "{" + changes + ",'preview_token':'" + token + "'}")
                    .getAsJsonArray("reservations");
            assertThat(changed).hasSize(CHANGES);
        }
    }

    private static JsonObject measure(LargeLibrary staff, String name, String body) {
        var response = new AtomicReference<JsonObject>();
        Duration before = mainLoopTime(staff.node());
        staff.measure(name, 1, _ -> response.set(staff.call("POST /v1/reservations:change", body)));
        System.out.printf(
                "%s: main loop %d%n",
                name, mainLoopTime(staff.node()).minus(before).toMillis());
        return response.get();
    }

    private static Duration mainLoopTime(RealNode node) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(node.pid()), "task"))) {
            for (Path thread : threads.toList()) {
                if (Files.exists(thread)
                        && Files.readString(thread.resolve("comm")).contains("node-")) {
                    return Duration.ofNanos(Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ")[0]));
                }
            }
            throw new AssertionError("the node has no main loop");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
