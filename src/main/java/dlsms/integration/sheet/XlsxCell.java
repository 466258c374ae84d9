package dlsms.integration.sheet;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.reader.Cell;

/** Converts cells of a workbook to text: numbers with all digits, dates as 2026-12-24, times as 08:00. */
final class XlsxCell {

    /** Excel's maximum precision. */
    private static final MathContext DIGITS = new MathContext(15);

    /** Matches a number format that pads with leading zeros. */
    private static final Pattern ZEROS = Pattern.compile("0{2,64}");

    /**
     * Matches the parts of a number format that don't affect the value: literal text, colours and locales, but not
     * elapsed time such as [h].
     */
    private static final Pattern NO_CODE = Pattern.compile("\"[^\"]*\"|\\\\.|_.|\\*.|\\[(?![hms]+])[^]]*]");

    private static final Pattern DATE = Pattern.compile("[yd]|mmm", Pattern.CASE_INSENSITIVE);
    private static final Pattern TIME = Pattern.compile("[hms]", Pattern.CASE_INSENSITIVE);

    /**
     * The built-in date format ids in Chinese, Japanese and Korean Excel. Workbooks don't define these formats
     * explicitly.
     */
    private static final Set<Integer> EASTERN_DATES = Set.of(27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 57, 58);

    private static final Set<Integer> EASTERN_TIMES = Set.of(32, 33, 34, 35, 55, 56);

    /** Matches Excel's escape sequences for tab, line feed and carriage return. */
    private static final Pattern ESCAPED_BLANK = Pattern.compile("_x000[9AD]_");

    /** Matches an ISO date-time, which some programs write instead of a serial number. */
    private static final Pattern ISO_TIME =
            Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}(:[0-9]{2}(\\.[0-9]+)?)?");

    /** A date before this year means that the cell holds only a time of day. */
    private static final int FIRST_YEAR = 1905;

    private static final int DAY_MINUTES = 1_440;
    private static final int HOUR_MINUTES = 60;

    private XlsxCell() {}

    static String text(Cell cell) {
        if (!(cell.getValue() instanceof BigDecimal exact)) {
            String text = Optional.ofNullable(cell.getText()).orElse("");
            return ISO_TIME.matcher(text).matches()
                    ? dateTime(LocalDateTime.parse(text))
                    : ESCAPED_BLANK.matcher(text).replaceAll(" ");
        }
        String format = format(cell);
        if (DATE.matcher(format).find()) {
            return dateTime(cell.asDate());
        }
        return TIME.matcher(format).find() ? time(exact) : number(exact, format);
    }

    /** Returns the positive-number section of the cell's format. */
    private static String format(Cell cell) {
        Optional<Integer> number = Optional.ofNullable(cell.getDataFormatId());
        if (number.filter(EASTERN_DATES::contains).isPresent()) {
            return "yyyy-mm-dd";
        }
        if (number.filter(EASTERN_TIMES::contains).isPresent()) {
            return "h:mm";
        }
        String format = Optional.ofNullable(cell.getDataFormatString()).orElse("");
        String codes = NO_CODE.matcher(format).replaceAll("").split(";", 2)[0];
        return codes.equalsIgnoreCase("General") ? "" : codes;
    }

    private static String dateTime(LocalDateTime moment) {
        LocalDateTime minute = moment.plusSeconds(30).truncatedTo(ChronoUnit.MINUTES);
        if (minute.getYear() < FIRST_YEAR) {
            return minute.toLocalTime().toString();
        }
        return minute.toLocalTime().equals(LocalTime.MIDNIGHT)
                ? minute.toLocalDate().toString()
                : minute.toString().replace('T', ' ');
    }

    /** Formats a fraction of a day as a time; a whole day is 24:00. For a date with a time, formats only the time. */
    private static String time(BigDecimal days) {
        double shown = days.doubleValue() < 2 ? days.doubleValue() : days.doubleValue() % 1;
        long minutes = Math.round(shown * DAY_MINUTES);
        return "%02d:%02d".formatted(minutes / HOUR_MINUTES, minutes % HOUR_MINUTES);
    }

    /**
     * Formats a number. If Excel has lost digits, keeps the scientific notation, such as 1.2E+16, so that the loss is
     * visible.
     */
    private static String number(BigDecimal exact, String format) {
        BigDecimal kept = exact.round(DIGITS).stripTrailingZeros();
        if (kept.precision() - kept.scale() > DIGITS.getPrecision()) {
            return kept.toString();
        }
        String number = kept.toPlainString();
        int digits = ZEROS.matcher(format).matches() ? format.length() : 0;
        return "0".repeat(Math.max(0, digits - number.length())) + number;
    }
}
