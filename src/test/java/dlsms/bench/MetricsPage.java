package dlsms.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/** A metrics page in the Prometheus text format. */
record MetricsPage(String text) {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /**
     * Fetches a server's metrics. Blocks.
     *
     * @param address HOST:PORT
     * @return the page, or empty if it is unavailable
     */
    static Optional<MetricsPage> of(String address) {
        var request = HttpRequest.newBuilder(URI.create("http://" + address + "/metrics"))
                .timeout(TIMEOUT)
                .build();
        try {
            var answer = CLIENT.send(request, HttpResponse.BodyHandlers.ofString());
            return Optional.of(answer)
                    .filter(page -> page.statusCode() == 200)
                    .map(page -> new MetricsPage(page.body()));
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Returns the lines that have a label, such as {@code area="heap"}. */
    MetricsPage withLabel(String label) {
        return new MetricsPage(String.join(
                "\n", text.lines().filter(line -> line.contains(label)).toList()));
    }

    /** Returns the sum of a metric over all its labels, or 0 if it is absent. */
    double sum(String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
