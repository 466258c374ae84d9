package dlsms.integration.sheet.workbook;

import dlsms.integration.sheet.text.CellText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/** Converts cells of a workbook to text: numbers with all digits, dates as 2026-12-24, times as 08:00. */
public final class XlsxCell {

    /** Excel's maximum precision. */
    private static final MathContext EXCEL_PRECISION = new MathContext(15);

    /**
     * The maximum length of a value that is parsed as a number. It also limits the decimal places: a number with more
     * stays in scientific notation.
     */
    private static final int NUMBER_CHARS_MAX = 100;

    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(?:[0-9]++\\.?[0-9]*+|\\.[0-9]++)(?:[eE][-+]?[0-9]{1,3})?");

    /** The serial number of the day after 9999-12-31, which is Excel's last date. */
    private static final int SERIAL_DAYS_MAX = 2_958_466;

    /** Matches Excel's escape sequences for tab, line feed and carriage return. */
    private static final Pattern ESCAPED_WHITESPACE = Pattern.compile("_x000[9AD]_");

    /** Matches an ISO date-time, which some programs write instead of a serial number. */
    private static final Pattern ISO_TIME =
            Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}(:[0-9]{2}(\\.[0-9]+)?)?");

    /** A date before this year means that the cell holds only a time of day. */
    private static final int DATE_YEAR_MIN = 1905;

    private static final int MILLIS_PER_DAY = 86_400_000;
    private static final int MINUTES_PER_DAY = 1_440;
    private static final int MINUTES_PER_HOUR = 60;

    private XlsxCell() {}

    /** Converts the value of a text cell. */
    public static String ofText(String text) {
        if (text.indexOf(':') > 0 && ISO_TIME.matcher(text).matches()) {
            try {
                return formatDateTime(LocalDateTime.parse(text));
            } catch (DateTimeException noSuchDate) {
                return text;
            }
        }
        return CellText.clean(
                text.contains("_x") ? ESCAPED_WHITESPACE.matcher(text).replaceAll(" ") : text);
    }

    /**
     * Converts the value of a numeric cell. A value that is not a usable number stays as written.
     *
     * @param epoch the day with the serial number 0
     */
    static String ofNumber(String value, XlsxFormat format, LocalDate epoch) {
        boolean isPlainInteger =
                value.length() <= EXCEL_PRECISION.getPrecision() && !value.startsWith("0") && CellText.isDigits(value);
        if (isPlainInteger && format.equals(XlsxFormat.GENERAL)) {
            return value;
        }
        if (value.length() > NUMBER_CHARS_MAX || !NUMBER.matcher(value).matches()) {
            return CellText.clean(value);
        }
        var exactValue = new BigDecimal(value);
        boolean isSerialDate =
                format.kind() != XlsxFormat.Kind.NUMBER && Math.abs(exactValue.doubleValue()) < SERIAL_DAYS_MAX;
        if (!isSerialDate) {
            return formatNumber(exactValue, format.paddedDigits());
        }
        return format.kind() != XlsxFormat.Kind.DATE
                ? formatTime(exactValue)
                : formatDateTime(epoch.atStartOfDay()
                        .plus(Math.round(exactValue.doubleValue() * MILLIS_PER_DAY), ChronoUnit.MILLIS));
    }

    private static String formatDateTime(LocalDateTime moment) {
        LocalDateTime roundedTime = moment.plusSeconds(30).truncatedTo(ChronoUnit.MINUTES);
        if (roundedTime.getYear() < DATE_YEAR_MIN) {
            return roundedTime.toLocalTime().toString();
        }
        return roundedTime.toLocalTime().equals(LocalTime.MIDNIGHT)
                ? roundedTime.toLocalDate().toString()
                : roundedTime.toString().replace('T', ' ');
    }

    /** Formats a fraction of a day as a time; a whole day is 24:00. For a date with a time, formats only the time. */
    private static String formatTime(BigDecimal days) {
        double dayFraction = days.doubleValue() < 2 ? days.doubleValue() : days.doubleValue() % 1;
        long minutes = Math.round(dayFraction * MINUTES_PER_DAY);
        return "%02d:%02d".formatted(minutes / MINUTES_PER_HOUR, minutes % MINUTES_PER_HOUR);
    }

    /**
     * Formats a number. If Excel has lost digits, keeps the scientific notation, such as 1.2E+16, so that the loss is
     * visible.
     */
    private static String formatNumber(BigDecimal exactValue, int paddedDigits) {
        BigDecimal rounded = exactValue.round(EXCEL_PRECISION).stripTrailingZeros();
        if (rounded.precision() - rounded.scale() > EXCEL_PRECISION.getPrecision()
                || rounded.scale() > NUMBER_CHARS_MAX) {
            return rounded.toString();
        }
        String number = rounded.toPlainString();
        return "0".repeat(Math.max(0, paddedDigits - number.length())) + number;
    }
}
