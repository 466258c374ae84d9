package dlsms.integration.sheet;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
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

    boolean isEmpty() throws IOException {
        var found = new AtomicBoolean();
        read(row -> {
            found.set(!row.cells().isEmpty());
            return !found.get();
        });
        return !found.get();
    }

    private Row row(XmlPart xml, int number) throws IOException {
        var row = new RowBuilder(budget);
        boolean isHidden = xml.isTrue("hidden");
        int element = xml.depth();
        int place = -1;
        while (xml.nextInside(element, "c")) {
            place = place(xml.attribute("r"), place + 1);
            readCell(xml, row, place);
        }
        return row.build(number, isHidden, 0);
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

    private void readCell(XmlPart xml, RowBuilder row, int place) throws IOException {
        String type = xml.attribute("t");
        XlsxFormat format = workbook.format(xml.number("s", -1));
        Value value = value(xml);
        if (value.isFormula() && value.text().equals("0") && format.kind() == XlsxFormat.Kind.NUMBER) {
            row.set(place, text(type, "0", XlsxFormat.GENERAL)); // no format may disguise a failed lookup as an ID
            return;
        }
        String text = value.text().isEmpty() ? "" : text(type, value.text(), format);
        row.set(place, text);
        if (format.kind() == XlsxFormat.Kind.SHORT_TIME
                && (type.isEmpty() || type.equals("n"))
                && text.startsWith("0")) {
            row.show(place, () -> text.substring(1));
        } else if (!text.isEmpty() && !format.code().isEmpty()) {
            switch (type) {
                case "", "n" -> row.show(place, () -> NumberFormatCode.showNumber(format.code(), text));
                case "s", "str", "inlineStr" -> row.show(place, () -> NumberFormatCode.showText(format.code(), text));
                default -> {} // formats don't apply to booleans and errors
            }
        }
    }

    private record Value(String text, boolean isFormula) {}

    private static Value value(XmlPart xml) throws IOException {
        boolean isFormula = false;
        String value = "";
        int element = xml.depth();
        while (xml.nextInside(element)) {
            if (xml.is("f")) {
                isFormula = true;
            } else if (xml.is("v")) {
                value = xml.text();
            } else if (xml.is("is")) {
                value = xml.richText();
            }
        }
        return new Value(value, isFormula);
    }

    private String text(String type, String value, XlsxFormat format) throws IOException {
        return switch (type) {
            case "", "n" -> workbook.number(value, format);
            case "s" -> workbook.sharedString(XmlPart.number(value));
            case "b" -> Boolean.toString(XmlPart.number(value) != 0);
            default -> XlsxCell.ofText(value);
        };
    }
}
