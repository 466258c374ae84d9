package dlsms.feature.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.core.model.Actor;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Times;
import dlsms.core.model.value.UserId;
import dlsms.integration.cache.AnswerCache;
import dlsms.integration.cache.CacheSettings;
import dlsms.integration.cache.RedisAddress;
import dlsms.servers.RealRedis;
import dlsms.service.Blocking;
import dlsms.service.Call;
import dlsms.service.FailureException;
import dlsms.service.TestNode;
import dlsms.service.UseCaseCalls;
import dlsms.tier.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node returns the same seat lists with and without a cache. */
@Tier.All
class CachedSeatsTest {

    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");
    private static final Seats.Filter ALL =
            new Seats.Filter("", "", Optional.empty(), Optional.empty(), false, List.of(), false);
    private static final SeatId SEAT = new SeatId(7);

    @AutoClose
    private static RealRedis redis;

    @TempDir
    private Path folder;

    private TestNode one;
    private Seats plain;

    @BeforeAll
    static void startRedis() {
        redis = RealRedis.start("cached-seats-test");
    }

    @BeforeEach
    void start() {
        var settings =
                new CacheSettings(Duration.ofSeconds(5), Duration.ZERO, Duration.ofSeconds(60), 8 << 20, 1 << 20, 128);
        var address = Optional.of(RedisAddress.of(redis.uri(), Optional.empty()));
        one = TestNode.withCache(folder, new AnswerCache.Settings(address, settings));
        plain = new Seats(one.gateway, TestNode.disabledCache());
        await().atMost(SOON).until(() -> one.cache().statistics().redis().isConnected());
    }

    @AfterEach
    void stop() {
        one.close();
    }

    @Test
    void cachedListsMatchUncachedListsUnderRandomQueriesAndChanges() {
        var random = new Random(42);
        Instant base = one.clock.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        for (int round = 0; round < 300; round++) {
            switch (random.nextInt(4)) {
                case 0 -> reserve(new SeatId(1 + random.nextInt(50)), base.plus(Duration.ofHours(random.nextInt(24))));
                case 1 -> one.clock.advance(Duration.ofMinutes(random.nextInt(20)));
                default -> {} // no change before the next query
            }
            assertSame(filter(random), window(random, base));
        }
        var figures = one.cache().statistics();
        assertThat(figures.localHits()).isPositive();
        assertThat(figures.misses()).isPositive();
    }

    // Nothing is written between the queries; only the clock advances.
    @Test
    void cachedAvailabilityExpiresWhenAReservationStarts() {
        Instant start = one.clock.now().truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(5));
        reserve(SEAT, start);
        assertThat(find(ALL)).filteredOn(Seats.SeatView::available).hasSize(50);
        assertThat(find(ALL)).hasSize(50);
        long hits = one.cache().statistics().localHits();
        assertThat(hits).isPositive();

