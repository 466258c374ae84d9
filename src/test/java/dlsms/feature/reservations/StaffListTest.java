package dlsms.feature.reservations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import dlsms.browser.Browser;
import dlsms.browser.Keys;
import dlsms.browser.PageFixture;
import dlsms.http.JsonCalls;
import dlsms.http.WebNode;
import dlsms.pages.Librarian;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the desk's list of reservations in a real browser, with three libraries. */
@NeedsBrowser
@PageFixture(width = 1366, height = 768, sampleData = false)
class StaffListTest {

    private static final int ACTIONS_MAX = 6;
    private static final List<String> LIBRARIES = List.of("City Campus", "Law Library", "Science Library");
    private static final int DESKS_PER_LIBRARY = 130;

    /** City Campus has the rooms G1 and G2, which are numbered after all desks. */
    private static final int G1 = 3 * DESKS_PER_LIBRARY + 1;

    private static final String ROWS = ".list-rows tbody tr";
    private static final String CONFIRM = "dialog footer .main";

    private WebNode node;
    private Browser browser;
    private JsonCalls staff;
    private Instant midnight;

    @Test
    void everydayTasksTakeAtMostSixActions() {
        doEverydayTasks(200);
    }

    @Test
    @Tier.Release
    void everydayTasksTakeAtMostSixActionsWithThirtyThousandPeople() {
        doEverydayTasks(30_000);
    }

    @Test
    void mistypedNameListsOnlyTodayAgain() {
        openLibraries(10);
        reserve("mira", 3, 20, 10);
        reserve("P1", 2, 5, 10);
        reserve("P2", 1, 0, 18);
        Librarian.signIn(node, browser);
        browser.pressText("List");
        choosePerson("Novak", 1);

        browser.fill("[name=person]", "Nowak");

        browser.awaitThat("return document.querySelector('[name=until]').value !== ''");
        awaitRows(1);
    }

    private void doEverydayTasks(int people) {
        openLibraries(people);
        List<Integer> missed = IntStream.range(0, 4)
                .mapToObj(n -> reserve("P" + n, 1 + n, 0, n < 3 ? 9 + n : 14))
                .toList();
        IntStream.range(0, 20).forEach(n -> reserve("bot", 1 + n % 3 * DESKS_PER_LIBRARY, 1 + n, 10));
        reserve("P9", 2, 1, 10);
        reserveCourse();
        reserve("mira", 3, 20, 10);
        IntStream.range(0, 120).forEach(n -> reserve("P" + n, 1 + n, 0, 18));
        goTo(16);
        await().atMost(Duration.ofMinutes(1)).until(() -> count("statuses=NO_SHOW") == 4);
        Librarian.signIn(node, browser);

        cancelTwentyReservationsOfAPerson();
        endACourseFromNextWeek();
        forgiveTheMorning(missed);
        printToday();

        assertThat(browser.complaints()).isEmpty();
    }

    private void cancelTwentyReservationsOfAPerson() {
        doTask(
                () -> browser.pressText("List"),
                () -> choosePerson("Botha", 20),
                () -> browser.press("[name=all]"),
                () -> browser.pressText("Cancel 20 reservations…"),
                () -> browser.fill("dialog [name=reason]", "Booked by a script"),
                () -> confirm("Cancel 20 reservations", "20 reservations cancelled"));

        assertThat(count("user=student:bot&statuses=CANCELLED")).isEqualTo(20);
        assertThat(count("statuses=CANCELLED")).isEqualTo(20);
    }

    private void endACourseFromNextWeek() {
        doTask(
                () -> browser.pressText("List"),
                () -> choosePerson("Novak", 7),
                () -> {
                    browser.press(ROWS + ":nth-child(2) .series");
                    browser.await(".list-actions", "5 of 6 selected");
                    browser.picture(Librarian.PICTURES.resolve("staff-list.png"));
                },
                () -> browser.pressText("Cancel 5 reservations…"),
                () -> browser.fill("dialog [name=reason]", "The course has ended"),
                () -> confirm("Cancel 5 reservations", "5 reservations cancelled"));

        assertThat(field("user=student:mira&statuses=CONFIRMED", "start_time"))
                .containsExactly(at(1, 10).toString(), at(20, 10).toString());
    }

    private void forgiveTheMorning(List<Integer> missed) {
        doTask(
                () -> browser.pressText("List"),
                () -> {
                    browser.set("[name=status]", "NO_SHOW");
                    awaitRows(4);
                },
                () -> shiftClick(ROWS + ":nth-child(3) input"),
                () -> browser.pressText("Withdraw no-shows…"),
                () -> browser.fill("dialog [name=reason]", "Train strike"),
                () -> confirm("Withdraw 3 no-shows", "3 no-shows withdrawn"));

        assertThat(field("statuses=NO_SHOW", "id"))
                .containsExactly(missed.getLast().toString());
    }

