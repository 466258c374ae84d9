package dlsms.core.seat;

import java.util.List;

/** With whom somebody wants to use a seat. @param people the host included; at least the host and the guests */
public record PartyWish(int people, List<Guest> guests) {

    public static final PartyWish ALONE = new PartyWish(1, List.of());

    /** The most guests of a reservation. */
    public static final int GUESTS_MAX = 20;

    public PartyWish {
        guests = List.copyOf(guests);
        people = Math.max(
                people,
                1 + (int) guests.stream().filter(each -> !each.hasDeclined()).count());
    }

    public boolean isAlone() {
        return people == 1 && guests.isEmpty();
    }
}
