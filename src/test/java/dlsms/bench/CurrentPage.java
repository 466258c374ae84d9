package dlsms.bench;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The requests of this checkout's page. {@link CurrentPageTest} compares them with those of a real browser. Not
 * thread-safe.
 */
final class CurrentPage implements StudentPage {
    private static final String OVERVIEW = "/v1/users/me/overview?";
    private static final String OWN_DATA = OVERVIEW + "own_only=true";

    /** The students who are on the waitlist for another day. Their page reloads after a tap, which can end a wait. */
    private final Set<Network> waiting = new HashSet<>();

    @Override
    public CompletableFuture<?> open(SeatChoice wish, Network network) {
        return CompletableFuture.allOf(
                network.watch(LIVE_PATH, () -> network.get(OWN_DATA)),
                loadLocally(place(wish) + "&prefer_reserved=true", "0", network));
    }

    private static String place(SeatChoice wish) {
        return OVERVIEW + "branch=" + BRANCH + "&area=" + wish.encodedArea();
    }

    private CompletableFuture<Void> loadLocally(String path, String index, Network network) {
        var headers = Map.of("x-dlsms-consistency", "stale", "x-dlsms-min-index", index);
        return network.send(new Request("GET", path, headers, "", false)).thenCompose(response -> {
            String overview = response.text();
            if (overview.contains("\"waitlist_entries\":[{")) {
                waiting.add(network);
            }
            if (overview.contains("\"notices_pending\":true")) {
                network.get("/v1/users/me/notices");
            }
            return overview.contains("\"outdated\":true") ? network.get(path) : CompletableFuture.completedFuture(null);
        });
    }

    @Override
    public CompletableFuture<Outcome> tap(SeatChoice wish, Network network) {
        String near = wish.lastSeat() == 0 ? "" : ",\"near_seat_id\":" + wish.lastSeat();
        String body = """
                {%s,"preferences":[{"branch":"%s","area":"%s","features":[]%s},{"branch":"%2$s","features":[]}],\
                "together":1,"join_waitlist":true}""".formatted(wish.period(), BRANCH, wish.area(), near);
        return network.send(new Request("POST", "/v1/reservations:any", Map.of(), body, true))
                .thenCompose(response -> reload(wish, response, network).thenApply(loaded -> outcome(response)));
    }

    private CompletableFuture<Void> reload(SeatChoice wish, Response response, Network network) {
        if (response.status() != 200) {
            return network.get(place(wish));
        }
        return waiting.contains(network)
                ? loadLocally(OWN_DATA, response.index(), network)
                : CompletableFuture.completedFuture(null);
    }

    private static Outcome outcome(Response response) {
        if (response.status() != 200) {
            return response.isRefusal() ? Outcome.REFUSED : Outcome.FAILED;
        }
        return response.text().contains("\"waitlist_entry\"") ? Outcome.WAITLISTED : Outcome.SEATED;
    }
}
