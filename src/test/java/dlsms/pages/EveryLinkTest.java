package dlsms.pages;

import static dlsms.pages.LinkedLibrary.BRANCH;
import static dlsms.pages.LinkedLibrary.link;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dlsms.browser.Browser;
import dlsms.browser.PageFixture;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.value.Role;
import dlsms.feature.messages.push.PushNotification;
import dlsms.feature.messages.text.MessageContent;
import dlsms.feature.reservations.PersonalCalendars;
import dlsms.pages.LinkedLibrary.Area;
import dlsms.pages.LinkedLibrary.Person;
import dlsms.tier.NeedsBrowser;
import dlsms.tier.Tier;
import java.io.IOException;
import java.net.URI;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Opens the links of real messages in each state that their subject can reach, and writes the pages' texts to
 * {@code target/link-pages.md}. Each test begins at 9:00 in the library's time zone, which is not the browser's.
 */
@NeedsBrowser
@PageFixture(height = 720)
@TestMethodOrder(MethodOrderer.MethodName.class)
@Tier.Release
class EveryLinkTest {

    private static final String ACCEPT = "[Accept seat]";
    private static final String STILL_WAITING = "You are still on the waitlist.";
    private static final String NOT_WAITING = "You are no longer on the waitlist.";
    private static final String CANCELLED = "has been cancelled";
    private static final String FROM_TWO = "\\b(14|2):00";
    private static final String TIMED = "'offer_minutes':10";

    private static StudentFixture fixture;
    private static Browser browser;
    private static LinkedLibrary library;
    private static LinkReader reader;

    @BeforeAll
    static void start() {
        library = new LinkedLibrary(fixture);
        reader = new LinkReader(fixture);
    }

    @BeforeEach
    void beginDay(TestInfo test) {
        library.beginDay();
        reader.beginChapter(test.getDisplayName());
    }

    @AfterEach
    void checkPages() {
        reader.endChapter();
    }

    @AfterAll
    static void stop() throws IOException {
        reader.writeFile();
        library.close();
    }

    /** An offer of an area's first seat from 14:00 to 16:00. {@code rival} is the reservation of the second one. */
    private record Offered(Area area, Person student, String entry, String rival, MessageContent email) {

        URI accept() {
            return link(email, "Accept offer");
        }

        URI leave() {
            return link(email, "Leave the waitlist");
        }

        String reservation() {
            return LinkedLibrary.pathOf(student.calls()
                    .get("/v1/users/me/reservations")
                    .getAsJsonArray("reservations")
                    .get(0)
                    .getAsJsonObject());
        }
    }

    private static Offered offer(String rules) {
        Area area = library.desks(rules);
        return offer(area, library.student(), "");
    }

    private static Offered offer(Area area, Person student, String party) {
        Person holder = library.student();
        String first = holder.reserve(area.first, 14, 16, party);
        String rival = library.student().reserve(area.second, 14, 16, party);
        String entry = student.await(area, 14, 16);
        holder.does(first, "cancel", "{}");
        return new Offered(area, student, entry, rival, student.email(Kind.SEAT_FREE));
    }

    private static String tomorrow() {
        return library.today().plusDays(1).format(DateTimeFormatter.ofPattern("MMM d,", Locale.US));
    }

    private static Offered accepted() {
        Offered offer = offer(TIMED + ",'no_shows_max':3");
        offer.student.reserve(offer.area.first, 14, 16, "");
        return offer;
    }

    @Test
    void offerThatIsOpen() {
        Offered timed = offer(TIMED);
        reader.open("Leave: the offer is open", timed.leave())
                .contains("you decline the offer of seat " + timed.area.firstLabel, "[Leave the waitlist]");
        reader.open("Accept: not held", timed.accept())
                .contains(BRANCH, "Accept by", "isn’t held", "Check in by", ACCEPT)
                .containsPattern(FROM_TWO);
        reader.picture("offer");
        reader.press("Accept: pressed").contains("Reserved for you", "Check in by");
        reader.open("Accept: opened again", timed.accept())
                .contains("Reserved for you")
                .doesNotContain(ACCEPT);
        reader.openAs(timed.student, "…and on to My seats", reader.onward())
                .contains(timed.area.firstLabel)
                .containsPattern(FROM_TWO);
        reader.open("Leave: accepted", timed.leave()).contains(NOT_WAITING, "Reserved for you");

        reader.open("Accept: held", offer("'hold_minutes':10").accept()).contains("held for you until then", ACCEPT);

        Area limited = library.desks(TIMED + ",'seats_at_a_time_max':1");
        Person seated = library.student();
        String own = seated.reserve(limited.second, 14, 16, "");
        Person holder = library.student();
        String wanted = holder.reserve(limited.first, 14, 16, "");
        seated.await(limited, 14, 16);
        holder.does(wanted, "cancel", "{}");
        URI accept = link(seated.email(Kind.SEAT_FREE), "Accept offer");
        String givenUp = "you give up seat " + limited.secondLabel + " (";
        reader.openAs(seated, "My seats: the offer gives up another seat", fixture.node.uri("/#mine"))
                .contains(givenUp + limited.name + " · " + BRANCH, "your waitlist entry ends")
                .doesNotContain("approval");
        reader.open("Accept: gives up another seat", accept).contains(givenUp + BRANCH + " · " + limited.name, ACCEPT);
        reader.picture("offer-gives-up");
        reader.press("Accept: has given it up").contains("Reserved for you").doesNotContain("give up");
        assertThat(seated.calls().get(own).get("status").getAsString()).isEqualTo("CANCELLED");
    }

