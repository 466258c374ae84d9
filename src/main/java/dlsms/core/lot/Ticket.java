package dlsms.core.lot;

import java.util.HexFormat;
import java.util.List;

/**
 * A ticket as it appears in the public list. It reveals neither its owner nor when it was submitted.
 *
 * @param code a random code, such as {@code 3F9A-12BC-77D0}
 * @param weight the number of chances that the ticket has in the draw
 * @param wishes the numbers of the preferred places, best first
 * @param anyOther true if the applicant accepts any other place when none of the preferred ones is free
 */
public record Ticket(String code, int weight, List<Integer> wishes, boolean anyOther) {

    /** The number of random bytes in a ticket code. */
    public static final int CODE_BYTES = 6;

    public Ticket {
        wishes = List.copyOf(wishes);
    }

    /** Formats the first {@link #CODE_BYTES} random bytes as a ticket code. */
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
