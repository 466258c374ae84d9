package dlsms.pages;

import static dlsms.pages.SamplePictures.DESKS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests floor plans with a picture, and the photos and descriptions of rooms, from the upload to every view. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, librarian = true)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PicturePagesTest {

    private static final String BRANCH = "/v1/branches/" + StudentFixture.BRANCH;
    private static final String FILE = "dialog [type=file]";

    /** A script that returns the centre of a seat in ten-thousandths of the picture behind it. */
    private static final String CENTRE = """
            const [seat, sheet] = [arguments[0], '.backdrop rect']
              .map(css => document.querySelector(css).getBoundingClientRect());
            return [(seat.x + seat.width / 2 - sheet.x) / sheet.width,
              (seat.y + seat.height / 2 - sheet.y) / sheet.height].map(share => Math.round(share * 10000));""";

    /** A script that makes a canvas return PNG instead of WebP, as Safari does. */
    private static final String WITHOUT_WEBP = """
            const { toBlob } = HTMLCanvasElement.prototype;
            HTMLCanvasElement.prototype.toBlob = function (done, type, quality) {
              toBlob.call(this, done, type.replace('webp', 'png'), quality);
            };""";

    @TempDir
    private static Path folder;

    private static WebNode node;
    private static Browser browser;
    private static StudentFixture alice;
    private static List<Integer> desks;

    @BeforeAll
    static void start() {
        alice = new StudentFixture(node, new Browser(390, 780));
        alice.staff("/v1/openingHours:set", "{\"time_zone\":\"UTC\"}");
        browser.ask("localStorage.setItem('dlsms.branch', 'Engineering Library')");
        desks = IntStream.range(0, DESKS)
                .mapToObj(desk -> alice.newSeat(
                        "Atrium",
                        "A" + (desk + 1),
                        SamplePictures.deskX(desk) * 10_000 / SamplePictures.DRAWING_WIDTH,
                        SamplePictures.deskY(desk) * 10_000 / SamplePictures.DRAWING_HEIGHT,
                        desk % 9 < 7 ? "power" : "quiet"))
                .toList();
        byte[] drawing = SamplePictures.drawing().getBytes(StandardCharsets.UTF_8);
        var picture = Map.of(
                "content",
                Base64.getEncoder().encodeToString(drawing),
                "descriptions",
                Map.of("en", "Second floor. Silent study, with daylight from the north. ".repeat(3)));
        alice.staff(BRANCH + "/areas/Atrium/picture", new Gson().toJson(picture));
        alice.signIn("/");
    }

    @AfterAll
    static void stop() {
        alice.browser.close();
    }

    @Test
    @Order(1)
    void staffPlaceSeatsOnAScanAndReplaceAndRemoveIt() throws IOException {
        int seat = addSeat("{'area':'Loft','label':'L1'}");
        addSeat("{'area':'Loft','label':'L2'}");
        openStaff("seats/Loft");
        browser.press(".edit-picture");
        browser.ask(WITHOUT_WEBP);
        choose("scan.png", SamplePictures.scan());
        browser.fill("dialog [name=description_de]", "Unter dem <b>Dach</b>");
        check(browser, "form");
        save();
        JsonObject scan = pictureOf("Loft");
        assertThat(scan.get("width").getAsInt()).isBetween(2_000, 4_096);
        assertThat(typeOf(scan)).isEqualTo("image/jpeg");
        assertThat(firstPixel(scan)).as("a transparent pixel").isGreaterThan(250);
        browser.await(".tray", "2 seats to place");
        showStudent("Loft");
        alice.browser.await(".about-area [lang=de]", "Unter dem <b>Dach</b>");
        alice.browser.awaitNo(".backdrop, .room.plan");

        browser.find(".canvas svg").sendKeys(Keys.ENTER, Keys.ENTER);
        browser.drag(".item.seat", 333, 127);
        List<?> placed = centre(browser, ".item.seat rect");
        browser.pressText("Save");
        browser.await(".said", "Plan saved.");
        showStudent("Loft");
        assertAt(alice.browser, seatCss(seat), placed);

        openStaff("seats/Loft");
        browser.press(".edit-picture");
        choose("plan.svg", SamplePictures.drawing().getBytes(StandardCharsets.UTF_8));
        save();
        assertThat(typeOf(pictureOf("Loft"))).isEqualTo("image/svg+xml");
        browser.press(".edit-picture");
        String onlyLink = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 4 3'><image href='plan.png'/></svg>";
        choose("linked.svg", onlyLink.getBytes(StandardCharsets.UTF_8));
        browser.press("dialog button.main");
        browser.await("dialog", "only links to its picture");
        String withScript = SamplePictures.drawing().replace("</svg>", "<script>alert(1)</script></svg>");
        choose("plan.svg", withScript.getBytes(StandardCharsets.UTF_8));
        save();
        assertThat(typeOf(pictureOf("Loft"))).isEqualTo("image/webp");
        assertAt(browser, ".item.seat rect", placed);
        assertThat(browser.complaints()).allMatch(text -> text.contains("status of 400"));

        browser.press(".edit-picture");
        browser.press("dialog .remove");
        browser.await("dialog [role=status]", "It will be removed when you save.");
        browser.pressText("Undo");
        browser.find(".picture-preview");
        browser.press("dialog .remove");
        save();
        browser.awaitNo(".backdrop");

        openStaff("log");
        browser.await(".happened li", "Picture: removed");
        assertThat(browser.text())
                .contains("Lena Librarian changed the picture or the description of Loft")
                .contains("Picture: added", "Picture: replaced", "Description (Deutsch): Unter dem <b>Dach</b>")
                .doesNotContain(scan.get("hash").getAsString());
    }

    @Test
    @Order(2)
    void studentsSeeTheUprightPhotoAndTheDescriptionOfARoom() throws IOException {
        int room = addSeat("{'area':'Studios','label':'G7','features':['group_room'],'people':6}");
        addSeat("{'area':'Studios','label':'G8','features':['group_room'],'people':4}");
        openStaff("seats");
        Librarian.expandAreas(browser);
        browser.press(".seat-chip[aria-label^='Room G7']");
        browser.pressText("Photo and description");
        choose("photo.jpg", SamplePictures.photo());
        browser.fill("dialog [name=description_de]", "Neben dem Aufzug");
        browser.fill("dialog [name=description_en]", "Second floor, beside the lift");
        check(browser, "room-form");
        save();
        JsonObject photo =
                WebNode.json(node.send(node.byStaff("/v1/seats/" + room))).getAsJsonObject("picture");
        assertThat(photo.get("width").getAsDouble() / photo.get("height").getAsDouble())
                .isCloseTo(4.0 / 3, within(0.01));
        try (InputStream file = node.open(node.request(addressOf(photo))).body()) {
            assertThat(file.readAllBytes().length).isLessThanOrEqualTo(120_000);
        }

        showStudent("Studios");
        alice.browser.await(".group-room .description", "Second floor, beside the lift");
        assertThat(alice.browser.find(".group-room .photo").getDomAttribute("alt"))
                .isEqualTo("Photo of room G7");
        alice.browser.awaitThat("return document.querySelector('.photo').naturalWidth > 0");
        check(alice.browser, "rooms");
        alice.browser.awaitThat("""
                const text = document.querySelector('.photo + .grow');
                return ['290px', '330px', ''].every((width) => {
                  text.parentElement.style.width = width;
                  return text.offsetWidth >= 160;
                });""");
        alice.browser.press(seatCss(room));
        alice.browser.find(".sheet .photo");
        alice.browser.await(".sheet .description", "Second floor, beside the lift");
        check(alice.browser, "room-sheet");
        alice.browser.press(".sheet .close");

        openStaff("log");
        browser.await(".happened li", "Lena Librarian changed the photo or the description of G7");
    }

    @Test
    @Order(3)
    void unusableFilesAreRefusedBesideTheButton() throws IOException {
        JsonObject before = pictureOf("Atrium");
        openStaff("seats/Atrium");
        browser.press(".edit-picture");
        for (String content : List.of("%PDF-1.7", "", "<html><p>Plan</p></html>", "\0\0\0\30ftypheic")) {
            browser.find(FILE).upload(Files.writeString(folder.resolve("plan.png"), content));
            browser.awaitThat("return !document.querySelector('[type=file]').value");
            browser.await(".picture-buttons .alert", "Export it as a PNG or JPEG file");
        }
        browser.find(FILE).upload(Files.write(folder.resolve("huge.png"), new byte[60_000_001]));
        browser.await(".picture-buttons .alert", "under 60 MB");
        check(browser, "refusal");
        save();
        assertThat(pictureOf("Atrium")).isEqualTo(before);
    }

    @Test
    @Order(4)
    @Tier.Release
    void seatsAreAtTheirDesksInEveryViewOfABusyDrawing() {
        IntStream.range(0, DESKS).filter(desk -> desk % 5 < 2).forEach(desk -> occupy(desks.get(desk), "P" + desk));
        String seat = seatCss(desks.getFirst());
        List<Long> desk = List.of(3_000L, 2_400L);
        showStudent("Atrium");
        assertAt(alice.browser, seat, desk);
        assertThat(alice.browser.find(seat).height()).as("when the plan opens").isGreaterThanOrEqualTo(44);
        alice.browser.run("for (let step = 0; step < 12; step++) document.querySelector('.zoom button').click()");
        assertWholePictureIn(alice.browser, ".hall");
        check(alice.browser, "phone-whole");
        alice.browser.press(".cover");
        alice.browser.awaitNo(".cover:not([hidden]), .room[inert]");
        assertAt(alice.browser, seat, desk);
        assertThat(alice.browser.find(seat).height()).isGreaterThanOrEqualTo(30);
        check(alice.browser, "phone");
        alice.browser.pressText("Power");
        alice.browser.goDark();
        assertThat(alice.browser.find(".seat.other").getCssValue("backgroundColor"))
                .startsWith("rgb(");
        check(alice.browser, "phone-dark");
        alice.browser.pressText("Power");
        int folded = alice.browser.find(".about-area").height();
        alice.browser.press(".about-area summary");
        assertThat(alice.browser.find(".about-area").height()).isGreaterThan(folded);
        assertThat(alice.browser.run("return (await (await caches.open('dlsms-pages')).keys()).map(each => each.url)"))
                .asString()
                .startsWith("[")
                .doesNotContain("/v1/pictures");

        openStaff("seats/Atrium");
        assertAt(browser, ".item.seat rect", desk);
        assertWholePictureIn(browser, ".canvas");
        check(browser, "editor");
        browser.ask("localStorage.removeItem('dlsms.today');"
                + "localStorage.setItem('dlsms.area.Engineering Library', 'Atrium')");
        openStaff("today");
        assertAt(browser, seat, desk);
        assertWholePictureIn(browser, ".live-plan");
        check(browser, "today");
        browser.goDark();
        check(browser, "today-dark");
        browser.resize(390, 780);
        browser.find(".cover:not([hidden])").sendKeys(Keys.ENTER);
        browser.find(".room:not([inert]) .seat:focus");
        browser.pressText("Fit");
        assertWholePictureIn(browser, ".live-plan");
        browser.resize(1366, 768);

        try (var hall = new Browser(1920, 1080)) {
            String address = "/hall?branch=" + StudentFixture.BRANCH + "&area=Atrium";
            hall.open(node.uri(address));
            hall.press("button.main");
            assertAt(hall, ".seat[data-seat='" + desks.getFirst() + "'] rect", desk);
            check(hall, "hall-dark");
            hall.open(node.uri(address + "&light"));
            hall.find(".backdrop image");
            check(hall, "hall");
        }
    }

    @Test
    @Order(5)
    void planStaysUsableIfItsPictureFails() {
        node.refuseAsBusy("/v1/pictures/.*");
        alice.forgetPages();
        showStudent("Atrium");
        alice.browser.awaitThat("return document.querySelector('.backdrop .failed') !== null");
        alice.browser.press(seatCss(desks.get(2)));
        alice.browser.await(".sheet h2", "Seat A3");
        check(alice.browser, "failed");
    }

    @Test
    @Order(6)
    void slowSaveStaysInItsAreaWhileAnotherPlanIsOpened() {
        addSeat("{'area':'East','label':'E1'}");
        addSeat("{'area':'West','label':'W1'}");
        openStaff("seats/East");
        browser.find(".canvas svg").sendKeys(Keys.ENTER);
        browser.pressText("Table");
        browser.ask("""
                const send = fetch;
                const held = new Promise((resolve) => { window.release = resolve; });
                window.fetch = async (path, how) => how.method === 'PATCH' && await held || send(path, how);""");

        browser.pressText("Save");
        browser.ask("location.hash = 'seats/West'");
        browser.await("h1", "West");
        browser.ask("release()");

        await().untilAsserted(() -> assertThat(
                        JsonCalls.staff(node).get(BRANCH + "/areas").getAsJsonArray("areas"))
                .filteredOn(area -> area.toString().matches(".*(East|West).*TABLE.*"))
                .singleElement()
                .asString()
                .contains("East"));
    }

    private static int addSeat(String seat) {
        String created = alice.staff(BRANCH + "/seats", seat.replace('\'', '"'));
        return new Gson().fromJson(created, JsonObject.class).get("id").getAsInt();
    }

    private static void occupy(int seat, String studentId) {
        var user = Map.of("student_id", studentId, "name", studentId, "password", "password123");
        alice.staff("/v1/users", new Gson().toJson(user));
        var now = node.testNode.clock.now();
        var reservation = Map.of(
                "user",
                "student:" + studentId,
                "seat_id",
                seat,
                "start_time",
                now.toString(),
                "end_time",
                now.plus(Duration.ofHours(2)).toString());
        alice.staff("/v1/reservations", new Gson().toJson(reservation));
    }

    private static void openStaff(String page) {
        browser.open(node.uri("/staff?" + UUID.randomUUID() + "#" + page));
    }

    private static void showStudent(String area) {
        alice.open("/?" + UUID.randomUUID());
        alice.browser.press("select.area option[value='" + area + "']");
        alice.browser.find("[data-seat]");
    }

    private static void choose(String name, byte[] content) throws IOException {
        browser.find(FILE).upload(Files.write(folder.resolve(name), content));
        browser.await("dialog [role=status]", "Not saved yet.");
    }

    private static void save() {
        browser.press("dialog button.main");
        browser.awaitNo("dialog");
    }

    private static JsonObject pictureOf(String area) {
        return WebNode.json(node.send(node.byStaff(BRANCH + "/areas"))).getAsJsonArray("areas").asList().stream()
                .map(each -> each.getAsJsonObject())
                .filter(each -> each.get("id").getAsString().equals(area))
                .findFirst()
                .orElseThrow()
                .getAsJsonObject("picture");
    }

    private static String addressOf(JsonObject picture) {
        return "/v1/pictures/" + picture.get("hash").getAsString();
    }

    private static String typeOf(JsonObject picture) {
        var file = node.send(node.request(addressOf(picture)));
        return file.headers().firstValue("Content-Type").orElseThrow();
    }

    /** Returns the brightness of a picture's top left pixel, from 0 to 255. */
    private static long firstPixel(JsonObject picture) {
        return (Long) browser.run("""
                const image = Object.assign(new Image(), { src: arguments[0] });
                await image.decode();
                const context = document.createElement('canvas').getContext('2d');
                context.drawImage(image, 0, 0);
                return context.getImageData(0, 0, 1, 1).data[0];""", addressOf(picture));
    }

    private static String seatCss(int seat) {
        return "[data-seat='" + seat + "'] button";
    }

    private static List<?> centre(Browser in, String css) {
        in.find(".backdrop");
        return (List<?>) in.ask(CENTRE, css);
    }

    private static void assertAt(Browser in, String css, List<?> expected) {
        List<?> found = centre(in, css);
        assertThat((Long) found.getFirst()).as("x").isCloseTo((Long) expected.getFirst(), within(15L));
        assertThat((Long) found.getLast()).as("y").isCloseTo((Long) expected.getLast(), within(15L));
    }

    private static void assertWholePictureIn(Browser in, String frame) {
        in.awaitThat("""
                const [frame, sheet] = ['%s', '.backdrop rect']
                  .map(css => document.querySelector(css).getBoundingClientRect());
                return sheet.left > frame.left - 1 && sheet.right < frame.right + 1
                  && sheet.top > frame.top - 1 && sheet.bottom < frame.bottom + 1;""".formatted(frame));
    }

    private static void check(Browser in, String picture) {
        assertThat(in.barriers()).as(picture).isEmpty();
        assertThat(in.isWiderThanWindow()).as(picture).isFalse();
        in.picture(Librarian.PICTURES.resolve("picture-" + picture + ".png"));
    }
}
