package dlsms.integration.auth;

import dlsms.integration.auth.UniversityAccounts.Refused;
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
final class CasAnswer {

    /** The key of the CAS user name. An attribute with the same name can't override it. */
    static final String USER = "user";

    private static final String SUCCESS = "serviceResponse/authenticationSuccess";
    private static final String FAILURE = "serviceResponse/authenticationFailure";

    /** The prefix for names taken from an {@code attribute} element. No XML element name can start with it. */
    private static final String NAMED = "@";

    /** The names of the open XML elements, outermost first. */
    private final Deque<String> open = new ArrayDeque<>();

    private final StringBuilder text = new StringBuilder();
    private final List<String> users = new ArrayList<>();
    private final Map<String, List<String>> attributes = new TreeMap<>();
    private String code = "";

    private CasAnswer() {}

    /**
     * Returns the person's attributes, including {@link #USER}.
     *
     * @throws Refused if the server doesn't confirm the ticket, or if the XML is not a CAS response
     */
    static Map<String, Object> attributes(byte[] xml) throws Refused {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        var answer = new CasAnswer();
        try {
            XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(xml));
            while (reader.hasNext()) {
                answer.take(reader, reader.next());
            }
        } catch (XMLStreamException e) {
            throw new Refused("the answer of --cas is no XML: " + e.getMessage());
        }
        return answer.result();
    }

    private void take(XMLStreamReader reader, int event) throws Refused {
        switch (event) {
            case XMLStreamConstants.DTD -> throw new Refused("the answer of --cas has a DTD");
            case XMLStreamConstants.START_ELEMENT -> begin(reader);
            case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> text.append(reader.getText());
            case XMLStreamConstants.END_ELEMENT ->
                end(open.removeLast(), text.toString().strip());
            default -> {} // comments and white space
        }
    }

    private void begin(XMLStreamReader reader) {
        Optional<String> name = Optional.ofNullable(reader.getAttributeValue(null, "name"));
        open.addLast(name.map(NAMED::concat).orElse(reader.getLocalName()));
        text.setLength(0);
        Optional.ofNullable(reader.getAttributeValue(null, "value")).ifPresent(text::append);
        code = Optional.ofNullable(reader.getAttributeValue(null, "code")).orElse(code);
    }

    private void end(String name, String value) throws Refused {
        text.setLength(0);
        String parent = String.join("/", open);
        if ((parent + "/" + name).equals(FAILURE)) {
            throw new Refused("--cas says " + code + ": " + value);
        }
        if (parent.equals(SUCCESS) && name.equals(USER)) {
            users.add(value);
        } else if (parent.equals(SUCCESS + "/attributes") || parent.equals(SUCCESS) && name.startsWith(NAMED)) {
            attributes
                    .computeIfAbsent(name.replaceFirst("^" + NAMED, ""), none -> new ArrayList<>())
                    .add(value);
        }
    }

    private Map<String, Object> result() throws Refused {
        // Two user names mean that the server copied user input into its response without escaping it.
        if (users.size() != 1 || users.getFirst().isEmpty()) {
            throw new Refused("the answer of --cas names " + users.size() + " people. Is it a CAS server's address?");
        }
        Map<String, Object> result = new TreeMap<>(attributes);
        result.put(USER, users);
        return result;
    }
}
