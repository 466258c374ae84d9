package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The rights of branch staff in the {@link NaiveLibrary} model. */
final class NaiveBranchStaff {

    private final NaiveLibrary library;

    NaiveBranchStaff(NaiveLibrary library) {
        this.library = library;
    }

    Actor withRights(Actor actor, SeatCommand command) {
        List<String> own = library.user(actor.user())
                .map(user -> user.standing().branches())
                .orElse(List.of());
        List<String> asked = branches(command);
        return !asked.isEmpty() && own.containsAll(asked) ? new Actor(actor.user(), Role.STAFF, actor.name()) : actor;
    }

    private List<String> branches(SeatCommand command) {
        List<String> asked = new ArrayList<>();
        switch (command) {
            case SeatCommand.Reserve each -> seat(each.seat(), asked);
            case SeatCommand.SitDown each -> seat(each.seat(), asked);
            case SeatCommand.ChangeSeat each -> seat(each.seat(), asked);
            case SeatCommand.Notify each -> seat(each.seat(), asked);
            case SeatCommand.ReserveSeveral all -> all.wanted().forEach(each -> seat(each.seat(), asked));
            case SeatCommand.CheckIn each -> reservation(each.reservation(), asked);
            case SeatCommand.Cancel each -> reservation(each.reservation(), asked);
            case SeatCommand.ChangeEnd each -> reservation(each.reservation(), asked);
            case SeatCommand.StepAway each -> reservation(each.reservation(), asked);
            case SeatCommand.ReportProblem each -> reservation(each.reservation(), asked);
            case SeatCommand.Undo each -> reservation(each.reservation(), asked);
            case SeatCommand.End each -> reservation(each.reservation(), asked);
            case PartyCommand each -> reservation(each.reservation(), asked);
            case PresenceCommand.ReportEmpty each -> seat(each.seat(), asked);
            case SeatCommand.Move each -> {
                reservation(each.reservation(), asked);
                seat(each.seat(), asked);
            }
            case SeatCommand.JoinWaitlist each ->
                each.seat().ifPresentOrElse(seat -> seat(seat, asked), () -> branch(each.branch(), asked));
            case SeatCommand.LeaveWaitlist each ->
                asked.add(NaiveLibrary.first(
                                library.waitlist.entries, entry -> entry.id().equals(each.entry()))
                        .map(WaitlistEntry::branch)
                        .orElse("nowhere"));
            case SeatCommand.AddSeat each -> branch(each.branch(), asked);
            case SeatCommand.ImportSeats all ->
                all.seats()
                        .forEach(each -> each.seat()
                                .ifPresentOrElse(seat -> seat(seat, asked), () -> branch(each.branch(), asked)));
            case SeatCommand.SetBookingRules each -> branch(each.scope().branch(), asked);
            case SeatCommand.SetOpeningHours each -> branch(each.scope().branch(), asked);
            case SeatCommand.ChangePlace each -> branch(each.scope().branch(), asked);
            default -> {}
        }
        return asked;
    }

    private void seat(SeatId id, List<String> asked) {
        asked.add(library.seat(id).map(Seat::branch).orElse("nowhere"));
    }

    private void reservation(ReservationId id, List<String> asked) {
        Optional<Reservation> found =
                NaiveLibrary.first(library.kept(), each -> each.id().equals(id));
        found.ifPresentOrElse(each -> seat(each.seat(), asked), () -> asked.add("nowhere"));
    }

    private void branch(String typed, List<String> asked) {
        asked.add(library.book.branch(typed).filter(name -> !name.isEmpty()).orElse("nowhere"));
    }
}
