package dlsms.chaos;

import dlsms.chaos.Booking.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A simple reference model of a seat, based on linear search. Used to generate histories and to cross-check them. */
final class NaiveSeat {
    private final List<Booking> bookings = new ArrayList<>();

    NaiveSeat() {}

    NaiveSeat(NaiveSeat other) {
        bookings.addAll(other.bookings);
    }

    /** @param number the id for the reservation, if the request creates one */
    OperationResult answer(SeatOperation ask, int number) {
        return switch (ask) {
            case SeatOperation.Reserve(Span span) -> {
                var taken = firstOverlapping(span);
                if (taken.isPresent()) {
                    yield new OperationResult.Taken(taken.get().span());
                }
                bookings.add(new Booking(number, span, Status.CONFIRMED));
                yield new OperationResult.Reserved(number);
            }
            case SeatOperation.Cancel(int id) -> change(id, Status.CANCELLED);
            case SeatOperation.CheckIn(int id) -> checkIn(id);
            case SeatOperation.ChangeEnd(int id, long end) -> changeEnd(id, end);
            case SeatOperation.Get(int id) ->
                find(id).<OperationResult>map(OperationResult.Found::new).orElseGet(OperationResult.NotFound::new);
            case SeatOperation.CheckAvailability(Span span) ->
                new OperationResult.Available(firstOverlapping(span).isEmpty());
            case SeatOperation.ListActive() ->
                new OperationResult.ActiveBookings(bookings.stream()
                        .filter(each -> each.status().occupiesSeat())
                        .sorted(Comparator.comparing(Booking::span))
                        .toList());
        };
    }

    private Optional<Booking> firstOverlapping(Span span) {
        return bookings.stream()
                .filter(each -> each.status().occupiesSeat() && each.span().overlaps(span))
                .min(Comparator.comparing(Booking::span));
    }

    private Optional<Booking> find(int id) {
        return bookings.stream().filter(each -> each.id() == id).findFirst();
    }

    private OperationResult change(int id, Status status) {
        var found = find(id);
        if (found.isEmpty()) {
            return new OperationResult.NotFound();
        }
        if (!found.get().status().occupiesSeat()) {
            return new OperationResult.WrongStatus(found.get().status());
        }
        bookings.set(bookings.indexOf(found.get()), found.get().withStatus(status));
        return new OperationResult.Done();
    }

    private OperationResult changeEnd(int id, long end) {
        var found = find(id);
        if (found.isEmpty()) {
            return new OperationResult.NotFound();
        }
        if (!found.get().status().occupiesSeat()) {
            return new OperationResult.WrongStatus(found.get().status());
        }
        long before = found.get().span().end();
        var taken = end > before ? firstOverlapping(new Span(before, end)) : Optional.<Booking>empty();
        if (taken.isPresent()) {
            return new OperationResult.Taken(taken.get().span());
        }
        bookings.set(bookings.indexOf(found.get()), found.get().withEnd(end));
        return new OperationResult.Done();
    }

    /** Always refuses the check-in, because no reservation in this model has started. */
    private OperationResult checkIn(int id) {
        var found = find(id);
        if (found.isEmpty()) {
            return new OperationResult.NotFound();
        }
        return found.get().status() == Status.CONFIRMED
                ? new OperationResult.TooEarly()
                : new OperationResult.WrongStatus(found.get().status());
    }
}
