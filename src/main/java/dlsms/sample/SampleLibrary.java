package dlsms.sample;

import dlsms.client.ClientSettings;
import dlsms.client.ClusterError;
import dlsms.sample.Visit.Place;
import dlsms.wire.v1.ListOpeningHoursRequest;
import dlsms.wire.v1.ListSeatsRequest;
import dlsms.wire.v1.OpeningHoursServiceGrpc;
import dlsms.wire.v1.Seat;
import dlsms.wire.v1.SeatServiceGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * A library that lives, beside the nodes' own sample data. It is a client like any other. Methods throw {@link
 * ClusterError} if the cluster doesn't answer, and can be called again then. One thread.
 */
public final class SampleLibrary implements AutoCloseable {

    /** The reports show four weeks unless somebody asks for more. */
    public static final int HISTORY_DAYS = 28;

    /** After a longer pause, such as the sleep of a laptop, the visitors start anew instead of catching up. */
    private static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    private final Calls calls;
    private final Furnishing furnishing;
    private final int historyDays;
    private Optional<Visitors> visitors = Optional.empty();
    private Instant acted = Instant.EPOCH;

    /** @param operator has a token with the rights of staff */
    public SampleLibrary(ClientSettings operator, Supplier<Instant> clock, int historyDays) {
        this.calls = new Calls(operator, clock);
        this.furnishing = new Furnishing(calls);
        this.historyDays = historyDays;
    }

    /**
     * Whether the nodes have finished their own sample data, which ends with the time zone and the tenth user. A real
     * library must never get the sample's seats and people.
     */
    public boolean canBegin() {
        var hours = calls.call(
                OpeningHoursServiceGrpc.getListOpeningHoursMethod(), ListOpeningHoursRequest.getDefaultInstance());
        return hours.getOpeningHoursList().stream()
                        .anyMatch(each -> !each.getTimeZone().isEmpty())
                && (furnishing.hasAccount("S2021010") || furnishing.isDone());
    }

    /** Adds the seats, plans, rules, people and loans, unless they are there. */
    public void furnish(String staffPassword) {
        if (!furnishing.isDone()) {
            furnishing.run(staffPassword);
        }
        var lending = new Lending(calls);
        if (!lending.isDone()) {
            lending.run();
        }
    }

    /**
     * Does what the visitors have to do by now. Call it about once a second. The first call seats the people who are
     * there, imports the history and makes the reservations for later.
     *
     * @param areSeated is run as soon as the people who are there have their seats
     * @return a line for the log, if there is anything to say
     */
    public Optional<String> live(Runnable areSeated) {
        Optional<String> said = Optional.empty();
        if (visitors.isEmpty() || calls.now().isAfter(acted.plus(PAUSE_MAX))) {
            said = Optional.of("imported " + begin(areSeated) + " past reservations");
        }
        Visitors present = visitors.orElseThrow();
        visitors = Optional.empty(); // after a failure their agenda lacks a step, so they begin anew
        acted = calls.now();
        present.act(acted);
        visitors = Optional.of(present);
        return said;
    }

    /** @return the number of past reservations that were imported */
    private int begin(Runnable areSeated) {
        calls.becomeApp();
        List<Place> places = places();
        Instant began = calls.now();
        var present = new Visitors(calls, places);
        present.begin();
        areSeated.run();
        int imported = History.fill(calls, places, historyDays, began);
        visitors = Optional.of(present);
        return imported;
    }

    /** Finds the seats by their labels. Those that staff have renamed or removed get no visitors. */
    private List<Place> places() {
        var all = calls.call(
                SeatServiceGrpc.getListSeatsMethod(),
                ListSeatsRequest.newBuilder().setBranch("-").build());
        Map<List<String>, Integer> numbers = all.getSeatsList().stream()
                .collect(Collectors.toMap(
                        seat -> List.of(seat.getBranch(), seat.getArea(), seat.getLabel()), Seat::getId, Math::min));
        return Rooms.ALL.stream()
                .flatMap(room -> new FloorPlan(room)
                        .desks().stream()
                                .map(desk -> new Place(
                                        room,
                                        desk,
                                        numbers.getOrDefault(List.of(room.branch(), room.area(), desk.label()), 0))))
                .toList();
    }

    @Override
    public void close() {
        calls.close();
    }
}
