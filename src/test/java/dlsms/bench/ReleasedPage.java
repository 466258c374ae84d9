package dlsms.bench;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The requests of the page of release 0.3 (b6fc068). It proposes the free seat nearest to the student's last one, or
 * the area's first free seat. If the area is full, the student goes to the next one. Not thread-safe.
 */
final class ReleasedPage implements StudentPage {
    private final List<String> areas;
    private final Map<String, TreeSet<Integer>> free = new TreeMap<>();
    private final String start;

    /** @param start the start of the period that all students want */
    ReleasedPage(SortedMap<String, List<Integer>> seatsByArea, Instant start) {
        this.areas = List.copyOf(seatsByArea.keySet());
        this.start = start.toString();
        seatsByArea.forEach((area, seats) -> free.put(area, new TreeSet<>(seats)));
    }

    @Override
    public CompletableFuture<?> open(SeatChoice wish, Network network) {
        return CompletableFuture.allOf(
                network.watch(LIVE_PATH, () -> loadOwn(network)).thenCompose(seats -> loadPlace(wish, network)),
                network.get("/v1/library", "/v1/sessions/current", "/v1/branches", BRANCH_PATH + "/areas"),
                loadOwn(network));
    }

    @Override
    public CompletableFuture<Outcome> tap(SeatChoice wish, Network network) {
        return propose(wish)
                .map(seat -> reserve(seat, wish, network))
                .orElse(CompletableFuture.completedFuture(Outcome.NOTHING_FREE));
    }

    private Optional<Integer> propose(SeatChoice wish) {
        int own = areas.indexOf(wish.area());
        int last = wish.lastSeat();
        return IntStream.range(0, areas.size())
                .mapToObj(step -> free.get(areas.get((own + step) % areas.size())))
                .filter(seats -> !seats.isEmpty())
                .findFirst()
                .flatMap(seats -> Stream.of(seats.floor(last), seats.ceiling(last))
                        .filter(Objects::nonNull)
                        .min(Comparator.comparingInt(seat -> Math.abs(seat - last))));
    }

    private static CompletableFuture<Outcome> reserve(int seat, SeatChoice wish, Network network) {
        String body = "{\"seat_id\":" + seat + "," + wish.period() + "}";
        return network.send(Request.post("/v1/reservations", body)).thenCompose(response -> {
            if (response.status() == 200) {
                return loadOwn(network).thenApply(loaded -> Outcome.SEATED);
            }
            loadPlace(wish, network);
            return loadOwn(network).thenApply(loaded -> response.isRefusal() ? Outcome.REFUSED : Outcome.FAILED);
        });
    }

    private static CompletableFuture<Void> loadPlace(SeatChoice wish, Network network) {
        return network.get(
                BRANCH_PATH + "/openDays?day_count=14&area=" + wish.encodedArea(),
                BRANCH_PATH + "/bookingRules?area=" + wish.encodedArea());
    }

    // The page requests the notices last, and doesn't wait for them.
    private static CompletableFuture<Void> loadOwn(Network network) {
        return network.get(
                        "/v1/users/me/reservations?upcoming_only=true&statuses=CONFIRMED&statuses=CHECKED_IN",
                        "/v1/users/me/waitlist")
                .thenRun(() -> network.get("/v1/users/me/notices"));
    }

    @Override
    public void onEvent(String data) {
        if (!data.contains(start)) {
            return;
        }
        for (JsonElement each : JsonParser.parseString(data).getAsJsonObject().getAsJsonArray("seats")) {
            JsonObject seat = each.getAsJsonObject();
            if (seat.get("taken").toString().contains(start)) {
                free.get(seat.get("area").getAsString()).remove(seat.get("id").getAsInt());
            }
        }
    }
}
