package dlsms.integration.projection;

import dlsms.core.codec.OutboxEntry;
import dlsms.core.model.Cause;
import dlsms.core.model.LibraryEvent;
import dlsms.core.model.StateRecord;
import dlsms.core.model.User;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/**
 * Removes erased users' personal data from the audit log and the notifications, but keeps the events. It reads only
 * those users' rows, and a bounded number of them in each transaction. Confined to one thread and one transaction.
 */
final class AuditEraser {

    private static final int BATCH_ROWS_MAX = 2_000;
    private static final int BATCH_USERS_MAX = 50;

    /**
     * Queues an erasure for this cluster's rows, and for those from before a restore. An unrelated cluster may have
     * given the number to somebody else, so the account's creation time must match.
     */
    private static final String ENQUEUE = """
            INSERT INTO projection.pending_erasures (cluster, user_id)
            SELECT c.number, :user FROM projection.clusters c WHERE c.number = :cluster OR EXISTS (
                SELECT FROM projection.audit_log WHERE projection.owner_of(before, after) = :user
                    AND cluster = c.number AND jsonb_exists(after, 'staff') AND after->>'created_at' = :created)
            ON CONFLICT (cluster, user_id) DO UPDATE SET erased_index = NULL""";

    /** Like {@link #ENQUEUE}, for accounts that exist in the old epoch but are missing or erased in the new one. */
    private static final String ENQUEUE_MISSED = """
            INSERT INTO projection.pending_erasures (cluster, user_id)
            SELECT c.number, old.id FROM projection.users old, projection.clusters c
            WHERE old.epoch = :old AND old.student_id <> :erased || old.id
                AND NOT EXISTS (
                    SELECT FROM projection.users WHERE epoch = :new AND id = old.id AND student_id <> :erased || id)
                AND (c.number = :cluster OR EXISTS (
                    SELECT FROM projection.audit_log WHERE projection.owner_of(before, after) = old.id
                        AND cluster = c.number AND CASE WHEN jsonb_exists(after, 'staff')
                            THEN (after->>'created_at')::timestamptz = old.created_at END))
            ON CONFLICT (cluster, user_id) DO UPDATE SET erased_index = NULL""";

    private static final String SELECT_PENDING = """
            SELECT cluster, user_id, coalesce(erased_index, :lowest) FROM projection.pending_erasures
            ORDER BY cluster, user_id LIMIT :users FOR UPDATE""";

    private static final String OWNED = " projection.owner_of(before, after) = :user ";
    private static final String CAUSED = " actor_user_id = :user ";
    private static final String IN_RANGE = "AND cluster = :cluster AND log_index > :after AND log_index <= :through ";

    private static final String SELECT_NEXT_INDEXES = """
            (SELECT log_index FROM projection.audit_log WHERE %1$s %3$s ORDER BY log_index LIMIT :rows)
            UNION ALL
            (SELECT log_index FROM projection.audit_log WHERE %2$s %3$s ORDER BY log_index LIMIT :rows)
            ORDER BY log_index LIMIT :rows""".formatted(OWNED, CAUSED, IN_RANGE);

    private static final String ACCOUNT_ROWS =
            OWNED + IN_RANGE + "AND jsonb_exists(coalesce(after, before), 'student_id')";

    private static final String ACTOR_ROWS = CAUSED + IN_RANGE + "AND actor <> ''";

    /** A reason may identify the user, and a log entry's reason is repeated in all its rows. */
    private static final String REASON_ROWS = """
             cluster = :cluster AND log_index = ANY (ARRAY(
                SELECT log_index FROM projection.audit_log WHERE %s AND reason <> ''))""".formatted(OWNED + IN_RANGE);

    private static final String SELECT_SEALED_ROWS =
            "SELECT number, seal, " + AuditSealer.SEALED_COLUMNS + " FROM projection.audit_log WHERE ";

    private static final String REMOVE_PERSONAL_FIELDS =
            "before = before - '{%1$s}'::text[], after = after - '{%1$s}'::text[]"
                    .formatted(String.join(",", AuditEntry.PERSONAL_FIELDS));

    private static final String ERASE_MESSAGES = """
            UPDATE projection.notifications SET message = ''
            WHERE cluster = :cluster AND user_id = :user AND log_index = ANY (ARRAY(
                SELECT log_index FROM projection.audit_log WHERE %s))""".formatted(OWNED + IN_RANGE);

