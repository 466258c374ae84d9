package dlsms.core.model.command;

import dlsms.core.model.IssuedKey;
import dlsms.core.model.Scope;
import dlsms.core.model.value.Behaviour;
import dlsms.core.model.value.Level;
import dlsms.core.model.value.UserId;

/** A command about an account's keys or its second factor. */
public sealed interface CredentialCommand extends LibraryCommand.FeatureCommand, LibraryCommand.AccountScoped {

    /** Records that a program or a device gets a key. The fields are those of {@link IssuedKey}. */
    record IssueKey(UserId user, String kind, UserId issuer, int days)
            implements CredentialCommand, LibraryCommand.StaffOnly {}

    /** Makes somebody the {@linkplain IssuedKey#owner owner} of all API keys of the program {@code user}. */
    record AdoptKeys(UserId user, UserId owner) implements CredentialCommand, LibraryCommand.StaffOnly {

        @Override
        public Level requiredLevel() {
            return Behaviour.KEY_ADOPTION.level();
        }
    }

    /**
     * Tells all nodes that a device has used its key. It changes no record.
     *
     * @param kind the kind of device, as in {@link IssuedKey}
     * @param place the branch or area of the device, or {@link Scope#ALL} if its key names none
     */
    record NoteKeyUse(UserId user, String kind, Scope place) implements CredentialCommand, LibraryCommand.StaffOnly {

        @Override
        public Level requiredLevel() {
            return Behaviour.DEVICE_ACTIVITY.level();
        }
    }

    /**
     * Adds an authenticator app, and signs the user out everywhere.
     *
     * @param step the TOTP time step of the code that the user entered to confirm the setup
     */
    record AddSecondFactor(UserId user, String seed, long step) implements CredentialCommand {}

    /**
     * Marks a code as used, or counts a failed attempt.
     *
     * @param step the time step whose code matches the entered code, or 0 if none matches
     */
    record UseSecondFactor(UserId user, String seed, long step) implements CredentialCommand {}

    /** Removes the authenticator app, and signs the user out everywhere. */
    record RemoveSecondFactor(UserId user) implements CredentialCommand {}
}
