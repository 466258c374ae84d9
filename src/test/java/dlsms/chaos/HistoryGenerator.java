package dlsms.chaos;

import dlsms.chaos.Booking.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Generates a valid history of one seat, in which each call takes effect at some point between its start and end. */
final class HistoryGenerator {
    private static final int CALL_INTERVAL = 100;
    private static final int UNUSED_ID = 9999;
    private static final int LATEST_START = 103;

    private final RandomGenerator random;
    private final NaiveSeat seat = new NaiveSeat();
    private final List<Integer> known = new ArrayList<>(List.of(UNUSED_ID));
    private int lastId;

    HistoryGenerator(RandomGenerator random) {
        this.random = random;
    }

    List<Call> calls(int size) {
        return IntStream.range(0, size).mapToObj(this::call).toList();
    }

    private Call call(int number) {
        long moment = 1_000_000L + (long) number * CALL_INTERVAL;
        var ask = randomOperation();
        boolean lost = ask.isWrite() && random.nextInt(8) == 0;
        boolean happens = !lost || random.nextBoolean();
        lastId += 1;
        var told = happens ? seat.answer(ask, lastId) : new OperationResult.Unknown();
        if (told instanceof OperationResult.Reserved(int id) && !lost) {
            known.add(id);
        }
        var call = new Call(
                "c" + number,
                1,
                moment - randomMargin(),
                moment + randomMargin(),
                ask,
                happens ? told : new OperationResult.Done(),
                index(number));
        return lost ? call.unanswered() : call;
    }

    private int randomMargin() {
        return random.nextInt(random.nextInt(4) == 0 ? 5 * CALL_INTERVAL : CALL_INTERVAL);
    }

    private long index(int number) {
        return random.nextBoolean() ? number + 1 : 0;
    }

    private SeatOperation randomOperation() {
        return switch (random.nextInt(9)) {
            case 0, 1, 2 -> new SeatOperation.Reserve(span(random));
            case 3 -> new SeatOperation.Cancel(id());
            case 4 -> new SeatOperation.CheckIn(id());
            case 5 -> new SeatOperation.Get(id());
            case 6 -> new SeatOperation.CheckAvailability(span(random));
            case 7 -> new SeatOperation.ListActive();
            case 8 -> new SeatOperation.ChangeEnd(id(), LATEST_START + 1 + random.nextInt(3));
            default -> throw new IllegalStateException();
        };
    }

    private int id() {
        return known.get(random.nextInt(known.size()));
    }

    private static Span span(RandomGenerator random) {
        int start = LATEST_START - random.nextInt(4);
        return new Span(start, start + 1 + random.nextInt(2));
    }

    /** Returns a copy of the call with a different answer or time. */
    static Call mutate(Call call, RandomGenerator random) {
        if (!call.result().isKnown() || random.nextInt(3) == 0) {
            long shift = (random.nextInt(9) - 4L) * CALL_INTERVAL;
            long end = call.end() == Call.NEVER ? Call.NEVER : call.end() + shift;
            return new Call(call.client(), 1, call.start() + shift, end, call.operation(), call.result(), 0);
        }
        var told = call.result();
        while (told.equals(call.result())) {
            told = randomResult(call.operation(), random);
        }
        return new Call(call.client(), 1, call.start(), call.end(), call.operation(), told, call.index());
    }

    private static OperationResult randomResult(SeatOperation ask, RandomGenerator random) {
        int id = 1 + random.nextInt(6);
        var status = random.nextBoolean() ? Status.CONFIRMED : Status.CANCELLED;
        return switch (ask) {
            case SeatOperation.Reserve reserve ->
                random.nextBoolean() ? new OperationResult.Reserved(id) : new OperationResult.Taken(span(random));
            case SeatOperation.Cancel cancel ->
                random.nextBoolean() ? new OperationResult.Done() : new OperationResult.WrongStatus(status);
            case SeatOperation.CheckIn checkIn ->
                random.nextBoolean() ? new OperationResult.TooEarly() : new OperationResult.WrongStatus(status);
            case SeatOperation.ChangeEnd change ->
                random.nextBoolean() ? new OperationResult.Done() : new OperationResult.Taken(span(random));
            case SeatOperation.Get(int asked) ->
                random.nextBoolean()
                        ? new OperationResult.NotFound()
                        : new OperationResult.Found(new Booking(asked, span(random), status));
            case SeatOperation.CheckAvailability free -> new OperationResult.Available(random.nextBoolean());
            case SeatOperation.ListActive listing ->
                new OperationResult.ActiveBookings(
                        random.nextBoolean() ? List.of() : List.of(new Booking(id, span(random), Status.CONFIRMED)));
        };
    }
}