    @Test
    void offerThatWasLost() {
        Offered taken = offer(TIMED);
        library.student().reserve(taken.area.first, 14, 16, "");
        reader.open("Accept: somebody else was faster", taken.accept())
                .contains("Somebody else was faster", STILL_WAITING)
                .doesNotContain("expired", ACCEPT);
        reader.picture("offer-taken");
        reader.open("Leave: waiting again", taken.leave()).contains("You are on the waitlist.", taken.area.name);
        reader.openAs(taken.student, "My seats: waiting in another time zone", fixture.node.uri("/#mine"))
                .containsPattern(FROM_TWO);
        library.staff().ok("POST " + taken.rival + ":cancel", "{}");
        reader.open("Accept: another seat is offered now", taken.accept())
                .contains("a new offer")
                .doesNotContain(ACCEPT);
        reader.openAs(taken.student, "…and on to that offer", reader.onward())
                .contains(taken.area.secondLabel, ACCEPT)
                .containsPattern(FROM_TWO);
        taken.student.reserve(taken.area.second, 14, 16, "");
        reader.open("Accept: she has accepted the other seat", taken.accept())
                .contains(taken.area.firstLabel, NOT_WAITING)
                .doesNotContain(ACCEPT);

        Offered closed = offer(TIMED);
        library.staff().ok("PATCH /v1/seats/" + closed.area.first, "{'closed':true}");
        reader.open("Accept: the seat was closed", closed.accept()).contains("has been closed", STILL_WAITING);

        Offered blocked = offer(TIMED);
        library.staff().ok("PATCH /v1/users/" + blocked.student.id, "{'blocked':true}");
        reader.open("Accept: she is blocked", blocked.accept())
                .contains("can’t reserve")
                .doesNotContain(ACCEPT);

        Offered left = offer(TIMED);
        reader.open("Leave: before pressing", left.leave());
        reader.press("Leave: pressed").contains("You have left the waitlist.");
        reader.open("Accept: she has left", left.accept()).contains(NOT_WAITING).doesNotContain("expired", ACCEPT);

        Offered removed = offer(TIMED);
        library.staff().ok("DELETE " + removed.entry, "");
        reader.open("Leave: staff have removed her", removed.leave()).contains(NOT_WAITING);
    }

    @Test
    void offerThatWasNotAnswered() {
        Offered free = offer(TIMED);
        Offered heldForNext = offer("'hold_minutes':10");
        library.student().await(heldForNext.area, 14, 16);
        Offered standing = offer("'no_shows_max':3");
        Offered outrun = offer("'no_shows_max':3");
        library.student().reserve(outrun.area.first, 14, 16, "");
        library.travelTo(9, 12);

        reader.open("Accept: expired, and still free", free.accept())
                .contains("has expired, but the seat is still free", NOT_WAITING, ACCEPT)
                .doesNotContain("Accept by");
        reader.open("Accept: expired, and held for the next", heldForNext.accept())
                .contains("This offer has expired", NOT_WAITING)
                .doesNotContain(ACCEPT);
        reader.open("Leave: expired", free.leave()).contains(NOT_WAITING);
        reader.openAs(
                        free.student,
                        "Find a seat: the offer has expired",
                        link(free.student.email(Kind.OFFER_OVER), "Find a seat"))
                .contains(BRANCH, free.area.name)
                .containsPattern(FROM_TWO);
        library.travelTo(10, 0);
        reader.open("Accept: no deadline, passed on", standing.accept())
                .contains("isn’t held", ACCEPT)
                .doesNotContain("expired", "Accept by");
        library.travelTo(17, 0);
        reader.open("Accept: the time has passed", outrun.accept())
                .doesNotContain(STILL_WAITING, ACCEPT)
                .contains(NOT_WAITING);
        library.travelTo(24 + 17, 0);
        reader.open("Accept: the link is too old", free.accept()).contains("no longer valid", "[My seats]");
    }

