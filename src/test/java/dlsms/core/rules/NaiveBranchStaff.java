package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Seat;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.PartyCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.value.Assignment;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.StaffRole;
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
        Assignment own = library.user(actor.user())
                .filter(user -> !library.isAtLevelThree()
                        || user.role() == Role.STUDENT
                                && !user.standing().access().rightsBlocked())
                .map(User::assignment)
                .orElse(Assignment.NONE);
        List<String> asked = branches(command);
        boolean hasJob = switch (own.role()) {
            case ANALYST -> false;
            case DESK -> !(command instanceof SeatCommand.ForStaff) || command instanceof SeatCommand.Notify;
            case MANAGER, ADMINISTRATOR -> true;
        };
        boolean may = asked.isEmpty()
                ? own.role() == StaffRole.ADMINISTRATOR && administers(command)
                : hasJob && (own.everywhere() || own.branches().containsAll(asked));
        return may ? new Actor(actor.user(), Role.STAFF, actor.name()) : actor;
    }

    private boolean administers(SeatCommand command) {
        return switch (command) {
            case SeatCommand.ChangeUser each when each.change().role().orElse(Role.STUDENT) != Role.STUDENT -> false;
            case SeatCommand.SetTexts _ -> true;
            case SeatCommand.OfAccount each ->
                library.user(each.user()).stream().allMatch(user -> user.role() == Role.STUDENT);
            case SeatCommand.ImportUsers all ->
                all.users().stream()
                        .allMatch(row -> library.byStudentId(row.studentId()).stream()
                                .allMatch(user -> user.role() == Role.STUDENT
                                        || row.change().of(user).equals(user)));
            case AccountCommand _, ImportReservations _, PrivacyCommand.NoteExport _, PrivacyCommand.SetTerms _ -> true;
            default -> false;
        };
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
