package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.RecordCodec;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.StateRecord;
import dlsms.core.model.state.PinnedState;
import dlsms.engine.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that records are encoded exactly as in the released versions, even if classes and fields are renamed. */
class PinnedRecordsTest {

    /** Nodes compare a hash of the encoded events, and a node whose hash differs stops. */
    @Test
    void recordsHaveTheReleasedEncoding() throws IOException {
        assertPinned(
                "encoded-records.txt",
                record -> HexFormat.of().formatHex(RecordCodec.encodeAny(record).toByteArray()));
    }

    /** A new column adds a key to these texts and so changes their seals. Existing keys and values must not change. */
    @Test
    void auditRowsHaveTheReleasedTextsAndSeals() throws IOException {
        var seal = new AuditSealer(new byte[] {1, 2, 3});
        assertPinned("audit-rows.txt", record -> {
            AuditEvent event = AuditEvent.of(LibraryEvent.Changed.added(Cause.NO_SHOW, record));
            List<String> texts = AuditSealer.sealedValues(
                    new AuditRow(new LogPosition(1, 2), 0, Instant.EPOCH, Actor.SYSTEM, event));
            return HexFormat.of().formatHex(seal.computeHmac(1, texts)) + " " + texts;
        });
    }

    private static void assertPinned(String file, Function<StateRecord, String> line) throws IOException {
        assertThat(Stream.concat(PinnedState.records().stream(), PinnedState.levelThreeRecords().stream())
                        .map(line))
                .containsExactlyElementsOf(Files.readAllLines(Path.of("src/test/resources/pinned", file)));
    }
}