    @Test
    void offerThatWasNotAnsweredIsNoReservationOfAnotherSeat() {
        Area area = library.desks(TIMED);
        Person student = library.student();
        String entry = "{'seat_id':%d,'desired_time':'%s','desired_end_time':'%s'}";
        student.calls().ok("POST /v1/waitlist", entry.formatted(area.first, library.at(14), library.at(16)));
        URI accept = link(student.email(Kind.SEAT_FREE), "Accept offer");
        student.reserve(area.second, 14, 16, "");
        Offered inArea = offer(TIMED);
        library.travelTo(9, 12);
        library.staff().ok("POST " + inArea.rival + ":cancel", "{}");
        inArea.student.reserve(inArea.area.second, 14, 16, "");

        reader.open("Accept: expired, and she has reserved another seat of the awaited area", inArea.accept())
                .contains(inArea.area.firstLabel, "expired")
                .doesNotContain("Reserved for you", "has changed");
        reader.open("Accept: expired, and she has reserved another seat", accept)
                .contains(area.firstLabel, "expired")
                .doesNotContain("Reserved for you", "has changed");
    }

    @Test
    void offerThatNeedsApproval() {
        Person student = library.student();
        student.await(library.rooms(TIMED + ",'approval_hours':2"), 14, 16);
        URI accept = link(student.email(Kind.SEAT_FREE), "Accept offer");
        String condition = "If you accept, the reservation still needs the library’s approval.";

        reader.openAs(student, "My seats: the offer needs approval", fixture.node.uri("/#mine"))
                .contains(condition);
        reader.open("Accept: needs approval", accept).contains(condition).doesNotContain("Awaiting approval");
        reader.press("Accept: awaits approval").contains("Awaiting approval");
    }

    @Test
    void offerWithoutDeadlineOutlastsADay() {
        Area area = library.desks("'no_shows_max':3");
        Person student = library.student();
        student.await(area, 72 + 14, 72 + 16);
        URI accept = link(student.email(Kind.SEAT_FREE), "Accept offer");
        library.travelTo(48 + 9, 0);
        reader.open("Accept: two days after the email", accept).contains(ACCEPT);
    }

    @Test
    void offerAtNight() {
        library.travelTo(23, 40);
        Person early = library.student();
        Person late = library.student();
        early.await(library.desks("'hold_minutes':10"), 24, 24 + 2);
        late.await(library.desks("'hold_minutes':10"), 24 + 14, 24 + 16);
        URI passedOn = link(early.email(Kind.SEAT_FREE), "Accept offer");
        URI postponed = link(late.email(Kind.SEAT_FREE), "Accept offer");
        reader.openAs(early, "My seats: the offer ends at night", fixture.node.uri("/#mine"))
                .contains("but you stay on the waitlist");
        library.travelTo(23, 55);
        reader.open("Accept: lasts until the morning", postponed)
                .contains("Accept by", "held for you until then", ACCEPT);
        reader.open("Accept: passed on at night", passedOn)
                .contains("isn’t held", ACCEPT)
                .doesNotContain("Accept by", "expired");
    }

    @Test
    void offerThatWasAccepted() {
        Offered moved = accepted();
        library.staff().ok("POST " + moved.rival + ":cancel", "{}");
        moved.student.does(moved.reservation(), "move", "{'seat_id':%d}".formatted(moved.area.second));
        reader.open("Accept: accepted, then moved", moved.accept())
                .contains(moved.area.secondLabel, "has changed", "Reserved for you")
                .doesNotContain(ACCEPT);
        Offered cancelled = accepted();
        cancelled.student.does(cancelled.reservation(), "cancel", "{}");
        reader.open("Accept: accepted, then cancelled", cancelled.accept())
                .contains(CANCELLED)
                .doesNotContain(ACCEPT);

        Offered present = accepted();
        Offered absent = accepted();
        library.travelTo(14, 0);
        present.student.does(present.reservation(), "checkIn", "{}");
        reader.open("Accept: accepted, then checked in", present.accept()).contains("You are checked in.");
        library.travelTo(14, 20);
        reader.open("Accept: accepted, then a no-show", absent.accept())
                .contains("released because you didn’t check in")
                .doesNotContain(ACCEPT);
        reader.picture("offer-no-show");
        reader.openAs(absent.student, "…and on to the free seats", reader.onward())
                .contains(BRANCH, absent.area.name);
        reader.open("Leave: accepted, then a no-show", absent.leave()).contains(NOT_WAITING, "released");
        library.travelTo(16, 5);
        reader.open("Accept: accepted, and over", present.accept())
                .contains("has ended")
                .doesNotContain(ACCEPT);

        library.staff().ok("POST /v1/users/" + cancelled.student.id + ":erase", "{}");
        reader.open("Accept: the account is erased", cancelled.accept()).contains("no longer valid");
        present.student.calls().ok("POST /v1/users/me:signOut", "{}");
        reader.open("Accept: signed out everywhere", present.accept()).contains("no longer valid");
    }