        one.clock.advance(Duration.ofMinutes(6));
        assertThat(find(ALL))
                .filteredOn(view -> !view.available())
                .extracting(view -> view.seat().id())
                .containsExactly(SEAT);
    }

    @Test
    void unchangedListIsReturnedAsTheSameObject() {
        List<Seats.SeatView> before = find(ALL);
        assertThat(reserve(SEAT, one.clock.now().plus(Duration.ofDays(1)))).isPresent();
        assertThat(find(ALL)).isSameAs(before);

        assertThat(reserve(SEAT, one.clock.now())).isPresent();
        assertThat(find(ALL)).isNotEqualTo(before);
    }

    @Test
    void addingASeatUpdatesTheCachedBranchList() {
        assertThat(branches()).isEqualTo(branches());
        var command = new LibraryCommand.AddSeat("Attic", "Under the roof", true, true, false);
        one.useCases.seats().add(call(), command);

        assertThat(branches()).extracting(Seats.Branch::name).contains("Attic");
    }

    @Test
    void queryWithAnOverlongBranchNameIsAnsweredButNotCached() {
        long before = one.cache().statistics().localBytes();
        var filter =
                new Seats.Filter("x".repeat(100_000), "", Optional.empty(), Optional.empty(), false, List.of(), false);

        assertThat(Blocking.await(one.useCases.seats().find(call(), filter, "", "")))
                .isEmpty();
        assertThat(one.cache().statistics().localBytes()).isEqualTo(before);
    }

    @Test
    void equivalentTimeFormatsShareOneCacheEntry() {
        Blocking.await(one.useCases.seats().find(call(), ALL, "2030-01-01 10:00", "2030-01-01T12:00:00Z"));
        Blocking.await(one.useCases.seats().find(call(), ALL, "2030-01-01T11:00:00.000+01:00", "2030-01-01 12:00:00"));

        assertThat(one.cache().statistics().localHits()).isEqualTo(1);
    }

    @Test
    void writesSucceedWhileReadersWaitForRedis() {
        redis.pause();
        try {
            Instant tomorrow = one.clock.now().plus(Duration.ofDays(1));
            var waiting = Stream.iterate(1, hour -> hour + 1)
                    .limit(50)
                    .map(hour -> tomorrow.plus(Duration.ofHours(hour)))
                    .map(end -> UseCaseCalls.start(() -> Blocking.await(
                            one.useCases.seats().find(call(), ALL, Times.format(tomorrow), Times.format(end)))))
                    .toList();
            Reservation made = reserve(SEAT, tomorrow).orElseThrow();

            assertThat(made.seat()).isEqualTo(SEAT);
            assertThat(waiting).anyMatch(answer -> !answer.isDone());
        } finally {
            redis.resume();
        }
    }

    private void assertSame(Seats.Filter filter, Optional<Instant> start) {
        String from = start.map(Times::format).orElse("");
        String to = start.map(moment -> Times.format(moment.plus(Duration.ofHours(1))))
                .orElse("");
        // The two queries run at slightly different times and may differ for that reason, so try three times.
        assertThat(Stream.generate(() -> Blocking.await(one.useCases.seats().find(call(), filter, from, to))
                                .equals(Blocking.await(plain.find(call(), filter, from, to))))
                        .limit(3))
                .contains(true);
        assertThat(branches()).isEqualTo(plain.branches(call()));
    }

    private static Seats.Filter filter(Random random) {
        String branch =
                List.of("", "Main Library", "Science Library", "Nowhere").get(random.nextInt(4));
        String area = random.nextInt(4) == 0 ? "Silent Study Zone" : "";
        return new Seats.Filter(branch, area, maybe(random), maybe(random), random.nextBoolean(), List.of(), false);
    }

    private static Optional<Boolean> maybe(Random random) {
        return random.nextInt(3) > 0 ? Optional.empty() : Optional.of(random.nextBoolean());
    }

    private static Optional<Instant> window(Random random, Instant base) {
        return random.nextBoolean() ? Optional.empty() : Optional.of(base.plus(Duration.ofHours(random.nextInt(24))));
    }

    private Optional<Reservation> reserve(SeatId seat, Instant start) {
        String end = Times.format(start.plus(Duration.ofHours(1)));
        try {
            return Optional.of(Blocking.await(one.useCases
                    .reservations()
                    .reserve(call(), new UserId(1 + seat.value() % 10), seat, Times.format(start), end)));
        } catch (FailureException _) {
            return Optional.empty();
        }
    }

    private List<Seats.SeatView> find(Seats.Filter filter) {
        return Blocking.await(one.useCases.seats().find(call(), filter, "", ""));
    }

    private List<Seats.Branch> branches() {
        return one.useCases.seats().branches(call());
    }

    private static Call call() {
        return new Call(STAFF, "", Duration.ofSeconds(10), Call.Freshness.LINEARIZABLE);
    }
}
