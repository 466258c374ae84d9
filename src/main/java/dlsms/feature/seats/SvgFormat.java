package dlsms.feature.seats;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.text.ParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParser;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Reads the size of an uploaded SVG file, and refuses one with scripts, or with an element that {@link SvgElements}
 * doesn't allow. The content security policy already blocks scripts in a served file, but not in a copy that a user
 * saves and opens.
 */
final class SvgFormat extends DefaultHandler {

    private static final String NOT_A_PICTURE_MESSAGE = "the file is not a PNG, JPEG, WebP or SVG picture";

    /**
     * The nominal length of the longer side. A vector drawing has no pixel size, and its units may be anything from
     * micrometres to metres.
     */
    private static final int LONGER_SIDE_PIXELS = 4_000;

    private static final String NUMBER = "([-+]?(?:\\d{1,12}(?:\\.\\d*)?|\\.\\d+)(?:[eE][-+]?\\d{1,2})?)";
    private static final Pattern VIEW_BOX = Pattern.compile(String.join("[\\s,]+", NUMBER, NUMBER, NUMBER, NUMBER));
    private static final Pattern LENGTH = Pattern.compile(NUMBER + "(|px|pt|pc|mm|cm|in)");
    private static final Map<String, Double> PIXELS_PER_UNIT =
            Map.of("", 1.0, "px", 1.0, "pt", 96 / 72.0, "pc", 16.0, "mm", 96 / 25.4, "cm", 96 / 2.54, "in", 96.0);

    /** The elements that draw something themselves, apart from an embedded {@code image}. */
    private static final Set<String> SHAPES = Set.of(
            "path", "rect", "circle", "ellipse", "line", "polyline", "polygon", "text", "flowRoot", "foreignObject");

    /** The elements whose shapes only cut or decorate others. */
    private static final Set<String> CLIPS = Set.of("clipPath", "mask", "marker");

    private static final Pattern EVENT_HANDLER = Pattern.compile("on[a-z]+");
    private static final Pattern SPACE = Pattern.compile("\\s");

    /**
     * Raised limits for the XML parser. Some SVG files exceed the JDK's default limits, because they define an XML
     * entity for each style or contain an escaped copy of their source document.
     */
    private static final Map<String, String> PARSER_LIMITS = Map.of(
            "jdk.xml.entityExpansionLimit", "200000",
            "jdk.xml.entityReplacementLimit", "1000000",
            "jdk.xml.totalEntitySizeLimit", "5000000",
            "jdk.xml.maxGeneralEntitySizeLimit", "5000000",
            "jdk.xml.maxElementDepth", "1000");

    private int elementCount;
    private boolean isSvg;
    private boolean hasScript;
    private Optional<String> refusedElement = Optional.empty();
    private int metadataDepth;
    private int clipDepth;
    private boolean hasLinkedPicture;
    private boolean hasDrawing;
    private double width;
    private double height;

    private SvgFormat() {}

    /** @throws ParseException with a message for the caller, if the file is refused */
    static PictureFormat of(byte[] file) throws ParseException {
        var svg = new SvgFormat();
        try {
            newParser().parse(new ByteArrayInputStream(file), svg);
        } catch (SAXException | IOException e) {
            throw new ParseException(svg.isSvg ? "the SVG file is damaged or incomplete" : NOT_A_PICTURE_MESSAGE, 0);
        }
        if (!svg.isSvg) {
            throw new ParseException(NOT_A_PICTURE_MESSAGE, 0);
        }
        if (svg.hasScript) {
            throw new ParseException("the SVG file contains a script: save it without, or as a PNG file", 0);
        }
        if (svg.refusedElement.isPresent()) {
            throw new ParseException(
                    "the SVG file contains the element <" + svg.refusedElement.get()
                            + ">, which is not allowed: save it without, or as a PNG file",
                    0);
        }
        if (svg.hasLinkedPicture && !svg.hasDrawing) {
            // picture-form.js recognizes this message, and doesn't rasterise such a file.
            throw new ParseException("the SVG file only links to its picture: upload that picture, or embed it", 0);
        }
        if (svg.width <= 0 || svg.height <= 0) {
            throw new ParseException("the SVG file has no size: give it a viewBox, or save it as a PNG file", 0);
        }
        double scale = LONGER_SIDE_PIXELS / Math.max(svg.width, svg.height);
        return new PictureFormat("image/svg+xml", roundToPixels(svg.width * scale), roundToPixels(svg.height * scale));
    }

