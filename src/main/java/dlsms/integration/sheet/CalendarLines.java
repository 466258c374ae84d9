package dlsms.integration.sheet;

import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reduces a calendar to the lines that holidays need, within limits, before the parser builds objects from them. Time
 * zone definitions are dropped too: times are taken as written, and the parser would expand a zone's rules without
 * bound.
 */
final class CalendarLines {

    private static final List<String> CALENDAR = List.of("VCALENDAR");
    private static final List<String> EVENT = List.of("VCALENDAR", "VEVENT");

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

    private static final Pattern NAME = Pattern.compile("([A-Za-z-]++)[:;]");
    private static final Pattern QUOTED_PRINTABLE = Pattern.compile("[^:]*QUOTED-PRINTABLE", Pattern.CASE_INSENSITIVE);

    private final ReadBudget budget;
    private final StringBuilder kept = new StringBuilder();
    private final List<String> open = new ArrayList<>(); // the enclosing components, outermost first
    private boolean hasEnd;

    CalendarLines(TextFile file, ReadBudget budget) {
        this.budget = budget;
        var unfolded = new StringBuilder();
        boolean isQuotedPrintable = false;
        Iterator<String> lines = new BufferedReader(file.open()).lines().iterator();
        while (lines.hasNext()) {
            ReadBudget.stopIfInterrupted();
            String line = lines.next();
            if (isQuotedPrintable && unfolded.charAt(unfolded.length() - 1) == '=') {
                unfolded.deleteCharAt(unfolded.length() - 1).append(line.stripLeading());
            } else if (line.startsWith(" ") || line.startsWith("\t")) {
                unfolded.append(line, 1, line.length());
            } else if (!line.isEmpty()) {
                add(unfolded.toString().stripTrailing());
                unfolded = new StringBuilder(line);
                isQuotedPrintable = QUOTED_PRINTABLE.matcher(line).lookingAt();
            }
        }
        add(unfolded.toString().stripTrailing());
    }

    /** Returns the reduced calendars, or an empty string if the file has none. */
    String text() {
        return kept.toString();
    }

    boolean hasEnd() {
        return hasEnd;
    }

    private void add(String line) {
        Matcher start = NAME.matcher(line);
        if (!start.lookingAt()) {
            return;
        }
        String name = start.group(1).toUpperCase(Locale.ROOT);
        switch (name) {
            case "BEGIN" -> begin(line.substring(start.end()).strip().toUpperCase(Locale.ROOT));
            case "END" -> end(line.substring(start.end()).strip().toUpperCase(Locale.ROOT));
            default -> keep(name, line);
        }
    }

    private void begin(String component) {
        if (open.isEmpty() && !CALENDAR.contains(component)) {
            return;
        }
        open.add(component);
        FileLimit.CALENDAR_DEPTH.check(open.size());
        budget.spend(FileLimit.CALENDAR_EVENTS, open.equals(EVENT) ? 1 : 0);
        keep("BEGIN", "BEGIN:" + component);
    }

    /** Closes a component, and those within it whose end is missing. */
    private void end(String component) {
        hasEnd |= component.startsWith(CALENDAR.getFirst());
        int depth = open.lastIndexOf(component);
        while (depth >= 0 && open.size() > depth) {
            keep("END", "END:" + open.getLast());
            open.removeLast();
        }
    }

    private void keep(String name, String line) {
        if (open.equals(CALENDAR) && CALENDAR_PROPERTIES.contains(name)
                || open.equals(EVENT) && EVENT_PROPERTIES.contains(name)) {
            boolean isRule = name.endsWith("RULE");
            (isRule ? FileLimit.RULE_CHARS : FileLimit.CALENDAR_LINE_CHARS).check(line.length());
            // Quoted-printable text can hide a separator behind "=", and vCalendar 1.0 separates rules with blanks.
            String separators = isRule ? ",;= \t" : ",;=";
            budget.spend(
                    FileLimit.CALENDAR_VALUES,
                    1
                            + line.chars()
                                    .filter(each -> separators.indexOf(each) >= 0)
                                    .count());
            kept.append(line).append("\r\n");
        }
    }
}