    @Test
    void offerOfARoom() {
        String question = "What is it for?";
        Area rooms = library.rooms(TIMED + ",'people_min':3,'room_question':'%s'".formatted(question));
        Offered offer = offer(rooms, library.student(), ",'people':3");
        reader.open("Accept: a room for at least three", offer.accept()).contains("Accept by", "[Accept room]");
        reader.picture("room-offer");
        URI form = reader.onward();

        reader.openAs(offer.student, "My seats: opened without the link", fixture.node.uri("/#mine"))
                .contains(rooms.name, question)
                .containsPattern(FROM_TWO);
        assertThat(browser.ask("const {min, max} = document.querySelector('[name=people]'); return min + '-' + max"))
                .isEqualTo("3-5");

        reader.openAs(offer.student, "…and on to the room's form", form)
                .contains(question)
                .containsPattern(FROM_TWO);
        reader.picture("room-form");
        browser.pressText("Accept room");
        browser.find(".card.mine");
        reader.open("Accept: the room is accepted", offer.accept()).contains("Reserved for you");

        Offered simple = offer(library.rooms(TIMED), library.student(), "");
        reader.open("Accept: a room without a minimum", simple.accept()).contains("[Accept room]");
        reader.press("Accept: that room, pressed").contains("Reserved for you");
    }

    @Test
    void offerOfARoomThatNeedsASignInSaysWhatAcceptingMeans() {
        Area rooms = library.rooms(TIMED + ",'people_min':3,'approval_hours':2,'seats_at_a_time_max':1");
        Person host = library.student();
        Person holder = library.student();
        library.staff().ok("PATCH /v1/seats/" + rooms.second, "{'group_room':false,'people':1}");
        host.reserve(rooms.second, 14, 16, "");
        String wanted = holder.reserve(rooms.first, 14, 16, ",'people':3");
        host.await(rooms, 14, 16);
        holder.does(wanted, "cancel", "{}");

        reader.open("Accept: needs a party and approval", link(host.email(Kind.SEAT_FREE), "Accept offer"))
                .contains("needs the library’s approval", "you give up seat " + rooms.secondLabel, "[Accept room]");
    }

    /** A reservation from 10:00 to 12:00 whose reminder has been sent. */
    private record Reminded(Area area, Person student, String reservation) {

        static Reminded of(String rules) {
            Area area = library.desks("'check_in_early_minutes':30," + rules);
            Person student = library.student();
            return new Reminded(area, student, student.reserve(area.first, 10, 12, ""));
        }

        URI checkIn() {
            return link(student.email(Kind.CHECK_IN_SOON), "Check in");
        }

        URI cancel() {
            return link(student.email(Kind.CHECK_IN_SOON), "Cancel");
        }

        URI extend() {
            return link(student.email(Kind.ENDS_SOON), "Extend");
        }
    }

    @Test
    void reservationFromItsReminderToItsEnd() {
        Reminded usual = Reminded.of("'away_minutes':30");
        Reminded absent = Reminded.of("'no_shows_max':3,'late_cancel_counts':true");
        Reminded followed = Reminded.of("'away_minutes':30");
        Reminded guarded = Reminded.of("'cancel_before_minutes':10");
        library.travelTo(9, 46);
        URI lateCancel = absent.cancel();

        reader.open("Cancel: before the start", usual.cancel()).contains("Reserved for you", "[Release seat]");
        reader.open("Check in: possible", usual.checkIn()).contains("Check in by", "[Check in]");
        reader.press("Check in: pressed").contains("You are checked in.");
        reader.open("Cancel: checked in", usual.cancel()).contains("You are checked in.", "[Release seat]");
        followed.student.does(followed.reservation, "checkIn", "{}");
        URI scan = guarded.checkIn();
        URI tooLate = guarded.cancel();
        guarded.area.setRules("'check_in_early_minutes':30,'presence':'desk','cancel_before_minutes':10");
        reader.open("Check in: only at the desk now", scan).contains("Reserved for you", "[My seats]");
        library.travelTo(10, 5);
        reader.open("Cancel: too late", tooLate).contains("can only do this", "Reserved for you");
        reader.open("Cancel: after the start", lateCancel).contains("counts as a no-show)]");
        usual.student.does(usual.reservation, "stepAway", "{}");
        reader.open("Check in: on a break", usual.checkIn())
                .contains("Be back", "[Check in]")
                .doesNotContain("You are checked in");
        usual.student.does(usual.reservation, "checkIn", "{}");
        library.travelTo(10, 20);
        reader.open("Check in: a no-show", absent.checkIn()).contains(absent.area.firstLabel, "didn’t check in");
        reader.open("Cancel: a no-show", lateCancel).contains("didn’t check in");
        reader.openAs(
                        absent.student,
                        "Find a seat: after a no-show",
                        link(absent.student.email(Kind.NO_SHOW), "Find a seat"))
                .contains(BRANCH, absent.area.name);

        library.travelTo(11, 46);
        reader.open("Extend: possible", usual.extend()).contains("[Extend until");
        reader.press("Extend: pressed").contains("Reserved for you", "12:30");
        reader.open("Extend: opened again", usual.extend()).contains("12:30").doesNotContain("[Extend");
        URI extend = followed.extend();
        library.student().reserve(followed.area.first, 12, 13, "");
        reader.open("Extend: somebody else comes next", extend).contains("comes next", "Reserved for you");
        library.travelTo(12, 5);
        reader.open("Extend: over", extend).contains("has ended");
        reader.open("Check in: over", followed.checkIn()).contains("has ended");
        reader.open("Cancel: over", followed.cancel()).contains("has ended");
    }

