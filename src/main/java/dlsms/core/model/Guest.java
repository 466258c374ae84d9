package dlsms.core.model;

import dlsms.core.model.value.UserId;
import java.util.Optional;

/**
 * An entry of a reservation's guest list.
 *
 * <p>The host invites a guest by an identifier: an email address or a student ID. The identifier is not stored here,
 * because it would remain in past reservations after the guest's account is erased.
 *
 * <p>A user who is invited by both identifiers has two entries, at most one of which has an answer. Merging the entries
 * would reveal to the host that both identifiers belong to one person.
 *
 * @param byEmail true if the host entered the guest's email address, false for the student ID. The host sees only the
 *     identifier that they entered
 * @param revision the account's change counter for that identifier at the time of the invitation. If the counter has
 *     increased since, the account no longer has the identifier that the host entered
 * @param accepted the guest's answer, or empty if the guest has not answered yet
 */
public record Guest(UserId user, boolean byEmail, int revision, Optional<Boolean> accepted) {

    public static Guest invited(UserId user, boolean byEmail) {
        return new Guest(user, byEmail, 0, Optional.empty());
    }

    /** Creates a guest list entry for a user who is invited by their current email address or student ID. */
    public static Guest invited(User account, boolean byEmail) {
        AccountAccess access = account.details().access();
        return new Guest(account.id(), byEmail, byEmail ? access.emailChanges() : access.idChanges(), Optional.empty());
    }

    /** Returns the address or student ID that the host entered, or empty if the account no longer has it. */
    public Optional<String> enteredIdentifier(User account) {
        if (!invited(account, byEmail).equals(withoutAnswer())) {
            return Optional.empty();
        }
        return Optional.of(byEmail ? account.details().profile().get(ProfileField.EMAIL) : account.studentId());
    }

    public Guest withAnswer(boolean isAccepted) {
        return new Guest(user, byEmail, revision, Optional.of(isAccepted));
    }

    /** Returns a copy without the answer. The copy serves as the entry's key within a guest list. */
    public Guest withoutAnswer() {
        return new Guest(user, byEmail, revision, Optional.empty());
    }

    public boolean hasConfirmed() {
        return accepted.orElse(false);
    }

    public boolean hasDeclined() {
        return !accepted.orElse(true);
    }
}