    private void printToday() {
        doTask(() -> browser.pressText("List"), () -> {
            awaitRows(100);
            browser.ask("window.print = () => { window.printedRows = document.querySelectorAll('%s').length }"
                    .formatted(ROWS));
            browser.pressText("Print");
        });

        browser.awaitThat("return window.printedRows === 124");
        browser.tell("Emulation.setEmulatedMedia", Map.of("media", "print"));
        browser.await(".list-rows caption", "City Campus");
        assertThat(browser.text()).doesNotContain("Reserve for someone", "selected");
        assertThat(browser.ask("const rows = document.querySelector('.list-rows');"
                        + " return rows.scrollHeight <= rows.clientHeight + 1"))
                .as("no row is hidden in a scrolling box")
                .isEqualTo(true);
        browser.picture(Librarian.PICTURES.resolve("staff-list-printed.png"));
    }

    @Test
    void moveShowsWhatCanMoveAndRefusesAnOutdatedPreview() {
        openLibraries(10);
        reserveCourse();
        reserve("P1", G1 + 1, 8, 10);
        Librarian.signIn(node, browser);
        browser.pressText("List");
        choosePerson("Novak", 6);
        browser.press("[name=all]");
        browser.pressText("Move…");
        browser.await("dialog", "5 can move:");
        assertThat(browser.text()).contains("1 stays as it is:", "to G2", "Mira Novak gets no email");
        assertThat(browser.barriers()).isEmpty();
        browser.fill("dialog [name=reason]", "New carpet in G1");
        browser.picture(Librarian.PICTURES.resolve("staff-list-move.png"));

        reserve("P2", G1 + 1, 15, 10);
        browser.press(CONFIRM);
        browser.find("dialog .alert");
        assertThat(count("user=student:mira&seat_id=" + G1)).isEqualTo(6);
        confirm("Move 4 reservations", "4 reservations moved");
        assertThat(field("user=student:mira&seat_id=" + (G1 + 1), "purpose"))
                .hasSize(4)
                .containsOnly("Statistics 101");

        browser.await(ROWS + ":first-child", "G2");
        browser.press(ROWS + ":nth-child(2) input");
        browser.pressText("Move…");
        browser.set("dialog [name=target]", "named");
        browser.fill("dialog [role=combobox]", "C77");
        browser.keys(Keys.ENTER);
        browser.await(".list-preview", "to C77");
        confirm("Move 1 reservation", "1 reservation moved");
        assertThat(count("user=student:mira&seat_id=78")).isEqualTo(1);
    }

    @Test
    void previewCountsWhoIsCheckedInAndTheDialogOmitsWhatWasMoved() {
        openLibraries(2);
        int seated = reserve("mira", 1, 0, 8);
        staff.ok("POST /v1/reservations/" + reserve("mira", 2, 1, 8) + ":move", "{'seat_id':3}");
        goTo(8);
        staff.ok("POST /v1/reservations/" + seated + ":checkIn", "{}");
        Librarian.signIn(node, browser);
        browser.pressText("List");
        choosePerson("Novak", 2);
        browser.press("[name=all]");

        browser.pressText("Cancel 2 reservations…");

        browser.await(".list-preview", "1 of them is checked in now.");
        browser.pressText("Back");
        browser.fill("#find", "Mira Novak" + Keys.ENTER);
        browser.await("dialog .seats-of", "C2");
        assertThat(browser.texts("dialog .seats-of").toString()).doesNotContainIgnoringCase("cancelled");
    }

    @Test
    void totalsTicksAndTheFileCoverAllPages() {
        openLibraries(120);
        IntStream.range(0, 120).forEach(n -> reserve("P" + n, 1 + n, 0, 10));
        staff.ok(
                "POST /v1/reservations",
                "{'user':'student:P7','seat_id':1,'reason':'=1+1 <b>x</b>',%s}".formatted(hours(0, 9)));
        Librarian.signIn(node, browser);
        browser.pressText("List");
        browser.await(".list-more", "Showing 100 of 121");
        assertThat(browser.texts(ROWS).getFirst()).contains("=1+1 <b>x</b>", "by the desk");
        assertThat(browser.barriers()).isEmpty();

        browser.ask("const make = URL.createObjectURL; URL.createObjectURL = file => make(window.saved = file);"
                + "HTMLAnchorElement.prototype.click = () => {};");
        browser.pressText("Download");
        browser.awaitThat("return Boolean(window.saved)");
        assertThat(((String) browser.run("return await window.saved.text()")).lines())
                .hasSize(1 + 121)
                .anySatisfy(line -> assertThat(line).contains("\"City Campus\"", "\"P7\"", "\"'=1+1 <b>x</b>\""));

        browser.press("[name=all]");
        browser.await(".list-actions", "121 of 121 selected");

        browser.pressText("Totals by person");
        browser.await(".list-more", "Showing 100 of 120");
        assertThat(browser.texts(ROWS + ":first-child td")).containsExactly("Person 7", "P7", "2", "2", "0", "0");
        browser.picture(Librarian.PICTURES.resolve("staff-list-totals.png"));
        browser.pressText("Person 7");
        browser.await(".list-actions", "0 of 2 selected");

        browser.resize(390, 780);
        assertThat(browser.isWiderThanWindow()).isFalse();
        browser.picture(Librarian.PICTURES.resolve("staff-list-phone.png"));
    }

