package dlsms.core.rules.reservations;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeriesPreview;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.LibraryCommand.SeatTime;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.BookingPath;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.context.SeatRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tries a series date by date. Each date is checked as if the accepted dates before it were reserved, so a request for
 * exactly the accepted dates succeeds.
 */
public final class SeriesPreviews {

    /** A step ends with the date that reaches this number, so that it holds the main loop only briefly. */
    private static final int RESERVATIONS_PER_STEP = 8;

    private final ReservationRules reservationRules;

    public SeriesPreviews(ReservationRules reservationRules) {
        this.reservationRules = reservationRules;
    }

    public SeriesPreview.Dates withNextDates(
            RuleContext context, LibraryCommand.ReserveSeveral command, SeriesPreview.Dates earlier) {
        Function<Slot, SeatRequest> requestFor =
                slot -> new SeatRequest(BookingPath.RESERVE, command.user(), slot).with(command.party());
        List<Reservation> accepted = new ArrayList<>(earlier.accepted());
        List<SeriesPreview.Date> dates = new ArrayList<>(earlier.dates());
        List<List<SeatTime>> itemsByDate = groupByPeriod(command.items());
        int triedCount = 0;
        while (triedCount < RESERVATIONS_PER_STEP && dates.size() < itemsByDate.size()) {
            List<SeatTime> items = itemsByDate.get(dates.size());
            Slot period = items.getFirst().slot();
            triedCount += items.size();
            int countBefore = accepted.size();
            Optional<Outcome.Rejected> refusal = addAll(context, items, requestFor, accepted);
            List<Refusal> overridden = IntStream.range(countBefore, accepted.size())
                    .boxed()
                    .flatMap(index -> overridden(context, accepted.subList(0, index + 1), requestFor))
                    .distinct()
                    .toList();
            dates.add(new SeriesPreview.Date(period, refusal, overridden, hoursThatDoNotFit(context, items)));
        }
        return new SeriesPreview.Dates(List.copyOf(dates), List.copyOf(accepted), dates.size() == itemsByDate.size());
    }

    private static List<List<SeatTime>> groupByPeriod(List<SeatTime> items) {
        Map<Slot, List<SeatTime>> groups = new LinkedHashMap<>();
        for (SeatTime item : items) {
            groups.computeIfAbsent(item.slot(), _ -> new ArrayList<>()).add(item);
        }
        return List.copyOf(groups.values());
    }

    /** Adds either all the items to {@code accepted}, or none. */
    private Optional<Outcome.Rejected> addAll(
            RuleContext context,
            List<SeatTime> items,
            Function<Slot, SeatRequest> requestFor,
            List<Reservation> accepted) {
        int countBefore = accepted.size();
        for (SeatTime item : items) {
            Optional<Outcome.Rejected> refusal = reservationRules.addToBatch(context, item, requestFor, accepted);
            if (refusal.isPresent()) {
                accepted.subList(countBefore, accepted.size()).clear();
                return refusal;
            }
        }
        return Optional.empty();
    }

    /** Returns why a student could not have made the last of these reservations, which staff can. */
    private static Stream<Refusal> overridden(
            RuleContext context, List<Reservation> made, Function<Slot, SeatRequest> requestFor) {
        Reservation last = made.getLast();
        SeatRequest request = requestFor.apply(last.slot()).withUncommitted(made.subList(0, made.size() - 1));
        return Overrides.of(context, context.seatOf(last), request).stream().map(Outcome.Rejected::refusal);
    }

    private static Optional<SeriesPreview.DayHours> hoursThatDoNotFit(RuleContext context, List<SeatTime> items) {
        return items.stream()
                .filter(item -> context.state()
                        .policy()
                        .checkSlot(item.slot(), context.now())
                        .isEmpty())
                .flatMap(item -> context.state().seat(item.seat()).map(context::calendar).stream()
                        .flatMap(calendar -> Overrides.hoursThatDoNotFit(calendar, item.slot()).stream()))
                .findFirst();
    }
}