    @Test
    void reservationThatChanges() {
        Area area = library.desks("'no_shows_max':3");
        Person student = library.student();
        String first = student.getReserved(area.first, 24 + 14, 24 + 16);
        student.reserve(1, 12, 13, ""); // her next one is in another library
        MessageContent email = student.email(Kind.RESERVED);
        URI mine = link(email, "My seats");
        URI cancel = link(email, "Cancel");
        URI calendar = URI.create(PersonalCalendars.link(
                email.library().siteUrl(), email.notice().reservation().orElseThrow()));

        reader.openAs(student, "My seats: reserved by staff", mine)
                .contains(area.firstLabel)
                .containsPattern(FROM_TWO);
        reader.picture("stay");
        String second = student.does(first, "move", "{'seat_id':%d}".formatted(area.second));
        reader.open("Cancel: moved", cancel).contains(area.secondLabel, "has changed", "[Release seat]");
        reader.openAs(student, "Calendar entry: moved", calendar)
                .contains(area.secondLabel)
                .containsPattern(FROM_TWO);
        reader.openAs(library.student(), "Calendar entry: another account", calendar)
                .contains("another account");

        library.staff().ok("POST " + second + ":cancel", "{'reason':'Repairs'}");
        reader.open("Cancel: cancelled by staff", cancel).contains(area.secondLabel, CANCELLED);
        reader.openAs(student, "My seats: cancelled by staff", mine)
                .contains(area.secondLabel, "cancelled by the library")
                .doesNotContain(area.firstLabel + ":");
        MessageContent cancellation = student.email(Kind.CANCELLED);
        reader.openAs(student, "Find a seat: cancelled by staff", link(cancellation, "Find a seat"))
                .contains(BRANCH, area.name, tomorrow())
                .containsPattern(FROM_TWO);
        reader.picture("find");

        reader.openAs(student, "An open page…", fixture.node.uri("/#me"));
        String page = JsonParser.parseString(PushNotification.of(cancellation).toJson())
                .getAsJsonObject()
                .get("page")
                .getAsString();
        browser.awaitNavigation(() -> browser.run("location.assign(arguments[0])", page));
        browser.find("select.area");
        reader.read("…that a push notification leads on").contains(BRANCH, area.name, tomorrow());

        reader.signOut();
        browser.open(link(cancellation, "Find a seat"));
        fixture.signIn("S2021001", "password123");
        reader.read("Find a seat: after a sign-in").contains(BRANCH, area.name, tomorrow());

        Person other = library.student();
        String undone = other.getReserved(area.first, 14, 16);
        URI release = link(other.email(Kind.RESERVED), "Cancel");
        reader.open("Cancel: before pressing", release);
        reader.press("Cancel: pressed").contains("no longer reserved for you");
        other.does(undone, "undo", "{}");
        reader.open("Cancel: undone", release).contains("[Release seat]").doesNotContain("has changed");
    }

    /** A room from 14:00 to 16:00, with one guest. */
    private record Meeting(Area area, Person host, Person guest, String reservation) {

        static Meeting of(String rules) {
            Area area = library.rooms(rules);
            Person host = library.student();
            Person guest = library.student();
            var meeting = new Meeting(
                    area, host, guest, host.reserve(area.first, 14, 16, ",'guests':['%s']".formatted(guest.studentId)));
            meeting.confirm();
            return meeting;
        }

        URI confirm() {
            return link(guest.email(Kind.INVITED), "Confirm");
        }

        URI decline() {
            return link(guest.email(Kind.INVITED), "Decline");
        }

        void answer(boolean accepts) {
            guest.does(reservation, "answer", "{'accept':%b}".formatted(accepts));
        }
    }

