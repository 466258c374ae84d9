package dlsms.core.rules.administration;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.hours.OpenSpan;
import dlsms.core.model.Cause;
import dlsms.core.model.Guest;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.PersonalNotice.Kind;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.engine.raft.LogPosition;
import dlsms.feature.settings.RuleFiles;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the notices about staff's changes that leave a draw entry or a reservation in place, but may spoil it. */
class ChangeNoticesTest {

    private static final String DRAW = "{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}";

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Slot tuesday = campus.from("2026-03-03 09:00", "18:00");
    private final Library library = campus.library;

    @ParameterizedTest
    @ValueSource(strings = {"minutes_max: 60", "day_minutes_max: 60", "groups_only: 'law'", "slots: '10:00-12:00'"})
    void excludedDrawEntryIsAnnouncedOnceAndSurvivesACorrection(String rule) {
        entersDraw();

        assertThat(setInMain(rule)).containsExactly(Kind.DRAW_SKIPPED);
        assertThat(setInMain(rule + ", away_minutes: 20")).isEmpty();
        assertThat(setInMain("away_minutes: 20")).containsExactly(Kind.DRAW_CHANGED);
        campus.draws();

        assertThat(campus.open(ann)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"area: 'Groups', minutes_max: 60", "daily_draw: false", "ahead_days_max: 5"})
    void entryThatCanStillWinIsNotAnnounced(String rule) {
        entersDraw();

        assertThat(setInMain(rule)).isEmpty();
    }

    @Test
    void changeOfGroupExcludesAndAdmitsAnEntry() {
        entersDraw();
        setInMain("groups_excluded: 'guest'");

        ann.joins("guest");
        assertThat(campus.causes()).endsWith(Cause.DRAW_SKIPPED);
        ann.joins("law");
        assertThat(campus.causes()).endsWith(Cause.DRAW_CHANGED);
    }

    @Test
    void erasureOfANeededGuestExcludesAnEntry() {
        campus.sets(DRAW);
        setInMain("confirmations_min: 1");
        var party = new PartyRequest(2, List.of(Guest.invited(campus.ben.id(), false)));
        var entry =
                new DrawCommand.EnterDraw(new SeatCriteria(ann.id(), tuesday, List.of(anyIn("")), party), List.of());
        ann.does(entry);

        library.does(new LibraryCommand.EraseUser(campus.ben.id()));

        assertThat(campus.causes()).containsOnlyOnce(Cause.DRAW_SKIPPED);
        Campus.refused(Refusal.TOO_FEW_GUESTS, ann.does(entry));
    }

    @Test
    void entryPastMidnightFollowsItsOpeningDay() {
        campus.sets(DRAW);
        ann.entersDraw(new Slot(campus.at("2026-03-03 23:00"), campus.at("2026-03-04 01:00")), anyIn(""));
        var week = new TreeMap<DayOfWeek, List<OpenSpan>>();
        List.of(DayOfWeek.values()).forEach(day -> week.put(day, List.of(OpenSpan.of(420, 120))));
        var hours = new LibraryCommand.UsualHours(Optional.empty(), week);

        assertThat(noticesOf(new LibraryCommand.SetOpeningHours(
                        Scope.ALL, Optional.of(hours), new TreeMap<>(), new TreeSet<>(), true)))
                .extracting(PersonalNotice::kind)
                .containsExactly(Kind.DRAW_CHANGED);
        assertThat(library.state.draws().entriesOf(ann.id()).getFirst().day()).isEqualTo("2026-03-03");
    }

    @Test
    void noteOnAChangeOfRulesIsNotShownToEntrants() {
        entersDraw();

        assertThat(noticesOf(
                        RuleFiles.commands("{branch: 'Main', minutes_max: 60}").getFirst()))
                .extracting(PersonalNotice::reason)
                .containsExactly("");
    }

