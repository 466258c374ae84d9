package dlsms.integration.auth;

import dlsms.integration.auth.OidcAuthenticator.Refused;
import java.io.ByteArrayInputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Parses a CAS server's ticket validation response (CAS protocol 3, appendix A). An attribute is either an element
 * named after the attribute or, on older servers, an {@code attribute} element with a name and a value.
 */
final class CasResponse {

    /** The key of the CAS user name. An attribute with the same name can't override it. */
    static final String USER = "user";

    private static final String SUCCESS_PATH = "serviceResponse/authenticationSuccess";
    private static final String FAILURE_PATH = "serviceResponse/authenticationFailure";

    /**
     * Marks a name that comes from {@code <attribute name="...">}. No XML element name can start with this prefix, so
     * the two kinds of name cannot be confused.
     */
    private static final String NAMED_ATTRIBUTE_PREFIX = "@";

    /** The names of the open XML elements, outermost first. */
    private final Deque<String> openElements = new ArrayDeque<>();

    private final StringBuilder text = new StringBuilder();
    private final List<String> userNames = new ArrayList<>();
    private final Map<String, List<String>> attributes = new TreeMap<>();
    private String errorCode = "";

    private CasResponse() {}

    /**
     * Returns the person's attributes, including {@link #USER}.
     *
     * @throws Refused if the server doesn't confirm the ticket, or if the XML is not a CAS response
     */
    static Map<String, Object> parseAttributes(byte[] xml) throws Refused {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        var response = new CasResponse();
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(xml));
            while (reader.hasNext()) {
                response.handleEvent(reader, reader.next());
            }
        } catch (XMLStreamException e) {
            throw new Refused("the answer of --cas is no XML: " + e.getMessage());
        }
        return response.result();
    }

    private void handleEvent(XMLStreamReader reader, int event) throws Refused {
        switch (event) {
            case XMLStreamConstants.DTD -> throw new Refused("the answer of --cas has a DTD");
            case XMLStreamConstants.START_ELEMENT -> startElement(reader);
            case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> text.append(reader.getText());
            case XMLStreamConstants.END_ELEMENT ->
                endElement(openElements.removeLast(), text.toString().strip());
            default -> {} // comments and white space
        }
    }

    private void startElement(XMLStreamReader reader) {
        Optional<String> name = Optional.ofNullable(reader.getAttributeValue(null, "name"));
        openElements.addLast(name.map(NAMED_ATTRIBUTE_PREFIX::concat).orElse(reader.getLocalName()));
        text.setLength(0);
        Optional.ofNullable(reader.getAttributeValue(null, "value")).ifPresent(text::append);
        errorCode = Optional.ofNullable(reader.getAttributeValue(null, "code")).orElse(errorCode);
    }

    private void endElement(String name, String value) throws Refused {
        text.setLength(0);
        String parent = String.join("/", openElements);
        if ((parent + "/" + name).equals(FAILURE_PATH)) {
            throw new Refused("--cas says " + errorCode + ": " + value);
        }
        if (parent.equals(SUCCESS_PATH) && name.equals(USER)) {
            userNames.add(value);
        } else if (parent.equals(SUCCESS_PATH + "/attributes")
                || parent.equals(SUCCESS_PATH) && name.startsWith(NAMED_ATTRIBUTE_PREFIX)) {
            attributes
                    .computeIfAbsent(name.replaceFirst("^" + NAMED_ATTRIBUTE_PREFIX, ""), none -> new ArrayList<>())
                    .add(value);
        }
    }

    private Map<String, Object> result() throws Refused {
        // Require exactly one user name. A second name could only have been injected through user input that the server
        // copied into its response without escaping.
        if (userNames.size() != 1 || userNames.getFirst().isEmpty()) {
            throw new Refused(
                    "the answer of --cas names " + userNames.size() + " people. Is it a CAS server's address?");
        }
        Map<String, Object> result = new TreeMap<>(attributes);
        result.put(USER, userNames);
        return result;
    }
}
