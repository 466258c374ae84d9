package dlsms.bench;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** The requests that one version of the student's page sends during the morning. */
interface StudentPage {
    String BRANCH = "Main";
    String BRANCH_PATH = "/v1/branches/" + BRANCH;
    String LIVE_PATH = BRANCH_PATH + "/live?after_index=0";

    /** Completes when the first view has its data. */
    CompletableFuture<?> open(SeatChoice wish, Network network);

    /** Taps the main button once. Completes when the page shows the outcome. */
    CompletableFuture<Outcome> tap(SeatChoice wish, Network network);

    /** Receives the data of each event of one student's live stream, which represents all of them. */
    default void onEvent(String data) {}

    /** @param lastSeat the seat that the student had last, or 0 for a new student */
    record SeatChoice(String area, int lastSeat, Instant start, Instant end) {
        String encodedArea() {
            return area.replace(" ", "%20");
        }

        /** Returns the period as members of a JSON object. */
        String period() {
            return "\"start_time\":\"" + start + "\",\"end_time\":\"" + end + "\"";
        }
    }

    enum Outcome {
        SEATED,
        WAITLISTED,
        /** The page shows no free seat, so nothing was sent. */
        NOTHING_FREE,
        REFUSED,
        FAILED
    }

    /**
     * @param headers the headers that the page sets, except for a write's content type and idempotency key
     * @param isPersistent whether the page retries throughout a leader change or an overload
     */
    record Request(String method, String path, Map<String, String> headers, String body, boolean isPersistent) {
        static Request get(String path) {
            return new Request("GET", path, Map.of(), "", false);
        }

        static Request post(String path, String body) {
            return new Request("POST", path, Map.of(), body, false);
        }
    }

    /**
     * @param status 0 if there was no complete response
     * @param index the log index that the response reflects
     * @param body the bytes as they were sent, which may be compressed
     */
    record Response(int status, String index, boolean isCompressed, byte[] body) {
        static final Response NONE = new Response(0, "0", false, new byte[0]);

        boolean isRefusal() {
            return status == 409;
        }

        boolean isFailure() {
            return status != 200 && status != 304 && !isRefusal();
        }

        String text() {
            var bytes = new ByteArrayInputStream(body);
            try (InputStream plain = isCompressed ? new GZIPInputStream(bytes) : bytes) {
                return new String(plain.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** A student's browser. Errors are responses, so the futures always complete normally. */
    interface Network {
        CompletableFuture<Response> send(Request request);

        /**
         * Opens a live stream. Completes when its first event begins to arrive, or when it fails.
         *
         * @param resumed runs after each reconnection
         */
        CompletableFuture<?> watch(String path, Runnable resumed);

        default CompletableFuture<Void> sendAll(Stream<Request> requests) {
            return CompletableFuture.allOf(requests.map(this::send).toArray(CompletableFuture<?>[]::new));
        }

        default CompletableFuture<Void> get(String... paths) {
            return sendAll(Stream.of(paths).map(Request::get));
        }
    }
}
