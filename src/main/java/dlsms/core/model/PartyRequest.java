package dlsms.core.model;

import java.util.List;

/**
 * The number of people and the guests requested for a reservation.
 *
 * @param people the number of people including the host; raised to cover all guests who have not declined
 * @param roomAnswer the answer to {@link BookingRule#ROOM_QUESTION} for a new reservation, or an empty string
 */
public record PartyRequest(int people, List<Guest> guests, String roomAnswer) {

    public static final PartyRequest ALONE = new PartyRequest(1, List.of());

    /** The maximum number of guests per reservation. */
    public static final int GUESTS_MAX = 20;

    public PartyRequest {
        guests = List.copyOf(guests);
        int present = 1;
        for (Guest guest : guests) {
            present += guest.hasDeclined() ? 0 : 1;
        }
        people = Math.max(people, present);
    }

    public PartyRequest(int people, List<Guest> guests) {
        this(people, guests, "");
    }

    public boolean isAlone() {
        return people == 1 && guests.isEmpty();
    }
}