    @Test
    void closureDoesNotSayThatAnExcludedEntryTakesPart() {
        campus.sets(DRAW);
        ann.entersDraw(tuesday, anyIn("Doctoral"));
        setInMain("minutes_max: 60");

        assertThat(change(Campus.DOCTORAL_DESK, SeatChanges.closed(campus.from("2026-03-03 15:00", "18:00"), "")))
                .extracting(PersonalNotice::kind)
                .containsExactly(Kind.DRAW_SKIPPED);
        campus.draws();
        assertThat(campus.causes()).contains(Cause.DRAW_REFUSED);
    }

    @Test
    void hostAndGuestsHearThatTheirRoomIsNoLongerAccessible() {
        change(ROOM, accessible(true));
        Reservation room = accepted(ann.reserves(ROOM, tuesday, campus.ben));

        assertThat(change(ROOM, accessible(false)))
                .allMatch(notice -> notice.kind() == Kind.ACCESSIBILITY_LOST)
                .extracting(PersonalNotice::user)
                .containsExactly(ann.id(), campus.ben.id());
        assertThat(campus.open(ann)).containsExactly(room);
        assertThat(change(ROOM, accessible(false))).isEmpty();
    }

    @Test
    void importAnnouncesOnlyItsFinalResult() {
        reservesAccessibleDesk();

        assertThat(importAccessible(false, true)).isEmpty();
        assertThat(importAccessible(false, false)).containsExactly(Kind.ACCESSIBILITY_LOST);
    }

    @Test
    void closureInTheSameChangeStillShortensAndCancels() {
        reservesAccessibleDesk();
        accepted(campus.ben.reserves(DESK, campus.from("2026-03-03 18:00", "19:00")));
        var closure = new SeatDetails.Closure(campus.from("2026-03-03 12:00", "20:00"), "");

        assertThat(change(DESK, accessible(false, Optional.of(closure))))
                .extracting(PersonalNotice::kind)
                .containsExactly(Kind.CHANGED, Kind.CANCELLED, Kind.ACCESSIBILITY_LOST);
        assertThat(campus.open(ann).getFirst().slot()).isEqualTo(campus.from("2026-03-03 09:00", "12:00"));
    }

    private void entersDraw() {
        RuleFiles.commands(DRAW).forEach(library::does);
        assertThat(new Student(library, ann.id()).entersDraw(tuesday, anyIn("")))
                .isInstanceOf(Outcome.Changed.class);
    }

    private void reservesAccessibleDesk() {
        change(DESK, accessible(true));
        library.reserved(ann.id().value(), DESK.value(), tuesday);
    }

    private static SeatChange accessible(boolean isAccessible) {
        return accessible(isAccessible, Optional.empty());
    }

    private static SeatChange accessible(boolean isAccessible, Optional<SeatDetails.Closure> closure) {
        return new SeatChange(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>(Map.of(SeatFeature.ACCESSIBLE, isAccessible)),
                new TreeMap<>(),
                closure,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                new TreeMap<>());
    }

    private List<PersonalNotice> change(SeatId seat, SeatChange change) {
        return noticesOf(new LibraryCommand.ChangeSeat(seat, change, LibraryCommand.WhenReserved.CANCEL));
    }

    private Stream<Kind> importAccessible(Boolean... values) {
        List<LibraryCommand.SeatRow> rows = Stream.of(values)
                .map(each -> new LibraryCommand.SeatRow(Optional.of(DESK), "Main", "", accessible(each)))
                .toList();
        return noticesOf(new LibraryCommand.ImportSeats(rows)).stream().map(PersonalNotice::kind);
    }

    private Stream<Kind> setInMain(String rules) {
        return noticesOf(RuleFiles.commands("{branch: 'Main', " + rules + "}").getFirst()).stream()
                .map(PersonalNotice::kind);
    }

    private List<PersonalNotice> noticesOf(LibraryCommand command) {
        int before = library.events.size();
        assertThat(library.does(command)).isNotInstanceOf(Outcome.Rejected.class);
        List<LibraryEvent> events = List.copyOf(library.events.subList(before, library.events.size()));
        return PersonalNotices.forPages(
                new OutboxEntry(new LogPosition(1, 1), library.now(), Library.STAFF.withReason("Note"), events));
    }
}
