package dlsms.integration.sheet;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The target of {@code bin/fuzz tables}. If the first byte is the index of a workbook part, the rest replaces it,
 * so that mutations reach the XML. Any other input is the file itself.
 */
public final class TableFuzzer {

    private static final Column ID = Column.of("id", "学号");
    private static final SheetReader READER =
            new SheetReader(List.of(ID, Column.of("name").withFallbackTitles("who")), ID);

    private static final SortedMap<String, String> PARTS = Workbooks.parts("""
            <row r='3'><c r='A3' s='3'><v>1.2E1</v></c><c t='s'><v>0</v></c><c r='D3' s='1'><v>46380.5</v></c></row>
            <row><c s='2'><f>A1</f><v>0.25</v></c><c t='b'><v>1</v></c><c t='d'><v>2026-12-24T08:00:00</v></c></row>
            <row><c t='str'><v><![CDATA[Total]]>_x000A_&amp;&#228;</v></c><!-- c --><?p i?></row>""");
    private static final List<String> NAMES = List.copyOf(PARTS.keySet());

    private TableFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) {
        read(input);
    }

    static SheetFile read(byte[] input) {
        SheetFile read = READER.read(file(input), Optional.empty());
        return read instanceof SheetFile.Table table ? table.withoutRows(line -> RemarkLines.isRemark(line, ID)) : read;
    }

    private static byte[] file(byte[] input) {
        if (input.length == 0 || Byte.toUnsignedInt(input[0]) >= NAMES.size()) {
            return input;
        }
        var parts = new TreeMap<>(PARTS);
        parts.put(NAMES.get(input[0]), new String(input, 1, input.length - 1, StandardCharsets.ISO_8859_1));
        return Workbooks.zip(parts);
    }

    static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        PARTS.forEach(
                (name, xml) -> seeds.add(((char) NAMES.indexOf(name) + "<?xml version='1.0' encoding='UTF-8'?>" + xml)
                        .getBytes(StandardCharsets.UTF_8)));
        seeds.add(Workbooks.zip(PARTS));
        seeds.add(SheetWriter.writeXlsx("S", List.of(List.of("id"), List.of("1"))));
        for (String charset : List.of("UTF-8", "UTF-16")) {
            seeds.add("List\nid,name,note\n=\"01\",Jörg,\"a, b\"\n2,王小明,'=1\nTotal,2\n"
                    .getBytes(Charset.forName(charset)));
        }
        seeds.add("sep=;\r\nid;who\r\n1;Ann\r\n".getBytes(StandardCharsets.UTF_8));
        return seeds;
    }

    /** Writes the seeds into the given folder. */
    public static void main(String[] arguments) throws IOException {
        List<byte[]> seeds = seeds();
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(Path.of(arguments[0], "seed-" + i), seeds.get(i));
        }
    }
}
