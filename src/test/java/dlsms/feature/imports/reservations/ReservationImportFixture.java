package dlsms.feature.imports.reservations;

import com.google.protobuf.ByteString;
import dlsms.core.model.Actor;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.UserId;
import dlsms.feature.imports.Choices;
import dlsms.feature.imports.Imports;
import dlsms.feature.imports.table.ImportReport;
import dlsms.feature.imports.table.Upload;
import dlsms.feature.settings.TimeZones;
import dlsms.service.Call;
import dlsms.service.TestNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node with the sample data in the time zone of Berlin, and helpers that import reservations into it. */
public abstract class ReservationImportFixture {

    public static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");
    public static final Actor ALICE = new Actor(new UserId(1), Role.STUDENT, "Alice");
    static final String MAIN = "Main Library";
    public static final String TITLES = "student_id,number,start,end,status\n";

    final Instant began = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    public Choices choices = Choices.NONE;
    public TestNode one;

    @BeforeEach
    void start(@TempDir Path folder) {
        one = TestNode.withSampleData(folder);
        var berlin =
                new LibraryCommand.UsualHours(TimeZones.offsetTable("Europe/Berlin", one.clock.now()), new TreeMap<>());
        propose(
                STAFF,
                new LibraryCommand.SetOpeningHours(
                        Scope.ALL, Optional.of(berlin), new TreeMap<>(), new TreeSet<>(), false));
        for (int seat : List.of(5, 30)) {
            var label = SeatChange.builder().label("A5").build();
            propose(STAFF, new LibraryCommand.ChangeSeat(new SeatId(seat), label, LibraryCommand.WhenReserved.REFUSE));
        }
    }

    @AfterEach
    void stop() {
        one.close();
    }

    /** Returns the cells of a start and an end, in hours from now. */
    public String hours(int start, int end) {
        return "," + ago(-60 * start) + "," + ago(-60 * end);
    }

    public List<Reservation> stored() {
        List<Reservation> all = new ArrayList<>();
        one.gateway
                .read(call(STAFF), ReservationData::of)
                .search(one.gateway.machine(), Instant.EPOCH, _ -> true, all::add);
        all.sort(Comparator.comparing(Reservation::id));
        return all;
    }

    /** Returns a table row for a reservation of Alice, with times in minutes before now. */
    public String row(int seat, int end, int start, String status) {
        Instant until = ago(end);
        return "S2021001," + seat + "," + until.minusSeconds(60L * (start - end)) + "," + until + "," + status + "\n";
    }

    public Instant ago(int minutes) {
        return began.minusSeconds(60L * minutes);
    }

    public ImportReport take(String table, boolean previewOnly) {
        return take(STAFF, table.getBytes(StandardCharsets.UTF_8), previewOnly);
    }

    ImportReport take(Actor actor, byte[] file, boolean previewOnly) {
        return one.imports
                .start(
                        call(actor),
                        Imports.Kind.RESERVATIONS,
                        new Upload(ByteString.copyFrom(file), ""),
                        choices.toOptions(previewOnly))
                .get();
    }

    public Outcome propose(Actor actor, LibraryCommand command) {
        return one.gateway.propose(call(actor), command, Outcome.class);
    }

    int read(Function<LibraryState, Integer> query) {
        return one.gateway.read(call(STAFF), query);
    }

    static Call call(Actor actor) {
        return new Call(actor, "", Duration.ofSeconds(30), Call.Freshness.LINEARIZABLE);
    }
}
