package dlsms.core.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Policy;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.NameRetentionCommand;
import dlsms.core.model.value.Figure;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import dlsms.core.storage.MemoryLibraryRecords;
import dlsms.core.storage.NewestLevel;
import dlsms.service.AdjustableClock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the search for expired personal data together with the rules, on a state machine driven by the test. */
class ExpiredDataSearchTest {

    private static final Duration DAY = Duration.ofDays(1);

    private final MemoryLibraryRecords records = NewestLevel.in(new MemoryLibraryRecords());
    private final CommittedLog log = new CommittedLog();
    private final LibraryMachine machine = new LibraryMachine(records, Policy.DEFAULT, AdjustableClock.NO_OUTAGES);
    private final ExpiredDataSearch search = new ExpiredDataSearch(machine);
    private final List<NameRetentionCommand.DropNames> commands = new ArrayList<>();

    @BeforeEach
    void open() {
        apply(new LibraryCommand.Register("S1", "Alice", "hash", Role.STUDENT));
        apply(new LibraryCommand.AddSeat("Main", "Silent", true, false, false));
    }

    private void apply(LibraryCommand command) {
        machine.apply(List.of(log.add(command)));
    }

    /** Reserves a seat for one hour and cancels the reservation. */
    private ReservationId cancelled(Duration ahead) {
        Instant start = machine.now().plus(ahead).plusSeconds(60);
        apply(new LibraryCommand.Reserve(new UserId(1), new SeatId(1), new Slot(start, start.plusSeconds(3_600))));
        var id = new ReservationId(machine.state().lastIds().reservation());
        apply(new LibraryCommand.Cancel(id));
        return id;
    }

    private void sweepAfter(int days, List<NameRetentionCommand.Wait> waits) {
        log.after(DAY.multipliedBy(days));
        apply(new LibraryCommand.Tick());
        ExpiredDataSearch.SearchInput.of(machine.state(), machine.now())
                .ifPresent(moment -> search.run(moment, waits, command -> {
                    commands.add(command);
                    apply(command);
                }));
    }

    private long total(Figure wanted) {
        var sum = new AtomicLong();
        records.totals("Main", LocalDate.MIN, LocalDate.MAX)
                .forEach(totals ->
                        totals.addTo((day, figure, key, amount) -> sum.addAndGet(figure == wanted ? amount : 0)));
        return sum.get();
    }

    @Test
    void namesAreKeptUntilStaffSetARetentionPeriod() {
        ReservationId id = cancelled(Duration.ZERO);
        sweepAfter(999, List.of());
        apply(new NameRetentionCommand.DropNames(machine.now(), List.of(id), List.of(), List.of(), List.of()));
        assertThat(machine.readPastReservation(id)).isPresent();
        assertThat(machine.retentionCutoffMicros()).isZero();
    }

    @Test
    void reservationsAreDeletedByEndTimeInBatchesOf500() {
        apply(new NameRetentionCommand.KeepNames(7));
        ReservationId early = cancelled(DAY.multipliedBy(100));
        IntStream.range(0, 1_100).forEach(any -> cancelled(Duration.ZERO));
        sweepAfter(6, List.of());
        assertThat(total(Figure.CANCELLED)).isZero();
        sweepAfter(3, List.of());
        assertThat(commands.stream().map(each -> each.reservations().size()).filter(size -> size > 0))
                .containsExactly(500, 500, 100);
        assertThat(total(Figure.CANCELLED)).isEqualTo(1_100);
        assertThat(machine.readPastReservationsOf(new UserId(1), 9))
                .extracting(Reservation::id)
                .containsExactly(early);
        sweepAfter(100, List.of());
        assertThat(total(Figure.CANCELLED)).isEqualTo(1_101);
    }

    @Test
    void reservationStillLiveDuringOneSweepIsDeletedByALaterSweep() {
        apply(new NameRetentionCommand.KeepNames(1));
        Instant start = machine.now().plus(DAY.multipliedBy(5));
        apply(new LibraryCommand.Reserve(new UserId(1), new SeatId(1), new Slot(start, start.plusSeconds(3_600))));
        sweepAfter(3, List.of());
        sweepAfter(6, List.of());
        assertThat(total(Figure.NO_SHOWS)).isOne();
    }

    @Test
    void duplicateCommandInABatchCountsOnce() {
        apply(new NameRetentionCommand.KeepNames(1));
        ReservationId id = cancelled(Duration.ZERO);
        var drop = new NameRetentionCommand.DropNames(Instant.EPOCH, List.of(id, id), List.of(), List.of(), List.of());
        machine.apply(List.of(log.after(DAY.multipliedBy(3)).add(drop), log.add(drop)));
        assertThat(total(Figure.RESERVATIONS)).isOne();
    }

    @Test
    void eachWaitlistEntryIsCountedOnceInTheTotals() {
        apply(new NameRetentionCommand.KeepNames(1));
        List<NameRetentionCommand.Wait> waits = IntStream.range(0, 1_234)
                .mapToObj(at -> new NameRetentionCommand.Wait(
                        new SeatId(1), machine.now().plusSeconds(at / 3), at))
                .toList();
        sweepAfter(3, waits);
        sweepAfter(1, waits);
        assertThat(total(Figure.WAITS)).isEqualTo(1_234);
    }

    @Test
    void deletingHistoryKeepsTheUsageTotals() {
        cancelled(Duration.ZERO);
        apply(new LibraryCommand.SetRetention(1));
        log.after(DAY.multipliedBy(2));
        apply(new LibraryCommand.DropHistory());
        assertThat(machine.readPastReservationsOf(new UserId(1), 9)).isEmpty();
        assertThat(total(Figure.CANCELLED)).isOne();
    }
}
