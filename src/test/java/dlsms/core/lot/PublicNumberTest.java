package dlsms.core.lot;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a pasted public number is normalized, however it was formatted. */
class PublicNumberTest {

    private static final PublicNumber DRAND = new PublicNumber("drand", "", Instant.EPOCH, 0);
    private static final PublicNumber LOTTERY = new PublicNumber("Lotto", "", Instant.EPOCH, 6);
    private static final String DIGITS = "00a1b2c3".repeat(8);

    @Test
    void hexNumberIsNormalizedAndKeepsLeadingZeros() {
        Stream.of(
                        DIGITS,
                        "\uFEFF0x" + DIGITS.toUpperCase(Locale.ROOT) + "\r\n",
                        DIGITS.substring(0, 32) + "\n\u00A0" + DIGITS.substring(32),
                        '"' + DIGITS + '"',
                        "{\"round\":7,\n \"randomness\": \"" + DIGITS + "\",\"signature\":\"" + "ab".repeat(48) + "\"}")
                .forEach(
                        pasted -> assertThat(DRAND.canonical(pasted)).as(pasted).contains(DIGITS));
        Stream.of("", DIGITS.substring(1), DIGITS + "0", DIGITS.replace('a', 'g'), "{\"signature\":\"" + DIGITS + "\"}")
                .forEach(
                        pasted -> assertThat(DRAND.canonical(pasted)).as(pasted).isEmpty());
    }

    @Test
    void lotteryNumbersAreNormalizedAndSorted() {
        Stream.of(
                        "3 17 22 35 41 48",
                        "48, 03, 22,35;41 + 17",
                        "3–17–22–35–41–48.",
                        "０３、１７、２２、３５、４１，４８",
                        "3\r\n17\r\n22\t35|41|48\r\n")
                .forEach(pasted ->
                        assertThat(LOTTERY.canonical(pasted)).as(pasted).contains("3-17-22-35-41-48"));
        Stream.of("", "3 17 22 35 41", "3 17 22 35 41 48 7", "3 17 22 35 41 x", "3 17 22 35 41 " + "9".repeat(19))
                .forEach(pasted ->
                        assertThat(LOTTERY.canonical(pasted)).as(pasted).isEmpty());
    }
}
