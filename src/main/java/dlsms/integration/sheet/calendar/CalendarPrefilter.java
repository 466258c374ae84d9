package dlsms.integration.sheet.calendar;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.text.TextFile;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes the lines that a holiday import doesn't need from a calendar, and checks the size limits before parsing. Time
 * zone definitions are removed too, because the parser would expand their rules without limit. Times are taken as
 * written.
 */
final class CalendarPrefilter {

    private static final List<String> CALENDAR_PATH = List.of("VCALENDAR");
    private static final List<String> EVENT_PATH = List.of("VCALENDAR", "VEVENT");

    private static final Set<String> CALENDAR_PROPERTIES =
            Set.of("BEGIN", "END", "VERSION", "METHOD", "NAME", "X-WR-CALNAME");
    private static final Set<String> EVENT_PROPERTIES = Set.of(
            "BEGIN",
            "END",
            "UID",
            "SEQUENCE",
            "STATUS",
            "SUMMARY",
            "DESCRIPTION",
            "LOCATION",
            "CATEGORIES",
            "DTSTART",
            "DTEND",
            "DURATION",
            "RECURRENCE-ID",
            "RRULE",
            "RDATE",
            "EXRULE",
            "EXDATE",
            "X-APPLE-SPECIAL-DAY",
            "X-MICROSOFT-CDO-ALLDAYEVENT");

    private static final Pattern PROPERTY_NAME = Pattern.compile("([A-Za-z-]++)[:;]");
    private static final Pattern QUOTED_PRINTABLE = Pattern.compile("[^:]*QUOTED-PRINTABLE", Pattern.CASE_INSENSITIVE);

    private static final Pattern FOLD_IN_CHARACTER = Pattern.compile("\\r?\\n[ \\t](?=[\\x80-\\xBF])");

    private final ReadBudget budget;
    private final StringBuilder output = new StringBuilder();
    private final List<String> openComponents = new ArrayList<>(); // the enclosing components, outermost first
    private boolean hasCalendarEnd;

    CalendarPrefilter(TextFile file, ReadBudget budget) {
        this.budget = budget;
        var unfoldedLine = new StringBuilder();
        boolean isQuotedPrintable = false;
        Iterator<String> lines = new BufferedReader(file.open()).lines().iterator();
        while (lines.hasNext()) {
            ReadBudget.throwIfInterrupted();
            String line = lines.next();
            if (isQuotedPrintable && unfoldedLine.charAt(unfoldedLine.length() - 1) == '=') {
                unfoldedLine.deleteCharAt(unfoldedLine.length() - 1).append(line.stripLeading());
            } else if (line.startsWith(" ") || line.startsWith("\t")) {
                unfoldedLine.append(line, 1, line.length());
            } else if (!line.isEmpty()) {
                addLine(unfoldedLine.toString().stripTrailing());
                unfoldedLine = new StringBuilder(line);
                isQuotedPrintable = QUOTED_PRINTABLE.matcher(line).lookingAt();
            }
        }
        addLine(unfoldedLine.toString().stripTrailing());
    }

    /** Unfolds the lines that are folded between the bytes of a UTF-8 character, as RFC 5545, section 3.1, warns. */
    static byte[] joinSplitCharacters(byte[] file) {
        return FOLD_IN_CHARACTER
                .matcher(new String(file, StandardCharsets.ISO_8859_1))
                .replaceAll("")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the reduced calendars, or an empty string if the file has none. */
    String text() {
        return output.toString();
    }

    boolean hasCalendarEnd() {
        return hasCalendarEnd;
    }

    private void addLine(String line) {
        Matcher nameMatch = PROPERTY_NAME.matcher(line);
        if (!nameMatch.lookingAt()) {
            return;
        }
        String name = nameMatch.group(1).toUpperCase(Locale.ROOT);
        switch (name) {
            case "BEGIN" ->
                beginComponent(line.substring(nameMatch.end()).strip().toUpperCase(Locale.ROOT));
            case "END" -> endComponent(line.substring(nameMatch.end()).strip().toUpperCase(Locale.ROOT));
            default -> appendIfNeeded(name, line);
        }
    }

    private void beginComponent(String component) {
        if (openComponents.isEmpty() && !CALENDAR_PATH.contains(component)) {
            return;
        }
        openComponents.add(component);
        FileLimit.CALENDAR_DEPTH.check(openComponents.size());
        budget.consume(FileLimit.CALENDAR_EVENTS, openComponents.equals(EVENT_PATH) ? 1 : 0);
        appendIfNeeded("BEGIN", "BEGIN:" + component);
    }

    /** Closes a component and any nested components that lack an END line. */
    private void endComponent(String component) {
        hasCalendarEnd |= component.startsWith(CALENDAR_PATH.getFirst());
        int depth = openComponents.lastIndexOf(component);
        while (depth >= 0 && openComponents.size() > depth) {
            appendIfNeeded("END", "END:" + openComponents.getLast());
            openComponents.removeLast();
        }
    }

    private void appendIfNeeded(String name, String line) {
        if (openComponents.equals(CALENDAR_PATH) && CALENDAR_PROPERTIES.contains(name)
                || openComponents.equals(EVENT_PATH) && EVENT_PROPERTIES.contains(name)) {
            boolean isRecurrenceRule = name.endsWith("RULE");
            (isRecurrenceRule ? FileLimit.RULE_CHARS : FileLimit.CALENDAR_LINE_CHARS).check(line.length());
            // Estimate the number of values by counting separators. "=" counts because quoted-printable text can encode
            // a separator, as in "=2C". Whitespace counts in recurrence rules, because vCalendar 1.0 uses it as a
            // separator there.
            String separators = isRecurrenceRule ? ",;= \t" : ",;=";
            budget.consume(
                    FileLimit.CALENDAR_VALUES,
                    1
                            + line.chars()
                                    .filter(each -> separators.indexOf(each) >= 0)
                                    .count());
            output.append(line).append("\r\n");
        }
    }
}
