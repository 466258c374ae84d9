package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Reservation.Status;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.command.PresenceCommand;
import dlsms.core.model.value.Passage;
import dlsms.core.model.value.SeatId;
import dlsms.core.rules.Campus;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.core.rules.administration.RuleTrial;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests places without check-in, the limit on extensions, local suspensions, and charges for no-shows and guests. */
class OptionalRulesTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;

    @Test
    void reservationWithoutCheckInCountsAsUsedEvenIfItIsOlderThanTheRule() {
        Reservation older = accepted(ben.reserves(OTHER_DESK, campus.from("09:00", "10:00")));
        campus.sets("{no_check_in: true, no_shows_max: 1}");
        Reservation made = accepted(ann.reserves(DESK, campus.from("09:00", "10:00")));
        campus.waitsUntil("09:00");
        assertThat(campus.status(made)).isEqualTo(Status.CHECKED_IN);
        accepted(ann.checksIn(made));
        campus.waitsUntil("10:00");
        assertThat(List.of(campus.status(made), campus.status(older))).containsOnly(Status.COMPLETED);
    }

    @Test
    void movingOutOfAPlaceWithoutCheckInNeedsTheProofOfTheNewPlace() {
        campus.sets("{branch: 'Main', area: 'Groups', no_check_in: true}");
        campus.sets("{branch: 'Main', area: 'Silent', presence: 'desk'}");
        Reservation made = accepted(ann.reserves(TABLE, campus.from("09:00", "10:00")));
        campus.waitsUntil("09:00");
        refused(Refusal.DESK_NEEDED, ann.moves(made, DESK));
    }

    @Test
    void extensionsAreCountedAcrossMovesAndUndos() {
        campus.sets("{extensions_max: 1}");
        Reservation made = accepted(ann.reserves(DESK, campus.from("09:00", "10:00")));
        accepted(ann.changesEnd(made, campus.at("10:30")));
        campus.waitsUntil("09:00");
        accepted(ann.checksIn(made));
        accepted(ann.changesEnd(made, campus.at("11:00")));
        campus.waitsUntil("09:30");
        Reservation moved = accepted(ann.moves(made, OTHER_DESK));
        accepted(ann.checksOut(moved));
        refused(Refusal.EXTENDED_ENOUGH, ann.changesEnd(accepted(ann.undoes(moved)), campus.at("12:00")));
    }

    @Test
    void localSuspensionCountsAndAppliesOnlyInItsArea() {
        campus.sets("{no_shows_max: 2}");
        campus.sets("{branch: 'Main', area: 'Rooms', pause_only_here: true}");
        misses(ROOM, "09:00", "10:00");
        misses(DESK, "10:00", "11:00");
        Reservation missed = misses(ROOM, "11:00", "14:00");
        refused(Refusal.PAUSED_HERE, ann.reserves(OTHER_ROOM, campus.from("15:00", "16:00")));
        Reservation desk = accepted(ann.reserves(DESK, campus.from("15:00", "16:00")));
        refused(Refusal.PAUSED_HERE, ann.moves(desk, ROOM));
        entered("11:05", missed);
        accepted(ann.moves(desk, ROOM));
    }

    @Test
    void noShowUsesTheQuotaUntilItIsWithdrawn() {
        campus.sets("{no_shows_use_quota: true, day_reservations_max: 1, week_minutes_max: 180}");
        Reservation missed = misses(DESK, "09:00", "11:00");
        refused(Refusal.DAY_HAS_ENOUGH, ann.reserves(DESK, campus.from("15:00", "16:00")));
        refused(Refusal.WEEK_TOO_LONG, ann.reserves(DESK, campus.from("2026-03-04 09:00", "11:00")));
        entered("09:05", missed);
        assertThat(ann.details().history().charges()).isEmpty();
        assertThat(campus.library.state.reservationsOf(ann.id()))
                .extracting(Reservation::status)
                .containsExactly(Status.CHECKED_IN);
    }

    @Test
    void withdrawnNoShowIsRefundedAfterTheRuleIsTurnedOff() {
        campus.sets("{no_shows_use_quota: true, day_reservations_max: 1}");
        Reservation missed = misses(DESK, "09:00", "11:00");
        campus.sets("{day_reservations_max: 1}");

        entered("09:05", missed);

        assertThat(ann.details().history().charges()).isEmpty();
    }

    @Test
    void cancellationAfterTheStartUsesTheQuotaButCanBeUndone() {
        campus.sets("{no_shows_use_quota: true, day_reservations_max: 1}");
        Reservation made = accepted(ann.reserves(DESK, campus.from("08:00", "18:00")));
        campus.waitsUntil("08:10");
        accepted(ann.cancels(made));
        refused(Refusal.DAY_HAS_ENOUGH, ann.reserves(DESK, campus.from("08:10", "18:00")));
        accepted(ann.undoes(made));
        assertThat(ann.details().history().charges()).isEmpty();
    }

    @Test
    void groupCannotExceedAQuotaByTakingTurnsAsHost() {
        campus.sets("{branch: 'Main', area: 'Rooms', limits_for_guests: true, day_minutes_max: 120}");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("09:00", "11:00"), ben));
        accepted(ben.confirms(room));
        refused(Refusal.DAY_TOO_LONG, ben.reserves(ROOM, campus.from("11:00", "12:00")));
        campus.waitsUntil("09:00");
        accepted(ann.checksIn(room));
        campus.waitsUntil("11:00");
        refused(Refusal.DAY_TOO_LONG, ben.reserves(ROOM, campus.from("11:00", "12:00")));
        refused(
                Refusal.DAY_TOO_LONG,
                ben.confirms(accepted(campus.cem.reserves(ROOM, campus.from("12:00", "13:00"), ben))));
        accepted(ben.reserves(DESK, campus.from("11:00", "12:00")));
    }

    @Test
    void guestCannotAvoidAChargeByDecliningDuringTheMeeting() {
        campus.sets("{limits_for_guests: true, day_minutes_max: 120}");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("08:00", "10:00"), ben));
        accepted(ben.confirms(room));
        accepted(ann.checksIn(room));
        campus.waitsUntil("09:59");
        refused(Refusal.GUEST_NEEDED, ben.declines(room));
    }

    @Test
    void hostCannotAvoidANoShowByReplacingARequiredGuest() {
        campus.sets("{confirmations_min: 1}");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("09:00", "10:00"), ben));
        accepted(ben.confirms(room));
        campus.waitsUntil("09:10");
        refused(Refusal.GUEST_NEEDED, ann.comesWith(room, 0, campus.cem));
    }

    @Test
    void userCannotAvoidALateCancellationByMovingToAnotherArea() {
        campus.sets("{branch: 'Main', area: 'Silent', late_cancel_counts: true, no_shows_max: 2}");
        Reservation made = accepted(ann.reserves(DESK, campus.from("08:00", "18:00")));
        campus.waitsUntil("08:10");
        refused(Refusal.CHECK_IN_FIRST, ann.moves(made, TABLE));
        Reservation nearby = accepted(ann.moves(made, OTHER_DESK));
        accepted(ann.checksIn(nearby));
        accepted(ann.moves(nearby, TABLE));
    }

    @Test
    void hostCannotExtendBeyondAGuestsQuota() {
        campus.sets("{limits_for_guests: true, day_minutes_max: 120}");
        accepted(ben.reserves(ROOM, campus.from("15:00", "16:00")));
        Reservation room = accepted(ann.reserves(ROOM, campus.from("09:00", "10:00"), ben));
        accepted(ben.confirms(room));
        refused(Refusal.GUEST_OVER_LIMIT, ann.changesEnd(room, campus.at("10:30")));
    }

    @Test
    void reportMovesToAnEquivalentSeatWithoutUsingALimit() {
        campus.sets("{day_reservations_max: 1, minutes_min: 60, reserve_before_minutes: 30}");
        Reservation made = accepted(ann.reserves(TABLE, campus.from("09:00", "10:00")));
        refused(Refusal.TOO_EARLY_TO_CHECK_IN, ann.reports(made));
        campus.waitsUntil("09:10");
        refused(Refusal.NOT_ALLOWED, ben.reports(made));
        Reservation there = accepted(ann.reports(made));
        assertThat(there)
                .extracting(Reservation::seat, Reservation::status, Reservation::stayId, Reservation::slot)
                .containsExactly(OTHER_TABLE, Status.CHECKED_IN, made.id(), campus.from("09:10", "10:00"));
        // The only other seat with this feature has just been reported.
        campus.changes(OTHER_TABLE, SeatChanges.equipped(SeatFeature.STANDING, 1));
        campus.changes(TABLE, SeatChanges.equipped(SeatFeature.STANDING, 1));
        Reservation stuck = accepted(ann.reports(there));
        assertThat(stuck.id()).isEqualTo(there.id());
        assertThat(stuck.details().problem()).contains(new SeatProblem(SeatProblem.Kind.OCCUPIED, campus.at("09:10")));
    }

    @Test
    void reportNeverGivesAWorseSeatOrReplacesAProofOfPresence() {
        Reservation withPower = accepted(ann.sitsDown(DESK, campus.at("10:00")));
        assertThat(accepted(ann.reports(withPower)).seat()).isEqualTo(DESK);
        campus.sets("{presence: 'code'}");
        refused(Refusal.CODE_NEEDED, ben.reports(accepted(ben.reserves(TABLE, campus.from("08:00", "10:00")))));
    }

    @Test
    void trialIncludesSuspensionsAndExtensions() {
        Reservation missed = misses(DESK, "09:00", "10:00").with(Status.NO_SHOW);
        Reservation later = accepted(ann.reserves(DESK, campus.from("15:00", "16:00")));
        Reservation extended =
                accepted(ben.changesEnd(accepted(ben.sitsDown(TABLE, campus.at("11:00"))), campus.at("12:00")));
        var empty = new Campus();
        empty.sets("{no_shows_max: 1, extensions_max: 0}");
        var trial = new RuleTrial(empty.library.state);
        assertThat(Stream.of(missed, later, extended)
                        .map(each -> trial.replay(each).map(Outcome.Rejected::refusal)))
                .containsExactly(Optional.empty(), Optional.of(Refusal.PAUSED), Optional.of(Refusal.EXTENDED_ENOUGH));
    }

    @Test
    void trialIncludesLateCancellations() {
        Reservation first = accepted(ann.reserves(DESK, campus.from("09:00", "10:00")));
        campus.waitsUntil("09:05");
        Reservation cancelled = accepted(ann.cancels(first));
        campus.waitsUntil("10:00");
        Reservation later = accepted(ann.reserves(DESK, campus.from("15:00", "16:00")));

        assertThat(lastRefusal("{no_shows_max: 1}", cancelled, later)).isEmpty();
        assertThat(lastRefusal("{no_shows_max: 1, late_cancel_counts: true}", cancelled, later))
                .contains(Refusal.PAUSED);
        assertThat(lastRefusal("{no_shows_max: 1, cancel_before_minutes: 30}", cancelled, later))
                .contains(Refusal.PAUSED);
        assertThat(lastRefusal("{day_reservations_max: 1, no_shows_use_quota: true}", cancelled, later))
                .contains(Refusal.DAY_HAS_ENOUGH);
    }

    @Test
    void trialIncludesTheLimitsOfGuests() {
        Reservation own = accepted(ben.reserves(DESK, campus.from("09:00", "10:00")));
        Reservation room = accepted(ben.confirms(accepted(ann.reserves(ROOM, campus.from("15:00", "16:00"), ben))));
        String forGuests = "{day_reservations_max: 1, limits_for_guests: true}";

        assertThat(lastRefusal("{day_reservations_max: 1}", own, room)).isEmpty();
        assertThat(lastRefusal(forGuests, own, room)).contains(Refusal.GUEST_OVER_LIMIT);
        assertThat(lastRefusal(forGuests, room, own)).contains(Refusal.DAY_HAS_ENOUGH);
    }

    /** Replays two reservations under the rules, and returns why the second would have been refused. */
    private static Optional<Refusal> lastRefusal(String rules, Reservation first, Reservation second) {
        var empty = new Campus();
        empty.sets(rules);
        var trial = new RuleTrial(empty.library.state);
        assertThat(trial.replay(first)).isEmpty();
        return trial.replay(second).map(Outcome.Rejected::refusal);
    }

    private Reservation misses(SeatId seat, String start, String end) {
        Reservation made = accepted(ann.reserves(seat, campus.from(start, end)));
        campus.waitsUntil(campus.at(start).plusSeconds(20 * 60));
        assertThat(campus.status(made)).isEqualTo(Status.NO_SHOW);
        return made;
    }

    /** Reports a gate passage with a delay. */
    private void entered(String time, Reservation missed) {
        campus.library.does(new PresenceCommand.PassGate(
                ann.id(), new Passage("Main", campus.at(time), 0, true), List.of(missed.id())));
    }
}
