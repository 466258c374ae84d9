package dlsms.core.statemachine;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.LocalDays;
import dlsms.core.hours.ZoneOffsets;
import dlsms.core.model.DayTotals;
import dlsms.core.model.Outcome;
import dlsms.core.model.Reservation;
import dlsms.core.model.UnmetRequest;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Dana and Eli sit at the two desks of the area "Silent" from 08:00 to 18:00. */
class UnmetRequestRecorderTest {

    private static final LocalDays DAYS = LocalDays.of(ZoneOffsets.UTC);

    private final List<String> counted = new ArrayList<>();
    private Campus campus;
    private Student ann;
    private Reservation danasStay;

    @BeforeEach
    void open() {
        openAt(Level.NEWEST);
    }

    private void openAt(Level level) {
        campus = new Campus(level);
        ann = campus.ann;
        Library library = campus.library;
        var recorder = new UnmetRequestRecorder(
                library.state,
                _ -> DAYS,
                user -> library.reservations().stream()
                        .filter(each -> each.user().equals(user))
                        .toList());
        library.setEntryListener(
                entry -> recorder.totalsOf(entry.events(), entry.stamp()).forEach(this::note));
        danasStay = accepted(campus.dana.sitsDown(DESK, campus.at("18:00")));
        accepted(campus.eli.sitsDown(OTHER_DESK, campus.at("18:00")));
    }

    private void note(DayTotals totals) {
        totals.addTo((day, _, key, amount) -> {
            Slot period = new UnmetRequest(day, key).period(DAYS);
            counted.add("%d in '%s' %s-%s"
                    .formatted(
                            amount,
                            totals.area().area(),
                            LocalTime.ofInstant(period.start(), ZoneOffset.UTC),
                            LocalTime.ofInstant(period.end(), ZoneOffset.UTC)));
        });
    }

    private Outcome.WaitlistJoined waits(Student student, SeatId seat, String from, String until) {
        return (Outcome.WaitlistJoined) student.waitsFor(seat, campus.from(from, until));
    }

    @Test
    void entryCountsWhenItsPeriodEnds() {
        waits(ann, DESK, "10:00", "12:00");
        waits(campus.ben, DESK, "10:00", "12:00");

        campus.waitsUntil("11:59");
        assertThat(counted).isEmpty();
        campus.waitsUntil("12:00");
        assertThat(counted).containsExactly("2 in 'Silent' 10:00-12:00");
    }

    @Test
    void overlappingEntriesOfAPersonCountOnce() {
        waits(ann, DESK, "09:00", "11:00");
        waits(ann, DESK, "10:00", "12:00");
        waits(ann, OTHER_DESK, "10:00", "12:00");
        waits(ann, DESK, "12:00", "13:00");

        campus.ticksUntil("13:00");

        assertThat(counted).containsExactly("1 in 'Silent' 10:00-12:00", "1 in 'Silent' 12:00-13:00");
    }

    @Test
    void personWhoGotAnotherSeatDoesNotCountEvenIfSheMissedIt() {
        Stream.of(ann, campus.ben, campus.cem).forEach(each -> waits(each, DESK, "10:00", "12:00"));
        accepted(campus.ben.reserves(Campus.OTHER_TABLE, campus.from("10:00", "12:00")));
        campus.cem.cancels(accepted(campus.cem.reserves(TABLE, campus.from("10:00", "12:00"))));
        campus.uses(ann, TABLE, campus.from("10:00", "11:00"));

        campus.ticksUntil("12:00");

        assertThat(counted).as("only Cem, who has cancelled").containsExactly("1 in 'Silent' 10:00-12:00");
    }

    @Test
    void personWhoHadASeatDoesNotCountAfterAnOutageOfTwoDays() {
        waits(ann, DESK, "10:00", "12:00");
        campus.uses(ann, TABLE, campus.from("10:00", "11:00"));

        campus.waitsUntil("2026-03-04 12:00");

        assertThat(counted).isEmpty();
    }

    @Test
    void guestInARoomHasASeat() {
        waits(ann, DESK, "10:00", "12:00");
        Reservation room = accepted(campus.ben.reserves(ROOM, campus.from("10:00", "11:00"), ann));
        ann.confirms(room);
        campus.waitsUntil("10:00");
        accepted(campus.ben.checksIn(room));

        campus.ticksUntil("12:00");

        assertThat(counted).isEmpty();
    }

    @Test
    void personWhoLetsAnOfferRunOutDoesNotCountWithHerOtherEntries() {
        campus.sets("{hold_minutes: 5}");
        waits(ann, DESK, "10:00", "12:00");
        waits(ann, OTHER_DESK, "10:00", "12:00");
        campus.dana.checksOut(danasStay);
        assertThat(ann.offeredSeats()).containsExactly(DESK);

        campus.ticksUntil("12:00");

        assertThat(counted).isEmpty();
    }

    @Test
    void withdrawnEntriesAndThoseWithoutAPeriodDoNotCount() {
        ann.does(new LibraryCommand.LeaveWaitlist(
                waits(ann, DESK, "10:00", "12:00").entry().id()));
        campus.ben.waitsFor(DESK);
        campus.library.waits(campus.cem.id().value(), DESK.value(), campus.at("10:00"));

        campus.ticksUntil("12:00");

        assertThat(counted).isEmpty();
    }

    @Test
    void entryForTheLibraryCountsInAnAreaOnlyIfNoOtherHasSuchSeats() {
        accepted(campus.ben.sitsDown(ROOM, campus.at("18:00")));
        accepted(campus.cem.sitsDown(OTHER_ROOM, campus.at("18:00")));
        Stream.of(TABLE, Campus.OTHER_TABLE, Campus.DOCTORAL_DESK)
                .forEach(seat -> campus.changes(seat, Library.maintenance(true)));
        ann.reservesAny(campus.from("09:00", "10:00"), anyIn("", "group_room"));
        ann.does(new LibraryCommand.JoinWaitlist(
                ann.id(), Optional.empty(), "Main", Optional.of(campus.at("10:00")), Optional.of(campus.at("11:00"))));

        campus.ticksUntil("11:00");

        assertThat(counted).containsExactly("1 in 'Rooms' 09:00-10:00", "1 in '' 10:00-11:00");
    }

    @Test
    void lostDrawCountsOnceThroughItsWait() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        Slot tuesday = campus.from("2026-03-03 09:00", "13:00");
        Stream.of(ann, campus.ben, campus.cem).forEach(each -> each.entersDraw(tuesday, anyIn("Silent")));
        campus.draws();
        campus.waitsUntil(tuesday.start());
        Stream.of(ann, campus.ben, campus.cem).forEach(each -> campus.open(each).forEach(each::checksIn));

        campus.waitsUntil(tuesday.end());

        assertThat(counted).containsExactly("1 in 'Silent' 09:00-13:00");
    }

    @Test
    void nothingIsStoredBeforeTheUpgradeIsComplete() {
        openAt(Level.OLDEST);
        assertThat(ann.reservesAny(campus.from("10:00", "12:00"), anyIn("Silent")))
                .isInstanceOf(Outcome.WaitlistJoined.class);

        campus.waitsUntil("12:00");

        assertThat(campus.library.waitlist()).isEmpty();
        assertThat(counted).isEmpty();
    }
}
