package dlsms.core.model.command;

import dlsms.core.model.value.UserId;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;

/** A command about who can see a user's data, or about the terms to which users agree. */
public sealed interface PrivacyCommand extends LibraryCommand.FeatureCommand {

    /** Gives the user's calendar a new secret address, which invalidates the old one. */
    record RenewCalendar(UserId user) implements PrivacyCommand {}

    /**
     * Revokes the session that began at {@code signIn}. The user's other sessions stay valid.
     *
     * @param until when the session's last token expires. If it is empty, only a one-day session can be revoked
     */
    record EndSession(UserId user, Instant signIn, Optional<Instant> until) implements PrivacyCommand {}

    /**
     * Records in the audit log that the actor is exporting personal data.
     *
     * @param user the user whose data is exported, or empty if a whole table is exported
     * @param table the contents of the exported table, such as "reservations". Empty if the export is one user's data
     *     or the list of all accounts
     */
    record NoteExport(Optional<UserId> user, String table) implements PrivacyCommand, LibraryCommand.StaffOnly {

        public NoteExport(Optional<UserId> user) {
            this(user, "");
        }

        /** Describes the exported data for logs. */
        public String describeExport() {
            return user.map(id -> "the data of user " + id).orElse(table.isEmpty() ? "all accounts" : table);
        }
    }

    /**
     * Replaces the terms of use, or removes them if both the text and the URL are empty.
     *
     * @param correction whether existing terms keep their version, so that nobody has to accept them again
     * @param translations the text in other languages, by language tag. If the map is empty, the existing translations
     *     are kept, unless the command makes them outdated by creating a new version with a different text
     */
    record SetTerms(String text, String url, boolean correction, SortedMap<String, String> translations)
            implements PrivacyCommand, LibraryCommand.StaffOnly, LibraryCommand.SettingsChange {}

    /**
     * Records that the actor accepts this version of the terms of use.
     *
     * @param language the tag of the translation that the actor read; empty for the main text
     */
    record AcceptTerms(int version, String language) implements PrivacyCommand {

        public AcceptTerms(int version) {
            this(version, "");
        }
    }
}