    private static final String UPDATE_PROGRESS = "UPDATE projection.pending_erasures SET erased_index = :through"
            + " WHERE cluster = :cluster AND user_id = :user";

    private static final String DEQUEUE =
            "DELETE FROM projection.pending_erasures WHERE cluster = :cluster AND user_id = :user";

    private final Handle handle;
    private final int ownClusterNumber;
    private final AuditSealer sealer;

    AuditEraser(Handle handle, int ownClusterNumber, AuditSealer sealer) {
        this.handle = handle;
        this.ownClusterNumber = ownClusterNumber;
        this.sealer = sealer;
    }

    private record Pending(int cluster, int user, long erasedIndex) {

        Map<String, Number> rangeThrough(long index) {
            return Map.of("cluster", cluster, "user", user, "after", erasedIndex, "through", index);
        }
    }

    /** Returns the accounts that these entries erase. */
    static List<StateRecord> erasedAccounts(List<OutboxEntry> entries) {
        return entries.stream()
                .flatMap(entry -> entry.events().stream())
                .flatMap(event -> event.recordChange().stream())
                .filter(changed -> changed.cause() == Cause.USER_ERASED)
                .map(LibraryEvent.Changed::record)
                .toList();
    }

    /** Queues the erasures, and does the first batch. That completes them unless there are many rows or users. */
    void begin(List<StateRecord> accounts) {
        for (StateRecord account : accounts) {
            handle.createUpdate(ENQUEUE)
                    .bind("cluster", ownClusterNumber)
                    .bind("user", account.number())
                    .bind(
                            "created",
                            RecordTable.toJson(account).get("created_at").getAsString())
                    .execute();
        }
        if (!accounts.isEmpty()) {
            eraseBatch();
        }
    }

    /** Queues the erasures that a rebuild reveals, because their events were in a gap. */
    static void enqueueMissed(Handle handle, int cluster, long oldEpoch, long newEpoch) {
        handle.createUpdate(ENQUEUE_MISSED)
                .bind("cluster", cluster)
                .bind("old", oldEpoch)
                .bind("new", newEpoch)
                .bind("erased", User.ERASED_ID_PREFIX)
                .execute();
    }

    /** Continues the queued erasures, and returns whether there were any. */
    boolean eraseBatch() {
        List<Pending> queue = handle.createQuery(SELECT_PENDING)
                .bind("lowest", Long.MIN_VALUE)
                .bind("users", BATCH_USERS_MAX)
                .map((row, context) -> new Pending(row.getInt(1), row.getInt(2), row.getLong(3)))
                .list();
        int remainingRows = BATCH_ROWS_MAX;
        for (int i = 0; i < queue.size() && remainingRows > 0; i++) {
            remainingRows -= eraseNextRows(queue.get(i), remainingRows);
        }
        return !queue.isEmpty();
    }

    /** Returns the number of the user's rows that were found. */
    private int eraseNextRows(Pending pending, int rowsMax) {
        List<Long> indexes = handle.createQuery(SELECT_NEXT_INDEXES)
                .bindMap(pending.rangeThrough(Long.MAX_VALUE))
                .bind("rows", rowsMax)
                .mapTo(Long.class)
                .list();
        Map<String, Number> range = pending.rangeThrough(indexes.isEmpty() ? pending.erasedIndex() : indexes.getLast());
        update(pending.cluster(), "reason = ''", REASON_ROWS, range);
        update(pending.cluster(), REMOVE_PERSONAL_FIELDS, ACCOUNT_ROWS, range);
        update(pending.cluster(), "actor = ''", ACTOR_ROWS, range);
        handle.createUpdate(ERASE_MESSAGES).bindMap(range).execute();
        handle.createUpdate(indexes.size() < rowsMax ? DEQUEUE : UPDATE_PROGRESS)
                .bindMap(range)
                .execute();
        return indexes.size();
    }

    // A row that was tampered with gets no new seal. Nor does a row of an earlier cluster, which had another secret.
    private void update(int cluster, String assignments, String condition, Map<String, Number> range) {
        var sealWriter = new AuditSealWriter(handle, cluster, sealer);
        List<Long> intactRowNumbers = sealWriter.findIntactRows(
                handle.createQuery(SELECT_SEALED_ROWS + condition).bindMap(range));
        handle.createUpdate("UPDATE projection.audit_log SET " + assignments + " WHERE " + condition)
                .bindMap(range)
                .execute();
        sealWriter.reseal(intactRowNumbers);
    }
}
