package dlsms.core.rules;

import dlsms.core.seat.Actor;
import dlsms.core.seat.BookingRule;
import dlsms.core.seat.BookingRules;
import dlsms.core.seat.IssuedKey;
import dlsms.core.seat.LoanPlace;
import dlsms.core.seat.Reservation;
import dlsms.core.seat.Scope;
import dlsms.core.seat.Seat;
import dlsms.core.seat.SeatWish;
import dlsms.core.seat.User;
import dlsms.core.seat.WaitlistEntry;
import dlsms.core.seat.command.AccountCommand;
import dlsms.core.seat.command.AllocationCommand;
import dlsms.core.seat.command.CredentialCommand;
import dlsms.core.seat.command.DrawCommand;
import dlsms.core.seat.command.ImportLoans;
import dlsms.core.seat.command.ImportReservations;
import dlsms.core.seat.command.LendingCommand;
import dlsms.core.seat.command.LoanCommand;
import dlsms.core.seat.command.MessagingCommand;
import dlsms.core.seat.command.NamesCommand;
import dlsms.core.seat.command.PresenceCommand;
import dlsms.core.seat.command.PrivacyCommand;
import dlsms.core.seat.command.SeatCommand;
import dlsms.core.seat.command.UserChange;
import dlsms.core.seat.state.LoanBook;
import dlsms.core.seat.state.SeatState;
import dlsms.core.seat.value.Behaviour;
import dlsms.core.seat.value.OwnIds;
import dlsms.core.seat.value.Permission;
import dlsms.core.seat.value.ReservationId;
import dlsms.core.seat.value.Rights;
import dlsms.core.seat.value.Role;
import dlsms.core.seat.value.SeatId;
import dlsms.core.seat.value.UserId;
import dlsms.core.seat.value.WaitlistId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Treats a user who has a staff role as staff for the commands that the role permits in its branches, and as a student
 * otherwise. Under {@link BookingRule#LIMITS_FOR_DESK_STAFF}, desk staff are also students for their own seats.
 */
final class StaffRights {

    private final Function<ReservationId, Optional<Reservation>> past;

    StaffRights(Function<ReservationId, Optional<Reservation>> past) {
        this.past = past;
    }

    /** Returns the actor with the rights that apply to this command. */
    Actor withRights(SeatState state, Actor actor, Instant now, SeatCommand command) {
        Rights rights =
                state.user(actor.user()).map(user -> rights(state, user)).orElse(Rights.NONE);
        if (actor.operates() || rights.isNone() || rights.role() != Role.STUDENT) {
            return actor;
        }
        List<Optional<String>> asked = branches(state, command).toList();
        boolean isPermitted = asked.isEmpty()
                ? rights.has(Permission.ADMINISTER) && isAdministration(state, command)
                : rights.has(isManagement(command) ? Permission.MANAGE : Permission.DESK)
                        && asked.stream()
                                .allMatch(branch -> branch.map(rights::applyTo).orElse(rights.everywhere()));
        return isPermitted && !isLimited(state, actor.user(), rights, now, command)
                ? new Actor(actor.user(), Role.STAFF, actor.name(), actor.reason())
                : actor;
    }

    /** Returns whether somebody with these rights is exempt from a place's effective rules for their own seats. */
    static boolean isExempt(Rights rights, BookingRules rules) {
        String branch = rules.scope().branch();
        return rights.has(Permission.DESK)
                && (branch.isEmpty() || rights.applyTo(branch))
                && (rights.has(Permission.MANAGE) || !rules.isOn(BookingRule.LIMITS_FOR_DESK_STAFF));
    }

    /** Returns whether the command is about the user's own seat, in a place where the rules bind them. */
    private boolean isLimited(SeatState state, UserId user, Rights rights, Instant now, SeatCommand command) {
        return state.rules().isSet(BookingRule.LIMITS_FOR_DESK_STAFF)
                && new OwnSeats(state, user, now, past).rulesOf(command).anyMatch(rules -> !isExempt(rights, rules));
    }

    /**
     * Returns the rights of an account. Below level 3 its branches count even if it has another role, which it can have
     * received while the command was on its way to the log.
     */
    private static Rights rights(SeatState state, User user) {
        if (state.has(Behaviour.CREDENTIAL_ORIGINS)
                && user.role() == Role.STAFF
                && OwnIds.isProgram(user.studentId())) {
            // Its commands are logged without the role only if the key's issuer is blocked or erased.
            return user.rights().withoutAdministration();
        }
        return state.has(Behaviour.RIGHTS_FOLLOW_ACCOUNT) ? user.rights() : Rights.of(Role.STUDENT, user.assignment());
    }

    /** Returns whether a command about a branch goes beyond the work at its desk. */
    private static boolean isManagement(SeatCommand command) {
        return command instanceof SeatCommand.ForStaff
                && !(command instanceof SeatCommand.Notify
                        || command instanceof SeatCommand.EndSeatReport
                        || command instanceof LoanCommand.Lend
                        || command instanceof LoanCommand.OfLoan);
    }

    /**
     * Returns whether an administrator may issue a library-wide command. Operators and full staff have permissions that
     * administrators lack, so their accounts are excluded, and so is granting these roles.
     */
    private static boolean isAdministration(SeatState state, SeatCommand command) {
        if (command instanceof SeatCommand.ImportUsers list) {
            return list.users().stream()
                    .allMatch(row -> isOrdinary(row.change())
                            && state.userByStudentId(row.studentId()).stream()
                                    .allMatch(user -> isOrdinary(user)
                                            || row.change().of(user).equals(user)));
        }
        if (command instanceof SeatCommand.ChangeUser change && !isOrdinary(change.change())) {
            return false;
        }
        if (command instanceof CredentialCommand.IssueKey key && !key.kind().equals(IssuedKey.API)) {
            return true; // a device's key doesn't have the rights of its account
        }
        return command instanceof SeatCommand.OfAccount one
                ? state.user(one.user()).stream().allMatch(StaffRights::isOrdinary)
                : command instanceof AccountCommand
                        || command instanceof SeatCommand.SetTexts
                        || command instanceof ImportLoans
                        || command instanceof ImportReservations
                        || command instanceof PrivacyCommand.SetTerms
                        || command instanceof PrivacyCommand.NoteExport;
    }

    private static boolean isOrdinary(User user) {
        return user.role() == Role.STUDENT;
    }

    private static boolean isOrdinary(UserChange change) {
        return change.role().orElse(Role.STUDENT) == Role.STUDENT;
    }

    /** Returns the branches that a command affects, or none if it needs library-wide rights. */
    private Stream<Optional<String>> branches(SeatState state, SeatCommand command) {
        return switch (command) {
            case SeatCommand.Move move -> Stream.of(of(state, move.reservation()), of(state, move.seat()));
            case SeatCommand.OfReservation one -> Stream.of(of(state, one.reservation()));
            case SeatCommand.OfSeat one -> Stream.of(of(state, one.seat()));
            case SeatCommand.ReserveSeveral several -> several.wanted().stream().map(each -> of(state, each.seat()));
            case SeatCommand.ReserveAny any -> of(state, any.wish());
            case DrawCommand.EnterDraw enter -> of(state, enter.wish());
            case DrawCommand.LeaveDraw(int entry) ->
                Stream.of(state.draws().entry(entry).map(found -> found.area().branch()));
            case DrawCommand.ServeDraw _ -> Stream.empty();
            case SeatCommand.JoinWaitlist join ->
                Stream.of(join.seat().map(seat -> of(state, seat)).orElseGet(() -> named(state, join.branch())));
            case SeatCommand.LeaveWaitlist(WaitlistId entry) ->
                Stream.of(state.waitlistEntry(entry).map(WaitlistEntry::branch));
            case SeatCommand.AddSeat add -> Stream.of(named(state, add.branch()));
            case SeatCommand.ImportSeats list ->
                list.seats().stream()
                        .map(row ->
                                row.seat().map(seat -> of(state, seat)).orElseGet(() -> named(state, row.branch())));
            case SeatCommand.SetBookingRules set ->
                Stream.of(named(state, set.scope().branch()));
            case SeatCommand.SetOpeningHours set ->
                Stream.of(named(state, set.scope().branch()));
            case SeatCommand.SetPicture set ->
                Stream.of(
                        set.seat().isPresent()
                                ? of(state, set.seat().get())
                                : named(state, set.area().branch()));
            case SeatCommand.SetTexts _ -> Stream.empty();
            case SeatCommand.ChangePlace change ->
                Stream.of(named(state, change.scope().branch()));
            case ImportLoans _ -> Stream.empty();
            case LendingCommand lending -> Stream.of(of(state, lending));
            case SeatCommand.InitializeCluster _, SeatCommand.RaiseLevel _, SeatCommand.Operation _ -> Stream.empty();
            case SeatCommand.Tick _, SeatCommand.SetTimeBack _, SeatCommand.RenewTimeZone _ -> Stream.empty();
            case SeatCommand.SetRetention _, SeatCommand.DropHistory _, NamesCommand _ -> Stream.empty();
            case SeatCommand.Register _, SeatCommand.ChangeUser _, SeatCommand.LinkPerson _ -> Stream.empty();
            case SeatCommand.SetPassword _, SeatCommand.SetCode _, SeatCommand.SignOut _ -> Stream.empty();
            case CredentialCommand _ -> Stream.empty();
            case SeatCommand.EraseUser _, SeatCommand.ImportUsers _, AccountCommand _ -> Stream.empty();
            case SeatCommand.OwnMessages _, MessagingCommand _, ImportReservations _ -> Stream.empty();
            case PresenceCommand.Arrive _, PresenceCommand.PassGate _ -> Stream.empty();
            case PresenceCommand.SeeScreen _, PresenceCommand.SuspendPresence _, PrivacyCommand _ -> Stream.empty();
        };
    }

    private static Stream<Optional<String>> of(SeatState state, SeatWish wish) {
        return wish.preferences().stream()
                .map(each -> Preferences.placeOf(state, each).map(Scope::branch));
    }

    private static Optional<String> of(SeatState state, LendingCommand command) {
        LoanBook book = state.loans();
        return switch (command) {
            case ImportLoans _ -> Optional.empty();
            case LoanCommand.AddLoanPlaces add -> named(state, add.branch());
            case LoanCommand.OfPlace one -> book.place(one.place()).map(LoanPlace::branch);
            case LoanCommand.OfLoan one ->
                book.loan(one.loan()).flatMap(loan -> book.place(loan.place())).map(LoanPlace::branch);
            case AllocationCommand.Announce announce ->
                named(state, announce.terms().branch());
            case AllocationCommand.OfAllocation one ->
                book.allocation(one.allocation()).map(found -> found.terms().branch());
        };
    }

    // Resolves a branch name. Release 0.1 allowed an empty name, which the rules would read as all branches.
    private static Optional<String> named(SeatState state, String typed) {
        return state.places().namedBranch(typed);
    }

    private static Optional<String> of(SeatState state, SeatId seat) {
        return state.seat(seat).map(Seat::branch);
    }

    private Optional<String> of(SeatState state, ReservationId reservation) {
        return state.reservation(reservation)
                .or(() -> past.apply(reservation))
                .flatMap(found -> of(state, found.seat()));
    }
}
