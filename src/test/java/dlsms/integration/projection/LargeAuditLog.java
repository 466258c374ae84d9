package dlsms.integration.projection;

/** Generates audit rows in PostgreSQL. Their negative log indexes keep them out of the projector's way. */
final class LargeAuditLog {

    private LargeAuditLog() {}

    /**
     * Returns a statement that copies the log's first reservation. Row {@code n} has the log index {@code -n}.
     *
     * @param user an expression of {@code n} for the actor and owner
     */
    static String copies(int rows, String user) {
        return """
                INSERT INTO projection.audit_log
                    (cluster, log_index, ordinal, term, at, actor_user_id, actor_staff, actor, event, after, reason)
                SELECT cluster, -n, 0, term, at, %2$s, false, 'Somebody', event,
                    after || jsonb_build_object('id', n, 'user_id', %2$s), CASE n %% 50 WHEN 0 THEN 'ill' ELSE '' END
                FROM (SELECT * FROM projection.audit_log WHERE event = 'Reserved' LIMIT 1) template,
                    generate_series(%1$d, 1, -1) n""".formatted(rows, user);
    }
}
