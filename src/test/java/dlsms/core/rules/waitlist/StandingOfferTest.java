package dlsms.core.rules.waitlist;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Cause;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the waitlist of a library that has no rule for offers. Both desks are taken, and the clock shows 08:00. */
class StandingOfferTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Slot period = campus.from("10:00", "14:00");
    private final Reservation atDesk = accepted(campus.dana.reserves(DESK, period));
    private final Reservation atOtherDesk = accepted(campus.eli.reserves(OTHER_DESK, period));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void userKeepsThePositionIfSomebodyElseTakesTheSeat(boolean withPeriod) {
        bothWaitAndDeskBecomesFree(withPeriod);

        accepted(campus.cem.reserves(DESK, period));
        campus.eli.cancels(atOtherDesk);

        assertThat(ann.offeredSeats()).containsExactly(OTHER_DESK);
        assertThat(ben.offeredSeats()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nextUserIsToldAfterFifteenMinutesAndBothOffersStand(boolean withPeriod) {
        bothWaitAndDeskBecomesFree(withPeriod);
        campus.waitsUntil("08:14");
        assertThat(ben.offeredSeats()).isEmpty();

        campus.waitsUntil("08:15");
        assertThat(ben.offeredSeats()).containsExactly(DESK);
        campus.waitsUntil("09:30");

        assertThat(ann.offeredSeats()).containsExactly(DESK);
        assertThat(campus.library.notifiedEntries()).hasSize(2);
        accepted(ben.reserves(DESK, period));
        assertThat(campus.library.state.positionInQueue(entryOf(ann), 10)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void seatThatBecameFreeDuringTheOfferReplacesIt(boolean withPeriod) {
        waits(ann, withPeriod);
        campus.dana.cancels(atDesk);
        campus.eli.cancels(atOtherDesk);

        accepted(campus.cem.reserves(DESK, period));

        assertThat(ann.offeredSeats()).containsExactly(OTHER_DESK);
    }

    @Test
    void userWithoutAPeriodKeepsWhatSomebodyElseLeavesOfTheOffer() {
        bothWaitAndDeskBecomesFree(false);

        accepted(campus.cem.reserves(DESK, campus.from("10:00", "10:30")));

        assertThat(entryOf(ann).offer().orElseThrow().slot()).isEqualTo(campus.from("10:30", "14:00"));
        assertThat(ben.offeredSeats()).isEmpty();
    }

    @Test
    void accessibleDeskGoesToTheSecondUserIfTheFirstGetsAnOrdinaryOne() {
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        campus.eli.cancels(atOtherDesk);

        bothWaitAndDeskBecomesFree(false);

        assertThat(ann.offeredSeats()).containsExactly(OTHER_DESK);
        assertThat(ben.offeredSeats()).containsExactly(DESK);
    }

    @Test
    void ordinaryDeskNeedsToBeFreeOnlyFromTheDesiredMoment() {
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        accepted(campus.eli.changesEnd(atOtherDesk, campus.at("12:00")));
        String branch = campus.library.state.seat(DESK).orElseThrow().branch();
        ann.does(new LibraryCommand.JoinWaitlist(
                ann.id(), Optional.empty(), branch, Optional.of(campus.at("12:00")), Optional.empty(), "", true));

        campus.dana.cancels(atDesk);

        assertThat(ann.offeredSeats()).containsExactly(OTHER_DESK);
    }

    @Test
    void heldOffersDisplaceStandingOnesInAChain() {
        bothWaitAndDeskBecomesFree(true);
        campus.eli.cancels(atOtherDesk);
        campus.waitsUntil("08:15");
        campus.sets("{hold_minutes: 30}");

        waits(campus.cem, true);

        assertThat(List.of(DESK, OTHER_DESK))
                .map(seat -> campus.library.state.offersOf(seat).size())
                .containsExactly(1, 1);
    }

    @Test
    void roomDoesNotMakeAnEntryForTheBranchPossible() {
        campus.sets("{branch: 'Main', area: 'Rooms', minutes_max: 600}");
        var join = new LibraryCommand.JoinWaitlist(
                ann.id(), Optional.empty(), "Main", Optional.of(period.start()), Optional.of(period.end()), "");
        ann.does(join);

        campus.sets("{minutes_max: 60}");

        assertThat(campus.causes()).containsOnlyOnce(Cause.WAIT_HOPELESS);
        Campus.refused(Refusal.LONGER_THAN_ALLOWED, ann.does(join));
    }

    @Test
    void extraMinutesDoNotTakeAnOfferedSeat() {
        campus.sets("{minutes_max: 60, extra_minutes: 60}");
        Reservation stay = accepted(ben.sitsDown(DESK, campus.at("09:00")));
        ann.waitsFor(DESK, campus.from("09:00", "10:00"));

        Campus.refused(Refusal.OTHERS_WAIT, ben.changesEnd(stay, campus.at("10:00")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"minutes_min: 240", "length_step_minutes: 240", "minutes_min: 240, hold_minutes: 10"})
    void restOfThePeriodIsOfferedAfterANoShowWhateverItsLength(String rules) {
        campus.sets("{" + rules + "}");
        waits(ann, true);

        campus.waitsUntil("10:20");

        assertThat(ann.offeredSeats()).containsExactly(DESK);
        assertThat(ben.reserves(OTHER_DESK, campus.from("10:20", "14:00"))).isInstanceOf(Outcome.Rejected.class);
        assertThat(ann.reserves(DESK, campus.from("10:20", "13:00"))).isInstanceOf(Outcome.Rejected.class);
        assertThat(ann.reserves(Campus.ANNEX_DESK, campus.from("10:20", "14:00")))
                .isInstanceOf(Outcome.Rejected.class);
        accepted(ann.reserves(DESK, campus.from("10:20", "14:00")));
    }

    @ParameterizedTest
    @CsvSource({
        "minutes_min: 60, 07:50, 08:50",
        "minutes_min: 60, 06:00, 09:00",
        "length_step_minutes: 120, 07:15, 09:15"
    })
    void userWhoJoinsLateIsOfferedTheRest(String rules, String start, String end) {
        campus.sets("{" + rules + "}");

        ann.waitsFor(DESK, campus.from(start, end));

        assertThat(ann.offeredSeats()).containsExactly(DESK);
        accepted(ann.reserves(DESK, campus.from("08:00", end)));
    }

    @Test
    void backdatedEntryDoesNotEvadeTheMinimumLength() {
        campus.sets("{minutes_min: 60, length_step_minutes: 60}");

        Campus.refused(
                Refusal.TOO_SHORT,
                ann.does(new LibraryCommand.JoinWaitlist(
                        ann.id(),
                        Optional.of(DESK),
                        "",
                        Optional.of(campus.at("07:30")),
                        Optional.of(campus.at("08:30")),
                        "")));
    }

    @ParameterizedTest
    @CsvSource({"'', 08:00", "'', 09:58", "offer_minutes: 0, 08:00"})
    void offerEndsWhenTheRestOfItsTimeIsReserved(String rules, String freedAt) {
        campus.sets("{" + rules + "}");
        waits(ann, false);
        campus.waitsUntil(freedAt);
        campus.dana.cancels(atDesk);
        campus.waitsUntil("09:59");

        accepted(ben.reserves(DESK, campus.from("10:10", "15:00")));
        assertThat(ann.offeredSeats()).containsExactly(DESK);

        campus.waitsUntil("10:11");
        assertThat(ann.offeredSeats()).isEmpty();
        assertThat(campus.library.state.waitlistOf(ann.id())).singleElement().matches(WaitlistEntry::isQueued);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "offer_minutes: 0"})
    void offerContinuesAfterAReservationInItsMiddle(String rules) {
        campus.sets("{" + rules + "}");
        waits(ann, false);
        campus.dana.cancels(atDesk);

        accepted(ben.reserves(DESK, campus.from("10:10", "12:00")));
        campus.waitsUntil("10:11");

        assertThat(entryOf(ann).offer().orElseThrow().slot()).isEqualTo(campus.from("12:00", "14:00"));
    }

    @Test
    void zeroMinutesDoNotApplyToAnEarlierOffer() {
        bothWaitAndDeskBecomesFree(true);

        campus.sets("{offer_minutes: 0}");
        campus.waitsUntil("08:15");

        assertThat(ben.offeredSeats()).containsExactly(DESK);
    }

    @Test
    void offerEndsAtAnEarlierClosingTime() {
        waits(ann, false);
        campus.dana.cancels(atDesk);
        campus.waitsUntil("09:00");

        closeAtNoon();
        assertThat(ann.offeredSeats()).containsExactly(DESK);

        campus.waitsUntil("12:00");
        assertThat(ann.offeredSeats()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "offer_minutes: 0"})
    void cancelledReservationWithinTheOfferDoesNotPassItOnEarly(String rules) {
        campus.sets("{" + rules + "}");
        campus.waitsUntil("09:59");
        bothWaitAndDeskBecomesFree(false);

        campus.cem.cancels(accepted(campus.cem.reserves(DESK, campus.from("10:10", "12:00"))));
        campus.waitsUntil("10:11");

        assertThat(ann.offeredSeats()).containsExactly(DESK);
        assertThat(campus.library.notifiedEntries())
                .containsExactly(entryOf(ann).id());
    }

    @Test
    void userWhoWaitsForABranchIsNotOfferedAGroupRoom() {
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.GROUP_ROOM, 4));
        String branch = campus.library.state.seat(DESK).orElseThrow().branch();
        ann.does(new LibraryCommand.JoinWaitlist(
                ann.id(), Optional.empty(), branch, Optional.empty(), Optional.empty(), "", true));

        campus.dana.cancels(atDesk);
        campus.eli.cancels(atOtherDesk);

        assertThat(ann.offeredSeats()).containsExactly(OTHER_DESK);
    }

    @Test
    void accessibleDeskIsOfferedIfTheOrdinaryOneIsNotFreeForLongEnough() {
        campus.changes(DESK, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        campus.eli.cancels(atOtherDesk);
        accepted(campus.cem.reserves(OTHER_DESK, campus.from("14:00", "18:00")));
        campus.sets("{minutes_min: 300}");

        bothWaitAndDeskBecomesFree(false);

        assertThat(ann.offeredSeats()).containsExactly(DESK);
    }

    @ParameterizedTest
    @CsvSource({
        "minutes_min: 120, false, 12:00, 12:02",
        "reserve_before_minutes: 30, true, 09:29, 09:31",
        "'reserve_before_minutes: 110, hold_minutes: 30', true, 08:09, 08:11"
    })
    void offerEndsWhenItIsTooLateToAcceptIt(String rules, boolean withPeriod, String inTime, String tooLate) {
        campus.sets("{" + rules + "}");
        accepted(campus.cem.reserves(DESK, campus.from("14:00", "18:00")));
        campus.eli.cancels(atOtherDesk);
        campus.changes(OTHER_DESK, SeatChanges.closed(campus.from("08:00", "18:00"), ""));
        bothWaitAndDeskBecomesFree(withPeriod);
        campus.waitsUntil(inTime);
        assertThat(ann.offeredSeats()).containsExactly(DESK);

        campus.waitsUntil(tooLate);

        assertThat(ann.offeredSeats()).isEmpty();
        assertThat(ben.offeredSeats()).isEmpty();
    }

    @Test
    void zeroMinutesTellNobodyElseButKeepThePosition() {
        campus.sets("{offer_minutes: 0}");
        bothWaitAndDeskBecomesFree(true);

        campus.waitsUntil("09:59");
        assertThat(campus.library.notifiedEntries())
                .containsExactly(entryOf(ann).id());

        accepted(campus.cem.reserves(DESK, period));
        assertThat(entryOf(ann).notified()).isEmpty();
    }

    @Test
    void entryOfTheOriginalApiIsUsedUpByItsNotification() {
        ann.waitsFor(DESK);
        ben.waitsFor(DESK);
        campus.dana.cancels(atDesk);

        assertThat(campus.library.notifiedEntries())
                .containsExactly(entryOf(ann).id());
        campus.waitsUntil("09:00");
        accepted(campus.cem.reserves(DESK, period));

        assertThat(campus.library.notifiedEntries())
                .containsExactly(entryOf(ann).id(), entryOf(ben).id());
        assertThat(entryOf(ann).isQueued()).isFalse();
    }

    @Test
    void entryForAnyTimeWaitsAgainWhenTheOfferedTimeIsOver() {
        accepted(campus.cem.reserves(DESK, campus.from("08:00", "09:00")));
        waits(ann, false);
        campus.cem.cancels(campus.open(campus.cem).getFirst());
        assertThat(ann.offeredSeats()).containsExactly(DESK);

        campus.waitsUntil("09:00");

        assertThat(entryOf(ann).notified()).isEmpty();
    }

    @Test
    void joiningAgainDuringTheOfferAddsNoEntry() {
        bothWaitAndDeskBecomesFree(true);

        waits(ann, true);

        assertThat(campus.library.state.waitlistOf(ann.id())).hasSize(1);
    }

    @Test
    void offerIsWithdrawnIfTheRulesNoLongerAllowItsPeriod() {
        bothWaitAndDeskBecomesFree(true);

        campus.sets("{minutes_max: 60}");

        assertThat(entryOf(ann).notified()).isEmpty();
    }

    @Test
    void usersWithAndWithoutAnOfferAreToldOfAQuotaThatExcludesTheirPeriod() {
        bothWaitAndDeskBecomesFree(true);

        campus.sets("{day_minutes_max: 60}");

        assertThat(campus.causes()).filteredOn(Cause.WAIT_HOPELESS::equals).hasSize(2);
    }

    @Test
    void userIsToldOfAGroupThatMayNotHaveTheSeat() {
        campus.sets("{groups_excluded: 'Guests'}");
        waits(ann, true);

        ann.joins("Guests");

        assertThat(campus.causes()).containsOnlyOnce(Cause.WAIT_HOPELESS);
    }

    @Test
    void ignoredOfferDoesNotKeepItsUserFromOthers() {
        campus.sets("{open_reservations_max: 1}");
        bothWaitAndDeskBecomesFree(true);
        ann.waitsFor(Campus.TABLE, campus.from("15:00", "16:00"));
        assertThat(ann.offeredSeats()).containsExactly(DESK);

        campus.waitsUntil("09:00");

        assertThat(ann.offeredSeats()).containsExactly(DESK, Campus.TABLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "hold_minutes: 30"})
    void offerStaysWithItsUserIfAnEarlierClosingTimeCutsThePeriod(String rules) {
        campus.sets("{" + rules + "}");
        bothWaitAndDeskBecomesFree(true);

        closeAtNoon();

        assertThat(ann.offeredSeats()).containsExactly(DESK);
        assertThat(ben.offeredSeats()).isEmpty();
    }

    private void closeAtNoon() {
        var untilNoon = Map.of(LocalDate.parse("2026-03-02"), new SpecialDay(List.of(new OpenSpan(360, 720)), ""));
        campus.library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL, Optional.empty(), new TreeMap<>(untilNoon), new TreeSet<>(), true));
    }

    private void bothWaitAndDeskBecomesFree(boolean withPeriod) {
        waits(ann, withPeriod);
        waits(ben, withPeriod);
        campus.dana.cancels(atDesk);
    }

    private void waits(Student student, boolean withPeriod) {
        var desk = campus.library.state.seat(DESK).orElseThrow();
        Optional<Slot> wanted = withPeriod ? Optional.of(period) : Optional.empty();
        student.does(new LibraryCommand.JoinWaitlist(
                student.id(),
                Optional.empty(),
                desk.branch(),
                wanted.map(Slot::start),
                wanted.map(Slot::end),
                desk.area(),
                !withPeriod));
    }

    private WaitlistEntry entryOf(Student student) {
        return campus.library.state.waitlistOf(student.id()).getFirst();
    }
}
