package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.icegreen.greenmail.util.GreenMail;
import dlsms.core.model.value.Slot;
import dlsms.feature.messages.mail.CalendarApp;
import dlsms.feature.messages.mail.MailServers;
import dlsms.feature.messages.push.FakePushService;
import dlsms.net.tls.CertificateAuthority;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.OperatorToken;
import dlsms.servers.CampusMail;
import dlsms.tier.Tier;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows Ben from an offer to the cancellation of his seat, through a real mail server and a push service. He has
 * changed no settings. His calendar gets the attachments, which an independent parser reads.
 */
@Tier.All
class OfferToCancellationTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private final HttpClient web = HttpClient.newHttpClient();
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(3));
    private final Slot slot = new Slot(start, start.plus(Duration.ofHours(2)));
    private final CalendarApp calendar = new CalendarApp();
    private final Set<String> readIds = new HashSet<>();
    private final Map<NodeOption, String> options = new EnumMap<>(NodeOption.class);
    private final FakePushService phone = new FakePushService();
    private Callable<List<MimeMessage>> inbox;
    private Server server;
    private String node;
    private String staff;
    private String ben;

    OfferToCancellationTest() throws Exception {}

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
        phone.close();
    }

    @Test
    void throughGreenMail() throws Exception {
        GreenMail mails = MailServers.of("smtp");
        mails.start();
        try {
            options.put(
                    NodeOption.MAIL_SERVER,
                    "smtp://127.0.0.1:" + mails.getSmtp().getPort() + "?tls=off");
            inbox = () -> List.of(mails.getReceivedMessages());
            followBen();
        } finally {
            mails.stop();
        }
    }

    @Test
    @Tier.Release
    @EnabledIf("dlsms.servers.CampusMail#isThere")
    void throughPostfix(@TempDir Path mailFolder) throws Exception {
        Path keys = CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                .issue("mail", List.of("localhost"), Instant.now());
        try (var mails = new CampusMail(mailFolder, keys)) {
            Path password = Files.writeString(folder.resolve("password"), CampusMail.PASSWORD);
            options.put(NodeOption.MAIL_SERVER, "smtp://seats@localhost:" + mails.smtpPort);
            options.put(NodeOption.MAIL_PASSWORD_FILE, password.toString());
            options.put(NodeOption.MAIL_CA, folder.resolve("ca/ca.crt").toString());
            inbox = mails::mailsToBen;
            followBen();
        }
    }

    private void followBen() throws Exception {
        startNode();
        int offered = addSeat("A5");
        int other = addSeat("B7");
        offerToBen(offered);

        String offer = readMailAndPush("Seat A5 is available");
        assertThat(calendar.entries()).isEmpty();

        ask("", "POST", "/v1/actionLinks/" + find("/do/(\\S+)", offer) + ":use", "{}");
        assertThat(readMailAndPush("You have reserved seat A5")).contains("Check in by");
        assertThat(phone.received.getLast().message().get("body").getAsString()).contains("Check in by");
        assertCalendarHas("Seat A5", slot);

        ask(staff, "POST", reservationOfBen() + ":move", "{'seat_id':" + other + "}");
        readMailAndPush("Your reservation has changed: seat B7");
        assertCalendarHas("Seat B7", slot);

        server.close();
        startNode(); // the next leader must know of the entry
        ask(ben, "POST", reservationOfBen() + ":move", "{'seat_id':" + offered + "}");
        readMail("You have reserved seat A5");
        assertCalendarHas("Seat A5", slot);

        String cancelled = reservationOfBen();
        ask(ben, "POST", cancelled + ":cancel", "{}");
        readMail("Seat A5 is no longer reserved for you");
        assertThat(calendar.entries()).isEmpty();

        ask(ben, "POST", cancelled + ":undo", "{}");
        readMail("You have reserved seat A5");
        assertCalendarHas("Seat A5", slot);

        ask(staff, "POST", reservationOfBen() + ":cancel", "{}");
        readMailAndPush("Your reservation for seat A5 is cancelled");
        assertThat(calendar.entries()).isEmpty();
        assertThat(phone.received.stream().map(each -> each.message().get("id")).distinct())
                .as("his own changes are emailed for the calendar only")
                .hasSize(4);
    }

    private void startNode() throws Exception {
        options.put(NodeOption.ID, "n1");
        options.put(NodeOption.DATA, folder.resolve("data").toString());
        options.put(NodeOption.GRPC_PORT, "0");
        options.put(NodeOption.HTTP_PORT, "0");
        options.put(NodeOption.PASSWORDS, "everybody");
        options.put(NodeOption.SITE, "https://seats.uni.example");
        options.put(NodeOption.PUSH_SERVICES, phone.address);
        options.put(NodeOption.MAIL_FROM, "seats@uni.example");
        server = new Server(ServerConfig.read(options, Map.of()));
        node = "http://" + find(" http=([^ ]+)", server.readyLine());
        await().atMost(PATIENCE).until(() -> send("", "GET", "/readyz", "").statusCode() == 200);
        staff = Files.readString(folder.resolve("data").resolve(OperatorToken.FILE_NAME))
                .strip();
    }

    private int addSeat(String label) throws Exception {
        return ask(staff, "POST", "/v1/branches/Main/seats", "{'area':'Hall','label':'" + label + "'}")
                .get("id")
                .getAsInt();
    }

    private void offerToBen(int seat) throws Exception {
        for (String name : List.of("ann", "ben")) {
            ask(
                    "",
                    "POST",
                    "/v1/users:register",
                    "{'student_id':'%s','name':'%<s','password':'plum-kettle-orbit-47'}".formatted(name));
        }
        ask(staff, "PATCH", "/v1/users/student:ben", "{'email':'ben@uni.example'}");
        ben = ask("", "POST", "/v1/sessions", "{'student_id':'ben','password':'plum-kettle-orbit-47'}")
                .get("token")
                .getAsString();
        ask(ben, "POST", "/v1/users/me/pushSubscriptions", phone.subscription());
        String reservation = "{'user':'student:ann','seat_id':%d,'start_time':'%s','end_time':'%s'}";
        var taken = ask(staff, "POST", "/v1/reservations", reservation.formatted(seat, start, slot.end()));
        String entry = "{'seat_id':%d,'desired_time':'%s','desired_end_time':'%s'}";
        ask(ben, "POST", "/v1/waitlist", entry.formatted(seat, start, slot.end()));
        ask(staff, "POST", "/v1/reservations/" + taken.get("id") + ":cancel", "{}");
    }

    /** Returns the path of Ben's open reservation. */
    private String reservationOfBen() throws Exception {
        return ask(ben, "GET", "/v1/users/me/reservations", "").getAsJsonArray("reservations").asList().stream()
                .map(each -> each.getAsJsonObject())
                .filter(each -> each.get("status").getAsString().equals("CONFIRMED"))
                .map(each -> "/v1/reservations/" + each.get("id"))
                .findFirst()
                .orElseThrow();
    }

    private String readMailAndPush(String subjectStart) throws Exception {
        String text = readMail(subjectStart);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(phone.received)
                        .extracting(each -> each.message().get("title").getAsString())
                        .endsWith(text.lines().findFirst().orElseThrow()));
        return text;
    }

    /** Waits for the next email, gives it to the calendar and returns its text. A resent one has the same id. */
    private String readMail(String subjectStart) throws Exception {
        MimeMessage mail = await().atMost(PATIENCE).until(this::firstUnreadOrNull, found -> found != null);
        readIds.add(mail.getMessageID());
        assertThat(mail.getSubject()).startsWith(subjectStart);
        calendar.read(mail);
        return ((Multipart) mail.getContent()).getBodyPart(0).getContent().toString();
    }

    private MimeMessage firstUnreadOrNull() throws Exception {
        for (MimeMessage mail : inbox.call()) {
            if (!readIds.contains(mail.getMessageID())) {
                return mail;
            }
        }
        return null;
    }

    private void assertCalendarHas(String seat, Slot period) {
        assertThat(calendar.entries()).containsExactly(new CalendarApp.Entry(seat + " · Hall", period, false));
    }

    private JsonObject ask(String token, String verb, String path, String body) throws Exception {
        HttpResponse<String> answer = send(token, verb, path, body);
        assertThat(answer.statusCode()).as(path + answer.body()).isEqualTo(200);
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    private HttpResponse<String> send(String token, String verb, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(node + path))
                .header("Content-Type", "application/json")
                .method(verb, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return web.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(text).isTrue();
        return matcher.group(1);
    }
}
