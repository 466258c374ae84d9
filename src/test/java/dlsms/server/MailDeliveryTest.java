package dlsms.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.feature.messages.push.FakePushService;
import dlsms.net.tls.CertificateAuthority;
import dlsms.server.config.NodeOption;
import dlsms.server.config.ServerConfig;
import dlsms.server.folder.OperatorToken;
import dlsms.server.tools.MailCheck;
import dlsms.servers.CampusMail;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node sends emails through a real Postfix and reads bounces from a real Dovecot. */
@EnabledIf("dlsms.servers.CampusMail#isThere")
@Tier.Release
class MailDeliveryTest {

    /** Used only in links; the test calls the node directly. */
    private static final String SITE = "https://seats.uni.example";

    private static final Pattern ADDRESS = Pattern.compile(" http=([^ ]+)");

    @TempDir
    private Path folder;

    private final HttpClient web = HttpClient.newHttpClient();
    private final Instant start = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(2));
    private String node;

    @TempDir
    private Path mailFolder;

    private CampusMail campusMail() throws IOException {
        return new CampusMail(
                mailFolder,
                CertificateAuthority.openOrCreate(folder.resolve("ca"), Instant.now())
                        .issue("mail", List.of("localhost"), Instant.now()));
    }

    /** A waitlisted user without an open page gets an email and a push notification, and accepts the offer. */
    @Test
    @NeedsBrowser
    void buttonInTheOfferEmailReservesTheSeat() throws Exception {
        try (var mails = campusMail();
                var phone = new FakePushService();
                var server = new Server(ServerConfig.read(options(mails, phone.address), Map.of()))) {
            node = "http://" + find(ADDRESS, server.readyLine());
            int freed = seatForWhichBenWaits();
            subscribe(phone.subscription());
            ask("POST", "/v1/reservations/" + freed + ":cancel", "{}");

            MimeMessage mail = mails.awaitMailToBen();
            assertThat(mail.getSubject()).startsWith("Seat A5 is available");
            URI button = URI.create(node + find(Pattern.compile("href=\"" + SITE + "(/do/[^\"]+)\""), html(mail)));
            await().until(() -> !phone.received.isEmpty());
            JsonObject shown = phone.received.getFirst().message();
            assertThat(shown.get("title").getAsString()).isEqualTo(mail.getSubject());
            assertThat(shown.get("page").getAsString()).isEqualTo(button.getPath());
            assertThat(reservationsOfBen()).isEmpty();

            try (var browser = new Browser(400, 800)) {
                browser.open(button);
                browser.await("button.main", "Accept seat");
                assertThat(reservationsOfBen()).as("looking changes nothing").isEmpty();
                browser.press("button.main");
                browser.await("[role=status]", "Reserved for you:");
                assertThat(reservationsOfBen()).hasSize(1);
                unknownAddressesAreMarked(mails);
                staffSeeTheBounce(browser);
                staffSeeWhoWasToldOfAClosedDay(browser);
            }
        }
    }

    /** Postfix accepts the email to "gone" and bounces it later. It rejects the email to "refused" immediately. */
    private void unknownAddressesAreMarked(CampusMail mails) throws Exception {
        for (String name : List.of("gone", "refused")) {
            String user = "/v1/users/student:" + name;
            ask(
                    "POST",
                    "/v1/users:register",
                    "{'student_id':'%s','name':'%<s','password':'plum-kettle-orbit-47'}".formatted(name));
            ask("PATCH", user, "{'email':'" + name + "@uni.example'}");
            var seat = ask("POST", "/v1/branches/Main/seats", "{'area':'Reading room','label':'" + name + "'}");
            reserve(name, seat.get("id").getAsInt());
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(ask("GET", user, "").keySet())
                            .as(mails.log())
                            .contains("email_bounce_time"));
        }
        assertThat(mails.log()).containsPattern("to=<gone@.*status=bounced").containsPattern("reject: RCPT.*<refused@");
    }

    private void staffSeeTheBounce(Browser browser) throws Exception {
        ask("PATCH", "/v1/users/student:ann", "{'role':'STAFF'}");
        browser.open(URI.create(node + "/staff#people"));
        browser.resize(1024, 768);
        browser.fill("input[name=student_id]", "ann");
        browser.fill("input[name=password]", "plum-kettle-orbit-47");
        browser.press("button.main");
        browser.pressText("gone");
        browser.await("dialog .alert", "doesn’t recognise gone@uni.example");
        browser.picture(Path.of("target/pictures/staff-bounced.png"));
        assertThat(browser.barriers()).isEmpty();
        browser.pressText("Try this address again");
        browser.awaitNo("dialog");
        assertThat(ask("GET", "/v1/users/student:gone", "").keySet()).doesNotContain("email_bounce_time");
    }

    /** Postfix accepts the emails to Ben and to "gone". The third address is still marked as undeliverable. */
    private void staffSeeWhoWasToldOfAClosedDay(Browser browser) throws Exception {
        browser.press("nav a[href='#hours']");
        browser.find(".week");
        String day = "{'date':'" + LocalDate.ofInstant(start, ZoneOffset.UTC) + "','reason':'No heating'}";
        ask("POST", "/v1/openingHours:setSpecialDays", "{'special_days':[" + day + "],'cancel_reservations':true}");
        for (String page : List.of("hours", "seats")) {
            browser.press("nav a[href='#" + page + "']");
            browser.find("nav a[aria-current][href='#" + page + "']");
            browser.await(".announced", "2 of 3 people");
            assertThat(browser.texts(".announced h2")).containsExactly("Notifications about recent changes");
            browser.picture(Path.of("target/pictures/staff-told-" + page + ".png"));
            assertThat(browser.barriers()).isEmpty();
        }
    }

    @Test
    void smtpAndImapAreTestedWithStartTlsAndPostfixRequiresThePassword() throws Exception {
        try (var mails = campusMail()) {
            Map<NodeOption, String> options = options(mails, "none");
            options.put(NodeOption.MAIL_BOUNCES, "imap://seats@localhost:" + mails.imapPort);
            assertThat(MailCheck.run(options, Map.of(), "ben@uni.example").problem())
                    .as(mails.log())
                    .isEmpty();
            options.put(NodeOption.MAIL_SERVER, "smtp://localhost:" + mails.smtpPort);
            options.remove(NodeOption.MAIL_PASSWORD_FILE);
            assertThat(MailCheck.run(options, Map.of(), "ben@uni.example")
                            .problem()
                            .orElseThrow())
                    .contains("--mail-password-file");
        }
    }

    private Map<NodeOption, String> options(CampusMail mails, String pushService) throws IOException {
        Path password = Files.writeString(folder.resolve("password"), CampusMail.PASSWORD);
        Map<NodeOption, String> options = new EnumMap<>(NodeOption.class);
        options.put(NodeOption.ID, "n1");
        options.put(NodeOption.DATA, folder.resolve("data").toString());
        options.put(NodeOption.GRPC_PORT, "0");
        options.put(NodeOption.HTTP_PORT, "0");
        options.put(NodeOption.SAMPLE_DATA, "true"); // so that staff sign in without a second factor
        options.put(NodeOption.SITE, SITE);
        options.put(NodeOption.PUSH_SERVICES, pushService);
        options.put(NodeOption.MAIL_SERVER, "smtp://seats@localhost:" + mails.smtpPort);
        options.put(NodeOption.MAIL_PASSWORD_FILE, password.toString());
        options.put(NodeOption.MAIL_BOUNCES, "imaps://seats@localhost:" + mails.imapsPort);
        options.put(NodeOption.MAIL_BOUNCES_PASSWORD_FILE, password.toString());
        options.put(NodeOption.MAIL_CA, folder.resolve("ca/ca.crt").toString());
        options.put(NodeOption.MAIL_FROM, "seats@uni.example");
        return options;
    }

    private int reserve(String student, int seat) throws Exception {
        String body = "{'user':'student:%s','seat_id':%d,'start_time':'%s','end_time':'%s'}"
                .formatted(student, seat, start, start.plus(Duration.ofHours(1)));
        return ask("POST", "/v1/reservations", body).get("id").getAsInt();
    }

    /** Puts Ben on the waitlist for a seat that Ann has reserved, and returns the id of Ann's reservation. */
    private int seatForWhichBenWaits() throws Exception {
        await().atMost(Duration.ofSeconds(30))
                .until(() -> answer("GET", "/readyz", "").statusCode() == 200);
        int seat = ask("POST", "/v1/branches/Main/seats", "{'area':'Reading room','label':'A5'}")
                .get("id")
                .getAsInt();
        for (String name : List.of("ann", "ben")) {
            ask(
                    "POST",
                    "/v1/users:register",
                    "{'student_id':'" + name + "','name':'" + name + "','password':'plum-kettle-orbit-47'}");
        }
        ask("PATCH", "/v1/users/student:ben", "{'email':'ben@uni.example'}");
        String end = start.plus(Duration.ofHours(1)).toString();
        int taken = reserve("ann", seat);
        ask(
                "POST",
                "/v1/waitlist",
                "{'user':'student:ben','seat_id':" + seat + ",'desired_time':'" + start + "','desired_end_time':'" + end
                        + "'}");
        return taken;
    }

    /** Subscribes Ben to push notifications. Only users themselves can do this, from their own browser. */
    private void subscribe(String browser) throws Exception {
        String token = ask("POST", "/v1/sessions", "{'student_id':'ben','password':'plum-kettle-orbit-47'}")
                .get("token")
                .getAsString();
        var request = HttpRequest.newBuilder(URI.create(node + "/v1/users/me/pushSubscriptions"))
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString(browser.replace('\'', '"')))
                .build();
        HttpResponse<String> answer = web.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private JsonArray reservationsOfBen() throws Exception {
        JsonObject list = ask("GET", "/v1/users/student:ben/reservations", "");
        return list.has("reservations") ? list.getAsJsonArray("reservations") : new JsonArray();
    }

    private JsonObject ask(String verb, String path, String body) throws Exception {
        HttpResponse<String> answer = answer(verb, path, body);
        assertThat(answer.statusCode()).as(path + answer.body()).isEqualTo(200);
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    private HttpResponse<String> answer(String verb, String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(node + path))
                .header("Content-Type", "application/json")
                .method(verb, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (path.startsWith("/v1/")) {
            String token = Files.readString(folder.resolve("data").resolve(OperatorToken.FILE_NAME));
            request.header("Authorization", "Bearer " + token.strip());
        }
        return web.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static String html(MimeMessage mail) throws Exception {
        return ((Multipart) mail.getContent()).getBodyPart(1).getContent().toString();
    }

    private static String find(Pattern pattern, String text) {
        Matcher matcher = pattern.matcher(text);
        assertThat(matcher.find()).as(text).isTrue();
        return matcher.group(1);
    }
}
