package dlsms.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * A brute-force reference checker for short histories. It tries every order, every subset of the unanswered calls and,
 * for their reservations, every id that occurs in an answer.
 */
final class BruteForceChecker {
    private static final int UNUSED_ID = 1_000_000;

    private final List<Call> history;
    private final List<Integer> candidateIds;

    private BruteForceChecker(List<Call> history) {
        this.history = history;
        var named = new TreeSet<Integer>();
        history.forEach(call -> {
            switch (call.result()) {
                case OperationResult.ActiveBookings(List<Booking> bookings) ->
                    bookings.forEach(each -> named.add(each.id()));
                case OperationResult.Found(Booking booking) -> named.add(booking.id());
                case OperationResult.Reserved reserved -> named.add(reserved.id());
                case OperationResult.Taken taken -> {}
                case OperationResult.WrongStatus wrong -> {}
                case OperationResult.Available available -> {}
                case OperationResult.Done(),
                        OperationResult.TooEarly(),
                        OperationResult.NotFound(),
                        OperationResult.Unknown() -> {}
            }
        });
        candidateIds = new ArrayList<>(named);
        candidateIds.add(UNUSED_ID);
    }

    static boolean isLinearizable(List<Call> history) {
        var search = new BruteForceChecker(history);
        return search.isLinearizable(new ArrayList<>(history), new NaiveSeat(), new TreeSet<>());
    }

    private boolean isLinearizable(List<Call> left, NaiveSeat seat, TreeSet<Integer> given) {
        if (left.stream().noneMatch(call -> call.result().isKnown())) {
            return true;
        }
        for (var call : List.copyOf(left)) {
            if (left.stream().noneMatch(other -> other.precedes(call))) {
                left.remove(call);
                boolean fits = call.result().isKnown()
                        ? fitsKnown(call, left, seat, given)
                        : fitsUnknown(call, left, seat, given);
                left.add(call);
                if (fits) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean fitsKnown(Call call, List<Call> left, NaiveSeat seat, TreeSet<Integer> given) {
        int number = call.result() instanceof OperationResult.Reserved(int id) ? id : UNUSED_ID;
        return fitsAs(call, number, left, new State(seat, given));
    }

    private boolean fitsUnknown(Call call, List<Call> left, NaiveSeat seat, TreeSet<Integer> given) {
        return call.operation() instanceof SeatOperation.Reserve
                ? candidateIds.stream().anyMatch(number -> fitsAs(call, number, left, new State(seat, given)))
                : fitsAs(call, UNUSED_ID, left, new State(seat, given));
    }

    private record State(NaiveSeat seat, TreeSet<Integer> given) {}

    private boolean fitsAs(Call call, int number, List<Call> left, State state) {
        var seat = new NaiveSeat(state.seat());
        var given = new TreeSet<>(state.given());
        var answer = seat.answer(call.operation(), number);
        boolean twice = answer instanceof OperationResult.Reserved && number != UNUSED_ID && !given.add(number);
        boolean right = !call.result().isKnown() || answer.equals(call.result());
        return right && !twice && isLinearizable(left, seat, given);
    }
}
