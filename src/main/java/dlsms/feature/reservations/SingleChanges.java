package dlsms.feature.reservations;

import dlsms.core.model.Reservation;
import dlsms.core.model.command.ChangeListPreview;
import dlsms.core.model.command.ChangeReservations;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.Slot;
import dlsms.service.Failure;
import dlsms.service.FailureException;
import java.time.Instant;
import java.util.Optional;

/** Sends a list with one change as an older command, until the cluster has {@link Behaviour#CHANGE_LISTS}. */
final class SingleChanges {

    private SingleChanges() {}

    /**
     * Returns the command for the list's only change, or empty if that is refused. Refuses a list for which there is no
     * such command.
     */
    static Optional<LibraryCommand> commandFor(ChangeListPreview preview) {
        boolean isSingle = preview.items().size() == 1;
        Optional<LibraryCommand> command = isSingle
                ? preview.allowed().stream().findFirst().flatMap(only -> commandFor(only, preview.now()))
                : Optional.empty();
        if (!isSingle || command.isEmpty() && !preview.allowed().isEmpty()) {
            throw new FailureException(new Failure.UpgradeUnderWay(
                    Level.OLDEST.number(), Behaviour.CHANGE_LISTS.level().number()));
        }
        return command;
    }

    private static Optional<LibraryCommand> commandFor(ChangeListPreview.Allowed item, Instant now) {
        return switch (item.change()) {
            case ChangeReservations.Step step -> Optional.of(step.command());
            case ChangeReservations.WithdrawNoShow _ -> Optional.empty();
            case ChangeReservations.Edit edit -> commandFor(edit, item.before(), item.after(), now);
        };
    }

    private static Optional<LibraryCommand> commandFor(
            ChangeReservations.Edit edit, Reservation before, Reservation after, Instant now) {
        Slot period = edit.applyTo(before.slot());
        boolean keepsSeat = after.seat().equals(before.seat());
        boolean keepsPeriod = period.equals(before.slot());
        if (edit.checksIn()) {
            return keepsSeat && keepsPeriod ? Optional.of(new LibraryCommand.CheckIn(before.id())) : Optional.empty();
        }
        if (after.id().equals(before.id())) {
            return Optional.of(new LibraryCommand.ChangeEnd(before.id(), period.end()));
        }
        boolean isUpcoming = before.status() == Reservation.Status.CONFIRMED
                && before.slot().start().isAfter(now);
        return keepsPeriod || isUpcoming
                ? Optional.of(new LibraryCommand.Move(before.id(), after.seat(), Optional.empty(), Optional.of(period)))
                : Optional.empty();
    }
}
