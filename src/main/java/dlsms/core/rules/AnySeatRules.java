package dlsms.core.rules;

import dlsms.core.seat.Outcome;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.command.SeatCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/** Reserves the best seats that fit a wish, for {@link SeatCommand.ReserveAny} and for the daily draw. */
final class AnySeatRules {

    private final ReservationRules reservations;
    private final WaitlistRules waitlist;

    AnySeatRules(ReservationRules reservations, WaitlistRules waitlist) {
        this.reservations = reservations;
        this.waitlist = waitlist;
    }

    /**
     * The result of a search.
     *
     * @param preference the index of the preference that was met, if any
     */
    record Choice(Decision decision, OptionalInt preference) {}

    Decision reserve(RuleContext context, SeatCommand.ReserveAny command) {
        if (command.together() < 1 || command.together() > SeatCommand.ReserveAny.TOGETHER_MAX) {
            return Decision.of(Refusal.limitReached("seatsTogetherMax", SeatCommand.ReserveAny.TOGETHER_MAX));
        }
        return Preferences.resolve(
                context,
                command.wish(),
                wish -> choose(
                                context,
                                new SeatRequest(BookingPath.RESERVE, wish.user(), wish.slot()),
                                new SeatCommand.ReserveAny(wish, command.together(), command.orWait()))
                        .decision());
    }

    /**
     * Decides a command whose wish {@link Preferences#resolve} has accepted.
     *
     * @param alone the request for the wish's user and slot, without the party
     */
    Choice choose(RuleContext asked, SeatRequest alone, SeatCommand.ReserveAny command) {
        SeatWish wish = command.wish();
        RuleContext context = asked.about(wish.slot());
        SeatRequest request = alone.with(wish.party());
        List<Decision> partly = new ArrayList<>();
        Optional<Choice> found = SeatChooser.first(context, wish, command.together(), seat -> true, candidate -> {
            Decision made = reserve(context, request, candidate.seats());
            if (made.outcome() instanceof Outcome.Rejected why) {
                if (why.item().orElse(1) > 1) {
                    partly.add(made);
                }
                return Optional.empty();
            }
            return isMeant(
                            context,
                            wish,
                            wish.preferences().get(candidate.preference()),
                            candidate.seats().getFirst())
                    ? Optional.of(new Choice(made, OptionalInt.of(candidate.preference())))
                    : Optional.empty();
        });
        // If the rules allow one seat but not the whole group, that refusal is the most informative.
        return found.orElseGet(() -> new Choice(
                partly.isEmpty() ? withoutSeat(context, request, command) : partly.getFirst(), OptionalInt.empty()));
    }

    private Decision reserve(RuleContext context, SeatRequest request, List<Seat> seats) {
        List<SeatCommand.SeatTime> wanted = seats.stream()
                .map(seat -> new SeatCommand.SeatTime(seat.id(), request.slot()))
                .toList();
        return reservations.reserveSeveral(
                context, new SeatCommand.ReserveSeveral(request.user(), wanted, request.party()), request::in);
    }

    /** Staff are exempt from the rules, but get a seat in a closed or restricted area only by naming the area. */
    private static boolean isMeant(RuleContext context, SeatWish wish, SeatPreference preference, Seat seat) {
        return !context.actor().staff()
                || preference.place().equals(Scope.of(seat))
                || context.calendar(seat)
                                .isOpen(
                                        context.fromNow(wish.slot().start()),
                                        wish.slot().end())
                        && BookingRuleChecks.wrongGroup(context.rules(seat, wish.user()))
                                .isEmpty();
    }

    /**
     * Joins the waitlist for the last preference that the rules allow, or reports that it is full. If they allow none,
     * the refusal is that of the first preference.
     */
    private Decision withoutSeat(RuleContext context, SeatRequest request, SeatCommand.ReserveAny command) {
        SeatWish wish = command.wish();
        Function<Seat, Optional<Outcome.Rejected>> check = seat -> Eligibility.refusedIfFree(context, seat, request)
                .or(() -> reservations.lost(context, ReservationRules.reservation(context, seat.id(), request)));
        Outcome.Rejected full = Refusal.NO_SEAT_FITS.rejected();
        for (SeatPreference preference : wish.preferences().reversed()) {
            if (Preferences.areas(context.state(), wish, preference).map(check).anyMatch(Optional::isEmpty)) {
                return command.orWait() && command.together() == 1
                        ? waitlist.join(context, wish, preference)
                        : Decision.of(full);
            }
        }
        return Decision.of(wish.preferences().stream()
                .flatMap(preference -> Preferences.areas(context.state(), wish, preference))
                .findFirst()
                .flatMap(check)
                .orElse(full));
    }
}