    @Test
    void invitation() {
        Meeting usual = Meeting.of("'confirmations_min':1");
        reader.open("Confirm: open", usual.confirm()).contains("You are invited", "[Confirm]");
        reader.press("Confirm: pressed").contains("You have confirmed.").containsPattern(FROM_TWO);
        reader.open("Decline: she has confirmed", usual.decline()).contains("You have confirmed.", "[Decline]");

        Meeting moved = Meeting.of("'no_shows_max':3");
        reader.open("Decline: open", moved.decline()).contains("[Decline]");
        reader.press("Decline: pressed").contains("You have declined.");
        reader.open("Confirm: she has declined", moved.confirm()).contains("You have declined.", "[Confirm]");
        moved.answer(true);
        String second = moved.host.does(moved.reservation, "move", "{'seat_id':%d}".formatted(moved.area.second));
        reader.open("Confirm: moved", moved.confirm()).contains(moved.area.secondLabel, "has changed");
        URI mine = reader.onward();
        reader.openAs(moved.guest, "…and on to the invitation", mine)
                .contains(moved.area.secondLabel)
                .containsPattern(FROM_TWO);
        moved.host.does(second, "setParty", "{'people':1}");
        reader.open("Confirm: no longer invited", moved.confirm())
                .contains("no longer valid")
                .doesNotContain(moved.area.secondLabel, CANCELLED);
        reader.openAs(moved.guest, "My seats: no longer invited", mine).contains("no longer current");

        Meeting cancelled = Meeting.of("'no_shows_max':3");
        cancelled.host.does(cancelled.reservation, "cancel", "{}");
        reader.open("Confirm: cancelled by the host", cancelled.confirm()).contains(CANCELLED);

        Meeting unconfirmed = Meeting.of("'confirmations_min':1,'confirm_minutes':60");
        Meeting missed = Meeting.of("'check_in_early_minutes':30");
        Meeting attended = Meeting.of("'check_in_early_minutes':30");
        missed.answer(true);
        attended.answer(true);
        library.travelTo(13, 46);
        reader.open("Confirm: too few confirmed in time", unconfirmed.confirm()).contains(CANCELLED);
        URI checkIn = link(attended.guest.email(Kind.MEETING_SOON), "Check in");
        reader.open("Check in: as a guest", checkIn).contains("[Check in]");
        attended.host.does(attended.reservation, "checkIn", "{}");
        reader.open("Check in: the host is there", checkIn).contains("Your group is checked in.");
        attended.answer(false);
        reader.open("Check in: she has declined", checkIn)
                .contains("You have declined.")
                .doesNotContain("checked in");
        library.travelTo(14, 20);
        reader.open("Decline: nobody came", missed.decline()).contains("nobody checked in");
        library.travelTo(16, 5);
        reader.open("Confirm: over", attended.confirm()).contains("has ended");
    }

    @Test
    void invitationToASeries() {
        Area area = library.rooms("'no_shows_max':3");
        Person host = library.student();
        Person guest = library.student();
        String series = "{'weeks':3,'guests':['%s'],'reservations':[%s]}"
                .formatted(guest.studentId, library.request(area.first, 14, 16, ""));
        String first = LinkedLibrary.pathOf(host.calls()
                .ok("POST /v1/reservations:batchCreate", series)
                .getAsJsonArray("reservations")
                .get(0)
                .getAsJsonObject());
        MessageContent email = guest.email(Kind.INVITED);
        reader.openAs(guest, "My seats: a series", link(email, "My seats")).contains("[Confirm all]");
        host.does(first, "cancel", "{}");
        reader.open("Confirm: the first date is cancelled", link(email, "Confirm"))
                .contains("every date", "[Confirm]");
        reader.press("Confirm: the other dates").contains("You have confirmed.");
    }

    @Test
    void requestForApproval() {
        Person librarian = library.person(Role.STAFF);
        Area area = library.rooms("'approval_hours':2");
        Person host = library.student();
        String approved = host.reserve(area.first, 14, 15, "");
        URI link = approvalLink(librarian, approved);
        reader.openAs(librarian, "Approve: open", link)
                .contains(area.firstLabel, area.name, "[Approve]")
                .containsPattern(FROM_TWO);
        reader.picture("approval");
        browser.pressText("Approve");
        browser.press("dialog button.main");
        browser.awaitNo("dialog");
        reader.openAs(librarian, "Approve: approved", link).contains("already been approved");
        reader.picture("approval-decided");
        reader.openAs(host, "My seats: approved", link(host.email(Kind.APPROVED), "My seats"))
                .contains("Approved by the library.");

        String declined = host.reserve(area.first, 16, 17, "");
        link = approvalLink(librarian, declined);
        library.staff().ok("POST " + declined + ":decide", "{'approve':false}");
        reader.openAs(librarian, "Approve: declined by a colleague", link).contains("already been declined");

        String moved = host.reserve(area.first, 18, 19, "");
        link = approvalLink(librarian, moved);
        moved = host.does(moved, "move", "{'seat_id':%d}".formatted(area.second));
        reader.openAs(librarian, "Approve: moved", link).contains(area.secondLabel, "[Approve]");
        host.does(moved, "cancel", "{}");
        reader.openAs(librarian, "Approve: cancelled by the host", link).contains(CANCELLED);

        Person other = library.student();
        String series = "{'weeks':2,'reservations':[%s]}".formatted(library.request(area.second, 24 + 14, 24 + 16, ""));
        other.calls().ok("POST /v1/reservations:batchCreate", series);
        link = link(librarian.email(PersonalNotice::isForSeries), "View approvals");
        reader.openAs(librarian, "Approve: a series", link).contains("[Approve all]");
        library.travelTo(11, 30);
        reader.openAs(librarian, "Approve: expired", link).contains("has expired");
        library.staff().ok("POST /v1/users/" + other.id + ":erase", "{}");
        reader.openAs(librarian, "Approve: the host is erased", link).contains("nothing to decide");
        library.staff()
                .ok("PATCH /v1/users/" + librarian.id, "{'role':'STUDENT','staff_of':{'branches':['Main Library']}}");
        reader.openAs(librarian, "Approve: no longer her library", link).contains("in which you don’t work");
    }

