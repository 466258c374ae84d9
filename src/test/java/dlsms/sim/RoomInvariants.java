package dlsms.sim;

import static dlsms.sim.Invariant.GUEST_IN_ONE_ROOM;
import static dlsms.sim.Invariant.PENDING_IS_NOT_USED;
import static dlsms.sim.Invariant.PENDING_IS_NO_NO_SHOW;

import dlsms.core.model.Guest;
import dlsms.core.model.Reservation;
import dlsms.core.model.ReservationDetails;
import dlsms.core.model.User;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.command.PartyCommand;
import dlsms.core.model.state.LibraryState;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Derives from the commands alone what each room reservation waits for, and checks outcomes and states against it. */
final class RoomInvariants {

    private final InvariantChecker checker;
    private final SortedMap<ReservationId, Meeting> meetings = new TreeMap<>();
    private final SortedSet<ReservationId> approved = new TreeSet<>();
    private final SortedSet<ReservationId> checkedIn = new TreeSet<>();
    private final SortedSet<ReservationId> settledOnce = new TreeSet<>();

    private record Meeting(Reservation reservation, SortedSet<UserId> confirmed) {}

    RoomInvariants(InvariantChecker watch) {
        this.checker = watch;
    }

    boolean isRoom(Reservation reservation) {
        return meetings.containsKey(ReservationDetails.Origin.of(reservation).id());
    }

    void onAccepted(PresenceLog.Accepted done) {
        switch (done.command()) {
            case LibraryCommand.Reserve reserve
            when !reserve.party().isAlone() ->
                done.reservations().forEach(made -> meetings.put(made.id(), new Meeting(made, new TreeSet<>())));
            case PartyCommand command
            when meetings.containsKey(command.reservation()) ->
                change(command, meetings.get(command.reservation()).confirmed());
            default -> {}
        }
        meetings.keySet().stream().filter(this::isSettled).forEach(settledOnce::add);
        for (Reservation each : done.reservations()) {
            if (isRoom(each) && each.status() == Reservation.Status.CHECKED_IN && checkedIn.add(each.id())) {
                // A reservation that is reinstated after a no-show has a new id, so use the original id.
                ReservationId first = ReservationDetails.Origin.of(each).id();
                // A tick checks in a host who is inside, so the first outcome that shows it may come later.
                boolean wasSettled = each.isCheckedInByGate() ? settledOnce.contains(first) : isSettled(first);
                checker.check(PENDING_IS_NOT_USED, wasSettled, () -> "the room still waits in " + done);
            }
        }
    }

    private void change(PartyCommand command, SortedSet<UserId> confirmed) {
        switch (command) {
            case PartyCommand.AnswerInvitation answer when answer.accepted() -> confirmed.add(answer.guest());
            case PartyCommand.AnswerInvitation answer -> confirmed.remove(answer.guest());
            case PartyCommand.ChangeParty change ->
                confirmed.retainAll(
                        change.party().guests().stream().map(Guest::user).toList());
            case PartyCommand.DecideApproval decide when decide.approved() -> approved.add(decide.reservation());
            case PartyCommand.DecideApproval refused -> {}
        }
    }

    private boolean isSettled(ReservationId id) {
        return approved.contains(id) && !meetings.get(id).confirmed().isEmpty();
    }

    void check(LibraryState state) {
        PresenceCommandGenerator.users(state).forEach(this::checkNoShowsWereSettled);
        List<Reservation> open = PresenceCommandGenerator.openReservations(state);
        for (Reservation one : open) {
            open.stream()
                    .filter(other ->
                            !other.user().equals(one.user()) && other.slot().overlaps(one.slot()))
                    .forEach(other -> checker.check(
                            GUEST_IN_ONE_ROOM,
                            Collections.disjoint(confirmed(one), confirmed(other)),
                            () -> "a guest is in " + one + " and in " + other));
        }
    }

    /** Checks that no room no-show was still pending. Accounts store a no-show as the start of its use. */
    private void checkNoShowsWereSettled(User user) {
        List<Instant> noShows = user.details().noShows();
        boolean wereSettled = noShows.stream()
                .allMatch(start -> meetings.values().stream()
                        .map(Meeting::reservation)
                        .anyMatch(made -> made.user().equals(user.id())
                                && (made.slot().start().equals(start)
                                        || made.usableFrom().equals(start))
                                && isSettled(made.id())));
        checker.check(PENDING_IS_NO_NO_SHOW, wereSettled, () -> user.id() + " has the no-shows " + noShows);
    }

    private static List<UserId> confirmed(Reservation reservation) {
        return reservation.party().guests().stream()
                .filter(Guest::hasConfirmed)
                .map(Guest::user)
                .toList();
    }
}