    private static int roundToPixels(double length) {
        return (int) Math.max(1, Math.round(length));
    }

    /** Creates a parser that allows a DTD with entities, as drawing programs write it, but reads no external files. */
    private static SAXParser newParser() throws SAXException {
        try {
            SAXParserFactory factory = SAXParserFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            factory.setFeature("http://xml.org/sax/features/external-general-entities", false);
            factory.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
            SAXParser parser = factory.newSAXParser();
            for (Map.Entry<String, String> limit : PARSER_LIMITS.entrySet()) {
                parser.setProperty(limit.getKey(), limit.getValue());
            }
            return parser;
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK's parser has these features", e);
        }
    }

    @Override
    public void processingInstruction(String target, String data) {
        hasScript |= target.equals("xml-stylesheet"); // it may be XSLT, which can write a script
    }

    @Override
    public void startElement(String namespace, String name, String qualifiedName, Attributes attributes) {
        if (elementCount++ == 0) {
            isSvg = namespace.equals(SvgElements.SVG_NAMESPACE) && name.equals("svg");
            readSize(attributes);
        }
        hasScript |= name.equals("script");
        if (refusedElement.isEmpty() && !SvgElements.isAllowed(namespace, name, metadataDepth > 0)) {
            refusedElement = Optional.of(name);
        }
        if (name.equals("metadata")) {
            metadataDepth++;
        }
        recordContent(name, attributes);
        for (int index = 0; index < attributes.getLength(); index++) {
            String value =
                    SPACE.matcher(attributes.getValue(index)).replaceAll("").toLowerCase(Locale.ROOT);
            hasScript |= EVENT_HANDLER.matcher(attributes.getQName(index)).matches() || value.contains("javascript:");
        }
    }

    /** Browsers load no other file for an SVG file that is shown as a picture. */
    private void recordContent(String name, Attributes attributes) {
        clipDepth += CLIPS.contains(name) ? 1 : 0;
        boolean isPicture = name.equals("image");
        boolean isEmbedded = IntStream.range(0, attributes.getLength())
                .filter(index -> attributes.getLocalName(index).equals("href"))
                .anyMatch(index -> attributes.getValue(index).strip().regionMatches(true, 0, "data:", 0, 5));
        hasLinkedPicture |= isPicture && !isEmbedded;
        hasDrawing |= clipDepth == 0 && (isPicture ? isEmbedded : SHAPES.contains(name));
    }

    @Override
    public void endElement(String namespace, String name, String qualifiedName) {
        clipDepth -= CLIPS.contains(name) ? 1 : 0;
        if (name.equals("metadata")) {
            metadataDepth--;
        }
    }

    private void readSize(Attributes root) {
        width = lengthInPixels(root, "width");
        height = lengthInPixels(root, "height");
        Matcher box = VIEW_BOX.matcher(attributeValue(root, "viewBox"));
        if ((width <= 0 || height <= 0) && box.matches()) {
            width = Double.parseDouble(box.group(3));
            height = Double.parseDouble(box.group(4));
        }
    }

    /** Returns 0 for a missing or relative length. */
    private static double lengthInPixels(Attributes root, String name) {
        Matcher length = LENGTH.matcher(attributeValue(root, name));
        return length.matches() ? Double.parseDouble(length.group(1)) * PIXELS_PER_UNIT.get(length.group(2)) : 0;
    }

    private static String attributeValue(Attributes root, String name) {
        return Objects.requireNonNullElse(root.getValue(name), "").strip();
    }
}
