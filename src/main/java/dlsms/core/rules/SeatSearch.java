package dlsms.core.rules;

import dlsms.core.seat.Picture;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.state.SeatIndex;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.Slot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds free seats for one preference, best first, for {@link SeatChooser}. It doesn't check the booking rules. */
final class SeatSearch {

    /** A cost that exceeds every distance. */
    private static final double COST_PER_PERSON = 1e9;

    private final RuleContext context;
    private final SeatWish wish;
    private final SeatIndex index;
    private final Optional<Seat> near;
    private final BitSet candidates;
    private final Predicate<Seat> isUsable;

    /** The other candidates in the area of the last result. */
    private BitSet skipped = new BitSet();

    /** @param sparesAccessible true to skip accessible desks, unless the preference asks for them */
    SeatSearch(
            RuleContext context,
            SeatWish wish,
            SeatPreference preference,
            boolean sparesAccessible,
            Predicate<Seat> isUsable) {
        this.context = context;
        // Users can pick a reported seat by hand.
        this.isUsable = preference.seat().isPresent()
                ? isUsable
                : isUsable.and(seat -> !seat.isReported(context.rest(wish.slot())));
        this.wish = wish;
        this.index = context.state().seatIndex();
        this.near = preference.near().flatMap(context.state()::seat);
        this.candidates =
                index.possiblyFree(Preferences.seats(context.state(), wish, preference), context.rest(wish.slot()));
        String accessible = SeatFeature.ACCESSIBLE.field();
        if (sparesAccessible
                && !candidates.isEmpty()
                && preference.seat().isEmpty()
                && !preference.features().contains(accessible)) {
            BitSet spared = index.with(accessible);
            near.ifPresent(seat -> spared.clear(seat.number()));
            // Where every desk is accessible, the user can only have meant such a desk.
            BitSet others = Preferences.seats(context.state(), wish, preference);
            others.andNot(spared);
            if (!others.isEmpty()) {
                candidates.and(others);
            }
        }
    }

    /**
     * Returns the best free seats of the next area that has enough adjacent seats, or an empty list. The rules treat an
     * area's seats alike, so an area is revisited only for seats with a different available period.
     */
    List<Seat> inNextArea(int together) {
        if (wish.slot().start().isBefore(context.now())) {
            index.seats(skipped).filter(this::isFreedLate).forEach(seat -> candidates.set(seat.number()));
            skipped.clear();
        }
        while (!candidates.isEmpty()) {
            Optional<Seat> centre = near.filter(seat -> index.areaOf(seat).intersects(candidates));
            Seat inArea = centre.orElseGet(() -> index.seat(candidates.nextSetBit(0)));
            Picture.File picture = planOf(inArea);
            BitSet left = index.areaOf(inArea);
            left.and(candidates);
            candidates.andNot(left);
            for (Iterator<Seat> seats = bestFirst(left, centre, picture); seats.hasNext(); ) {
                List<Seat> group = group(seats.next(), together, left, picture);
                if (group.size() == together) {
                    if (group.stream().anyMatch(this::isFreedLate)) {
                        candidates.or(left); // the rules may refuse the shorter period, but allow the other seats
                    } else {
                        skipped = left;
                    }
                    return group;
                }
            }
        }
        return List.of();
    }

    /** Orders an area's seats by distance from the centre. Without one, the smallest room or lowest number is first. */
    private Iterator<Seat> bestFirst(BitSet numbers, Optional<Seat> centre, Picture.File picture) {
        if (centre.isEmpty() && index.seat(numbers.nextSetBit(0)).details().people() == 1) {
            return index.seats((BitSet) numbers.clone()).iterator();
        }
        List<Ranked> all = new ArrayList<>();
        for (int number = numbers.nextSetBit(0); number >= 0; number = numbers.nextSetBit(number + 1)) {
            Seat seat = index.seat(number);
            all.add(new Ranked(
                    centre.isPresent()
                            ? cost(centre.get(), seat, picture)
                            : seat.details().people(),
                    seat));
        }
        var heap = new PriorityQueue<>(all); // cheaper than sorting, because the first seat usually fits
        return Stream.generate(heap::remove).limit(all.size()).map(Ranked::seat).iterator();
    }

    private Picture.File planOf(Seat seat) {
        return context.state().places().detailsOf(Scope.of(seat)).picture().file();
    }

    /** Returns the distance from the centre. From level 4 on, a smaller room comes before a nearer one. */
    private double cost(Seat centre, Seat seat, Picture.File picture) {
        boolean countsSize = context.has(Behaviour.ONE_SEAT_CHOOSER)
                && seat.isRoom()
                && !seat.id().equals(centre.id());
        return centre.distanceTo(seat, picture)
                + (countsSize ? COST_PER_PERSON * seat.details().people() : 0);
    }

    private record Ranked(double cost, Seat seat) implements Comparable<Ranked> {

        @Override
        public int compareTo(Ranked other) {
            return cost == other.cost ? seat.id().compareTo(other.seat.id()) : Double.compare(cost, other.cost);
        }
    }

    /** Collects up to {@code max} free seats together with the first, and removes those it tries from {@code left}. */
    private List<Seat> group(Seat first, int max, BitSet left, Picture.File picture) {
        List<Seat> group = new ArrayList<>();
        var reached = new PriorityQueue<>(List.of(new Ranked(0, first)));
        while (group.size() < max && !reached.isEmpty()) {
            Seat seat = reached.remove().seat();
            if (left.get(seat.number()) && isFree(seat)) {
                group.add(seat);
                if (group.size() < max) {
                    index.neighboursOf(seat)
                            .forEach(next -> reached.add(new Ranked(first.distanceTo(next, picture), next)));
                }
            }
            left.clear(seat.number());
        }
        return group;
    }

    /** Returns whether the seat was given up after the start of the wanted period. */
    private boolean isFreedLate(Seat seat) {
        return !context.sinceFree(seat.id(), wish.slot()).equals(wish.slot());
    }

    private boolean isFree(Seat seat) {
        Slot slot = context.claimed(seat.id(), wish.slot());
        return !seat.isClosed(slot)
                && context.state().overlapping(seat.id(), slot).isEmpty()
                && context.state()
                        .heldOffers(seat.id(), slot)
                        .allMatch(entry -> entry.user().equals(wish.user()))
                && Availability.usedEarly(context.state(), seat, slot, wish.user())
                        .isEmpty()
                && isUsable.test(seat);
    }
}
