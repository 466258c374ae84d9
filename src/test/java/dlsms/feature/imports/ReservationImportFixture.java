package dlsms.feature.imports;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dlsms.core.seat.Actor;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.command.SeatChange;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.feature.settings.TimeZones;
import dlsms.service.Call;
import dlsms.service.OneNode;
import dlsms.service.Result;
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
abstract class ReservationImportFixture {

    static final Actor STAFF = new Actor(new UserId(0), Role.STAFF, "operator");
    static final Actor ALICE = new Actor(new UserId(1), Role.STUDENT, "Alice");
    static final String MAIN = "Main Library";
    static final String TITLES = "student_id,number,start,end,status\n";

    final Instant began = Instant.now().truncatedTo(ChronoUnit.MINUTES);
    ReservationImports.Choices choices = ReservationImports.Choices.USUAL;
    OneNode one;

    @BeforeEach
    void start(@TempDir Path folder) {
        one = OneNode.withSampleData(folder);
        var berlin = new SeatCommand.UsualHours(TimeZones.table("Europe/Berlin", one.clock.now()), new TreeMap<>());
        ok(propose(
                STAFF,
                new SeatCommand.SetOpeningHours(
                        Scope.ALL, Optional.of(berlin), new TreeMap<>(), new TreeSet<>(), false)));
        for (int seat : List.of(5, 30)) {
            var label = SeatChange.builder().label("A5").build();
            ok(propose(STAFF, new SeatCommand.ChangeSeat(new SeatId(seat), label, SeatCommand.WhenReserved.REFUSE)));
        }
    }

    @AfterEach
    void stop() {
        one.close();
    }

    /** Returns the cells of a start and an end, in hours from now. */
    String hours(int start, int end) {
        return "," + ago(-60 * start) + "," + ago(-60 * end);
    }

    List<Reservation> stored() {
        List<Reservation> all = new ArrayList<>();
        ok(one.gateway.read(call(STAFF), ReservationData::of).join())
                .scan(one.gateway.machine(), Instant.EPOCH, all::add);
        all.sort(Comparator.comparing(Reservation::id));
        return all;
    }

    /** Returns a table row for a reservation of Alice, with times in minutes before now. */
    String row(int seat, int end, int start, String status) {
        Instant until = ago(end);
        return "S2021001," + seat + "," + until.minusSeconds(60L * (start - end)) + "," + until + "," + status + "\n";
    }

    Instant ago(int minutes) {
        return began.minusSeconds(60L * minutes);
    }

    ImportReport take(String table, boolean previewOnly) {
        return ok(take(STAFF, table.getBytes(StandardCharsets.UTF_8), previewOnly));
    }

    Result<ImportReport> take(Actor actor, byte[] file, boolean previewOnly) {
        return new ReservationImports(one.gateway, one.importQueue)
                .take(call(actor), new Upload(ByteString.copyFrom(file), ""), previewOnly, choices)
                .join();
    }

    Result<Outcome> propose(Actor actor, SeatCommand command) {
        return one.gateway
                .propose(call(actor), command, Outcome.class, outcome -> outcome)
                .join();
    }

    int read(Function<SeatState, Integer> query) {
        return ok(one.gateway.read(call(STAFF), query).join());
    }

    static Call call(Actor actor) {
        return new Call(actor, "", Duration.ofSeconds(30), Call.Freshness.LINEARIZABLE);
    }

    static <T> T ok(Result<T> result) {
        assertThat(result).isInstanceOf(Result.Ok.class);
        return ((Result.Ok<T>) result).value();
    }
}
