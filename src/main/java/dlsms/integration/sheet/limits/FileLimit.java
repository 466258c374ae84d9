package dlsms.integration.sheet.limits;

/**
 * The limits that bound the memory and the time needed to read an uploaded table or calendar.
 *
 * <p>Workbooks are read with StAX, because fastexcel's reader allocates without limits.
 *
 * <p>The limits count work rather than time, so every machine gives the same answer.
 */
public enum FileLimit {
    /** Counts the non-empty rows below the header. */
    ROWS("rowsMax", 250_000, "rows"),
    /** Empty cells at the end of a row don't count. */
    COLUMNS("columnsMax", 1_000, "columns", Advice.FEWER_COLUMNS),
    CELLS("cellsMax", 20_000_000, "cells", Advice.FEWER_COLUMNS),
    /** Excel has the same limit. */
    CELL_CHARS("cellCharsMax", 32_767, "characters in one cell"),
    ROW_CHARS("rowCharsMax", 100_000, "characters in one row"),
    /**
     * The size of the text held in memory: the stored cells and a workbook's shared strings, including their indexes.
     */
    TEXT_BYTES("textBytesMax", 48 << 20, "bytes of text", Advice.FEWER_COLUMNS),
    SHARED_STRINGS("sharedStringsMax", 2_000_000, "different texts", Advice.FEWER_COLUMNS),
    /** Excel allows slightly fewer. */
    STYLES("stylesMax", 65_536, "cell styles or number formats", Advice.CSV),
    SHEETS("sheetsMax", 256, "sheets", Advice.CSV),
    ZIP_ENTRIES("zipEntriesMax", 2_000, "parts", Advice.CSV),
    NAME_CHARS("nameCharsMax", 512, "characters in the name of a sheet or part", Advice.CSV),
    /**
     * The decompressed size of a workbook, excluding the parts that are never read. A shared string is counted again
     * for each cell that uses it.
     */
    UNPACKED_BYTES("unpackedBytesMax", 512 << 20, "bytes when unpacked", Advice.FEWER_COLUMNS),
    XML_TOKEN_CHARS("xmlTokenCharsMax", 50_000, "characters in one XML tag or comment", Advice.CSV),
    XML_ATTRIBUTES("xmlAttributesMax", 48, "attributes in one XML tag", Advice.CSV),
    XML_DEPTH("xmlDepthMax", 32, "levels of XML elements", Advice.CSV),
    XML_NAMES_CHARS("xmlNamesCharsMax", 20_000, "characters of different XML names", Advice.CSV),

    MAPPING_ENTRIES("mappingEntriesMax", 1_000, "mapped columns, fixed values and words"),
    MAPPING_CHARS("mappingCharsMax", 500, "characters in a mapped title, value or word"),

    CALENDAR_BYTES("calendarBytesMax", 4 << 20, "bytes", Advice.HOLIDAYS),
    CALENDAR_EVENTS("calendarEventsMax", 5_000, "events", Advice.HOLIDAYS),
    /**
     * The number of values in a calendar file. Each property that the import reads counts as one value, as does each of
     * its parameters and list items.
     */
    CALENDAR_VALUES("calendarValuesMax", 100_000, "values", Advice.HOLIDAYS),
    CALENDAR_LINE_CHARS("calendarLineCharsMax", 100_000, "characters in one property"),
    CALENDAR_DEPTH("calendarDepthMax", 16, "levels of components"),
    /**
     * The work needed to evaluate a calendar file, in steps. Steps are counted for each day of an event, for each month
     * that is searched for a recurrence, and for each comparison of two versions of an event.
     */
    CALENDAR_STEPS("calendarStepsMax", 2_000_000, "days and repetitions to calculate", Advice.HOLIDAYS),
    RULE_CHARS("ruleCharsMax", 500, "characters in one recurrence rule"),
    RULE_INTERVAL("ruleIntervalMax", 10_000, "as the interval of a recurrence rule"),
    RULE_OCCURRENCES("ruleOccurrencesMax", 50_000, "repetitions of one event");

    private static final class Advice {
        static final String FEWER_COLUMNS = ": delete the columns and sheets that are not needed";
        static final String HOLIDAYS = ": export a calendar that has only the holidays";
        static final String CSV = ": save the table as CSV";
    }

    /** Aborts reading, even inside a parser's callback. The readers catch it and show its message to the user. */
    public static final class Exceeded extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final FileLimit limit;

        Exceeded(FileLimit limit) {
            super(limit.errorMessage);
            this.limit = limit;
        }

        public FileLimit limit() {
            return limit;
        }
    }

    private final int max;
    private final String errorMessage;

    FileLimit(String name, int max, String unit) {
        this(name, max, unit, "");
    }

    FileLimit(String name, int max, String unit, String advice) {
        this.max = max;
        this.errorMessage = "it has more than " + max + " " + unit + " (limit " + name + ")" + advice;
    }

    public int max() {
        return max;
    }

    public String errorMessage() {
        return errorMessage;
    }

    /** Throws {@link Exceeded} if the amount is above this limit. */
    public void check(long amount) {
        if (amount > max) {
            throw new Exceeded(this);
        }
    }
}
