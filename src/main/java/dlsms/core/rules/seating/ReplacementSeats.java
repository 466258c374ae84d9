package dlsms.core.rules.seating;

import dlsms.core.hours.Calendar;
import dlsms.core.model.BookingRule;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Picture;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.state.Calendars;
import dlsms.core.model.state.SeatIndex;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.context.RuleContext;
import dlsms.core.rules.eligibility.AvailabilityChecks;
import dlsms.core.rules.eligibility.TurnoverChecks;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds free seats that are similar to reserved ones, in the same branch. Other users may need what a seat has in
 * addition, so the order is: accessible desks last, then the fewest lost features, the own area, the fewest features,
 * the smallest room and the shortest distance.
 *
 * <p>One change can need 10,000 seats while the node answers no requests. So seats that are equal are examined
 * together, and what was found for a period is kept until another period is asked for.
 *
 * <p>If seats run short, those who had an accessible desk come first, then those who asked for a window or quiet, then
 * larger groups, then seats with more features, and then earlier starts.
 */
public final class ReplacementSeats {

    /** How many searches of one change consult the floor plan, which takes time for each seat of an area. */
    private static final int FLOOR_PLAN_SEARCHES_MAX = 500;

    /** For a list of changes, up to this many seats are examined one by one. */
    private static final int UNINDEXED_POOL_SEATS_MAX = 256;

    private final RuleContext context;
    private final SeatIndex index;
    private final Calendars calendars;
    private final Map<SeatId, Seat> changedSeats;
    private final Assignments assignments = new Assignments();
    private final Map<String, List<Pool>> poolsByBranch = new LinkedHashMap<>();
    private final Map<Ranking, List<Pool>> rankedPools = new LinkedHashMap<>();
    private int floorPlanSearchCount;
    private int restartCount;
    private BitSet avoidedSeats = new BitSet();
    private BitSet unindexedSeats = new BitSet();

    private record Ranking(Scope area, List<SeatFeature> oldFeatures, List<String> features, int people) {}

    private record PoolKey(
            String area,
            boolean power,
            boolean monitor,
            List<SeatFeature> features,
            int people,
            List<SeatDetails.Closure> closures,
            List<Slot> lent) {

        static PoolKey of(Seat seat) {
            SeatDetails details = seat.details();
            return new PoolKey(
                    seat.area(),
                    seat.power(),
                    seat.monitor(),
                    details.features(),
                    details.people(),
                    details.closings(),
                    details.lent());
        }
    }

    /** Creates a search among the seats and opening hours as they will be after a change. */
    ReplacementSeats(RuleContext context, Calendars calendars, Map<SeatId, Seat> changedSeats) {
        this.context = context;
        this.index = context.state().seatIndex();
        this.calendars = calendars;
        this.changedSeats = changedSeats;
    }

    /** Returns a seat with all features of the reserved one, for the rest of the reservation. */
    public static Optional<Seat> findFor(RuleContext context, Reservation reservation) {
        return new ReplacementSeats(context, context.state().calendars(), Collections.emptyMap())
                .find(new SeatNeed(
                        reservation, context.seatOf(reservation), context.remainingSlot(reservation.slot())));
    }

    /**
     * Forgets what earlier searches have found, because the state is a draft that has changed since.
     *
     * @param avoided the seats that the next searches must not return
     * @param unindexed the seats that may be free although the {@link SeatIndex} has them as reserved
     * @param searchCount how many searches count towards {@link #FLOOR_PLAN_SEARCHES_MAX}
     */
    void restart(BitSet avoided, BitSet unindexed, int searchCount) {
        avoidedSeats = avoided;
        unindexedSeats = unindexed;
        floorPlanSearchCount = searchCount;
        restartCount += 1;
    }