    private static URI approvalLink(Person librarian, String reservation) {
        return link(
                librarian.email(notice -> notice.kind() == Kind.APPROVAL_REQUESTED
                        && reservation.endsWith(
                                "/" + notice.reservation().orElseThrow().number())),
                "View approvals");
    }

    @Test
    void waitlistAndAccount() {
        Area area = library.desks("'no_shows_max':3");
        library.student().reserve(area.first, 24 + 14, 24 + 16, "");
        library.student().reserve(area.second, 24 + 14, 24 + 16, "");
        Person student = library.student();
        library.staff().ok("DELETE " + student.await(area, 24 + 14, 24 + 16), "");
        reader.openAs(
                        student,
                        "Find a seat: taken off the waitlist",
                        link(student.email(Kind.TAKEN_OFF_WAITLIST), "Find a seat"))
                .contains(BRANCH, tomorrow())
                .containsPattern(FROM_TWO);

        library.staff().ok("PATCH /v1/users/" + student.id, "{'blocked':true}");
        URI account = link(student.email(Kind.BLOCKED), "My account");
        reader.openAs(student, "My account: blocked", account).contains("can’t reserve");
        library.staff().ok("PATCH /v1/users/" + student.id, "{'blocked':false}");
        reader.openAs(student, "My account: no longer blocked", account).doesNotContain("can’t reserve");
    }

    @Test
    void dailyDraw() {
        Area area = library.desks("'daily_draw':true,'ahead_days_max':1,'ahead_from':'18:00'");
        List<Person> rivals = List.of(library.student(), library.student());
        rivals.forEach(each -> each.enterDraw(area.first, 24 + 14, 24 + 16));
        Area limited = library.desks("'daily_draw':true,'ahead_days_max':1,'ahead_from':'18:00'");
        Person excluded = library.student();
        excluded.enterDraw(limited.first, 24 + 14, 24 + 16);

        limited.setRules("'daily_draw':true,'ahead_days_max':1,'ahead_from':'18:00','groups_only':'law'");
        reader.openAs(excluded, "Find a seat: not in the draw", link(excluded.email(Kind.DRAW_SKIPPED), "Find a seat"))
                .contains(BRANCH, tomorrow())
                .containsPattern(FROM_TWO);
        limited.setRules("'daily_draw':true,'ahead_days_max':1,'ahead_from':'18:00'");
        URI entry = link(excluded.email(Kind.DRAW_CHANGED), "My seats");
        reader.openAs(excluded, "My seats: in the draw again", entry)
                .containsIgnoringCase("draw")
                .containsPattern(FROM_TWO);

        library.travelTo(18, 5);
        excluded.email(Kind.DRAW_WON);
        reader.openAs(excluded, "My seats: that draw has taken place", entry).contains(limited.firstLabel);
        for (Person rival : rivals) {
            MessageContent result =
                    rival.email(notice -> notice.kind() == Kind.DRAW_WON || notice.kind() == Kind.DRAW_LOST);
            URI mine = link(result, "My seats");
            if (result.notice().kind() == Kind.DRAW_WON) {
                reader.openAs(rival, "My seats: won in the draw", mine)
                        .contains(area.firstLabel, "Check in by")
                        .containsPattern(FROM_TWO);
                reader.open("Cancel: won in the draw", link(result, "Cancel"))
                        .contains(area.firstLabel, "[Release seat]");
            } else {
                reader.openAs(rival, "My seats: lost in the draw", mine)
                        .contains("waitlist")
                        .containsPattern(FROM_TWO);
            }
        }
    }

