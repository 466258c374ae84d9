package dlsms.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Checks that the search accepts valid histories and agrees with the brute-force checker on altered ones. */
class LinearizabilitySearchProperties {
    @Property(tries = 300)
    void validHistoryIsAccepted(@ForAll long seed, @ForAll @IntRange(min = 1, max = 400) int size) {
        var history = new HistoryGenerator(new Random(seed)).calls(size);
        assertThat(LinearizabilitySearch.of(history, 0)).isEqualTo(new LinearizabilitySearch.Result.Linearizable());
    }

    @Property(tries = 2000)
    void searchAgreesWithTheBruteForceChecker(@ForAll long seed, @ForAll @IntRange(min = 2, max = 7) int size) {
        var random = new Random(seed);
        var history = new ArrayList<>(new HistoryGenerator(random).calls(size));
        int wrong = random.nextInt(history.size());
        history.set(wrong, HistoryGenerator.mutate(history.get(wrong), random));
        Assume.that(history.stream().allMatch(call -> asksForWhatWasTold(call, history)));
        assertThat(LinearizabilitySearch.of(history, 0) instanceof LinearizabilitySearch.Result.Linearizable)
                .as(() -> lines(history))
                .isEqualTo(BruteForceChecker.isLinearizable(history));
    }

    // Returns whether the call uses only reservation ids that an answer has already revealed. The model relies on that:
    // it assigns an id to an unanswered reservation when a listing first shows it, whereas the brute-force checker
    // guesses the id from the start.
    private static boolean asksForWhatWasTold(Call call, List<Call> history) {
        return switch (call.operation()) {
            case SeatOperation.Cancel(int id) -> wasToldOrIsNobodys(id, history);
            case SeatOperation.CheckIn(int id) -> wasToldOrIsNobodys(id, history);
            case SeatOperation.ChangeEnd(int id, long end) -> wasToldOrIsNobodys(id, history);
            case SeatOperation.Get(int id) -> wasToldOrIsNobodys(id, history);
            case SeatOperation.Reserve reserve -> true;
            case SeatOperation.CheckAvailability free -> true;
            case SeatOperation.ListActive listing -> true;
        };
    }

    private static boolean wasToldOrIsNobodys(int id, List<Call> history) {
        return history.stream().anyMatch(call -> call.result().equals(new OperationResult.Reserved(id)))
                || history.stream().noneMatch(call -> names(call.result(), id));
    }

    private static boolean names(OperationResult told, int id) {
        return switch (told) {
            case OperationResult.Found(Booking booking) -> booking.id() == id;
            case OperationResult.ActiveBookings(List<Booking> bookings) ->
                bookings.stream().anyMatch(each -> each.id() == id);
            case OperationResult.Reserved reserved -> false;
            case OperationResult.Taken taken -> false;
            case OperationResult.WrongStatus wrong -> false;
            case OperationResult.Available available -> false;
            case OperationResult.Done(),
                    OperationResult.TooEarly(),
                    OperationResult.NotFound(),
                    OperationResult.Unknown() -> false;
        };
    }

    private static String lines(List<Call> history) {
        return String.join("\n", history.stream().map(call -> call.format(0)).toList());
    }
}