    /** An action is a click, a choice from a menu, or filling one field. Each task starts on a new page. */
    private void doTask(Runnable... actions) {
        assertThat(actions).hasSizeLessThanOrEqualTo(ACTIONS_MAX);
        browser.open(node.uri("/staff"));
        List.of(actions).forEach(Runnable::run);
    }

    private void choosePerson(String name, int rowCount) {
        browser.fill("[name=person]", name);
        browser.await(ROWS + ":first-child", name);
        awaitRows(rowCount);
    }

    private void awaitRows(int count) {
        browser.awaitThat("return document.querySelectorAll('%s').length === %d".formatted(ROWS, count));
    }

    private void shiftClick(String css) {
        var point = (List<?>) browser.ask(
                "const box = document.querySelector(arguments[0]).getBoundingClientRect();"
                        + " return [box.x + 5, box.y + 5]",
                css);
        for (String type : List.of("mousePressed", "mouseReleased")) {
            browser.tell(
                    "Input.dispatchMouseEvent",
                    Map.of(
                            "type",
                            type,
                            "x",
                            point.getFirst(),
                            "y",
                            point.getLast(),
                            "button",
                            "left",
                            "clickCount",
                            1,
                            "modifiers",
                            8));
        }
    }

    private void confirm(String button, String confirmation) {
        Librarian.confirmEffect(browser, button);
        browser.await(".said", confirmation);
    }

    /** Chooses the time zone in which it is after seven in the morning, and adds the seats and the people. */
    private void openLibraries(int people) {
        midnight = node.testNode.clock.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(7));
        int hour = midnight.atOffset(ZoneOffset.UTC).getHour();
        staff = JsonCalls.staff(node);
        staff.ok("POST /v1/openingHours:set", "{'time_zone':'Etc/GMT%+d'}".formatted(hour > 12 ? hour - 24 : hour));
        importRows(
                "seats",
                "branch,area,label,people",
                G1 + 1,
                n -> n < G1 - 1
                        ? "%s,Reading Room,%<.1s%d,1".formatted(LIBRARIES.get(n / DESKS_PER_LIBRARY), n)
                        : "City Campus,Group Rooms,G%d,8".formatted(n - G1 + 2));
        importRows("users", "student_id,name", people, "P%d,Person %<d"::formatted);
        importRows("users", "student_id,name", 2, List.of("mira,Mira Novak", "bot,Sam Botha")::get);
    }

    private void goTo(int hour) {
        node.testNode.clock.advance(Duration.between(node.testNode.clock.now(), at(0, hour)));
        staff = JsonCalls.staff(node);
    }

    private void importRows(String kind, String titles, int count, IntFunction<String> row) {
        String table = IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("\n", titles + "\n", ""));
        String file = Base64.getEncoder().encodeToString(table.getBytes(StandardCharsets.UTF_8));
        assertThat(staff.ok("POST /v1/" + kind + ":import", "{'file':'" + file + "'}")
                        .toString())
                .contains("\"done\":true");
    }

    private void reserveCourse() {
        staff.ok(
                "POST /v1/reservations:batchCreate",
                "{'user':'student:mira','reason':'Statistics 101','weeks':6,'reservations':[{'seat_id':%d,%s}]}"
                        .formatted(G1, hours(1, 10)));
    }

    private int reserve(String user, int seat, int day, int hour) {
        return staff.ok(
                        "POST /v1/reservations",
                        "{'user':'student:%s','seat_id':%d,%s}".formatted(user, seat, hours(day, hour)))
                .get("id")
                .getAsInt();
    }

    private Instant at(int day, int hour) {
        return midnight.plus(Duration.ofDays(day).plusHours(hour));
    }

    private String hours(int day, int hour) {
        return "'start_time':'%s','end_time':'%s'".formatted(at(day, hour), at(day, hour + 1));
    }

    private JsonObject list(String filter) {
        return staff.get("/v1/branches/-/reservations?over=true&omit_continued=true&order_by_start=true&" + filter);
    }

    private int count(String filter) {
        return list(filter).get("total_size").getAsInt();
    }

    private List<String> field(String filter, String name) {
        return list(filter).getAsJsonArray("reservations").asList().stream()
                .map(each -> each.getAsJsonObject().get(name).getAsString())
                .toList();
    }
}
