package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.TestNode;
import dlsms.service.UseCaseCalls;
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
        int before = ask();
        long made = one.cache().statistics().misses();
        var waiting = new ArrayList<CompletableFuture<Integer>>();
        for (int more = 1; more <= 5; more++) {
            addSeats(1);
            waiting.add(askUntilItWaits());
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
        int before = ask();
        addSeats(1);

        assertThat(UseCaseCalls.start(() -> askOrTimeOut(Duration.ofMillis(SeatLists.COOLDOWN_MILLIS))))
                .succeedsWithin(Duration.ofSeconds(20));
        assertThat(before).isGreaterThan(200);
    }

    @Test
    void shortListIsRebuiltWithoutDelay() {
        int before = ask();
        addSeats(1);

        assertThat(ask()).isEqualTo(before + 1);
        assertThat(pauses).isEmpty();
    }

    @Test
    void branchesAreListedAgainWithoutDelay() {
        addSeats(200);
        lists.query(call(Duration.ofSeconds(20)), new SeatQuery.Branches());

        assertThat(pauses).isEmpty();
    }

    private void addSeats(int count) {
        for (int added = 0; added < count; added++) {
            var command = new LibraryCommand.AddSeat("Attic", "Under the roof", true, true, false);
            one.useCases.seats().add(call(Duration.ofSeconds(20)), command);
        }
    }

    private int ask() {
        return ((SeatList.Matches) lists.query(call(Duration.ofSeconds(20)), ALL))
                .seats()
                .size();
    }

    /** Starts a query, and returns once it waits or has ended. */
    private CompletableFuture<Integer> askUntilItWaits() {
        return CompletableFuture.supplyAsync(this::ask, query -> {
            Thread thread = Thread.startVirtualThread(query);
            await().until(() -> thread.getState() == Thread.State.WAITING || !thread.isAlive());
        });
    }

    private Optional<SeatList> askOrTimeOut(Duration timeout) {
        try {
            return Optional.of(lists.query(call(timeout), ALL));
        } catch (FailureException _) {
            return Optional.empty();
        }
    }

    private static Call call(Duration timeout) {
        return new Call(new Actor(new UserId(0), Role.STAFF, "operator"), "", timeout, Call.Freshness.LINEARIZABLE);
    }
}
