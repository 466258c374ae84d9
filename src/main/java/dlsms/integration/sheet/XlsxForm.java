package dlsms.integration.sheet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Converts workbooks saved as "Strict Open XML" to the regular format that fastexcel reads. The strict format has
 * different namespaces and stores dates as text.
 */
final class XlsxForm {

    private static final String STRICT = "http://purl.oclc.org/ooxml/officeDocument/relationships";
    private static final String USUAL = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /** Matches the type attribute of a cell that stores a date as text. */
    private static final Pattern DATE_TYPE = Pattern.compile("(<(?:\\w+:)?c\\s[^>]*?\\bt=)([\"'])d\\2");

    private XlsxForm() {}

    /** Returns the workbook converted to the regular format. */
    static byte[] usual(byte[] file) throws IOException {
        var usual = new ByteArrayOutputStream();
        try (ZipFile from = ZipFile.builder().setByteArray(file).get();
                var to = new ZipOutputStream(usual)) {
            for (ZipArchiveEntry part : Collections.list(from.getEntries())) {
                to.putNextEntry(new ZipEntry(part.getName()));
                try (InputStream content = from.getInputStream(part)) {
                    to.write(usual(part.getName(), content.readAllBytes()));
                }
            }
        }
        return usual.toByteArray();
    }

    /**
     * Converts one file of the workbook. Decodes it as ISO 8859-1, so that all other bytes stay unchanged whatever the
     * real encoding is.
     */
    private static byte[] usual(String name, byte[] part) {
        if (!name.endsWith(".xml") && !name.endsWith(".rels")) {
            return part;
        }
        String text = new String(part, StandardCharsets.ISO_8859_1).replace(STRICT, USUAL);
        return DATE_TYPE.matcher(text).replaceAll("$1$2str$2").getBytes(StandardCharsets.ISO_8859_1);
    }
}
