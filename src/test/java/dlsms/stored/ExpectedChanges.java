package dlsms.stored;

import dlsms.stored.StoredLibrary.Recording;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The values of a {@link Recording} that may differ today. None is stored: each is computed for an answer. */
final class ExpectedChanges {

    /** @param lastLevel the level of the last release that gave the old answer */
    private record Change(int lastLevel, String keyPattern) {}

    private static final List<Change> CHANGES = List.of(
            // Reports no longer count a no-show as reserved, and round differently.
            new Change(1, ".*/report\\?.*\\.(reserved|used)_minutes"),
            // The export says "closed" where it had an empty cell.
            new Change(1, "/v1/openingHours:export.* \\[7]\\.opens"),
            // Calendar entries use the places' current names, and say "Seat".
            new Change(2, "calendar .*\\.(SUMMARY|LOCATION)"),
            // An invitation names its host instead of whoever made the reservation.
            new Change(2, ".*\\.notices\\[\\d+]\\.reason"),
            // The text of an audit entry lists more fields.
            new Change(2, ".*\\.audit_entries\\[.* (Reserved|SatDown|ReservationImported)]\\.text"),
            // Calendar entries say how to check in.
            new Change(5, "calendar .*\\.DESCRIPTION"),
            // Reports merge small groups.
            new Change(6, ".*/report\\?.* \\.groups.*"));

    /** The places that {@link LibraryContent} renames. Up to level 6, exports showed their ids. */
    private static final Map<String, String> NAMES_BY_ID = Map.of("Main", "Main Library", "Hall", "Great Hall");

    /** A restore drops the queued messages, and gives the events later indexes, which are part of a notice's id. */
    private static final String CHANGED_BY_RESTORE =
            "/v1/(waitingMessages|announcements) .*|.* \\.(waiting_messages|announcements).*|.*\\.notices\\[\\d+]\\.id";

    private ExpectedChanges() {}

    /** Returns the values that must be equal after an upgrade. */
    static Map<String, String> afterUpgrade(Recording recording) {
        var values = new TreeMap<>(recording.answers());
        CHANGES.stream()
                .filter(change -> recording.level() <= change.lastLevel())
                .forEach(change -> values.keySet().removeIf(key -> key.matches(change.keyPattern())));
        if (recording.level() >= 1 && recording.level() <= 6) { // level 0 could not rename places
            values.replaceAll((key, value) ->
                    key.matches(".*:export.*\\.(branch|area)") ? NAMES_BY_ID.getOrDefault(value, value) : value);
        }
        return values;
    }

    /** Returns the values that must be equal after a restore. */
    static Map<String, String> afterRestore(Recording recording) {
        Map<String, String> values = afterUpgrade(recording);
        values.keySet().removeIf(key -> key.matches(CHANGED_BY_RESTORE));
        return values;
    }
}
