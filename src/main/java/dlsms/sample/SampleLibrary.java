package dlsms.sample;

import dlsms.client.ClientSettings;
import dlsms.client.ClusterError;
import dlsms.sample.Visit.SampleSeat;
import dlsms.wire.v1.ListOpeningHoursRequest;
import dlsms.wire.v1.ListSeatsRequest;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import dlsms.wire.v1.Seat;
import dlsms.wire.v1.SeatServiceGrpc;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Simulates a busy library on top of the nodes' built-in sample data, using only the public API. Methods throw {@link
 * ClusterError} if the cluster doesn't respond, and can then be retried. Not thread-safe.
 */
public final class SampleLibrary implements AutoCloseable {

    /** The days of history to import. Reports cover four weeks by default. */
    public static final int HISTORY_DAYS = 28;

    /**
     * The longest interruption after which the simulation catches up on the missed actions. After a longer one, as when
     * a laptop wakes from sleep, the simulation restarts.
     */
    private static final Duration CATCH_UP_MAX = Duration.ofMinutes(10);

    private final SampleClient client;
    private final SampleSetup setup;
    private final int historyDays;
    private Optional<VisitorSimulation> runningSimulation = Optional.empty();
    private Instant lastRunAt = Instant.EPOCH;
    private LocalDate roundsAddedOn = LocalDate.EPOCH;

    /** @param operatorSettings client settings with a token that has staff rights */
    public SampleLibrary(ClientSettings operatorSettings, Supplier<Instant> clock, int historyDays) {
        this.client = new SampleClient(operatorSettings, clock);
        this.setup = new SampleSetup(client);
        this.historyDays = historyDays;
    }

    /**
     * Returns whether the nodes have finished loading their built-in sample data. Looks for the time zone and the tenth
     * sample user, because these are loaded last. A real library lacks the sample accounts, so the simulation never
     * runs against one.
     */
    public boolean canBegin() {
        var hours = client.call(
                OpeningHoursServiceGrpc.getListOpeningHoursMethod(), ListOpeningHoursRequest.getDefaultInstance());
        return hours.getOpeningHoursList().stream()
                        .anyMatch(each -> !each.getTimeZone().isEmpty())
                && (setup.hasAccount("S2021010") || setup.isDone());
    }

    /** Adds the seats, floor plans, booking rules, users and loans, unless they already exist. */
    public void setUp(String staffPassword) {
        if (!setup.isDone()) {
            setup.run(staffPassword);
        }
        var loans = new SampleLoans(client);
        if (!loans.isDone()) {
            loans.run();
        }
    }

    /**
     * Performs the visitors' actions that are due. Call this about once a second. The first call seats the visitors who
     * should be present now, imports the history and makes the future reservations.
     *
     * @param onSeated called as soon as the current visitors have their seats
     * @return a log message, if there is anything to report
     */
    public Optional<String> tick(Runnable onSeated) {
        Optional<String> message = Optional.empty();
        if (runningSimulation.isEmpty() || client.now().isAfter(lastRunAt.plus(CATCH_UP_MAX))) {
            message = Optional.of("imported " + startSimulation(onSeated) + " past reservations");
        }
        VisitorSimulation simulation = runningSimulation.orElseThrow();
        runningSimulation = Optional.empty(); // if runUntil fails, an action is lost, so the next call restarts
        lastRunAt = client.now();
        simulation.runUntil(lastRunAt);
        runningSimulation = Optional.of(simulation);
        LocalDate today = DayPlan.toLocalDate(lastRunAt);
        if (today.isAfter(roundsAddedOn)) {
            new SampleRounds(client, loadSeats()).addMissing(today.minusDays(historyDays), today.minusDays(1));
            roundsAddedOn = today;
        }
        return message;
    }

    /** @return the number of past reservations that were imported */
    private int startSimulation(Runnable onSeated) {
        client.renewAppKey();
        List<SampleSeat> sampleSeats = loadSeats();
        Instant startTime = client.now();
        var simulation = new VisitorSimulation(client, sampleSeats);
        simulation.begin();
        onSeated.run();
        int importedCount = SampleHistory.importMissing(client, sampleSeats, historyDays, startTime);
        runningSimulation = Optional.of(simulation);
        return importedCount;
    }

    /** Finds the sample seats by their labels. Seats that staff have renamed or removed get no visitors. */
    private List<SampleSeat> loadSeats() {
        var response = client.call(
                SeatServiceGrpc.getListSeatsMethod(),
                ListSeatsRequest.newBuilder().setBranch("-").build());
        Map<List<String>, Integer> seatIds = response.getSeatsList().stream()
                .collect(Collectors.toMap(
                        seat -> List.of(seat.getBranch(), seat.getArea(), seat.getLabel()), Seat::getId, Math::min));
        return Rooms.ALL.stream()
                .flatMap(room -> new FloorPlan(room)
                        .parseDesks().stream()
                                .map(desk -> new SampleSeat(
                                        room,
                                        desk,
                                        seatIds.getOrDefault(List.of(room.branch(), room.area(), desk.label()), 0))))
                .toList();
    }

    @Override
    public void close() {
        client.close();
    }
}
