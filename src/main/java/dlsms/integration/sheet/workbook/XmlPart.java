package dlsms.integration.sheet.workbook;

import dlsms.integration.sheet.limits.FileLimit;
import dlsms.integration.sheet.limits.TokenLimitReader;
import dlsms.integration.sheet.text.TextFile;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Walks through one XML part of a workbook, and limits everything that the parser keeps: the current token, the open
 * elements and the names seen so far. Ignores namespaces, which differ in "Strict Open XML". Refuses a DTD.
 */
final class XmlPart implements Closeable {

    /** The depth of the root element. */
    static final int ROOT_DEPTH = 1;

    private static final int DECLARATION_BYTES_MAX = 128;
    private static final Pattern ENCODING = Pattern.compile("<\\?xml[^>]*encoding\\s*=\\s*[\"']([A-Za-z][\\w.-]*)");

    private final TokenLimitReader reader;
    private final XMLStreamReader parser;
    private final Set<String> seenNames = new HashSet<>();
    private int seenNameChars;
    private int depth;

    /** Opens the part and moves to its root element. */
    XmlPart(InputStream part) throws IOException {
        reader = new TokenLimitReader(openReader(new BufferedInputStream(part)), FileLimit.XML_TOKEN_CHARS);
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty("jdk.xml.dtd.support", "deny");
        // Turn off the two entity size limits, because ordinary escapes such as &amp; count towards them. This is safe:
        // DTDs are refused, so a file can't define its own entities.
        factory.setProperty("jdk.xml.totalEntitySizeLimit", "0");
        factory.setProperty("jdk.xml.maxGeneralEntitySizeLimit", "0");
        factory.setProperty("jdk.xml.elementAttributeLimit", "0"); // checked here, to name the limit
        try {
            parser = factory.createXMLStreamReader(reader);
        } catch (XMLStreamException e) {
            throw new IOException(e);
        }
        while (depth < ROOT_DEPTH) {
            advance();
        }
    }

    /** Decodes the part here, because the parser would print encoding errors to the standard error stream. */
    private static Reader openReader(BufferedInputStream part) throws IOException {
        part.mark(DECLARATION_BYTES_MAX);
        byte[] start = part.readNBytes(DECLARATION_BYTES_MAX);
        part.reset();
        Optional<TextFile> unicode = TextFile.byByteOrderMark(start);
        if (unicode.isPresent()) {
            part.skipNBytes(unicode.get().start());
            return new InputStreamReader(part, unicode.get().charset());
        }
        Matcher declaration = ENCODING.matcher(new String(start, StandardCharsets.ISO_8859_1));
        return new InputStreamReader(part, declaration.lookingAt() ? declaration.group(1) : "UTF-8");
    }

    int depth() {
        return depth;
    }

    /** Moves to the next descendant of the open element at {@code parentDepth}. Returns false if there is none. */
    boolean nextElementWithin(int parentDepth) throws IOException {
        while (depth >= parentDepth) {
            if (advance() == XMLStreamConstants.START_ELEMENT) {
                return true;
            }
        }
        return false;
    }

    /** Like {@link #nextElementWithin(int)}, but passes over elements with other names. */
    boolean nextElementWithin(int parentDepth, String name) throws IOException {
        while (nextElementWithin(parentDepth)) {
            if (hasName(name)) {
                return true;
            }
        }
        return false;
    }

    boolean hasName(String name) {
        return parser.getLocalName().equals(name);
    }

    /** Returns an attribute of the current element, or an empty string. */
    String attribute(String name) {
        return Objects.requireNonNullElse(parser.getAttributeValue(null, name), "");
    }

    boolean isAttributeTrue(String attribute) {
        return Set.of("1", "true").contains(attribute(attribute));
    }

    int number(String attribute, int fallback) throws IOException {
        String value = attribute(attribute);
        return value.isEmpty() ? fallback : number(value);
    }

    static int number(String value) throws IOException {
        try {
            return Integer.parseInt(value.strip());
        } catch (NumberFormatException e) {
            throw new IOException(e);
        }
    }

    /** Reads to the end of the current element, and returns all text in it. */
    String readText() throws IOException {
        var content = new StringBuilder();
        int elementDepth = depth;
        while (depth >= elementDepth) {
            if (advance() == XMLStreamConstants.CHARACTERS) {
                content.append(parser.getTextCharacters(), parser.getTextStart(), parser.getTextLength());
                FileLimit.CELL_CHARS.check(content.length());
            }
        }
        return content.toString();
    }

    /**
     * Reads to the end of a rich text element, and returns its plain text. Pronunciation hints, as used in Japanese,
     * are left out.
     */
    String readRichText() throws IOException {
        var content = new StringBuilder();
        int elementDepth = depth;
        while (nextElementWithin(elementDepth)) {
            if (hasName("t")) {
                FileLimit.CELL_CHARS.check(content.append(readText()).length());
            } else if (hasName("rPh")) {
                readText();
            }
        }
        return content.toString();
    }

    private int advance() throws IOException {
        reader.startToken();
        try {
            int event = parser.next();
            if (event == XMLStreamConstants.START_ELEMENT) {
                enterElement();
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                depth -= 1;
            } else if (event == XMLStreamConstants.PROCESSING_INSTRUCTION) {
                countName("", parser.getPITarget());
            }
            return event;
        } catch (XMLStreamException e) {
            throw new IOException(e);
        }
    }

    private void enterElement() {
        depth += 1;
        FileLimit.XML_DEPTH.check(depth);
        FileLimit.XML_ATTRIBUTES.check(parser.getAttributeCount() + parser.getNamespaceCount());
        countName(parser.getPrefix(), parser.getLocalName());
        for (int i = 0; i < parser.getAttributeCount(); i++) {
            countName(parser.getAttributePrefix(i), parser.getAttributeLocalName(i));
        }
        for (int i = 0; i < parser.getNamespaceCount(); i++) {
            countName(parser.getNamespacePrefix(i), Objects.requireNonNullElse(parser.getNamespaceURI(i), ""));
        }
    }

    private void countName(String prefix, String localName) {
        String name = prefix == null || prefix.isEmpty() ? localName : prefix + ":" + localName;
        if (seenNames.add(name)) {
            seenNameChars += name.length();
            FileLimit.XML_NAMES_CHARS.check(seenNameChars);
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
