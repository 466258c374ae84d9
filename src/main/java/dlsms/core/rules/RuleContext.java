package dlsms.core.rules;

import dlsms.core.hours.Calendar;
import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.Outcome;
import dlsms.core.seat.Policy;
import dlsms.core.seat.Refusal;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.state.LiveReservation;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.Slot;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The actor, the time and the state of a decision. Rules only read the state.
 *
 * @param start of the reservation that is decided. Its day says which rules with dates apply
 */
record RuleContext(SeatState state, Actor actor, Instant now, Instant start) {

    RuleContext(SeatState state, Actor actor, Instant now) {
        this(state, actor, now, now);
    }

    /** The same question about a reservation for that time. */
    RuleContext about(Slot slot) {
        return slot.start().equals(start) ? this : new RuleContext(state, actor, now, slot.start());
    }

    /** The seat of a reservation. Seats are never removed. */
    Seat seatOf(Reservation reservation) {
        return state.seat(reservation.seat()).orElseThrow();
    }

    /** What staff have set for a reservation. */
    BookingRules rules(Reservation reservation) {
        return state.seat(reservation.seat())
                .map(seat -> about(reservation.slot()).rules(seat, reservation.user()))
                .orElse(BookingRules.NONE);
    }

    /** The same, as far as it binds who asks. */
    BookingRules binding(Reservation reservation) {
        return actor.staff() ? BookingRules.NONE : rules(reservation);
    }
    /** Whether all nodes decide by the rules of that level. */
    boolean isFrom(Level level) {
        return state.level().compareTo(level) >= 0;
    }

    /** Returns whether the user exists. Below level 3 an erased account counts as existing. */
    boolean hasAccount(UserId id) {
        Optional<User> user = state.user(id);
        return user.isPresent() && !(isFrom(Level.THREE) && user.get().isErased());
    }

    /** The user, whose sessions end now. */
    User signedOut(User user) {
        return user.with(user.standing().signedOutAt(now));
    }

    /** What staff have set for this user's booking where the seat stands. */
    BookingRules rules(Seat seat, UserId user) {
        return state.rules().at(Scope.of(seat).of(User.groupOf(state.user(user))), start);
    }

    /** The same, as far as it binds who asks. */
    BookingRules binding(Seat seat, UserId user) {
        return actor.staff() ? BookingRules.NONE : rules(seat, user);
    }

    /** The same question, asked by the user for themselves. */
    RuleContext by(UserId user) {
        Role role = state.user(user).map(User::role).orElse(Role.STUDENT);
        return new RuleContext(state, new Actor(user, role, ""), now, start);
    }

    /** Whether it was left for another seat where the limit is the same one: then both count as one reservation. */
    boolean hasMovedOn(Reservation left, BookingRule limit) {
        Instant moved = left.slot().end();
        return left.status() == Reservation.Status.COMPLETED
                && state.reservationsOf(left.user()).stream()
                        .anyMatch(next -> next.created().equals(moved)
                                && next.slot().start().equals(moved)
                                && isSameLimit(limit, left.user(), left.seat(), next.seat()));
    }

    /** Whether what the user has at either seat counts towards the same limit. Below level 2 it always did. */
    boolean isSameLimit(BookingRule limit, UserId user, SeatId one, SeatId other) {
        return !isFrom(Level.TWO) || setFor(limit, one, user).equals(setFor(limit, other, user));
    }

    private Optional<Scope> setFor(BookingRule limit, SeatId seat, UserId user) {
        return state.seat(seat).flatMap(found -> setFor(limit, Scope.of(found), user));
    }

    /** Decides about the place that is meant, in its own spelling, if it is there. */
    Decision at(Scope typed, Function<Scope, Decision> decide) {
        Optional<Scope> found = state.places().find(typed);
        if (found.isEmpty()) {
            return Decision.of(Refusal.BRANCH_UNKNOWN.rejected());
        }
        var place = new Scope(found.get().branch(), found.get().area());
        boolean isThere = place.area().isEmpty()
                || state.seats().stream().anyMatch(place::has)
                || state.places().isSet(place);
        return isThere ? decide.apply(found.get()) : Decision.of(Refusal.AREA_UNKNOWN.rejected());
    }

    /**
     * Those of a user's reservations that count towards a limit at the seat: the ones in the place for which it is set.
     * Where an area has another value, that one counts there. Below level 2 all counted, wherever they were.
     */
    List<LiveReservation> countedWith(BookingRule limit, Seat seat, UserId user, List<LiveReservation> others) {
        if (others.isEmpty() || !isFrom(Level.TWO) || !state.rules().dependsOnPlace(limit)) {
            return others;
        }
        Optional<Scope> place = setFor(limit, Scope.of(seat), user);
        return others.stream()
                .filter(each -> setFor(limit, each.seat(), user).equals(place))
                .toList();
    }

    /** For which place, and whom, the value is set that binds the user there. */
    Optional<Scope> setFor(BookingRule rule, Scope place, UserId user) {
        return state.rules().setFor(rule, place.of(User.groupOf(state.user(user))), start);
    }

    /** When the place where the seat stands is open. */
    Calendar calendar(Seat seat) {
        return state.calendars().at(seat);
    }

    /** Why nobody can have any seat then. The first release didn't say from when on they could. */
    Optional<Outcome.Rejected> refuses(Policy policy, Seat seat, Slot slot) {
        return policy.refuses(slot, calendar(seat), now)
                .map(refused -> state.level() == Level.ZERO ? refused.from(Optional.empty()) : refused);
    }

    /** The branch that is meant; the first release took names as they were typed. */
    String branch(String typed) {
        return state.level() == Level.ZERO ? typed : state.places().branch(typed);
    }

    /** The same of an area. */
    String area(String typed) {
        return state.level() == Level.ZERO ? typed : state.places().area(typed);
    }

    /**
     * The slot without the part in which others had the seat, if that part is over. Whoever wants a seat now asks from
     * the full minute on, and somebody may have given it back within this minute.
     */
    Slot sinceFree(SeatId seat, Slot slot) {
        if (!isFrom(Level.TWO) || !slot.start().isBefore(now) || !slot.end().isAfter(now)) {
            return slot;
        }
        Optional<Instant> left =
                state.overlapping(seat, slot).map(each -> each.slot().end()).filter(end -> !end.isAfter(now));
        return left.isEmpty() ? slot : sinceFree(seat, new Slot(left.get(), slot.end()));
    }

    /** The slot as its length is compared with the rules: where it has begun, seconds don't count. */
    Slot inMinutes(Slot slot) {
        return !isFrom(Level.TWO) || slot.start().isAfter(now) ? slot : slot.inMinutes();
    }

    /** The rest of a slot that isn't over. */
    Slot rest(Slot slot) {
        return new Slot(fromNow(slot.start()), slot.end());
    }

    /** Returns {@code time}, or now if that is earlier. A device's clock may be ahead. */
    Instant notAfterNow(Instant time) {
        return time.isAfter(now) ? now : time;
    }

    /** {@code start}, or now where that is later. */
    Instant fromNow(Instant start) {
        return start.isAfter(now) ? start : now;
    }
}
