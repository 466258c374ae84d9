package dlsms.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.ImportLoans;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An import derives the request id of each batch from the batch's {@code toString()}. If that text changed, a node of
 * another release would not recognize the batch in a retry. To rename one of these records or its components, give it
 * a {@code toString()} that returns the old text, and move it from the pinned file to {@link #OWN_TEXTS}.
 */
class ImportRequestIdsTest {

    private static final Path PINNED = Path.of("src/test/resources/pinned/import-records.txt");

    /** The types whose text imports pass to {@code ImportJob.write}. */
    private static final List<Type> BATCHES = List.of(
            LibraryCommand.UserRow.class,
            LibraryCommand.SeatRow.class,
            LibraryCommand.SetOpeningHours.class,
            LibraryCommand.SetBookingRules.class,
            ImportLoans.class);

    /** An example of each type that has its own {@code toString()}, and its released text. */
    private static final Map<Object, String> OWN_TEXTS = Map.of(
            new UserId(7),
            "7",
            new LibraryCommand.UserRow("S1", UserChange.NONE, "hash"),
            "UserRow[studentId=S1, change=" + UserChange.NONE + ", codeHash=hash]",
            new LibraryCommand.SetOpeningHours(Scope.ALL, Optional.empty(), new TreeMap<>(), new TreeSet<>(), true),
            "SetOpeningHours[scope=" + Scope.ALL
                    + ", usual=Optional.empty, special={}, usualAgain=[], cancelReservations=true]",
            new SeatId(8),
            "8",
            new OpenSpan(480, 1200),
            "08:00-20:00",
            SeatFeature.GROUP_ROOM,
            "GROUP_ROOM",
            new SeatDetails.Closure(new Slot(Instant.EPOCH, Instant.ofEpochSecond(60)), "Painters"),
            "Closing[slot=Slot[start=1970-01-01T00:00:00Z, end=1970-01-01T00:01:00Z], reason=Painters]");

    @Test
    void recordsInBatchesKeepTheirNamesAndComponents() throws IOException {
        var reached = new HashSet<Class<?>>();
        BATCHES.forEach(type -> reach(type, reached));
        // StoredNamesTest pins the constants of enums.
        reached.removeIf(type -> type.isEnum() || !type.getPackageName().startsWith("dlsms."));
        OWN_TEXTS.keySet().forEach(example -> reached.remove(example.getClass()));

        assertThat(reached.stream().map(ImportRequestIdsTest::describe).sorted())
                .containsExactlyElementsOf(Files.readAllLines(PINNED));
    }

    @Test
    void ownTextsAreUnchanged() {
        OWN_TEXTS.forEach((example, text) -> assertThat(example).hasToString(text));
    }

    @Test
    void importsUseTheReleasedRequestIds(@TempDir Path folder) throws IOException {
        try (WebNode node = WebNode.withSampleData(folder)) {
            JsonCalls staff = JsonCalls.staff(node);

            assertUsesId(staff, "seats", "branch,area,label\nAnnex,Hall,A1", """
                    [SeatRow[seat=Optional.empty, branch=Annex, area=Hall, change=SeatChange[label=Optional[A1], \
                    power=Optional.empty, monitor=Optional.empty, maintenance=Optional.empty, features={}, \
                    quantities={}, closing=Optional.empty, position=Optional.empty, retired=Optional.empty, \
                    area=Optional.empty, texts={}]]]""");
            assertUsesId(staff, "openingHours", "branch,day,opens,closes\nAnnex,Monday,08:00,20:00", """
                    SetOpeningHours[scope=Scope[branch=Annex, area=, group=], usual=Optional[UsualHours[\
                    zone=Optional.empty, week={MONDAY=[08:00-20:00]}]], special={}, usualAgain=[], \
                    cancelReservations=false]""");
        }
    }

    /** Imports a table of one batch. The cluster then refuses the batch's request id for any other write. */
    private static void assertUsesId(JsonCalls staff, String kind, String table, String batch) {
        String file = Base64.getEncoder().encodeToString(table.getBytes(UTF_8));
        assertThat(send(staff, "POST", "/v1/" + kind + ":import", kind, "{\"file\":\"" + file + "\"}"))
                .contains("\"done\":true");

        String batchId = UUID.nameUUIDFromBytes((kind + batch).getBytes(UTF_8)).toString();
        assertThat(send(staff, "PATCH", "/v1/seats/1", batchId, "{\"label\":\"B\"}"))
                .as(kind)
                .contains("REQUEST_ID_REUSED");
    }

    private static String send(JsonCalls calls, String method, String path, String requestId, String body) {
        HttpRequest.Builder request = calls.request(path)
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", requestId)
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return calls.node().send(request).body();
    }

    private static void reach(Type type, Set<Class<?>> reached) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> reach(argument, reached));
        } else if (type instanceof Class<?> plain && reached.add(plain) && plain.isRecord()) {
            Stream.of(plain.getRecordComponents()).forEach(field -> reach(field.getGenericType(), reached));
        }
    }

    private static String describe(Class<?> type) {
        // The method that the compiler generates for a record is final.
        assertThat(type.getMethods())
                .as("%s has its own text, so it needs an example in OWN_TEXTS", type)
                .anyMatch(method -> method.getName().equals("toString") && Modifier.isFinal(method.getModifiers()));
        return type.getSimpleName()
                + Stream.of(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList();
    }
}
