package dlsms.core.rules;

import dlsms.core.model.AccountDetails;
import dlsms.core.model.Groups;
import dlsms.core.model.Guest;
import dlsms.core.model.Offer;
import dlsms.core.model.Outcome;
import dlsms.core.model.PartyRequest;
import dlsms.core.model.Reservation;
import dlsms.core.model.SeatCriteria;
import dlsms.core.model.SeatPreference;
import dlsms.core.model.SeatProblem;
import dlsms.core.model.WaitlistEntry;
import dlsms.core.model.command.DrawCommand;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.command.UserChange;
import dlsms.core.model.value.SeatId;
import dlsms.core.model.value.Slot;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A test user who acts on their own behalf, and so is subject to the booking rules. */
public record Student(Library library, UserId id) {

    public Outcome does(LibraryCommand command) {
        return library.does(Library.student(id.value()), command);
    }

    /** Sets the user's groups, acting as staff. */
    public void joins(String... groups) {
        library.does(new LibraryCommand.ChangeUser(id, UserChange.NONE.withGroups(Optional.of(Groups.of(groups)))));
    }

    public Outcome reserves(SeatId seat, Slot slot, Student... guests) {
        return does(new LibraryCommand.Reserve(id, seat, slot, false, party(0, guests)));
    }

    public Outcome reservesFor(int people, SeatId seat, Slot slot) {
        return does(new LibraryCommand.Reserve(id, seat, slot, false, party(people)));
    }

    public Outcome reservesSeveral(SeatId seat, Slot... slots) {
        return does(new LibraryCommand.ReserveSeveral(
                id,
                Stream.of(slots)
                        .map(slot -> new LibraryCommand.SeatTime(seat, slot))
                        .toList()));
    }

    public SeatCriteria criteria(Slot slot, SeatPreference... preferences) {
        return new SeatCriteria(id, slot, List.of(preferences), PartyRequest.ALONE);
    }

    /** Reserves any seat that fits, or else joins the waitlist. */
    public Outcome reservesAny(Slot slot, SeatPreference... preferences) {
        return does(new LibraryCommand.ReserveAny(criteria(slot, preferences), 1, true));
    }

    public Outcome entersDraw(Slot slot, SeatPreference... preferences) {
        return does(new DrawCommand.EnterDraw(criteria(slot, preferences), List.of()));
    }

    public Outcome sitsDown(SeatId seat, Instant end) {
        return does(new LibraryCommand.SitDown(id, seat, end));
    }

    public Outcome checksIn(Reservation reservation) {
        return does(new LibraryCommand.CheckIn(reservation.id()));
    }

    public Outcome stepsAway(Reservation reservation) {
        return does(new LibraryCommand.StepAway(reservation.id()));
    }

    public Outcome changesEnd(Reservation reservation, Instant end) {
        return does(new LibraryCommand.ChangeEnd(reservation.id(), end));
    }

    public Outcome moves(Reservation reservation, SeatId seat) {
        return does(new LibraryCommand.Move(reservation.id(), seat));
    }

    public Outcome checksOut(Reservation reservation) {
        return does(new LibraryCommand.End(reservation.id()));
    }

    public Outcome reports(Reservation reservation) {
        return does(new LibraryCommand.ReportProblem(reservation.id(), SeatProblem.Kind.OCCUPIED, Optional.empty()));
    }

    public Outcome undoes(Reservation reservation) {
        return does(new LibraryCommand.Undo(reservation.id(), Optional.empty()));
    }

    public Outcome cancels(Reservation reservation) {
        return does(new LibraryCommand.Cancel(reservation.id()));
    }

    /**
     * Replaces the party of a reservation.
     *
     * @param people the party size, or 0 to count the host and the guests
     */
    public Outcome comesWith(Reservation reservation, int people, Student... guests) {
        return does(new PartyCommand.ChangeParty(reservation.id(), party(people, guests)));
    }

    public Outcome confirms(Reservation reservation) {
        return does(new PartyCommand.AnswerInvitation(reservation.id(), id, true));
    }

    public Outcome declines(Reservation reservation) {
        return does(new PartyCommand.AnswerInvitation(reservation.id(), id, false));
    }

    public WaitlistEntry waitsFor(SeatId seat) {
        return library.waits(id.value(), seat.value());
    }

    public Outcome waitsFor(SeatId seat, Slot slot) {
        return does(new LibraryCommand.JoinWaitlist(
                id, Optional.of(seat), "", Optional.of(slot.start()), Optional.of(slot.end())));
    }

    public List<SeatId> offeredSeats() {
        return library.state.waitlistOf(id).stream()
                .flatMap(entry -> entry.offer().stream())
                .map(Offer::seat)
                .toList();
    }

    public AccountDetails details() {
        return library.state.user(id).orElseThrow().details();
    }

    public static PartyRequest party(int people, Student... guests) {
        return new PartyRequest(
                people,
                Stream.of(guests).map(guest -> Guest.invited(guest.id, false)).toList());
    }
}
