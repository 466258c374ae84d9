package dlsms.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dlsms.process.RealCluster;
import dlsms.process.ReleasedVersion;
import dlsms.wire.library.BackupPiece;
import dlsms.wire.library.BackupRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Generates a {@link StoredLibrary}. The release runs on two days, because past reservations and the results of draws
 * arise only when days pass.
 */
final class StoredLibraryWriter {

    /** A Monday. */
    private static final Instant FIRST_DAY = Instant.parse("2026-03-09T10:00:00Z");

    private static final Instant LAST_DAY = FIRST_DAY.plus(Duration.ofDays(3));

    private final Path fixture;
    private final Path data;
    private final Receivers receivers;
    private final SortedMap<String, String> issued = new TreeMap<>();

    private StoredLibraryWriter(Path fixture, Receivers receivers) {
        this.fixture = fixture;
        this.data = fixture.resolve(StoredLibrary.DATA_FOLDER);
        this.receivers = receivers;
        issued.put("receiver", receivers.webUrl());
    }

    static void write(List<ReleasedVersion> versions, Path fixture) {
        try (var receivers = new Receivers()) {
            new StoredLibraryWriter(fixture, receivers).write(versions);
        }
    }

    private void write(List<ReleasedVersion> versions) {
        ReleasedVersion last = versions.getLast();
        var publishedUids = new ArrayList<String>();
        for (ReleasedVersion version : versions) {
            int laterVersions = versions.size() - 1 - versions.indexOf(version);
            run(version, FIRST_DAY.minus(Duration.ofDays(laterVersions)), node -> {
                var content = new LibraryContent(node, version.level, issued);
                if (version == versions.getFirst()) {
                    content.found();
                }
                content.reserveAhead();
                if (version == last) {
                    content.addFirstDay();
                }
                publishedUids.addAll(content.calendarUids());
            });
        }
        run(last, LAST_DAY, node -> {
            var content = new LibraryContent(node, last.level, issued);
            content.addLastDay();
            assertThat(content.calendarUids()).containsAll(publishedUids);
            record(node, last.level);
        });
        assertThat(FolderContent.of(data).level()).isEqualTo(last.level);
        assertThat(FolderContent.missingKinds(data, last.level)).isEmpty();
    }

    /** Runs a release on the fixture's data, and stops it cleanly. */
    private void run(ReleasedVersion version, Instant time, Consumer<LibraryNode> calls) {
        var options = new ArrayList<String>();
        if (version.level >= 2) {
            options.addAll(receivers.nodeOptions(receivers.webUrl()));
        }
        if (version.level >= 7) {
            options.add("--passwords=everybody"); // registration is off by default
        }
        try (var node = new LibraryNode(version.home(), time, options)) {
            if (Files.exists(data)) {
                FixtureCache.copyData(data, node.data());
                RealCluster.deleteContents(data);
            }
            node.start(version.level);
            calls.accept(node);
            node.stop();
            FixtureCache.copyData(node.data(), data);
        }
    }

    /** Records the answers once they are stable, because a node derives notices and messages in the background. */
    private void record(LibraryNode node, int level) {
        var rounds = new ArrayList<SortedMap<String, String>>();
        await("the answers are stable")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> {
                    rounds.add(Answers.of(node, level, issued));
                    return rounds.size() > 1 && rounds.getLast().equals(rounds.get(rounds.size() - 2));
                });
        saveBackup(node);
        FixtureCache.writeJson(
                fixture.resolve(StoredLibrary.RECORDING_FILE),
                new StoredLibrary.Recording(level, node.now().toString(), issued, rounds.getLast()));
    }

    private void saveBackup(LibraryNode node) {
        try (OutputStream file = Files.newOutputStream(fixture.resolve(StoredLibrary.BACKUP_FILE))) {
            Iterator<BackupPiece> pieces = node.operator().operator().backup(BackupRequest.getDefaultInstance());
            while (pieces.hasNext()) {
                pieces.next().getData().writeTo(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
