package dlsms.core.rules.administration;

import static dlsms.core.rules.Campus.DOCTORAL_DESK;
import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawPriority;
import dlsms.core.model.Guest;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.PersonalNotice;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.User;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.WaitlistId;
import dlsms.core.notification.PersonalNotices;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.engine.raft.LogPosition;
import dlsms.feature.settings.TimeZones;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that closures, outages and time zones treat requests as they treat reservations. */
class DisplacedRequestsTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;

    private final Slot tuesday = campus.from("2026-03-03 09:00", "18:00");

    @Test
    void drawEntryIsCutToAShortDayAndGrowsBack() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', minutes_min: 480}");
        ann.entersDraw(tuesday, anyIn(""));

        opens("2026-03-03", OpenSpan.of(480, 720));
        assertThat(entry().criteria().slot()).isEqualTo(campus.from("2026-03-03 09:00", "12:00"));
        opens("2026-03-03", OpenSpan.of(480, 960));
        campus.draws();

        assertThat(campus.causes()).filteredOn(Cause.DRAW_CHANGED::equals).hasSize(2);
        assertThat(campus.open(ann).getFirst().slot()).isEqualTo(campus.from("2026-03-03 09:00", "16:00"));
    }

    @Test
    void closedDayEndsAnEntryAndMovesARepeatingOne() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ben.entersDraw(tuesday, anyIn(""));
        ann.does(new DrawCommand.EnterDraw(ann.criteria(tuesday, anyIn("")), List.of(DayOfWeek.values())));

        opens("2026-03-03");

        assertThat(campus.causes()).filteredOn(Cause.DRAW_SKIPPED::equals).hasSize(2);
        assertThat(entry().criteria().slot()).isEqualTo(campus.from("2026-03-04 09:00", "18:00"));
    }

    @Test
    void repeatingEntryTellsOfClosedAndShortDays() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        opens("2026-03-04");
        opens("2026-03-05", OpenSpan.of(480, 720));
        ann.does(new DrawCommand.EnterDraw(ann.criteria(tuesday, anyIn("")), List.of(DayOfWeek.values())));

        campus.draws();
        assertThat(campus.causes()).containsSubsequence(Cause.DRAW_WON, Cause.DRAW_SKIPPED, Cause.DRAW_CHANGED);
        assertThat(entry().criteria().slot()).isEqualTo(campus.from("2026-03-05 09:00", "12:00"));
        campus.draws();
        assertThat(entry().criteria().slot()).isEqualTo(campus.from("2026-03-06 09:00", "18:00"));
    }

    @Test
    void seatFromADelayedDrawCanBeMissedWithoutPenalty() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', no_shows_max: 1}");
        ann.entersDraw(tuesday, anyIn(""));

        library.waitUntil(campus.at("2026-03-03 10:00"));
        campus.draws();
        assertThat(campus.open(ann).getFirst().slot()).isEqualTo(campus.from("10:00", "18:00"));
        campus.waitsUntil("10:15");

        assertThat(campus.open(ann)).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void drawJustBeforeAnEarlyClosingGivesNoPastTime() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ann.entersDraw(tuesday, anyIn(""));
        opens("2026-03-03", OpenSpan.of(480, 720));

        library.waitUntil(campus.at("2026-03-03 11:50"));
        campus.draws();

        assertThat(campus.open(ann).getFirst().slot()).isEqualTo(campus.from("11:50", "12:00"));
    }

    @Test
    void winThatTheLibraryCancelsReturnsItsPriority() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        User user = library.state.user(ann.id()).orElseThrow();
        library.state.restore(user.with(user.details().history().with(new DrawPriority(3, 0, List.of()))));
        ann.entersDraw(tuesday, anyIn(""));
        campus.draws();
        accepted(ann.undoes(accepted(ann.cancels(campus.open(ann).getFirst()))));
        assertThat(ann.details().history().drawLosses()).isZero();

        opens("2026-03-03");

        assertThat(ann.details().history().drawPriority()).isEqualTo(new DrawPriority(3, 0, List.of()));
    }

    @Test
    void waitlistEntryIsCutToAShortDay() {
        accepted(ben.reserves(DOCTORAL_DESK, tuesday));
        ann.reservesAny(tuesday, anyIn("Doctoral"));

        opens("2026-03-03", OpenSpan.of(480, 720));

        assertThat(campus.causes()).contains(Cause.WAIT_CHANGED).doesNotContain(Cause.WAIT_HOPELESS);
        assertThat(library.waitlist().getFirst().requestedPeriod()).contains(campus.from("2026-03-03 09:00", "12:00"));
    }

    @Test
    void offerThatStaffOverrideWaitsAgainInItsPosition() {
        campus.sets("{hold_minutes: 10}");
        Reservation bens = accepted(ben.reserves(OTHER_TABLE, tuesday));
        Stream.of(ann, cem)
                .forEach(each -> each.does(new LibraryCommand.JoinWaitlist(
                        each.id(),
                        Optional.empty(),
                        "Main",
                        Optional.of(tuesday.start()),
                        Optional.of(tuesday.end()),
                        "Groups")));

        library.reserved(campus.dana.id().value(), TABLE.value(), tuesday);
        accepted(ben.cancels(bens));

        assertThat(library.waitlist())
                .extracting(entry -> entry.offer().map(Offer::seat))
                .containsExactly(Optional.of(OTHER_TABLE), Optional.empty());
    }

    @Test
    void newTimeZoneIsAnnouncedForReservationsAndRequests() {
        accepted(ben.reserves(DOCTORAL_DESK, tuesday));
        cem.reservesAny(tuesday, anyIn("Doctoral"));
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ann.entersDraw(tuesday, anyIn(""));

        setsTimeZone("America/New_York");

        assertThat(campus.causes()).contains(Cause.TIME_ZONE_CHANGED, Cause.WAIT_CHANGED, Cause.DRAW_CHANGED);
        assertThat(campus.open(ben).getFirst().slot()).isEqualTo(tuesday);
    }

    @Test
    void waitsThatAreCutToTheSamePeriodAreMerged() {
        accepted(ben.reserves(Campus.DOCTORAL_DESK, tuesday));
        ann.reservesAny(campus.from("2026-03-03 09:00", "14:00"), anyIn("Doctoral"));
        WaitlistId older = library.waitlist().getFirst().id();
        ann.reservesAny(campus.from("2026-03-03 09:00", "12:00"), anyIn("Doctoral"));

        opens("2026-03-03", OpenSpan.of(480, 720));

        assertThat(library.state.waitlistOf(ann.id()))
                .extracting(entry -> entry.requestedPeriod().orElseThrow())
                .containsExactly(campus.from("2026-03-03 09:00", "12:00"));
        assertThat(library.state.waitlistEntry(older)).isPresent();
    }

    @Test
    void cutEntryWinsASeatThatAllowsOnlyTheShorterPeriod() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ann.entersDraw(tuesday, anyIn("Doctoral"));
        opens("2026-03-03", OpenSpan.of(480, 720));
        campus.sets("{branch: 'Main', area: 'Doctoral', minutes_max: 180}");

        campus.draws();

        assertThat(campus.open(ann)).hasSize(1);
    }

    @Test
    void closedDayReturnsTheGuestsPriorityToo() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        var priority = new DrawPriority(3, 0, List.of());
        for (Student each : List.of(ann, ben)) {
            User user = library.state.user(each.id()).orElseThrow();
            library.state.restore(user.with(user.details().history().with(priority)));
            var party = new PartyRequest(2, List.of(Guest.invited((each == ann ? ben : ann).id(), false)));
            each.does(
                    new DrawCommand.EnterDraw(each.criteria(tuesday, anyIn("")).with(party), List.of()));
        }
        campus.draws();
        assertThat(campus.causes()).contains(Cause.DRAW_PARTY_WON);

        opens("2026-03-03");

        assertThat(List.of(ann, ben))
                .extracting(each -> each.details().history().drawPriority())
                .containsOnly(priority);
    }

    @Test
    void undoSpendsAReturnedPriorityAgain() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        User user = library.state.user(ann.id()).orElseThrow();
        library.state.restore(user.with(user.details().history().with(new DrawPriority(3, 0, List.of()))));
        ann.entersDraw(tuesday, anyIn(""));
        campus.draws();
        opens("2026-03-03", OpenSpan.of(480, 960));
        Reservation cancelled = accepted(ann.cancels(campus.open(ann).getFirst()));
        assertThat(ann.details().history().drawLosses()).isEqualTo(3);

        accepted(ann.undoes(cancelled));

        assertThat(ann.details().history().drawLosses()).isZero();
    }

    @Test
    void undoKeepsLossesThatCameAfterThePriorityWasReturned() {
        var stay = new ReservationId(1);
        DrawPriority returned = new DrawPriority(3, 0, List.of()).spendOn(stay).refund(stay, true);

        DrawPriority resumed = returned.withLoss().withRefundReversed(stay);

        assertThat(resumed.losses()).isOne();
        assertThat(resumed.refund(stay, false)).isEqualTo(new DrawPriority(4, 0, List.of()));
    }

    @Test
    void entryForAClosedSeatEndsWhenItsDayCloses() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        campus.changes(Campus.DOCTORAL_DESK, SeatChanges.closed(tuesday, "Repairs"));
        ann.entersDraw(tuesday, anyIn("Doctoral"));
        assertThat(entry().isActive()).isTrue();

        opens("2026-03-03");

        assertThat(campus.causes()).contains(Cause.DRAW_SKIPPED);
    }

    @Test
    void entryThatIsCutAtMidnightIsDrawnWithItsFirstDay() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        ann.entersDraw(campus.from("2026-03-03 22:00", "02:00"), anyIn(""));

        opens("2026-03-04");

        assertThat(library.state.draws().nextDueTime()).contains(campus.at("18:00"));
    }

    @Test
    void offerPassesOnIfItsUserMayNoLongerHaveTheSeat() {
        campus.sets("{hold_minutes: 30, groups_excluded: 'guest'}");
        Slot morning = campus.from("09:00", "12:00");
        Reservation taken = accepted(ben.reserves(Campus.DOCTORAL_DESK, morning));
        Stream.of(ann, cem).forEach(each -> each.reservesAny(morning, anyIn("Doctoral")));
        accepted(ben.cancels(taken));

        ann.joins("guest");

        accepted(cem.reserves(Campus.DOCTORAL_DESK, morning));
    }

    @Test
    void offerEndsIfItsRoomBecomesTooSmall() {
        campus.sets("{hold_minutes: 30}");
        Slot morning = campus.from("09:00", "12:00");
        Reservation taken = accepted(ben.reserves(Campus.ROOM, morning));
        accepted(cem.reserves(Campus.OTHER_ROOM, morning));
        ann.does(new LibraryCommand.ReserveAny(
                ann.criteria(morning, anyIn("Rooms")).with(new PartyRequest(6, List.of())), 1, true));
        accepted(ben.cancels(taken));
        assertThat(library.state.offersOf(Campus.ROOM)).hasSize(1);

        campus.changes(Campus.ROOM, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 4));

        assertThat(library.state.offersOf(Campus.ROOM)).isEmpty();
    }

    @Test
    void deskIsNotOfferedToAUserWhoWouldHaveToMoveAPartyThere() {
        campus.sets("{hold_minutes: 30, seats_at_a_time_max: 1}");
        Slot morning = campus.from("09:00", "12:00");
        Reservation taken = accepted(ben.reserves(Campus.DOCTORAL_DESK, morning));
        ann.reservesAny(morning, anyIn("Doctoral"));
        accepted(ann.reservesFor(3, Campus.ROOM, morning));

        accepted(ben.cancels(taken));

        assertThat(library.state.offersOf(Campus.DOCTORAL_DESK)).isEmpty();
    }

    @Test
    void seatThatNeedsApprovalIsNotOfferedToAUserWhoWouldHaveToMoveThereWhileCheckedIn() {
        Slot morning = campus.from("08:00", "12:00");
        Reservation taken = accepted(ben.reserves(Campus.DOCTORAL_DESK, morning));
        campus.sets("{hold_minutes: 30, seats_at_a_time_max: 1}");
        campus.sets("{branch: 'Main', area: 'Doctoral', approval_hours: 24}");
        ann.reservesAny(morning, anyIn("Doctoral"));
        accepted(ann.sitsDown(Campus.DESK, morning.end()));
        assertThat(library.waitlist()).hasSize(1);

        accepted(ben.cancels(taken));

        assertThat(library.state.offersOf(Campus.DOCTORAL_DESK)).isEmpty();
    }

    @Test
    void offerIsWithdrawnUnannouncedIfAnotherOfferBlocksItsMove() {
        var old = new Campus(Level.SIX); // later levels hold all the time of the move
        old.sets("{hold_minutes: 30, seats_at_a_time_max: 1}");
        Reservation taken = accepted(old.ben.reserves(Campus.DOCTORAL_DESK, old.from("09:00", "12:00")));
        old.ann.reservesAny(old.from("10:00", "12:00"), anyIn("Doctoral"));
        old.cem.reservesAny(old.from("09:00", "10:00"), anyIn("Doctoral"));
        accepted(old.ann.reserves(Campus.DESK, old.from("09:00", "11:00")));

        accepted(old.ben.cancels(taken));

        assertThat(old.causes()).contains(Cause.OFFER_WITHDRAWN);
        assertThat(old.library.state.offersOf(Campus.DOCTORAL_DESK))
                .extracting(entry -> entry.user())
                .containsExactly(old.cem.id());
        var entry = new OutboxEntry(
                new LogPosition(1, 1), old.library.now(), Library.STAFF, List.copyOf(old.library.events));
        assertThat(PersonalNotices.forPages(entry))
                .extracting(PersonalNotice::user, PersonalNotice::kind)
                .contains(tuple(old.cem.id(), PersonalNotice.Kind.SEAT_FREE))
                .doesNotContain(
                        tuple(old.ann.id(), PersonalNotice.Kind.SEAT_FREE),
                        tuple(old.ann.id(), PersonalNotice.Kind.WAITS_ON));
    }

    @Test
    void resumedEntrySkipsADayThatClosedWhileItWasStopped() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        accepted(ann.reserves(Campus.DESK, campus.from("09:00", "12:00")));
        ann.does(new DrawCommand.EnterDraw(ann.criteria(tuesday, anyIn("")), List.of(DayOfWeek.values())));
        campus.waitsUntil("09:30");
        assertThat(entry().isActive()).isFalse();
        opens("2026-03-03");

        campus.passes(ann, true, "09:00");

        assertThat(entry().criteria().slot()).isEqualTo(campus.from("2026-03-04 09:00", "18:00"));
    }

    @Test
    void stoppedEntryDoesNotResumeInAnotherTimeZone() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        accepted(ann.reserves(Campus.DESK, campus.from("09:00", "12:00")));
        ann.does(new DrawCommand.EnterDraw(ann.criteria(tuesday, anyIn("")), List.of(DayOfWeek.values())));
        campus.waitsUntil("09:30");
        assertThat(entry().isActive()).isFalse();

        setsTimeZone("America/New_York");

        assertThat(library.state.draws().size()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"02:00", "07:00"})
    void winThatANewTimeZoneMovesToTheMomentOfTheDrawCanBeMissedWithoutPenalty(String end) {
        setsTimeZone("Asia/Tokyo");
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00', no_shows_max: 1}");
        library.waitUntil(Instant.parse("2026-03-02T23:30:00Z"));
        var wednesdayMorning = new Slot(Instant.parse("2026-03-03T23:00:00Z"), campus.at("2026-03-04 " + end));
        ann.entersDraw(wednesdayMorning, anyIn(""));

        setsTimeZone("America/New_York");
        library.waitUntil(wednesdayMorning.start());
        campus.draws();
        assertThat(campus.open(ann)).hasSize(1);
        campus.waitsUntil(wednesdayMorning.start().plus(Duration.ofHours(1)));

        assertThat(campus.open(ann)).isEmpty();
        assertThat(ann.details().pausedUntil()).isEmpty();
    }

    @Test
    void withdrawnOfferIsAnnouncedAlthoughItsUserHasJoinedAgain() {
        campus.sets("{hold_minutes: 30}");
        Reservation taken = accepted(ben.reserves(DOCTORAL_DESK, tuesday));
        var join = new LibraryCommand.JoinWaitlist(
                ann.id(),
                Optional.empty(),
                "Main",
                Optional.of(tuesday.start()),
                Optional.of(tuesday.end()),
                "Doctoral");
        ann.does(join);
        accepted(ben.cancels(taken));
        assertThat(ann.does(join)).isInstanceOf(Outcome.WaitlistJoined.class);
        int before = library.events.size();

        accepted(library.does(new LibraryCommand.Reserve(cem.id(), DOCTORAL_DESK, tuesday, false)));

        var entry = new OutboxEntry(
                new LogPosition(1, 1),
                library.now(),
                Library.STAFF,
                List.copyOf(library.events.subList(before, library.events.size())));
        assertThat(PersonalNotices.forPages(entry))
                .extracting(PersonalNotice::user, PersonalNotice::kind)
                .contains(tuple(ann.id(), PersonalNotice.Kind.WAITS_ON));
    }

    private void setsTimeZone(String name) {
        var zone = new LibraryCommand.UsualHours(TimeZones.offsetTable(name, library.now()), new TreeMap<>());
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL, Optional.of(zone), new TreeMap<>(), new TreeSet<>(), false));
    }

    private DrawEntry entry() {
        assertThat(library.state.draws().size()).isOne();
        return library.state.draws().entriesOf(ann.id()).getFirst();
    }

    private void opens(String day, OpenSpan... open) {
        var days = new TreeMap<>(Map.of(LocalDate.parse(day), new SpecialDay(List.of(open), "Staff meeting")));
        library.does(new LibraryCommand.SetOpeningHours(Scope.ALL, Optional.empty(), days, new TreeSet<>(), true));
    }
}