    Optional<Seat> find(SeatNeed need) {
        for (Pool pool : rankedPools(need)) {
            if (pool.isOpenFor(need)) {
                BitSet ownSeats = ownSeatsIn(pool, need);
                if ((!ownSeats.isEmpty() || !pool.freeSeats().isEmpty()) && need.isAdmittedTo(context, pool.sample)) {
                    Optional<Seat> seat = findFirst(ownSeats, need).or(() -> findBest(pool, need));
                    if (seat.isPresent()) {
                        return seat;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Returns adjacent seats for one user's needs with the same period, or an empty list. */
    List<Seat> findAdjacent(List<SeatNeed> needs) {
        SeatNeed first = needs.getFirst();
        if (needs.size() == 1 || ++floorPlanSearchCount > FLOOR_PLAN_SEARCHES_MAX) {
            return List.of();
        }
        var usable = new BitSet();
        rankedPools(first).stream()
                .filter(pool -> pool.isOpenFor(first)
                        && needs.stream().allMatch(need -> need.isMetBy(pool.sample))
                        && first.isAdmittedTo(context, pool.sample))
                .forEach(pool -> usable.or(pool.freeSeats()));
        var branch = new Scope(first.seat().branch(), "");
        BitSet unusable = index.seatsIn(branch);
        unusable.andNot(usable);
        var preference = new SeatPreference(
                Optional.empty(),
                branch,
                first.features(),
                Optional.of(first.seat().id()));
        var criteria =
                new SeatCriteria(first.reservation().user(), first.slot(), List.of(preference), PartyRequest.ALONE);
        var filter = new SeatFilter(seat -> usable.get(seat.number()) && isFree(seat, first), unusable);
        return SeatChooser.tryCandidates(context, criteria, needs.size(), filter, found -> Optional.of(found.seats()))
                .orElse(List.of());
    }

    /** Records that the change gives a seat away. */
    void assign(Reservation reservation) {
        assignments.add(reservation);
    }

    private List<Pool> rankedPools(SeatNeed need) {
        Seat own = need.seat();
        return rankedPools.computeIfAbsent(
                new Ranking(Scope.of(own), own.details().features(), need.features(), need.people()),
                any -> poolsByBranch.computeIfAbsent(own.branch(), this::buildPools).stream()
                        .filter(pool -> need.isMetBy(pool.sample))
                        .sorted(Comparator.comparing(
                                (Pool pool) -> pool.sample,
                                Comparator.comparing(Seat::isAccessible)
                                        .thenComparingLong(need::countLostFeatures)
                                        .thenComparing(seat -> !seat.area().equals(own.area()))
                                        .thenComparing(seat -> seat.features().size())
                                        .thenComparing(seat -> seat.details().people())))
                        .toList());
    }

    private List<Pool> buildPools(String branch) {
        Map<PoolKey, Pool> pools = new LinkedHashMap<>();
        index.seats(index.seatsIn(new Scope(branch, "")))
                .map(seat -> changedSeats.getOrDefault(seat.id(), seat))
                .filter(seat -> !seat.maintenance())
                .forEach(seat -> pools.computeIfAbsent(PoolKey.of(seat), any -> new Pool(seat))
                        .seats
                        .set(seat.number()));
        return List.copyOf(pools.values());
    }

    /**
     * Returns the seats that the user has at other times. They are tried first, so that a series stays at one seat, and
     * because their turnovers keep only other users out.
     */
    private BitSet ownSeatsIn(Pool pool, SeatNeed need) {
        BitSet seats = assignments.seatsOf(need.reservation().user());
        if (context.state().rules().isSet(BookingRule.TURNOVER_MINUTES)) {
            context.state()
                    .liveReservationsOf(need.reservation().user())
                    .forEach(each -> seats.set(each.seat().value()));
        }
        seats.and(pool.seats);
        seats.andNot(avoidedSeats);
        return seats;
    }

    private Optional<Seat> findBest(Pool pool, SeatNeed need) {
        Seat own = need.seat();
        if (!pool.sample.area().equals(own.area()) || ++floorPlanSearchCount > FLOOR_PLAN_SEARCHES_MAX) {
            return findFirst(pool.freeSeats(), need);
        }
        Picture.File floorPlan =
                context.state().places().detailsOf(Scope.of(own)).picture().file();
        Optional<Seat> best = Optional.empty();
        double bestDistance = 0;
        for (Seat seat : index.seats(pool.freeSeats()).toList()) {
            double distance = own.distanceTo(seat, floorPlan);
            if ((best.isEmpty() || distance < bestDistance) && isFree(seat, need)) {
                best = Optional.of(seat);
                bestDistance = distance;
            }
        }
        return best;
    }

    /** Returns the first free seat, and removes the seats before it from the set. */
    private Optional<Seat> findFirst(BitSet numbers, SeatNeed need) {
        for (int number = numbers.nextSetBit(0); number >= 0; number = numbers.nextSetBit(number + 1)) {
            Seat seat = index.seat(number);
            if (isFree(seat, need)) {
                return Optional.of(seat);
            }
            numbers.clear(number);
        }
        return Optional.empty();
    }

    private boolean isFree(Seat seat, SeatNeed need) {
        Slot slot = need.slot();
        var user = need.reservation().user();
        List<Reservation> assigned = assignments.at(seat.id());
        for (Reservation each : assigned) {
            if (each.slot().overlaps(slot)) {
                return false;
            }
        }
        return !seat.hasOpenReport(slot)
                && context.state().findOverlapping(seat.id(), slot).isEmpty()
                && (context.state().offersOf(seat.id()).isEmpty()
                        || context.state().heldOffers(seat.id(), slot).findAny().isEmpty())
                && AvailabilityChecks.findEarlyOccupancy(context.state(), seat, slot, user)
                        .isEmpty()
                && TurnoverChecks.allows(context, user, seat, slot)
                && (assigned.isEmpty()
                        || TurnoverChecks.checkAgainst(context, user, seat, slot, assigned)
                                .isEmpty());
    }

    /** Seats of one area that have the same features, size, closures and loans. */
    private final class Pool {

        private final Seat sample;
        private final Calendar oldHours;
        private final Calendar hours;
        private final BitSet seats = new BitSet();

        // The latest period that was asked for, and what is known about it.
        private Optional<Slot> period = Optional.empty();
        private int restartCountOfPeriod;
        private boolean skipsIndex;
        private boolean isOpen;
        private boolean keepsItsHours;
        private Optional<BitSet> freeSeats = Optional.empty();

        Pool(Seat sample) {
            this.sample = sample;
            this.oldHours = context.calendar(sample);
            this.hours = calendars.at(sample);
        }

        /** Staff can reserve outside the opening hours. Such a reservation can still move within its area. */
        boolean isOpenFor(SeatNeed need) {
            Slot slot = need.slot();
            if (!period.equals(Optional.of(slot)) || restartCountOfPeriod != restartCount) {
                restartCountOfPeriod = restartCount;
                period = Optional.of(slot);
                // Indexing a day visits every seat. A list has few changes a day, which mostly stay in their area.
                skipsIndex = restartCount > 0
                        && sample.area().equals(need.seat().area())
                        && seats.cardinality() <= UNINDEXED_POOL_SEATS_MAX;
                boolean isClosed = sample.isClosed(slot);
                isOpen = !isClosed && hours.isOpen(slot.start(), slot.end());
                keepsItsHours = !isClosed && (isOpen || !Displacement.becomesClosed(oldHours, hours, slot));
                freeSeats = Optional.empty();
            }
            return isOpen || keepsItsHours && sample.area().equals(need.seat().area());
        }

        /** Returns the seats that may be free in the period of the latest {@link #isOpenFor}. */
        BitSet freeSeats() {
            if (freeSeats.isEmpty()) {
                BitSet free =
                        skipsIndex ? (BitSet) seats.clone() : index.filterPossiblyFree(seats, period.orElseThrow());
                if (unindexedSeats.intersects(seats)) {
                    free.or(unindexedSeats);
                    free.and(seats);
                }
                free.andNot(avoidedSeats);
                assignments.removeAssigned(free, period.orElseThrow());
                freeSeats = Optional.of(free);
            }
            return freeSeats.get();
        }
    }
}
