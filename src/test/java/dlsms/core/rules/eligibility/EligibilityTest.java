package dlsms.core.rules.eligibility;

import static dlsms.core.rules.Campus.DESK;
import static dlsms.core.rules.Campus.OTHER_DESK;
import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.hours.OpenSpan;
import dlsms.core.hours.SpecialDay;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.Scope;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.Student;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that limits also apply to guests and to offers from the waitlist, and that no seat is held in vain. */
class EligibilityTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;
    private final Slot morning = campus.from("08:00", "12:00");
    private final Slot afternoon = campus.from("14:00", "16:00");

    private Outcome joins(Student student, Optional<SeatId> seat, Slot time) {
        return student.does(new LibraryCommand.JoinWaitlist(
                student.id(), seat, "Main", Optional.of(time.start()), Optional.of(time.end()), "Silent"));
    }

    private void waits(Student student, SeatId seat, Slot time) {
        assertThat(joins(student, Optional.of(seat), time)).isInstanceOf(Outcome.WaitlistJoined.class);
    }

    private List<SeatId> heldFor(Student student) {
        return library.state.waitlistOf(student.id()).stream()
                .flatMap(entry -> entry.offer().stream())
                .map(Offer::seat)
                .toList();
    }

    @Test
    void seatedUserGetsOneOfferAtATimeAndTakingItIsAMove() {
        campus.sets("{seats_at_a_time_max: 1, hold_minutes: 15}");
        Reservation first = accepted(ann.sitsDown(DESK, morning.end()));
        Stream.of(OTHER_DESK, TABLE, ROOM).forEach(seat -> waits(ann, seat, morning));
        assertThat(heldFor(ann)).containsExactly(OTHER_DESK);

        campus.waitsUntil("08:15");
        assertThat(heldFor(ann)).containsExactly(TABLE);

        Reservation moved = accepted(ann.reserves(TABLE, campus.from("08:15", "12:00")));
        assertThat(moved.stayId()).isEqualTo(first.id());
        assertThat(moved.status()).isEqualTo(Reservation.Status.CHECKED_IN);
        assertThat(campus.status(first)).isEqualTo(Reservation.Status.COMPLETED);
    }

    @Test
    void takingAShorterOfferMovesTheWholeReservation() {
        campus.sets("{seats_at_a_time_max: 1, hold_minutes: 15}");
        Slot day = campus.from("10:00", "18:00");
        Reservation own = accepted(ann.reserves(DESK, day));
        accepted(ben.reserves(OTHER_DESK, campus.from("16:00", "18:00")));
        Stream.of(OTHER_DESK, TABLE).forEach(seat -> waits(ann, seat, afternoon));
        assertThat(heldFor(ann)).as("the other desk is not free all day").containsExactly(TABLE);

        Reservation moved = accepted(ann.reserves(TABLE, afternoon));
        assertThat(moved.stayId()).isEqualTo(own.id());
        assertThat(moved.slot()).isEqualTo(day);
    }

    @Test
    void takingAnOverlappingOfferGivesBothTimes() {
        campus.sets("{seats_at_a_time_max: 1, hold_minutes: 15}");
        accepted(ann.reserves(DESK, campus.from("15:00", "18:00")));
        waits(ann, TABLE, afternoon);

        assertThat(accepted(ann.reserves(TABLE, afternoon)).slot()).isEqualTo(campus.from("14:00", "18:00"));
    }

    @Test
    void suspendedUserOnTheWaitlistDoesNotPreventExtraTime() {
        campus.sets("{minutes_max: 240, extra_minutes: 60, no_shows_max: 1}");
        Reservation own = accepted(ann.sitsDown(DESK, morning.end()));
        accepted(ben.reserves(TABLE, morning));
        ben.waitsFor(DESK);
        refused(Refusal.OTHERS_WAIT, ann.changesEnd(own, campus.at("13:00")));

        campus.waitsUntil("09:00");
        accepted(ann.changesEnd(own, campus.at("13:00")));
    }

    @Test
    void userWhoseQuotaIsUsedUpIsSkipped() {
        campus.sets("{day_reservations_max: 1, hold_minutes: 15}");
        Reservation taken = accepted(ann.sitsDown(DESK, morning.end()));
        ben.waitsFor(DESK);
        waits(ben, DESK, morning);
        waits(cem, DESK, morning);
        Reservation elsewhere = accepted(ben.sitsDown(TABLE, morning.end()));
        campus.waitsUntil("09:00");
        accepted(ben.checksOut(elsewhere));
        accepted(ann.checksOut(taken));

        assertThat(heldFor(ben)).isEmpty();
        assertThat(heldFor(cem)).containsExactly(DESK);
    }

    @Test
    void offerPassesOnWhenItsUserReachesALimit() {
        campus.sets("{day_reservations_max: 1, hold_minutes: 15}");
        waits(ann, DESK, afternoon);
        waits(ben, DESK, afternoon);
        Reservation other = accepted(ann.reserves(TABLE, morning));
        assertThat(heldFor(ann)).isEmpty();
        assertThat(heldFor(ben)).containsExactly(DESK);

        accepted(ann.cancels(other));
        campus.waitsUntil("08:15");
        assertThat(heldFor(ann)).as("she kept her position").containsExactly(DESK);
    }

    @Test
    void entryForAnySeatEndsWhenItsUserGetsOneForThatTime() {
        campus.sets("{hold_minutes: 15}");
        joins(ann, Optional.empty(), afternoon);
        assertThat(heldFor(ann)).containsExactly(DESK);
        accepted(ann.reserves(OTHER_DESK, morning));
        assertThat(library.waitlist()).hasSize(1);

        accepted(ann.reserves(OTHER_DESK, afternoon));
        assertThat(library.waitlist()).isEmpty();
        accepted(ben.reserves(DESK, afternoon));
    }

    @Test
    void requiredConfirmationCannotBeWithdrawnFromARoomInUse() {
        campus.sets("{branch: 'Main', area: 'Rooms', confirmations_min: 1}");
        Reservation room = accepted(ann.reserves(ROOM, morning, ben, cem));
        accepted(ben.confirms(room));
        accepted(ann.checksIn(room));
        refused(Refusal.GUEST_NEEDED, ben.declines(room));
        refused(Refusal.GUEST_NEEDED, ann.comesWith(room, 0, cem));

        accepted(cem.confirms(room));
        accepted(ben.declines(room));
    }

    @Test
    void guestCannotBackTwoRoomsOfOneHost() {
        campus.library.allowManySeats();
        accepted(ben.confirms(accepted(ann.reserves(ROOM, afternoon, ben))));
        refused(Refusal.GUEST_BUSY, ben.confirms(accepted(ann.reserves(OTHER_ROOM, afternoon, ben))));
    }

    @Test
    void confirmedInvitationCountsAsASeatInEitherOrder() {
        campus.sets("{seats_at_a_time_max: 1}");
        Reservation room = accepted(ann.reserves(ROOM, afternoon, ben, cem));
        accepted(ben.confirms(room));
        refused(Refusal.HAS_SEAT_THEN, ben.reserves(DESK, afternoon));
        accepted(cem.reserves(DESK, afternoon));
        refused(Refusal.HAS_SEAT_THEN, cem.confirms(room));

        accepted(ben.reserves(DESK, campus.from("16:00", "18:00")));
        refused(Refusal.GUEST_ELSEWHERE, ann.changesEnd(room, campus.at("17:00")));
    }

    @Test
    void staffCannotReserveOrWaitForAnErasedAccount() {
        library.does(new LibraryCommand.EraseUser(ann.id()));
        refused(Refusal.USER_UNKNOWN, library.reserve(1, 1, afternoon));
        refused(
                Refusal.USER_UNKNOWN,
                library.does(new LibraryCommand.JoinWaitlist(ann.id(), Optional.of(DESK), "", Optional.empty())));
    }

    @Test
    void openPartOfASlotCanBeReservedOnAShortDay() {
        campus.sets("{slots: '08:00-13:00, 13:00-18:00'}");
        var shortDay = new SpecialDay(List.of(new OpenSpan(10 * 60, 16 * 60)), "");
        library.does(new LibraryCommand.SetOpeningHours(
                Scope.ALL,
                Optional.empty(),
                new TreeMap<>(Map.of(LocalDate.parse("2026-03-02"), shortDay)),
                new TreeSet<>(),
                false));

        accepted(ann.reserves(DESK, campus.from("10:00", "13:00")));
        accepted(ben.reserves(DESK, campus.from("13:00", "16:00")));
        accepted(cem.reserves(TABLE, campus.from("10:00", "16:00")));
        refused(Refusal.NOT_A_SLOT, cem.reserves(OTHER_DESK, campus.from("13:00", "15:00")));
    }
}
