package dlsms.bench;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Option;

/** Clients on one node that watch the live seat events of the branch under load. Not thread-safe. */
final class Watchers {

    private static final int CONCURRENT_OPENS_MAX = 250;
    private static final long PROBE_MILLIS = 100;
    private static final long DELIVERY_SECONDS_MAX = 30;
    private static final double MICROS_PER_MILLI = 1e3;

    @Option(names = "--beside-watchers", description = "meanwhile so many callers watch the branch live, at one node")
    private int count;

    String nameSuffix() {
        return count == 0 ? "" : " + watchers " + count;
    }

    /** Starts the watchers and waits until each has received the initial seats. */
    Optional<RunningWatchers> start(BenchLibrary library, Nodes nodes) throws InterruptedException {
        return count == 0 ? Optional.empty() : Optional.of(new RunningWatchers(library, nodes.first(), count));
    }

    /** The running watchers. */
    static final class RunningWatchers implements AutoCloseable {

        private final BenchLibrary library;
        private final Nodes.HttpTarget target;
        private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
        private final HttpClient client = HttpClient.newHttpClient();
        private final Histogram micros = new ConcurrentHistogram(3);
        private final LongAdder events = new LongAdder();
        private final LongAdder lost = new LongAdder();
        private final int count;
        private final double kibPerStream;

        // Confined to the event loop thread, like the next field.
        private final long[] lastEventIds;
        private final LiveStream.LastEvent lastEvent = new LiveStream.LastEvent();
        private final TreeMap<Long, Probe> probes = new TreeMap<>();

        private volatile boolean isMeasuring;
        private final Thread prober;

        /** A seat change that some watchers have not yet received. */
        private final class Probe {
            private final long sentNanos;
            private int remaining;
            private final CountDownLatch delivered;
            private final boolean isMeasured = isMeasuring;

            Probe(long sentNanos, int left, CountDownLatch known) {
                this.sentNanos = sentNanos;
                this.remaining = left;
                this.delivered = known;
            }
        }

        private RunningWatchers(BenchLibrary library, Nodes.HttpTarget door, int count) throws InterruptedException {
            this.library = library;
            this.target = door;
            this.count = count;
            lastEventIds = new long[count];
            double before = ProcFs.rssBytes(door.pid());
            var told = new AtomicInteger();
            for (int opened = 0; opened < count; opened++) {
                open(opened, told);
                await(told, opened - CONCURRENT_OPENS_MAX);
            }
            await(told, count);
            kibPerStream = (ProcFs.rssBytes(door.pid()) - before) / 1024 / count;
            prober = Thread.ofPlatform().daemon().name("probes").start(this::probe);
        }

        private static void await(AtomicInteger told, int wanted) throws InterruptedException {
            long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(DELIVERY_SECONDS_MAX);
            while (told.get() < wanted) {
                if (System.nanoTime() > until) {
                    throw new IllegalStateException("only " + told + " callers can watch: has the node others yet?");
                }
                Thread.sleep(1); // polling interval
            }
        }

