package dlsms.feature.account;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * A CAS server that implements only what CAS protocol 3.0 requires. Every visitor counts as already having a single
 * sign-on session.
 */
public final class StrictCasServer implements AutoCloseable {

    /** The query parameters of each login request. */
    final List<Map<String, String>> visits = new CopyOnWriteArrayList<>();

    /** The cookies of each logout request. */
    final List<String> logouts = new CopyOnWriteArrayList<>();

    private record Ticket(String service, boolean isFromPassword) {}

    private final HttpServer server;
    private final Map<String, Ticket> tickets = new ConcurrentHashMap<>();
    private final Map<String, String> services = new ConcurrentHashMap<>();
    private volatile String person = "";

    public StrictCasServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/cas/login", exchange -> login(exchange, query(exchange)));
        server.createContext("/cas/logout", this::logout);
        server.createContext("/cas/p3/serviceValidate", exchange -> validate(exchange, query(exchange)));
        server.start();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/cas");
    }

    /**
     * Sets the user for all later sign-ins.
     *
     * @param xml the content of {@code authenticationSuccess}
     */
    void knows(String xml) {
        person = xml;
    }

    /** Issues a ticket for a service, as {@code /login} does. */
    String ticket(String service, boolean isFromPassword) {
        String ticket = "ST-" + UUID.randomUUID();
        tickets.put(ticket, new Ticket(service, isFromPassword));
        services.put(service, ticket);
        return ticket;
    }

    /** Starts another single sign-on session, as in another browser. The earlier one never ends. */
    void beginAnotherSession() {
        services.clear();
    }

    /**
     * Ends the single sign-on session as {@code /logout} does, by notifying each service that received a ticket.
     *
     * @return the HTTP status of each service's response
     */
    List<Integer> signOut() throws IOException {
        var answers = new ArrayList<Integer>();
        for (var issued : services.entrySet()) {
            String request = """
                    <samlp:LogoutRequest xmlns:samlp="urn:oasis:names:tc:SAML:2.0:protocol" ID="1" Version="2.0">
                      <saml:NameID xmlns:saml="urn:oasis:names:tc:SAML:2.0:assertion">@NOT_USED@</saml:NameID>
                      <samlp:SessionIndex>%s</samlp:SessionIndex>
                    </samlp:LogoutRequest>""".formatted(issued.getValue());
            var connection =
                    (HttpURLConnection) URI.create(issued.getKey()).toURL().openConnection();
            connection.setDoOutput(true);
            try (var body = connection.getOutputStream()) {
                body.write(("logoutRequest=" + URLEncoder.encode(request, UTF_8)).getBytes(UTF_8));
            }
            answers.add(connection.getResponseCode());
        }
        return answers;
    }

    private void login(HttpExchange exchange, Map<String, String> asked) throws IOException {
        visits.add(asked);
        exchange.getResponseHeaders().add("Set-Cookie", "TGC=session; Path=/cas");
        String service = asked.get("service");
        String ticket = ticket(service, "true".equals(asked.get("renew")));
        go(exchange, service + (service.contains("?") ? "&" : "?") + "ticket=" + ticket);
    }

    /** Doesn't redirect to the service, like Apereo CAS with its default settings. */
    private void logout(HttpExchange exchange) throws IOException {
        try (exchange) {
            logouts.add(exchange.getRequestHeaders().getFirst("Cookie"));
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private void validate(HttpExchange exchange, Map<String, String> asked) throws IOException {
        if (!asked.containsKey("service") || !asked.containsKey("ticket")) {
            fail(exchange, "INVALID_REQUEST", "service and ticket are required");
            return;
        }
        Ticket ticket = tickets.remove(asked.get("ticket")); // any validation attempt consumes the ticket
        if (ticket == null) {
            fail(exchange, "INVALID_TICKET", "Ticket " + asked.get("ticket") + " not recognized");
        } else if (!ticket.service().equals(asked.get("service"))) {
            fail(exchange, "INVALID_SERVICE", "The ticket was issued for another service");
        } else if ("true".equals(asked.get("renew")) && !ticket.isFromPassword()) {
            fail(exchange, "INVALID_TICKET", "The ticket did not come from an initial login");
        } else {
            answer(exchange, "<cas:authenticationSuccess>" + person + "</cas:authenticationSuccess>");
        }
    }

    private static void fail(HttpExchange exchange, String code, String text) throws IOException {
        answer(
                exchange,
                "<cas:authenticationFailure code=\"" + code + "\">\n  " + text + "\n</cas:authenticationFailure>");
    }

    private static void answer(HttpExchange exchange, String content) throws IOException {
        String xml =
                "<cas:serviceResponse xmlns:cas='http://www.yale.edu/tp/cas'>" + content + "</cas:serviceResponse>";
        byte[] bytes = xml.getBytes(UTF_8);
        try (exchange) {
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private static void go(HttpExchange exchange, String address) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().add("Location", address);
            exchange.sendResponseHeaders(302, -1);
        }
    }

    private static Map<String, String> query(HttpExchange exchange) {
        return Arrays.stream(exchange.getRequestURI().getRawQuery().split("&"))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(each -> each[0], each -> URLDecoder.decode(each[1], UTF_8)));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
