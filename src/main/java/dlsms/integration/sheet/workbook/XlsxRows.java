package dlsms.integration.sheet.workbook;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.text.RawRows;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Reads the rows of one sheet of an Excel file. A formula yields the result that was saved with it. */
public record XlsxRows(XlsxWorkbook workbook, String name, String part, ReadBudget budget) implements RawRows {

    private static final int ALPHABET_SIZE = 26;

    @Override
    public String format() {
        return "Excel, sheet '" + name + "'";
    }

    @Override
    public Optional<Failure> read(Predicate<Row> visitor) throws IOException {
        try (XmlPart xml = workbook.open(part)) {
            boolean shouldContinue = xml.nextElementWithin(XmlPart.ROOT_DEPTH, "sheetData");
            int dataDepth = xml.depth();
            int rowNumber = 0;
            while (shouldContinue && xml.nextElementWithin(dataDepth, "row")) {
                rowNumber = xml.number("r", rowNumber + 1);
                shouldContinue = visitor.test(readRow(xml, rowNumber));
            }
        }
        return Optional.empty();
    }

    public boolean isEmpty() throws IOException {
        var hasCells = new AtomicBoolean();
        read(row -> {
            hasCells.set(!row.cells().isEmpty());
            return !hasCells.get();
        });
        return !hasCells.get();
    }

    private Row readRow(XmlPart xml, int rowNumber) throws IOException {
        var row = new RowBuilder(budget);
        boolean isHidden = xml.isAttributeTrue("hidden");
        int elementDepth = xml.depth();
        int position = -1;
        while (xml.nextElementWithin(elementDepth, "c")) {
            position = columnIndex(xml.attribute("r"), position + 1);
            readCell(xml, row, position);
        }
        return row.build(rowNumber, isHidden, 0);
    }

    /**
     * Returns the zero-based column index of a cell reference such as AB12. Stops parsing once the index exceeds
     * {@link FileLimit#COLUMNS}.
     */
    private static int columnIndex(String reference, int fallback) {
        int column = 0;
        for (int index = 0; index < reference.length() && column <= FileLimit.COLUMNS.max(); index++) {
            char letter = Character.toUpperCase(reference.charAt(index));
            if (letter >= 'A' && letter <= 'Z') {
                column = column * ALPHABET_SIZE + letter - 'A' + 1;
            }
        }
        return column == 0 ? fallback : column - 1;
    }

    private void readCell(XmlPart xml, RowBuilder row, int position) throws IOException {
        String type = xml.attribute("t");
        XlsxFormat format = workbook.formatOfStyle(xml.number("s", -1));
        Value value = readValue(xml);
        if (value.isFormula() && value.text().equals("0") && format.kind() == XlsxFormat.Kind.NUMBER) {
            row.set(
                    position,
                    cellText(type, "0", XlsxFormat.GENERAL)); // a formatted failed lookup could look like an ID
            return;
        }
        String text = value.text().isEmpty() ? "" : cellText(type, value.text(), format);
        row.set(position, text);
        if (format.kind() == XlsxFormat.Kind.SHORT_TIME
                && (type.isEmpty() || type.equals("n"))
                && text.startsWith("0")) {
            row.setFormatted(position, () -> text.substring(1));
        } else if (!text.isEmpty() && !format.code().isEmpty()) {
            switch (type) {
                case "", "n" -> row.setFormatted(position, () -> NumberFormatCode.formatNumber(format.code(), text));
                case "s", "str", "inlineStr" ->
                    row.setFormatted(position, () -> NumberFormatCode.formatText(format.code(), text));
                default -> {} // formats don't apply to booleans and errors
            }
        }
    }

    private record Value(String text, boolean isFormula) {}

    private static Value readValue(XmlPart xml) throws IOException {
        boolean isFormula = false;
        String value = "";
        int elementDepth = xml.depth();
        while (xml.nextElementWithin(elementDepth)) {
            if (xml.hasName("f")) {
                isFormula = true;
            } else if (xml.hasName("v")) {
                value = xml.readText();
            } else if (xml.hasName("is")) {
                value = xml.readRichText();
            }
        }
        return new Value(value, isFormula);
    }

    private String cellText(String type, String value, XlsxFormat format) throws IOException {
        return switch (type) {
            case "", "n" -> workbook.formatNumber(value, format);
            case "s" -> workbook.sharedString(XmlPart.number(value));
            case "b" -> Boolean.toString(XmlPart.number(value) != 0);
            default -> XlsxCell.ofText(value);
        };
    }
}