        private void open(int number, AtomicInteger told) {
            String branch =
                    URLEncoder.encode(library.branch(), StandardCharsets.UTF_8).replace("+", "%20");
            String request = String.join(
                    "\r\n",
                    "GET /v1/branches/" + branch + "/live HTTP/1.1",
                    "Host: bench",
                    "Accept-Encoding: gzip",
                    "Authorization: Bearer " + target.token(),
                    "",
                    "");
            var stream = new LiveStream(lastEvent, id -> {
                if (id > 0 && lastEventIds[number] == 0) {
                    told.incrementAndGet();
                }
                onEvent(number, id);
            });
            new Bootstrap()
                    .group(group)
                    .channel(EpollSocketChannel.class)
                    .handler(new ChannelInitializer<Channel>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            channel.pipeline().addLast(stream);
                        }
                    })
                    .connect(target.http())
                    .addListener(connected -> ((io.netty.channel.ChannelFuture) connected)
                            .channel()
                            .writeAndFlush(io.netty.buffer.Unpooled.copiedBuffer(request, StandardCharsets.US_ASCII)));
        }

        private void onEvent(int number, long id) {
            if (id < 0) {
                lost.increment();
                return;
            }
            events.increment();
            if (id > lastEventIds[number]) {
                probes.subMap(lastEventIds[number], false, id, true).values().removeIf(probe -> {
                    probe.remaining -= 1;
                    return isSeenByAll(probe);
                });
                lastEventIds[number] = id;
            }
        }

        private boolean isSeenByAll(Probe probe) {
            if (probe.remaining == 0) {
                if (probe.isMeasured && isMeasuring) {
                    micros.recordValue((System.nanoTime() - probe.sentNanos) / 1_000);
                }
                probe.delivered.countDown();
            }
            return probe.remaining == 0;
        }

        /**
         * Measures event latency by alternately reserving and cancelling a seat. Each step waits until all watchers
         * have seen the previous one, because two changes that cancel out produce no event.
         */
        private void probe() {
            Optional<String> reserved = Optional.empty();
            while (!Thread.currentThread().isInterrupted()) {
                try {
                    reserved = reserved.isPresent() ? cancel(reserved.get()) : reserve();
                    Thread.sleep(PROBE_MILLIS); // paces the load
                } catch (InterruptedException e) {
                    return;
                } catch (java.io.IOException e) {
                    lost.increment();
                }
            }
        }

        private Optional<String> reserve() throws java.io.IOException, InterruptedException {
            var start = java.time.Instant.now().plusSeconds(3_600);
            var body = new JsonObject();
            body.addProperty("user", Integer.toString(library.user()));
            body.addProperty("seat_id", library.readSeats().getFirst());
            body.addProperty("start_time", start.toString());
            body.addProperty("end_time", start.plusSeconds(3_600).toString());
            return change("", body).map(made -> made.get("id").getAsString());
        }

        private Optional<String> cancel(String reservation) throws java.io.IOException, InterruptedException {
            change("/" + reservation + ":cancel", new JsonObject());
            return Optional.empty();
        }

        private Optional<JsonObject> change(String path, JsonObject body)
                throws java.io.IOException, InterruptedException {
            var request = HttpRequest.newBuilder(
                            URI.create("http://" + address(target.http()) + "/v1/reservations" + path))
                    .header("Authorization", "Bearer " + target.token())
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(body.toString()))
                    .build();
            long sent = System.nanoTime();
            var answer = client.send(request, HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() != 200) {
                lost.increment();
                return Optional.empty();
            }
            long index = answer.headers().firstValueAsLong("X-Dlsms-Index").orElseThrow();
            var known = new CountDownLatch(1);
            group.next().execute(() -> {
                int left = (int)
                        Arrays.stream(lastEventIds).filter(seen -> seen < index).count();
                var probe = new Probe(sent, left, known);
                if (!isSeenByAll(probe)) {
                    probes.put(index, probe);
                }
            });
            if (!known.await(DELIVERY_SECONDS_MAX, TimeUnit.SECONDS)) {
                lost.increment();
            }
            return Optional.of(JsonParser.parseString(answer.body()).getAsJsonObject());
        }

        private static String address(InetSocketAddress http) {
            return http.getHostString() + ":" + http.getPort();
        }

        void resetStatistics() {
            micros.reset();
            events.reset();
        }

        /** Turns the recording of event latencies on or off. */
        void setMeasuring(boolean wanted) {
            isMeasuring = wanted;
        }

        void report(Report report) {
            var figures = new LinkedHashMap<String, Object>();
            figures.put("p50_ms", micros.getValueAtPercentile(50) / MICROS_PER_MILLI);
            figures.put("p95_ms", micros.getValueAtPercentile(95) / MICROS_PER_MILLI);
            figures.put("p99_ms", micros.getValueAtPercentile(99) / MICROS_PER_MILLI);
            figures.put("changes", micros.getTotalCount());
            figures.put("kib_per_stream", kibPerStream);
            figures.put("lost", lost.sum());
            System.out.printf(
                    Locale.ROOT,
                    "  watchers meanwhile: from the request to the last of %,d p50 %.0f ms, p95 %.0f ms, p99 %.0f ms"
                            + " (%d changes); %,d events, %.1f KiB per stream, %d lost%n",
                    count,
                    figures.get("p50_ms"),
                    figures.get("p95_ms"),
                    figures.get("p99_ms"),
                    micros.getTotalCount(),
                    events.sum(),
                    kibPerStream,
                    lost.sum());
            report.put("watchers", figures);
        }

        @Override
        public void close() {
            prober.interrupt();
            client.shutdownNow();
            group.shutdownGracefully(0, 1, java.util.concurrent.TimeUnit.SECONDS);
        }
    }
}
