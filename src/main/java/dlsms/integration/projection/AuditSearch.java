package dlsms.integration.projection;

import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Searches the audit log, newest rows first. Runs within the caller's transaction. */
final class AuditSearch {

    private static final String SELECT_ROWS = """
            SELECT log_index, ordinal, at, actor_user_id, actor, event, before, after, reason,
                CASE WHEN event = 'Moved' THEN (
                    SELECT (other.after->>'seat_id')::integer FROM projection.audit_log other
                    WHERE other.cluster = log.cluster AND other.log_index = log.log_index AND other.event = log.event
                        AND other.ordinal = log.ordinal + CASE WHEN log.before IS NULL THEN -1 ELSE 1 END
                ) END AS other_seat_id
            FROM projection.audit_log log
            WHERE cluster = (SELECT cluster FROM projection.position) AND at >= :from AND at < :until
                AND (log_index, ordinal) < (:index, :ordinal)
                AND (:user = 0 OR actor_user_id = :user OR (coalesce(after, before)->>'user_id')::integer = :user
                    OR jsonb_exists(after, 'staff') AND (after->>'id')::integer = :user)
                AND (:seat = 0 OR :seat IN ((coalesce(after, before)->>'seat_id')::integer,
                        (after->>'offered_seat_id')::integer, (before->>'offered_seat_id')::integer,
                        (after->>'freed_seat_id')::integer)
                    OR jsonb_exists(after, 'has_power') AND (after->>'id')::integer = :seat)
                AND concat_ws(' ', actor, event, before, after, reason) ~ ALL (:words) AND reason ~ ALL (:reasonWords)
            ORDER BY log_index DESC, ordinal DESC LIMIT :rows""";

    private AuditSearch() {}

    static List<AuditEntry> find(Handle handle, AuditQuery query) {
        AuditQuery.RowPosition before = query.before().orElseGet(() -> new AuditQuery.RowPosition(Long.MAX_VALUE, 0));
        return handle.createQuery(SELECT_ROWS)
                .bind("from", SqlValues.toTimestamp(query.from()))
                .bind("until", SqlValues.toTimestamp(query.until()))
                .bind("index", before.index())
                .bind("ordinal", before.ordinal())
                .bind("user", query.user().orElse(0))
                .bind("seat", query.seat().orElse(0))
                .bindArray("words", String.class, query.words().toSqlPatterns())
                .bindArray("reasonWords", String.class, query.reasonWords().toSqlPatterns())
                .bind("rows", query.rowsMax())
                .map((row, context) -> new AuditEntry(
                        new AuditQuery.RowPosition(row.getLong("log_index"), row.getInt("ordinal")),
                        row.getObject("at", OffsetDateTime.class).toInstant(),
                        row.getInt("actor_user_id"),
                        row.getString("actor"),
                        row.getString("event"),
                        Optional.ofNullable(row.getString("before")),
                        Optional.ofNullable(row.getString("after")),
                        row.getString("reason"),
                        row.getInt("other_seat_id")))
                .list();
    }
}
