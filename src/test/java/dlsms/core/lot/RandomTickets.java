package dlsms.core.lot;

import java.util.List;
import java.util.Random;

/** Generates random tickets for tests. */
public final class RandomTickets {

    private RandomTickets() {}

    public static String code(Random dice) {
        byte[] bytes = new byte[Ticket.CODE_BYTES];
        dice.nextBytes(bytes);
        return Ticket.code(bytes);
    }

    /** Returns a random ticket that requests up to four of the given places. */
    public static Ticket of(Random dice, List<Integer> places) {
        List<Integer> wishes = dice.ints(dice.nextInt(1, 5), 0, places.size())
                .distinct()
                .mapToObj(places::get)
                .toList();
        return new Ticket(code(dice), dice.nextInt(1, 11), wishes, dice.nextInt(3) == 0);
    }
}
