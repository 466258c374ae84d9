-- Finds the rows of erased accounts in which an earlier release left the group. The leader removes it, because only
-- a node can reseal the rows. After that the index is empty.

CREATE INDEX audit_log_erased_groups ON audit_log (cluster, log_index, ordinal)
WHERE jsonb_exists(after, 'staff') AND jsonb_exists(after, 'user_group') AND NOT jsonb_exists(after, 'student_id');
