package dlsms.integration.projection;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Actor;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.value.Role;
import dlsms.core.model.value.UserId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * An audit log row as shown to the user it concerns, without data about other people.
 *
 * @param change the change; empty if the record belongs to somebody else
 * @param reason the reason given by staff; empty if staff gave no reason, or if it may be about somebody else
 */
public record PersonalAuditRow(Instant time, String event, ActorKind actorKind, String change, String reason) {

    private static final String SELECT_FROM_LOG = """
            SELECT log_index, ordinal, at, actor_user_id, actor_staff, event, reason, before, after
            FROM projection.audit_log WHERE cluster = :cluster AND""";

    private static final String NEWEST_ROWS = "ORDER BY log_index DESC, ordinal DESC LIMIT :rows";

    /**
     * Selects a user's rows from three indexes. That of the guests has no order, and a limit on it could make the
     * planner read the whole log backwards instead.
     */
    private static final String SELECT_ROWS = """
            WITH found AS (
                (%1$s projection.owner_of(before, after) = :user %2$s)
                UNION (%1$s actor_user_id = :user %2$s)
                UNION (%1$s projection.guests_of(before, after) ?? :guest)
                %2$s)
            SELECT at, actor_user_id, actor_staff, event, reason, before, after,
                CASE WHEN event = :notified THEN (
                    SELECT min(message) FROM projection.notifications n
                    WHERE n.cluster = :cluster AND n.log_index = a.log_index AND n.user_id = :user) END AS message
            FROM found a ORDER BY log_index DESC, ordinal DESC""".formatted(SELECT_FROM_LOG, NEWEST_ROWS);

    /**
     * The events for which the user may see the reason that staff entered. Other events may result from a command about
     * somebody else, as when a cancellation leads to the offer of a seat. The reason of such an event is about that
     * other person, so it is hidden.
     */
    private static final Set<String> EVENTS_WITH_VISIBLE_REASON = Stream.of(
                    Cause.USER_CHANGED,
                    Cause.PASSWORD_SET,
                    Cause.RESERVED,
                    Cause.CANCELLED,
                    Cause.MOVED,
                    Cause.UNDONE,
                    Cause.EXTENDED,
                    Cause.SHORTENED,
                    Cause.ENDED,
                    Cause.APPROVED,
                    Cause.APPROVAL_REFUSED,
                    Cause.WAITLIST_LEFT,
                    Cause.LOAN_MADE,
                    Cause.LOAN_EXTENDED,
                    Cause.LOAN_ENDED,
                    Cause.KEY_LOST,
                    Cause.PLACE_LOST,
                    Cause.APPLICATION_LEFT)
            .map(Cause::auditName)
            .collect(Collectors.toUnmodifiableSet());

    /** The kind of actor that caused an event. Names are withheld, so users don't learn who reported their seat. */
    public enum ActorKind {
        SELF,
        LIBRARY,
        OTHER
    }

    /**
     * The rows about one person, newest first.
     *
     * @param isComplete false if there may be more
     */
    public record Rows(List<PersonalAuditRow> rows, boolean isComplete) {

        /** @param matchingRows the matching rows, of which only the first {@code rowsMax} are kept */
        static Rows of(List<PersonalAuditRow> matchingRows, int rowsMax) {
            return new Rows(matchingRows.stream().limit(rowsMax).toList(), matchingRows.size() <= rowsMax);
        }
    }

    /** Finds the newest rows that the user caused, or that are about their records or their invitations. */
    static Rows find(Handle handle, UserId user, int rowsMax) {
        List<PersonalAuditRow> matchingRows = handle.createQuery(SELECT_ROWS)
                .bind("user", user.value())
                .bind(
                        "cluster",
                        PositionTable.read(handle)
                                .map(ProjectionPosition::clusterNumber)
                                .orElse(0))
                .bind("guest", user.toString())
                .bind("notified", Cause.WAITER_NOTIFIED.auditName())
                .bind("rows", rowsMax + 1)
                .map((row, context) -> of(row, user))
                .list();
        return Rows.of(matchingRows, rowsMax);
    }

    private static PersonalAuditRow of(ResultSet row, UserId user) throws SQLException {
        var change = new AuditEvent(
                row.getString("event"),
                Optional.ofNullable(row.getString("before")),
                Optional.ofNullable(row.getString("after")));
        var actor = new Actor(
                new UserId(row.getInt("actor_user_id")),
                Role.of(row.getBoolean("actor_staff")),
                "",
                row.getString("reason"));
        Instant at = row.getObject("at", OffsetDateTime.class).toInstant();
        return of(user, at, actor, change, Optional.ofNullable(row.getString("message")));
    }

    /** Returns the rows {@link #find} would return from PostgreSQL for this outbox entry. */
    static List<PersonalAuditRow> of(OutboxEntry entry, UserId user) {
        return entry.events().stream()
                .filter(event -> entry.actor().user().equals(user) || isAboutUser(event, user))
                .map(event -> of(user, entry.stamp(), entry.actor(), AuditEvent.of(event), waitlistMessage(event)))
                .toList();
    }

    private static boolean isAboutUser(LibraryEvent event, UserId user) {
        return OutboxUserIndex.ownersAndGuests(event).anyMatch(number -> number == user.value());
    }

    private static Optional<String> waitlistMessage(LibraryEvent event) {
        return event instanceof LibraryEvent.WaiterNotified notified
                ? Optional.of(notified.message())
                : Optional.empty();
    }

    /** @param message the text sent to a user on the waitlist, if any */
    private static PersonalAuditRow of(
            UserId user, Instant at, Actor actor, AuditEvent event, Optional<String> message) {
        ActorKind by =
                actor.user().equals(user) ? ActorKind.SELF : actor.isStaff() ? ActorKind.LIBRARY : ActorKind.OTHER;
        // A removed record is shown like a new one, with all its fields.
        Optional<String> before = event.after().flatMap(any -> event.before()).map(PersonalAuditRow::withoutParty);
        Optional<String> after = event.after().or(event::before).map(PersonalAuditRow::withoutParty);
        var change = new AuditEntry(new AuditQuery.RowPosition(0, 0), at, 0, "", event.name(), before, after, "", 0);
        if (!change.affectedUserId().equals(Optional.of(user.value()))) {
            return new PersonalAuditRow(at, event.name(), by, "", "");
        }
        String reason = EVENTS_WITH_VISIBLE_REASON.contains(event.name()) ? actor.reason() : "";
        return new PersonalAuditRow(at, event.name(), by, change.describeChanges(), message.orElse(reason));
    }

    /** Removes the "party" field, which contains the account numbers of guests. */
    private static String withoutParty(String record) {
        JsonObject json = JsonParser.parseString(record).getAsJsonObject();
        json.remove("party");
        return json.toString();
    }
}
