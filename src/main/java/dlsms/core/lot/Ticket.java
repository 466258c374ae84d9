package dlsms.core.lot;

import java.util.HexFormat;
import java.util.List;

/**
 * A ticket as the public list has it. It says nothing about its owner or the time of applying.
 *
 * @param code is random, such as {@code 3F9A-12BC-77D0}
 * @param weight counts as so many tickets for the order
 * @param wishes are the numbers of places, the best one first
 * @param anyOther is true if every other place is welcome after the wishes
 */
public record Ticket(String code, int weight, List<Integer> wishes, boolean anyOther) {

    /** A code is made of so many random bytes. */
    public static final int CODE_BYTES = 6;

    public Ticket {
        wishes = List.copyOf(wishes);
    }

    /** Makes a code of the first random bytes. */
    public static String code(byte[] random) {
        String digits = HexFormat.of().withUpperCase().formatHex(random, 0, CODE_BYTES);
        return digits.substring(0, 4) + "-" + digits.substring(4, 8) + "-" + digits.substring(8);
    }

    public Ticket withCode(String other) {
        return new Ticket(other, weight, wishes, anyOther);
    }

    public Ticket withWeight(int other) {
        return new Ticket(code, other, wishes, anyOther);
    }
}