    @Test
    void suspension() {
        Area area = library.desks("'no_shows_max':1");
        Area strict = library.desks("'no_shows_max':1,'pause_only_here':true");
        Person student = library.student();
        Person local = library.student();
        student.reserve(area.first, 10, 12, "");
        local.reserve(strict.first, 10, 12, "");
        library.travelTo(10, 20);

        URI account = link(student.email(Kind.PAUSED), "My account");
        URI localAccount = link(local.email(Kind.PAUSED_HERE), "My account");
        reader.openAs(student, "My account: suspended", account).contains("can’t reserve");
        reader.openAs(local, "My account: suspended in one area", localAccount).contains("can’t reserve", strict.name);

        library.staff().ok("PATCH /v1/users/" + student.id, "{'forgive_no_shows':true}");
        reader.openAs(student, "My account: the suspension is lifted", account).doesNotContain("can’t reserve");
        reader.openAs(
                        student,
                        "Find a seat: the suspension is lifted",
                        link(student.email(Kind.PAUSE_LIFTED), "Find a seat"))
                .doesNotContain("can’t reserve");
    }

    @Test
    void loanAndAllocation() {
        Person student = library.student();
        var today = library.today();
        library.staff()
                .ok(
                        "POST /v1/branches/" + BRANCH + "/loanPlaces",
                        "{'kind':'LOCKER','area':'Basement','labels':'1-3'}");
        String loan = "{'place_id':1,'user':'%d','first_day':'%s','last_day':'%s'}";
        library.staff().ok("POST /v1/loans", loan.formatted(student.id, today, today.plusDays(1)));
        URI loans = link(student.email(Kind.LOAN), "My loans and applications");
        reader.openAs(student, "Loans: lent", loans).contains("Locker 1", "Basement");

        library.staff().ok("POST /v1/allocations", allocationOfLockers(0));
        Person applicant = library.student();
        applicant.calls().ok("POST /v1/allocations/1:apply", "{'wishes':[2]}");
        MessageContent email = applicant.email(Kind.LOAN);
        URI application = link(email, "My loans and applications");
        URI draw = link(email, "Check the draw");
        reader.openAs(applicant, "Loans: applied", application).contains("Lockers");
        reader.open("Draw: before the list is frozen", draw).contains("Lockers");
        library.travelTo(48 + 9, 0);
        reader.openAs(student, "Loans: over", loans).contains("Locker 1");
        reader.open("Draw: the list is frozen", draw).contains(draw.getFragment());
        library.staff().ok("POST /v1/allocations/1:cancel", "{'reason':'Building work'}");
        reader.openAs(applicant, "Loans: the allocation is cancelled", application)
                .containsIgnoringCase("cancelled");
        reader.open("Draw: cancelled", draw).containsIgnoringCase("cancelled");

        openOffersOfLockers();
    }

    /** Continues the story, because its places and allocation have the first numbers. */
    private static void openOffersOfLockers() {
        library.staff().ok("POST /v1/allocations", allocationOfLockers(72));
        Person accepting = library.student();
        Person silent = library.student();
        accepting.calls().ok("POST /v1/allocations/2:apply", "{'wishes':[2]}");
        silent.calls().ok("POST /v1/allocations/2:apply", "{'wishes':[3]}");
        library.travelTo(72 + 37, 0);
        library.travelTo(72 + 106, 0);
        for (Person librarian : List.of(library.person(Role.STAFF), library.person(Role.STAFF))) {
            librarian.calls().ok("POST /v1/allocations/2:enterNumber", "{'number':'%s'}".formatted("5eed".repeat(16)));
        }
        MessageContent offer = accepting.email(notice -> notice.name().equals("PLACE_OFFERED"));
        URI accepted = link(offer, "My loans and applications");
        URI lapsed = link(silent.email(notice -> notice.name().equals("PLACE_OFFERED")), "My loans and applications");

        reader.openAs(accepting, "Loans: a locker is offered", accepted).contains("Locker 2", "[Accept");
        reader.open("Draw: a locker is offered", link(offer, "Check the draw")).contains("Lockers");
        accepting.calls().ok("POST /v1/allocations/2:accept", "{}");
        reader.openAs(accepting, "Loans: the offer is accepted", accepted)
                .contains("Locker 2")
                .doesNotContain("[Accept");
        library.travelTo(20 * 24 + 9, 0);
        reader.openAs(silent, "Loans: the offer has expired", lapsed)
                .containsIgnoringCase("expired")
                .doesNotContain("[Accept");
    }

    /** Applications close 36 hours after this hour, and the public number is due after 96. */
    private static String allocationOfLockers(int hour) {
        var today = library.today();
        return """
                {'place_ids':[2,3],'terms':{'title':'Lockers','branch':'%s','first_day':'%s','last_day':'%s',
                 'apply_until_time':'%s','unconfirmed_accounts':true,
                 'number':{'name':'Beacon','url':'https://beacon.example.org/','time':'%s'},
                 'substitute':{'name':'Lotto','url':'https://lotto.example.org/','count':6,'time':'%s'}}}""".formatted(
                        BRANCH,
                        today.plusDays(30),
                        today.plusDays(90),
                        library.at(hour + 36),
                        library.at(hour + 96),
                        library.at(hour + 144));
    }
}
