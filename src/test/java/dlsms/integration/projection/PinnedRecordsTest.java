package dlsms.integration.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dlsms.core.codec.RecordCodec;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.StateRecord;
import dlsms.core.model.state.PinnedState;
import dlsms.engine.raft.LogPosition;
import dlsms.wire.command.AnyRecord;
import dlsms.wire.command.EndSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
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

    @Test
    void eachRecordDecodesToItself() {
        // The first record has unattributed usage in a month and a term, but such usage is stored only for weeks.
        assertThat(PinnedState.allRecords().stream().skip(1))
                .allSatisfy(record -> assertThat(RecordCodec.decode(RecordCodec.encodeAny(record)))
                        .isEqualTo(record));
        AnyRecord first = RecordCodec.encodeAny(PinnedState.allRecords().getFirst());
        assertThat(RecordCodec.encodeAny(RecordCodec.decode(first))).isEqualTo(first);
    }

    /** If this fails for a new field, add a record that sets it and append its lines to the pinned files. */
    @Test
    void eachStoredFieldIsSetInSomeRecord() {
        var declared = new TreeSet<String>();
        var populated = new TreeSet<String>();
        PinnedState.allRecords().forEach(record -> collectFields(RecordCodec.encodeAny(record), declared, populated));
        // EndSession is also a command, and only the command names the user.
        declared.remove(EndSession.getDescriptor().findFieldByName("user_id").getFullName());
        declared.removeAll(populated);
        assertThat(declared).as("fields that no pinned record sets").isEmpty();
    }

    private static void collectFields(Object value, Set<String> declared, Set<String> populated) {
        if (value instanceof List<?> elements) {
            elements.forEach(element -> collectFields(element, declared, populated));
        } else if (value instanceof Message message) {
            message.getDescriptorForType().getFields().forEach(field -> declared.add(field.getFullName()));
            message.getAllFields().forEach((field, nested) -> {
                populated.add(field.getFullName());
                collectFields(nested, declared, populated);
            });
        }
    }

    private static void assertPinned(String file, Function<StateRecord, String> line) throws IOException {
        assertThat(PinnedState.allRecords().stream().map(line))
                .containsExactlyElementsOf(Files.readAllLines(Path.of("src/test/resources/pinned", file)));
    }
}
