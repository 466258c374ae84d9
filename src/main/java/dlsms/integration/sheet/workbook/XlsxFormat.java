package dlsms.integration.sheet.workbook;

import dlsms.integration.sheet.limits.FileLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a cell's number format says about its value.
 *
 * @param paddedDigits the length to which a number is padded with leading zeros
 * @param code the {@link NumberFormatCode}, or an empty string if the format shows nothing but the value
 */
record XlsxFormat(Kind kind, int paddedDigits, String code) {

    enum Kind {
        NUMBER,
        DATE,
        TIME,
        /** A time such as 5:00, with neither a leading zero nor am or pm, which may have been typed for 17:00. */
        SHORT_TIME
    }

    static final XlsxFormat GENERAL = new XlsxFormat(Kind.NUMBER, 0, "");

    /** The maximum length of a format code, as in Excel. Further characters are ignored. */
    private static final int CODE_CHARS_MAX = 255;

    /** Matches a number format that pads with leading zeros. */
    private static final Pattern ZERO_PADDING = Pattern.compile("0{2,64}");

    /**
     * Matches the parts of a number format that don't affect the value: literal text, colours and locales, but not
     * elapsed time such as [h].
     */
    private static final Pattern LITERAL_COLOUR_OR_LOCALE =
            Pattern.compile("\"[^\"]*\"|\\\\.|_.|\\*.|\\[(?![hms]+])[^]]*]");

    private static final Pattern DATE_CODE = Pattern.compile("[yd]|mmm", Pattern.CASE_INSENSITIVE);
    private static final Pattern TIME_CODE = Pattern.compile("[hms]", Pattern.CASE_INSENSITIVE);

    /** The ids of built-in date formats. Those from 27 on belong to Chinese, Japanese and Korean Excel. */
    private static final Set<Integer> DATE_FORMAT_IDS =
            Set.of(14, 15, 16, 17, 22, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 57, 58);

    private static final Set<Integer> TIME_FORMAT_IDS = Set.of(18, 19, 32, 33, 34, 35, 45, 46, 47, 55, 56);

    private static final Set<Integer> SHORT_TIME_FORMAT_IDS = Set.of(20, 21);
    private static final Set<Integer> TWO_DECIMAL_FORMAT_IDS = Set.of(2, 4, 39, 40);

    /** Reads a workbook's styles, and returns the format of each cell style. */
    static List<XlsxFormat> readStyles(XmlPart xml) throws IOException {
        var formatsById = new HashMap<Integer, XlsxFormat>();
        List<Integer> styleFormatIds = new ArrayList<>();
        while (xml.nextElementWithin(XmlPart.ROOT_DEPTH)) {
            if (xml.hasName("numFmt")) {
                formatsById.putIfAbsent(xml.number("numFmtId", 0), ofCode(xml.attribute("formatCode")));
                FileLimit.STYLES.check(formatsById.size());
            } else if (xml.hasName("cellXfs")) {
                int listDepth = xml.depth();
                while (xml.nextElementWithin(listDepth, "xf")) {
                    styleFormatIds.add(xml.number("numFmtId", 0));
                    FileLimit.STYLES.check(styleFormatIds.size());
                }
            }
        }
        TWO_DECIMAL_FORMAT_IDS.forEach(id -> formatsById.putIfAbsent(id, ofCode("0.00")));
        DATE_FORMAT_IDS.forEach(id -> formatsById.put(id, new XlsxFormat(Kind.DATE, 0, "")));
        TIME_FORMAT_IDS.forEach(id -> formatsById.put(id, new XlsxFormat(Kind.TIME, 0, "")));
        SHORT_TIME_FORMAT_IDS.forEach(id -> formatsById.put(id, new XlsxFormat(Kind.SHORT_TIME, 0, "")));
        return styleFormatIds.stream()
                .map(id -> formatsById.getOrDefault(id, GENERAL))
                .toList();
    }

    /** Interprets the section of a format code that applies to positive numbers. */
    private static XlsxFormat ofCode(String code) {
        String truncatedCode = code.substring(0, Math.min(code.length(), CODE_CHARS_MAX));
        String section =
                LITERAL_COLOUR_OR_LOCALE.matcher(truncatedCode).replaceAll("").split(";", 2)[0];
        if (DATE_CODE.matcher(section).find()) {
            return new XlsxFormat(Kind.DATE, 0, "");
        }
        if (TIME_CODE.matcher(section).find()) {
            return new XlsxFormat(section.matches("h:mm(:ss)?") ? Kind.SHORT_TIME : Kind.TIME, 0, "");
        }
        return truncatedCode.equalsIgnoreCase("General")
                ? GENERAL
                : new XlsxFormat(
                        Kind.NUMBER, ZERO_PADDING.matcher(section).matches() ? section.length() : 0, truncatedCode);
    }
}
