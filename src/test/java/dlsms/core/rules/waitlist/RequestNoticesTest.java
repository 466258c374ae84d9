package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.Webhook;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.MessagingCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that users learn what has become of their requests, and why. The clock starts on a Monday at 08:00. */
class RequestNoticesTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot afternoon = campus.from("14:00", "16:00");
    private final List<PersonalNotice> notices = new ArrayList<>();

    @BeforeEach
    void listen() {
        campus.library.setEntryListener(entry -> notices.addAll(PersonalNotices.forPages(entry)));
    }

    @Test
    void closureUntilFurtherNoticeIsToldOnceToEveryKindOfEntry() {
        accepted(ben.reserves(DESK, afternoon));
        ann.waitsFor(DESK, afternoon);
        campus.cem.waitsFor(DESK);
        campus.library.waits(campus.dana.id().value(), DESK.value(), afternoon.start());

        closes(DESK);
        closes(DESK);

        assertThat(notices)
                .filteredOn(notice -> !notice.user().equals(ben.id()))
                .extracting(PersonalNotice::kind, PersonalNotice::user, PersonalNotice::period)
                .containsExactly(
                        tuple(Kind.WAIT_SEAT_CLOSED, ann.id(), Optional.empty()),
                        tuple(Kind.WAIT_SEAT_CLOSED, campus.cem.id(), Optional.empty()),
                        tuple(Kind.WAIT_SEAT_CLOSED, campus.dana.id(), Optional.empty()));
        assertThat(campus.library.waitlist()).hasSize(3).allMatch(entry -> entry.isQueued());
    }

    @Test
    void entryForAnAreaIsToldWhenItsLastSeatCloses() {
        annWaitsForATable();

        closes(TABLE);
        assertThat(kindsOf(ann)).isEmpty();
        closes(OTHER_TABLE);

        assertThat(kindsOf(ann)).containsExactly(Kind.WAIT_SEAT_CLOSED);
    }

    @Test
    void closuresOfBothKindsTogetherMakeAnEntryImpossible() {
        annWaitsForATable();
        closes(TABLE);

        campus.library.does(new LibraryCommand.ChangeSeat(
                OTHER_TABLE, SeatChanges.closed(afternoon, ""), LibraryCommand.WhenReserved.CANCEL));

        assertThat(kindsOf(ann)).containsExactly(Kind.CLOSED_THEN);
    }

    @Test
    void entryIsToldWhenOnlySeatsBeyondItsQuotaKeepItsFeature() {
        List.of(TABLE, Campus.DOCTORAL_DESK)
                .forEach(seat -> campus.changes(seat, SeatChanges.equipped(SeatFeature.WINDOW, 1)));
        accepted(ben.reserves(TABLE, afternoon));
        campus.sets("{branch: 'Main', area: 'Doctoral', day_minutes_max: 60}");
        ann.reservesAny(afternoon, anyIn("", "window"));
        assertThat(kindsOf(ann)).isEmpty();

        campus.changes(
                TABLE, SeatChange.builder().feature(SeatFeature.WINDOW, false).build());

        assertThat(kindsOf(ann)).containsExactly(Kind.CLOSED_THEN);
    }

    @Test
    void entryIsToldWhenOnlySeatsBeyondItsQuotaStayOpen() {
        List.of(DESK, Campus.OTHER_DESK, Campus.DOCTORAL_DESK).forEach(this::closes);
        accepted(ben.reserves(TABLE, afternoon));
        accepted(campus.cem.reserves(OTHER_TABLE, afternoon));
        ann.reservesAny(afternoon, anyIn(""));
        campus.sets("{branch: 'Main', area: 'Doctoral', day_minutes_max: 60}");
        campus.changes(Campus.DOCTORAL_DESK, Library.maintenance(false));
        closes(TABLE);
        assertThat(kindsOf(ann)).isEmpty();

        closes(OTHER_TABLE);

        assertThat(kindsOf(ann)).containsExactly(Kind.CLOSED_THEN);
    }

    @Test
    void entryForAnyTimeIsToldThePeriodOfAClosure() {
        ann.waitsFor(DESK);

        campus.changes(DESK, SeatChanges.closed(afternoon, "Painting"));

        assertThat(notices)
                .extracting(PersonalNotice::kind, PersonalNotice::period)
                .containsExactly(tuple(Kind.WAIT_SEAT_CLOSED, Optional.of(afternoon)));
    }

    @Test
    void lostFeatureOfTheAwaitedSeatIsNamed() {
        accepted(ben.reserves(DESK, afternoon));
        ann.waitsFor(DESK, afternoon);
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.WINDOW, 1));

        campus.changes(DESK, SeatChanges.unequipped(SeatFeature.WINDOW));

        assertThat(notices)
                .extracting(PersonalNotice::kind, PersonalNotice::reason)
                .containsExactly(tuple(Kind.WAIT_SEAT_CHANGED, "window"));
    }

    @Test
    void smallerRoomIsToldToThoseWhoWaitForIt() {
        ann.waitsFor(ROOM);

        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 4));

        assertThat(notices)
                .extracting(PersonalNotice::kind, PersonalNotice::reason)
                .containsExactly(tuple(Kind.WAIT_SEAT_CHANGED, ""));
    }

    @Test
    void entryWhoseRestTheRulesAllowIsToldWhenItsSeatCloses() {
        Slot day = campus.from("09:00", "17:00");
        accepted(ben.reserves(DESK, day));
        ann.waitsFor(DESK, day);
        campus.sets("{minutes_max: 120}");
        campus.library.waitUntil(campus.at("15:30"));
        notices.clear();

        closes(DESK);

        assertThat(kindsOf(ann)).containsExactly(Kind.WAIT_SEAT_CLOSED);
    }

    @Test
    void entryIsToldWhenTheLastSeatLosesTheRequestedFeature() {
        List.of(TABLE, OTHER_TABLE).forEach(seat -> campus.changes(seat, SeatChanges.equipped(SeatFeature.WINDOW, 1)));
        annWaitsForATable("window");

        campus.changes(TABLE, SeatChanges.unequipped(SeatFeature.WINDOW));
        assertThat(kindsOf(ann)).isEmpty();
        campus.changes(OTHER_TABLE, SeatChanges.unequipped(SeatFeature.WINDOW));

        assertThat(kindsOf(ann)).containsExactly(Kind.WAIT_NO_MATCH);
    }

    @Test
    void partyThatNoLongerFitsIsToldAndKeepsItsRoom() {
        accepted(ann.reserves(ROOM, afternoon, ben, campus.cem));
        accepted(campus.dana.reservesFor(2, ROOM, campus.from("16:00", "18:00")));
        notices.clear();

        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 3));
        assertThat(notices).isEmpty();
        campus.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 2));

        assertThat(notices).allMatch(notice -> notice.kind() == Kind.ROOM_TOO_SMALL);
        assertThat(notices).extracting(PersonalNotice::user).containsExactly(ann.id(), ben.id(), campus.cem.id());
        assertThat(campus.open(ann)).hasSize(1);
    }

    @Test
    void repeatingEntryTellsOfTheDayThatHasAnotherEntry() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ann.does(new DrawCommand.EnterDraw(
                ann.criteria(campus.from("2026-03-03 09:00", "12:00"), anyIn("")), List.of(DayOfWeek.values())));
        ann.entersDraw(campus.from("2026-03-04 14:00", "16:00"), anyIn(""));

        campus.draws();

        assertThat(notices)
                .filteredOn(notice -> notice.kind() != Kind.DRAW_WON)
                .extracting(PersonalNotice::kind, PersonalNotice::period, PersonalNotice::until)
                .containsExactly(tuple(
                        Kind.DRAW_DAY_HAS_ENTRY,
                        Optional.of(campus.from("2026-03-04 09:00", "12:00")),
                        Optional.of(campus.at("2026-03-05 09:00"))));
    }

    @Test
    void previousLevelHasNoNewEventsOrWebhookKinds() {
        var old = new Campus(Level.OLDEST);
        accepted(old.ann.reserves(ROOM, afternoon, old.ben, old.cem));
        old.dana.waitsFor(ROOM);
        int eventCount = old.library.events.size();

        old.changes(ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 2));

        assertThat(old.library.events).hasSize(eventCount + 1);
        var webhook = new Webhook(
                "sms", "https://sms.example", "key", Instant.EPOCH, "", List.of(Kind.WAIT_EXPIRED), false, "");
        assertThat(new MessagingCommand.SetWebhook(webhook).requiredLevel()).isEqualTo(Level.SEVEN);
    }

    private void annWaitsForATable(String... features) {
        accepted(ben.reserves(TABLE, afternoon));
        accepted(campus.cem.reserves(OTHER_TABLE, afternoon));
        ann.reservesAny(afternoon, anyIn("Groups", features));
    }

    private void closes(SeatId seat) {
        campus.library.does(
                new LibraryCommand.ChangeSeat(seat, Library.maintenance(true), LibraryCommand.WhenReserved.CANCEL));
    }

    private List<Kind> kindsOf(Student student) {
        return notices.stream()
                .filter(notice -> notice.user().equals(student.id()))
                .map(PersonalNotice::kind)
                .toList();
    }
}
