package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.service.Call;
import dlsms.service.Result;
import dlsms.service.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the throttling of long seat lists that change often. The test decides when each delay ends. */
class SeatListsTest {

    private static final SeatQuery ALL = new SeatQuery.Find(
            new Seats.Filter("", "", Optional.empty(), Optional.empty(), false, List.of(), false),
            Optional.empty(),
            false);

    private final BlockingQueue<Runnable> pauses = new LinkedBlockingQueue<>();

    private TestNode one;
    private SeatLists lists;

    @BeforeEach
    void start(@TempDir Path folder) {
        one = TestNode.withSampleData(folder);
        lists = new SeatLists(one.gateway, one.cache(), pauses::add);
    }

    @AfterEach
    void stop() {
        one.close();
    }

    @Test
    void rapidQueriesForALongListShareOneUpToDateResult() throws InterruptedException {
        addSeats(200);
        int before = ask().join();
        long made = one.cache().statistics().misses();
        var waiting = new ArrayList<CompletableFuture<Integer>>();
        for (int more = 1; more <= 5; more++) {
            addSeats(1);
            waiting.add(ask());
        }
        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        assertThat(one.cache().statistics().misses()).isEqualTo(made);

        pauses.take().run();
        assertThat(waiting).allSatisfy(answer -> assertThat(answer.join()).isEqualTo(before + 5));
        assertThat(one.cache().statistics().misses()).isEqualTo(made + 1);
    }

    @Test
    void queryWithAShortTimeoutIsNotDelayed() {
        addSeats(200);
        int before = ask().join();
        addSeats(1);

        assertThat(ask(Duration.ofMillis(SeatLists.COOLDOWN_MILLIS)).thenApply(result -> result instanceof Result.Ok))
                .succeedsWithin(Duration.ofSeconds(20));
        assertThat(before).isGreaterThan(200);
    }

    @Test
    void shortListIsRebuiltWithoutDelay() {
        int before = ask().join();
        addSeats(1);

        assertThat(ask().join()).isEqualTo(before + 1);
        assertThat(pauses).isEmpty();
    }

    private void addSeats(int count) {
        for (int added = 0; added < count; added++) {
            var command = new LibraryCommand.AddSeat("Attic", "Under the roof", true, true, false);
            assertThat(one.useCases
                            .seats()
                            .add(call(Duration.ofSeconds(20)), command)
                            .join())
                    .isInstanceOf(Result.Ok.class);
        }
    }

    private CompletableFuture<Integer> ask() {
        return ask(Duration.ofSeconds(20)).thenApply(result -> switch (result) {
            case Result.Ok<SeatList>(SeatList.Matches(var seats), var basis) -> seats.size();
            default -> throw new AssertionError(result);
        });
    }

    private CompletableFuture<Result<SeatList>> ask(Duration timeout) {
        return lists.query(call(timeout), ALL);
    }

    private static Call call(Duration timeout) {
        return new Call(new Actor(new UserId(0), Role.STAFF, "operator"), "", timeout, Call.Freshness.LINEARIZABLE);
    }
}
