package dlsms.core.rules.reservations;

import static dlsms.core.rules.Campus.ROOM;
import static dlsms.core.rules.Campus.accepted;
import static org.assertj.core.api.Assertions.assertThat;

import dlsms.core.model.Guest;
import dlsms.core.model.Outcome;
import dlsms.core.model.Party;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.rules.Campus;
import dlsms.core.rules.Student;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests answers and approvals for the reservations that were made in one step. */
class SeriesTest {

    private final Campus campus = new Campus();
    private final Student ann = campus.ann;
    private final Student ben = campus.ben;
    private List<Reservation> series;

    @BeforeEach
    void reserveThreeTimes() {
        campus.sets("{branch: 'Main', area: 'Rooms', confirmations_min: 1, approval_hours: 4}");
        List<LibraryCommand.SeatTime> wanted = Stream.of(
                        campus.from("13:00", "14:00"), campus.from("15:00", "16:00"), campus.from("17:00", "18:00"))
                .map(slot -> new LibraryCommand.SeatTime(ROOM, slot))
                .toList();
        var party = new PartyRequest(2, List.of(Guest.invited(ben.id(), false)));
        series = ((Outcome.ReservedSeveral) ann.does(new LibraryCommand.ReserveSeveral(ann.id(), wanted, party)))
                .reservations();
    }

    private Stream<Party> parties() {
        return series.stream()
                .map(each -> campus.library
                        .state
                        .reservation(each.id())
                        .orElseThrow()
                        .party());
    }

    private void benConfirmsAll() {
        accepted(ben.does(new PartyCommand.AnswerInvitation(series.getFirst().id(), ben.id(), true, true)));
    }

    @Test
    void movedReservationStaysInItsSeries() {
        Reservation moved = accepted(ann.moves(series.getLast(), Campus.OTHER_ROOM));

        assertThat(moved.details().series()).contains(series.getFirst().id());
    }

    @Test
    void answerAndApprovalAffectOneReservationByDefault() {
        accepted(ben.confirms(series.getFirst()));
        accepted(campus.library.does(
                new PartyCommand.DecideApproval(series.getFirst().id(), true)));

        assertThat(parties().map(party -> party.isConfirmedBy(ben.id()))).containsExactly(true, false, false);
        assertThat(parties().map(Party::approved)).containsExactly(true, false, false);
    }

    @Test
    void answerForTheSeriesKeepsEarlierAnswers() {
        accepted(ben.declines(series.get(1)));

        benConfirmsAll();

        assertThat(parties().map(party -> party.isConfirmedBy(ben.id()))).containsExactly(true, false, true);
    }

    @Test
    void answerForTheSeriesSkipsATimeAtWhichTheGuestIsElsewhere() {
        accepted(ben.confirms(
                accepted(campus.cem.reserves(Campus.OTHER_ROOM, series.getLast().slot(), ben))));

        benConfirmsAll();

        assertThat(parties().map(party -> party.awaitsAnswerOf(ben.id()))).containsExactly(false, false, true);
    }

    @Test
    void refusalOfTheSeriesKeepsEarlierApprovals() {
        accepted(campus.library.does(
                new PartyCommand.DecideApproval(series.get(1).id(), true)));

        accepted(campus.library.does(
                new PartyCommand.DecideApproval(series.getLast().id(), false, true)));

        assertThat(series.stream().map(campus::status))
                .containsExactly(
                        Reservation.Status.CANCELLED, Reservation.Status.CONFIRMED, Reservation.Status.CANCELLED);
    }
}
