package dlsms.integration.sheet;

import dlsms.integration.sheet.text.CellText;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes a table's footer lines, such as totals, page numbers, the author and the date. */
public final class RemarkLines {

    /** Matches a label such as "Total" in any column. The label must fill the whole cell, so that names don't match. */
    private static final Pattern TOTAL_LABEL = compileKeywords(
            "(?:grand[ -]?|sub[ -]?)?totals?|summen?|zwischensumme|gesamt(?:zahl|summe)?|insgesamt|anzahl"
                    + "|合计|总计|总数|小计|共计|人数|總計|合計",
            "\\s*[:：=]?");

    /** Matches text in the key column that is a remark about the table rather than a key. */
    private static final Pattern REMARK = compileKeywords(
            "(?:grand |sub-?)?totals?|sum|summe|gesamt(?:zahl|summe)?|insgesamt|anzahl|count|number of|records?|rows?"
                    + "|\\(?[0-9]+ (?:rows?|records?|students?|people|persons?|patrons?|users?|entries|seats?|zeilen?"
                    + "|datensätze|einträge|studierende|personen|benutzer|plätze)"
                    + "|page|seite|stand|as of|date|datum|exported|generated|created|printed|exportiert|erstellt"
                    + "|gedruckt|druckdatum|notes?|remark|hinweis|anmerkung|bemerkung|quelle|source|end of|ende der"
                    + "|report",
            "(?:[\\s:：=.)].*)?");

    private static final Pattern CHINESE_REMARK =
            Pattern.compile("(?:合计|总计|总数|小计|共计|人数|總計|合計|共\\s*[0-9]|第\\s*[0-9]+\\s*页|制表|导出|打印|备注|说明|注[:：]|生成).*");

    /** Matches text that starts like a footer but may be a person's name, such as "Page Smith". */
    private static final Pattern PERSONAL_NAME =
            compileKeywords("page|date|sum|rows?|records?|count|stand", "(?: \\p{L}+){0,2}");

    private static final Pattern HORIZONTAL_RULE = Pattern.compile("[*=_–—`-]{3,}.*");

    private static final Pattern ALPHANUMERIC = Pattern.compile("[\\p{L}\\p{N}]");

    /** Matches a count in the key column of a totals row. */
    private static final Pattern COUNT = Pattern.compile("[0-9]{1,5}");

    private static final Pattern NUMBER =
            Pattern.compile("[-+]?[0-9][0-9.,'’ ]*(?:E\\+?[0-9]+)?", Pattern.CASE_INSENSITIVE);

    private RemarkLines() {}

    private static Pattern compileKeywords(String keywords, String suffix) {
        return Pattern.compile("(?:" + keywords + ")" + suffix, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
    }

    /** Returns whether a cell has letters or digits and is not a number. A remark has at most one such cell. */
    static boolean isText(String cell) {
        return !CellText.isDigits(cell)
                && !NUMBER.matcher(cell).matches()
                && ALPHANUMERIC.matcher(cell).find();
    }

    /**
     * Returns whether the line is a remark rather than a data row.
     *
     * @param keyColumn the column that every data row must fill
     */
    public static boolean isRemark(SheetFile.Line line, Column keyColumn) {
        List<String> texts = Stream.concat(
                        line.cells().entrySet().stream()
                                .filter(cell -> !(cell.getKey().equals(keyColumn.name()) ? COUNT : NUMBER)
                                        .matcher(cell.getValue())
                                        .matches())
                                .map(Map.Entry::getValue),
                        line.unknownCells().values().stream()
                                .filter(text -> !NUMBER.matcher(text).matches()))
                .filter(text -> ALPHANUMERIC.matcher(text).find())
                .toList();
        boolean hasKey = ALPHANUMERIC.matcher(line.cell(keyColumn)).find();
        if (texts.isEmpty()) {
            return !hasKey;
        }
        String text = texts.getFirst();
        boolean mayBeRemark = hasKey
                ? text.equals(line.cell(keyColumn))
                : !PERSONAL_NAME.matcher(text).matches();
        return texts.size() == 1
                && (Stream.of(TOTAL_LABEL, HORIZONTAL_RULE)
                                .anyMatch(each -> each.matcher(text).matches())
                        || mayBeRemark
                                && Stream.of(REMARK, CHINESE_REMARK)
                                        .anyMatch(each -> each.matcher(text).matches()));
    }
}
