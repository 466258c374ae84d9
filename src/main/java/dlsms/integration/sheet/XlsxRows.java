package dlsms.integration.sheet;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the rows of one sheet of an Excel file. A formula yields the result that was saved with it. */
record XlsxRows(XlsxWorkbook workbook, String name, String part, ReadBudget budget) implements RawRows {

    private static final int LETTERS = 26;

    @Override
    public String format() {
        return "Excel, sheet '" + name + "'";
    }

    @Override
    public Optional<Failure> read(Predicate<Row> visitor) throws IOException {
        try (XmlPart xml = workbook.open(part)) {
            boolean isWanted = xml.nextInside(XmlPart.ROOT, "sheetData");
            int data = xml.depth();
            int number = 0;
            while (isWanted && xml.nextInside(data, "row")) {
                number = xml.number("r", number + 1);
                isWanted = visitor.test(row(xml, number));
            }
        }
        return Optional.empty();
    }

    private Row row(XmlPart xml, int number) throws IOException {
        var row = new RowBuilder(budget);
        int element = xml.depth();
        int place = -1;
        while (xml.nextInside(element, "c")) {
            place = place(xml.attribute("r"), place + 1);
            row.set(place, cell(xml));
        }
        return row.build(number);
    }

    /** Returns the column of a reference such as AB12, counted from 0. Stops counting once it is past the limit. */
    private static int place(String reference, int fallback) {
        int column = 0;
        for (int at = 0; at < reference.length() && column <= FileLimit.COLUMNS.max(); at++) {
            char letter = Character.toUpperCase(reference.charAt(at));
            if (letter >= 'A' && letter <= 'Z') {
                column = column * LETTERS + letter - 'A' + 1;
            }
        }
        return column == 0 ? fallback : column - 1;
    }

    private String cell(XmlPart xml) throws IOException {
        String type = xml.attribute("t");
        int style = xml.number("s", -1);
        String value = "";
        int element = xml.depth();
        while (xml.nextInside(element)) {
            if (xml.is("v")) {
                value = xml.text();
            } else if (xml.is("is")) {
                value = xml.richText();
            }
        }
        if (value.isEmpty()) {
            return "";
        }
        return switch (type) {
            case "", "n" -> workbook.number(value, style);
            case "s" -> workbook.sharedString(XmlPart.number(value));
            case "b" -> Boolean.toString(XmlPart.number(value) != 0);
            default -> XlsxCell.ofText(value);
        };
    }
}
