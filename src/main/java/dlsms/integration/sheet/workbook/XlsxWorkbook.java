package dlsms.integration.sheet.workbook;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.PackedStrings;
import dlsms.integration.sheet.limits.ReadBudget;
import dlsms.integration.sheet.text.RawRows;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the sheets of an Excel file have in common: the archive, the shared strings, the styles and the date system. */
public final class XlsxWorkbook {

    /** The day with the serial number 0, allowing for Excel's nonexistent 29 February 1900. */
    private static final LocalDate EPOCH_1900 = LocalDate.of(1899, 12, 30);

    private static final LocalDate EPOCH_1904 = LocalDate.of(1904, 1, 1);

    private final ZipParts parts;
    private final ReadBudget budget;
    private final PackedStrings sharedStrings;
    private List<XlsxFormat> styles = List.of();
    private LocalDate epoch = EPOCH_1900;

    private record PartNames(String workbook, String strings, String styles) {}

    private XlsxWorkbook(ZipParts parts, ReadBudget budget) {
        this.parts = parts;
        this.budget = budget;
        this.sharedStrings = new PackedStrings(budget);
    }

    /** Returns the visible sheets, without reading their rows yet. */
    public static List<RawRows> readVisibleSheets(ZipParts parts, ReadBudget budget) throws IOException {
        var workbook = new XlsxWorkbook(parts, budget);
        PartNames names = workbook.readPartNames();
        List<RawRows> sheets = workbook.readSheets(names.workbook());
        workbook.readStyles(names.styles());
        workbook.readSharedStrings(names.strings());
        return sheets;
    }

    private PartNames readPartNames() throws IOException {
        String workbookPart = "xl/workbook.xml";
        String stringsPart = "xl/sharedStrings.xml";
        String stylesPart = "xl/styles.xml";
        try (XmlPart xml = open("[Content_Types].xml")) {
            while (xml.nextElementWithin(XmlPart.ROOT_DEPTH, "Override")) {
                String type = xml.attribute("ContentType");
                String part = resolve("", readNameAttribute(xml, "PartName"));
                if (type.endsWith(".sheet.main+xml") || type.endsWith(".sheet.macroEnabled.main+xml")) {
                    workbookPart = part;
                } else if (type.endsWith(".spreadsheetml.sharedStrings+xml")) {
                    stringsPart = part;
                } else if (type.endsWith(".spreadsheetml.styles+xml")) {
                    stylesPart = part;
                }
            }
        }
        return new PartNames(workbookPart, stringsPart, stylesPart);
    }

    private List<RawRows> readSheets(String part) throws IOException {
        Map<String, String> targets = readRelationships(part);
        List<RawRows> sheets = new ArrayList<>();
        try (XmlPart xml = open(part)) {
            while (xml.nextElementWithin(XmlPart.ROOT_DEPTH)) {
                if (xml.hasName("workbookPr") && xml.isAttributeTrue("date1904")) {
                    epoch = EPOCH_1904;
                } else if (xml.hasName("sheet")
                        && !Set.of("hidden", "veryHidden").contains(xml.attribute("state"))) {
                    budget.consume(FileLimit.SHEETS, 1);
                    String target = targets.getOrDefault(xml.attribute("id"), "");
                    sheets.add(new XlsxRows(this, readNameAttribute(xml, "name"), target, budget));
                }
            }
        }
        if (sheets.isEmpty()) {
            throw new IOException("no visible sheet");
        }
        return sheets;
    }

    /**
     * Returns the names of the parts (files in the workbook's archive) to which the given part refers, keyed by
     * relationship id.
     */
    private Map<String, String> readRelationships(String part) throws IOException {
        String folder = part.substring(0, part.lastIndexOf('/') + 1);
        var targets = new HashMap<String, String>();
        try (XmlPart xml = open(folder + "_rels/" + part.substring(folder.length()) + ".rels")) {
            while (xml.nextElementWithin(XmlPart.ROOT_DEPTH, "Relationship")) {
                targets.put(readNameAttribute(xml, "Id"), resolve(folder, readNameAttribute(xml, "Target")));
                FileLimit.ZIP_ENTRIES.check(targets.size());
            }
        }
        return targets;
    }

    private static String readNameAttribute(XmlPart xml, String attribute) {
        String name = xml.attribute(attribute);
        FileLimit.NAME_CHARS.check(name.length());
        return name;
    }

    private static String resolve(String folder, String target) {
        return target.startsWith("/") ? target.substring(1) : folder + target;
    }

    private void readStyles(String part) {
        try (XmlPart xml = open(part)) {
            styles = XlsxFormat.readStyles(xml);
        } catch (IOException missingOrDamaged) {
            // Without the styles, the table is still usable, but its dates are read as numbers.
        }
    }

    private void readSharedStrings(String part) throws IOException {
        if (parts.has(part)) {
            try (XmlPart xml = open(part)) {
                while (xml.nextElementWithin(XmlPart.ROOT_DEPTH, "si")) {
                    budget.consume(FileLimit.SHARED_STRINGS, 1);
                    sharedStrings.add(XlsxCell.ofText(xml.readRichText()));
                }
            }
        }
    }

    XmlPart open(String part) throws IOException {
        return new XmlPart(parts.open(part));
    }

    String sharedString(int index) throws IOException {
        if (index < 0 || index >= sharedStrings.size()) {
            throw new IOException("no shared string " + index);
        }
        String text = sharedStrings.get(index);
        budget.consume(FileLimit.UNPACKED_BYTES, text.length());
        return text;
    }

    XlsxFormat formatOfStyle(int style) {
        return style >= 0 && style < styles.size() ? styles.get(style) : XlsxFormat.GENERAL;
    }

    String formatNumber(String value, XlsxFormat format) {
        return XlsxCell.ofNumber(value, format, epoch);
    }
}
