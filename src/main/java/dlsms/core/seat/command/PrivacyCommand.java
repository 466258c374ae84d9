package dlsms.core.seat.command;

import dlsms.core.seat.value.Level;
import dlsms.core.seat.value.UserId;
import java.time.Instant;
import java.util.Optional;

/** A command about who can see a user's data. */
public sealed interface PrivacyCommand extends SeatCommand.SinceTwo {

    @Override
    default Level since() {
        return Level.THREE;
    }

    /** Gives the user's calendar a new secret address, which invalidates the old one. */
    record RenewCalendar(UserId user) implements PrivacyCommand {}

    /** Revokes the session that began at {@code signIn}, and nothing else. */
    record EndSession(UserId user, Instant signIn) implements PrivacyCommand {}

    /**
     * Records in the audit log that the actor is exporting personal data.
     *
     * @param user the user whose data is exported, or empty for the list of all accounts
     */
    record NoteExport(Optional<UserId> user) implements PrivacyCommand, SeatCommand.ForStaff {}
}
