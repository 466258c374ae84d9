package dlsms.bench;

import dlsms.core.codec.Request;
import dlsms.core.model.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The limit for any server: a page that gets the bytes of one student's morning from files, served by nginx. */
record FilesPage(List<Request> opening, List<Request> rush) implements StudentPage {

    /** The response bodies that one student received. The live stream counts as one body in each phase. */
    record Recording(List<byte[]> opening, List<byte[]> rush) {}

    /** @param folder the folder that nginx serves at /files/ */
    static FilesPage write(Recording recording, Path folder) throws IOException {
        return new FilesPage(write(recording.opening(), folder, "opening"), write(recording.rush(), folder, "rush"));
    }

    private static List<Request> write(List<byte[]> bodies, Path folder, String phase) throws IOException {
        var requests = new ArrayList<Request>();
        for (byte[] body : bodies) {
            requests.add(Request.get(write(body, folder, phase + requests.size())));
        }
        return requests;
    }

    /** Returns the file's address. */
    static String write(byte[] body, Path folder, String name) throws IOException {
        Files.setPosixFilePermissions(
                Files.write(folder.resolve(name), body), PosixFilePermissions.fromString("rw-r--r--"));
        return "/files/" + name;
    }

    @Override
    public CompletableFuture<?> open(SeatChoice wish, Network network) {
        return network.sendAll(opening.stream());
    }

    @Override
    public CompletableFuture<Outcome> tap(SeatChoice wish, Network network) {
        return network.sendAll(rush.stream()).thenApply(loaded -> Outcome.SEATED);
    }
}
