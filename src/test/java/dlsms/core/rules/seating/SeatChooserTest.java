package dlsms.core.rules.seating;

import static dlsms.core.rules.Campus.OTHER_ROOM;
import static dlsms.core.rules.Campus.OTHER_TABLE;
import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.TABLE;
import static dlsms.core.rules.Campus.accepted;
import static dlsms.core.rules.Campus.anyIn;
import static dlsms.core.rules.Campus.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.lot.SeededOrder;
import dlsms.core.model.Cause;
import dlsms.core.model.DrawEntry;
import dlsms.core.model.DrawPriority;
import dlsms.core.model.Guest;
import dlsms.core.model.Offer;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Refusal;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatFeature;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.SeatChange;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Library;
import dlsms.core.rules.SeatChanges;
import dlsms.core.rules.Student;
import dlsms.core.rules.draw.DrawParties;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks which seat the system chooses: for any seat, draws, offers and replacements. */
class SeatChooserTest {

    private final Campus campus = new Campus();
    private final Library library = campus.library;
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private final Student cem = campus.cem;

    @Test
    void drawGivesAnAccessibleDeskFirstToThoseWhoAskForIt() {
        campus.changes(TABLE, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        for (int day = 3; day <= 6; day++) {
            Slot slot = campus.from("2026-03-0" + day + " 09:00", "12:00");
            Stream.of(ben, cem, campus.dana).forEach(other -> other.entersDraw(slot, anyIn("Groups")));
            ann.entersDraw(slot, anyIn("", "accessible"));
            campus.draws();
            assertThat(campus.open(ann).getLast())
                    .extracting(Reservation::seat, Reservation::slot)
                    .containsExactly(TABLE, slot);
        }
    }

    @Test
    void lossAtAccessibleDesksGivesPriorityOnlyForThem() {
        campus.changes(TABLE, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        for (int day = 3; day <= 8; day++) {
            Slot slot = campus.from("2026-03-0" + day + " 09:00", "12:00");
            Stream.of(ann, ben).forEach(each -> each.entersDraw(slot, anyIn("", "accessible")));
            campus.draws();
            assertThat(Stream.of(ann, ben).map(each -> each.details().history().drawPriority()))
                    .allMatch(priority -> priority.losses() == 0)
                    .extracting(DrawPriority::accessibleLosses)
                    .containsExactlyInAnyOrder(0, 1);
        }
        assertThat(campus.open(ann)).hasSize(3);
    }

    @Test
    void offersAndMovesSpareAnAccessibleDesk() {
        campus.addSeat("Main", "Groups");
        var third = new SeatId(10);
        campus.changes(OTHER_TABLE, SeatChanges.equipped(SeatFeature.ACCESSIBLE, 1));
        campus.sets("{hold_minutes: 10}");
        accepted(ann.reserves(TABLE, campus.from("09:00", "10:00")));
        library.does(new LibraryCommand.ChangeSeat(TABLE, Library.maintenance(true), LibraryCommand.WhenReserved.MOVE));
        ben.does(new LibraryCommand.JoinWaitlist(
                ben.id(),
                Optional.empty(),
                "Main",
                Optional.of(campus.at("11:00")),
                Optional.of(campus.at("12:00")),
                "Groups"));

        assertThat(campus.open(ann).getFirst().seat()).isEqualTo(third);
        assertThat(library.waitlist().getFirst().offer().map(Offer::seat)).contains(third);
    }

    @Test
    void roomIsNotHeldForTooFewPeople() {
        campus.changes(OTHER_ROOM, SeatChange.builder().area("Large").build());
        campus.sets("[{hold_minutes: 10}, {branch: 'Main', area: 'Large', people_min: 6}]");
        Slot slot = campus.from("10:00", "12:00");
        accepted(ben.reservesFor(2, ROOM, slot));
        Reservation seminar = accepted(cem.reservesFor(6, OTHER_ROOM, slot));
        ann.does(new LibraryCommand.ReserveAny(
                ann.criteria(slot, anyIn("")).with(new PartyRequest(2, List.of())), 1, true));

        accepted(cem.cancels(seminar));

        assertThat(library.waitlist())
                .singleElement()
                .matches(entry -> entry.notified().isEmpty());
    }

    @Test
    void reportGivesNoOtherRoomWithoutItsApproval() {
        campus.sets("{approval_hours: 24}");
        Reservation room = accepted(ann.reservesFor(3, ROOM, campus.from("08:00", "10:00")));
        campus.decides(room, true);

        assertThat(accepted(ann.reports(room)).seat()).isEqualTo(ROOM);
    }

    @Test
    void friendsWhoNameEachOtherWinOneRoom() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        List<Student> friends = List.of(ann, ben, cem);
        friends.forEach(host -> entersWith(host, friends));

        campus.draws();

        assertThat(library.reservations()).hasSize(1);
        assertThat(campus.causes()).filteredOn(Cause.DRAW_PARTY_WON::equals).hasSize(2);
        assertThat(library.waitlist()).isEmpty();
    }

    @Test
    void friendsWhoNameEachOtherInACircleWinOneRoom() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        entersWith(ann, List.of(ben));
        entersWith(ben, List.of(cem));
        entersWith(cem, List.of(ann));

        campus.draws();

        assertThat(library.reservations()).hasSize(1);
        assertThat(campus.causes()).filteredOn(Cause.DRAW_PARTY_WON::equals).hasSize(2);
    }

    @Test
    void beingNamedByAStrangerDoesNotEndAnEntry() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        entersWith(ann, List.of(ben));
        entersWith(ben, List.of(cem));

        campus.draws();

        assertThat(library.reservations()).hasSize(2);
    }

    @Test
    void friendsShareOneLot() {
        campus.sets("{daily_draw: true, ahead_days_max: 1, ahead_from: '18:00'}");
        List<Student> friends = List.of(ann, ben, cem);
        friends.forEach(host -> entersWith(host, friends));
        entersWith(campus.dana, List.of(campus.eli));
        List<DrawEntry> entries = List.copyOf(library.state.draws().entries());
        var parties = new DrawParties(entries);

        long firstPlaces = LongStream.range(0, 4_000)
                .filter(seed -> SeededOrder.first(1, seed, entries, parties::groupOf, DrawEntry::number, any -> 0)
                        .getFirst()
                        .user()
                        .equals(campus.dana.id()))
                .count();

        assertThat(firstPlaces).isBetween(1_850L, 2_150L);
    }

    private void entersWith(Student host, List<Student> party) {
        List<Guest> guests = party.stream()
                .filter(each -> each != host)
                .map(each -> Guest.invited(each.id(), false))
                .toList();
        host.does(new DrawCommand.EnterDraw(
                host.criteria(campus.from("2026-03-03 10:00", "14:00"), anyIn(""))
                        .with(new PartyRequest(1, guests)),
                List.of()));
    }

    @Test
    void blockedAccountCountsForNoParty() {
        campus.sets("{branch: 'Main', area: 'Rooms', confirmations_min: 1}");
        Reservation room = accepted(ann.reserves(ROOM, campus.from("08:00", "10:00"), ben));
        accepted(ben.confirms(room));

        library.does(new LibraryCommand.ChangeUser(ben.id(), UserChange.NONE.withBlocked(Optional.of(true))));

        refused(Refusal.BLOCKED, ben.confirms(room));
        refused(Refusal.NOT_CONFIRMED_YET, ann.checksIn(room));
    }
}
