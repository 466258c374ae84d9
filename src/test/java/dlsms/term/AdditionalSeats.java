package dlsms.term;

import dlsms.core.model.Seat;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.SeatChanges;
import dlsms.term.judge.UnservedRequests.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Runs terms again with the seats that "Who got no seat?" suggests, for {@code bin/simulate --more-seats}. */
final class AdditionalSeats {

    private static final String USAGE = "usage: simulate --more-seats FROM..TO [DAYS]";

    private AdditionalSeats() {}

    /** The unmet requests of a term, before and after adding seats. */
    private record Result(int addedSeats, List<Request> before, List<Request> after) {}

    public static void main(String[] arguments) {
        if (!String.join(" ", arguments).matches("[0-9]{1,18}\\.\\.[0-9]{1,18}( [1-9][0-9]{0,2})?")) {
            System.err.println(USAGE);
            System.exit(2);
        }
        String[] seeds = arguments[0].split("\\.\\.");
        int days = arguments.length > 1 ? Integer.parseInt(arguments[1]) : TermSpec.WHOLE_TERM_DAYS;
        var total = new Result(0, new ArrayList<>(), new ArrayList<>());
        for (long seed = Long.parseLong(seeds[0]); seed <= Long.parseLong(seeds[1]); seed++) {
            Result result = measure(TermSpec.of(seed, Level.NEWEST, days));
            System.out.println("seed " + seed + ", " + result.addedSeats() + " more seats: " + describe(result));
            total.before().addAll(result.before());
            total.after().addAll(result.after());
        }
        System.out.println("all: " + describe(total));
    }

    private static Result measure(TermSpec spec) {
        SimulatedTerm first = SimulatedTerm.run(spec);
        var second = new SimulatedTerm(spec, _ -> {});
        List<Seat> additions = new ArrayList<>();
        List<Request> unserved = first.reports.unserved.requests();
        first.reports.unmetDemand().forEach((area, demand) -> {
            List<Request> requests =
                    unserved.stream().filter(each -> each.area().equals(area)).toList();
            // The new seats are like those that the requests asked for, in the same proportions.
            for (int index = 0; index < demand.additionalSeats(); index++) {
                additions.add(requests.get(index * requests.size() / demand.additionalSeats())
                        .wantedSeats()
                        .getFirst());
            }
        });
        int seatCount = first.service.state().seats().size();
        for (Seat model : additions) {
            second.layout.setup.addAll(copyOf(model, new SeatId(++seatCount)));
        }
        return new Result(
                additions.size(), unserved, second.run().reports.unserved.requests());
    }

    private static List<LibraryCommand> copyOf(Seat model, SeatId id) {
        List<LibraryCommand> commands = new ArrayList<>();
        commands.add(new LibraryCommand.AddSeat(model.branch(), model.area(), model.power(), false, false));
        for (SeatFeature feature : List.of(SeatFeature.ACCESSIBLE, SeatFeature.GROUP_ROOM)) {
            if (model.details().features().contains(feature)) {
                commands.add(new LibraryCommand.ChangeSeat(
                        id,
                        SeatChanges.equipped(feature, model.details().people()),
                        LibraryCommand.WhenReserved.REFUSE));
            }
        }
        return commands;
    }

    private static String describe(Result result) {
        return describe("unmet requests", result, _ -> true)
                + describe(
                        "; for any seat",
                        result,
                        request -> request.entry().seat().isEmpty());
    }

    private static String describe(String title, Result result, Predicate<Request> filter) {
        long before = result.before().stream().filter(filter).count();
        long after = result.after().stream().filter(filter).count();
        String change = before == 0 ? "" : " (" + Math.round(100 - 100.0 * after / before) + " % fewer)";
        return title + " " + before + " -> " + after + change;
    }
}
