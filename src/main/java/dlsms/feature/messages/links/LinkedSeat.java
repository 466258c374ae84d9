package dlsms.feature.messages.links;

import dlsms.core.model.PlaceDetails;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.state.LibraryState;

/**
 * The display names of a seat, its area and its branch, their time zone, and the seat's note.
 *
 * @param seat empty if any seat of the place is meant
 */
public record LinkedSeat(
        String seat,
        Scope scope,
        PlaceDetails area,
        PlaceDetails branch,
        boolean isRoom,
        String timeZone,
        String note) {

    static LinkedSeat of(LibraryState state, Seat seat) {
        return of(state, Scope.of(seat), seat.displayName(), seat.isRoom(), seat.note());
    }

    static LinkedSeat anyIn(LibraryState state, Scope place) {
        return of(state, place, "", false, "");
    }

    private static LinkedSeat of(LibraryState state, Scope place, String seat, boolean isRoom, String note) {
        return new LinkedSeat(
                seat,
                place,
                state.places().detailsOf(place),
                state.places().detailsOf(new Scope(place.branch(), "")),
                isRoom,
                state.calendars().at(place).zone().zone(),
                note);
    }
}
