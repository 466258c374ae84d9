package dlsms.bench;

import dlsms.bench.StudentPage.Network;
import dlsms.bench.StudentPage.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The students' page and the files that it links to, as a browser loads them before the page's first call. */
record PageFiles(List<File> all) {
    static final PageFiles NONE = new PageFiles(List.of());

    /**
     * @param tag the entity tag with which a browser revalidates its copy; empty if it uses the copy without asking
     * @param body the bytes as they are sent
     */
    record File(String path, Optional<String> tag, byte[] body) {
        private Stream<Request> request(boolean isCached) {
            return isCached
                    ? tag.map(known -> new Request("GET", path, Map.of("if-none-match", known), "", false)).stream()
                    : Stream.of(Request.get(path));
        }
    }

    /** Loads the page, and then all other files at once. */
    CompletableFuture<Void> load(Network network, boolean isCached) {
        return network.sendAll(all.stream().limit(1).flatMap(file -> file.request(isCached)))
                .thenCompose(page -> network.sendAll(all.stream().skip(1).flatMap(file -> file.request(isCached))));
    }

    /** Returns the same files as nginx serves them from {@code folder}. */
    PageFiles writtenTo(Path folder) throws IOException {
        var copies = new ArrayList<File>();
        for (File file : all) {
            String path = FilesPage.write(file.body(), folder, "page" + copies.size());
            copies.add(new File(path, file.tag().isPresent() ? Optional.of("*") : Optional.empty(), file.body()));
        }
        return new PageFiles(copies);
    }
}
