package dlsms.core.rules;

import dlsms.core.seat.Refusal;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatFeature;
import dlsms.core.seat.SeatNeeds;
import dlsms.core.seat.SeatPreference;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.state.SeatIndex;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.SeatId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Validates the preferences of a wish, and finds the seats that match them. */
final class Preferences {

    private static final SeatNeeds ANY_DESK = new SeatNeeds(List.of(), 1, false);

    private Preferences() {}

    /** Refuses an invalid wish, or passes it to {@code decide} with its places in their stored spelling. */
    static Decision resolve(RuleContext context, SeatWish typed, Function<SeatWish, Decision> decide) {
        if (!context.actor().mayActFor(typed.user())) {
            return Decision.of(Refusal.NOT_ALLOWED.rejected());
        }
        if (!context.hasAccount(typed.user())) {
            return Decision.of(Refusal.USER_UNKNOWN.rejected());
        }
        if (typed.preferences().size() > SeatWish.PREFERENCES_MAX) {
            return Decision.of(Refusal.limitReached("preferencesMax", SeatWish.PREFERENCES_MAX));
        }
        List<SeatPreference> known = new ArrayList<>();
        for (SeatPreference each : typed.preferences()) {
            Optional<Scope> place = placeOf(context.state(), each);
            if (place.isEmpty()) {
                return Decision.of(
                        (each.seat().isPresent() ? Refusal.SEAT_UNKNOWN : Refusal.BRANCH_UNKNOWN).rejected());
            }
            if (context.state().seatIndex().in(place.get()).isEmpty()) {
                return Decision.of(Refusal.AREA_UNKNOWN.rejected());
            }
            known.add(each.in(place.get()));
            if (!place.get().branch().equals(known.getFirst().place().branch())) {
                return Decision.of(Refusal.PREFERENCES_IN_TWO_BRANCHES.rejected());
            }
        }
        return known.isEmpty()
                ? Decision.of(Refusal.SEAT_OR_BRANCH_NEEDED.rejected())
                : decide.apply(typed.with(known));
    }

    /** Returns the preference's place in its stored spelling, or empty if the seat or the branch doesn't exist. */
    static Optional<Scope> placeOf(SeatState state, SeatPreference typed) {
        return typed.seat().isPresent()
                ? state.seat(typed.seat().get()).map(Scope::of)
                : state.places()
                        .find(typed.place())
                        .filter(place -> !place.branch().isEmpty());
    }

    /** Returns what a seat must offer. A single person gets a group room only by asking for one. */
    static SeatNeeds needs(SeatState state, SeatWish wish, SeatPreference preference) {
        boolean rooms = preference.seat().isPresent()
                || wish.party().people() > 1
                || preference.features().contains(SeatFeature.GROUP_ROOM.field())
                || state.seatIndex().in(preference.place(), ANY_DESK).isEmpty();
        return new SeatNeeds(preference.features(), wish.party().people(), rooms);
    }

    /** Returns the seats that match a preference, whether they are free or not. */
    static BitSet seats(SeatState state, SeatWish wish, SeatPreference preference) {
        if (preference.seat().isPresent()) {
            SeatId id = preference.seat().get();
            return state.seat(id).orElseThrow().details().retired() ? new BitSet() : SeatIndex.only(id);
        }
        return state.seatIndex().in(preference.place(), needs(state, wish, preference));
    }

    /** Lazily returns one matching seat of each area, which stands for the area's hours and rules. */
    static Stream<Seat> areas(SeatState state, SeatWish wish, SeatPreference preference) {
        return state.seatIndex().firstOfEachArea(seats(state, wish, preference));
    }

    /**
     * Returns whether a loss in the draw was beyond the user's control: the wish accepted every desk of the branch, or
     * every room that is large enough, and the draw gave such a seat to somebody else.
     */
    static boolean wasOutdrawn(SeatState state, SeatWish wish, Instant release) {
        var anyRoom = new SeatNeeds(
                List.of(SeatFeature.GROUP_ROOM.field()), wish.party().people(), true);
        return wasOutdrawn(state, wish, release, List.of(ANY_DESK, anyRoom));
    }

    /** Returns whether the wish accepted every accessible desk of the branch, and somebody else won one of them. */
    static boolean wasOutdrawnAtAccessibleDesks(SeatState state, SeatWish wish, Instant release) {
        return wasOutdrawn(
                state, wish, release, List.of(new SeatNeeds(List.of(SeatFeature.ACCESSIBLE.field()), 1, false)));
    }

    private static boolean wasOutdrawn(SeatState state, SeatWish wish, Instant release, List<SeatNeeds> kinds) {
        var branch = new Scope(wish.preferences().getFirst().place().branch(), "");
        var accepted = new BitSet();
        wish.preferences().forEach(each -> accepted.or(seats(state, wish, each)));
        for (SeatNeeds kind : kinds) {
            BitSet all = state.seatIndex().in(branch, kind);
            var declined = (BitSet) all.clone();
            declined.andNot(accepted);
            if (declined.isEmpty()
                    && all.stream()
                            .anyMatch(seat -> state.overlapping(new SeatId(seat), wish.slot())
                                    .filter(won -> !won.created().isBefore(release))
                                    .isPresent())) {
                return true;
            }
        }
        return false;
    }
}
