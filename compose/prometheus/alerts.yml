# Alerts for operators. Each links to the runbook section that says what to do, and a node's /metrics explains each
# metric. The package installs docs/ in /usr/share/doc/dlsms.
groups:
  - name: dlsms
    rules:
      - alert: NoLeader
        expr: max(dlsms_raft_leader_known) < 1 or absent(dlsms_raft_leader_known)
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "No node knows a leader, so nothing can be written"
          runbook: docs/runbook.md#no-majority-runs
      - alert: OneMoreStopsWrites
        # A single-node cluster is excluded, because any failure stops its writes.
        expr: count(up{job="dlsms"} == 1) <= floor(max(dlsms_members_voting) / 2) + 1 and max(dlsms_members_voting) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} nodes answer. If one more fails, nothing can be written"
          runbook: docs/runbook.md#one-or-two-nodes-are-down
      - alert: MajorityLost
        expr: max(dlsms_majority_lost) == 1 and max(dlsms_raft_leads) == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "Too few nodes answer each other. Start more"
          runbook: docs/runbook.md#no-majority-runs
      - alert: NodeAway
        expr: up{job="dlsms"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} doesn't answer"
          runbook: docs/runbook.md#one-or-two-nodes-are-down
      - alert: NodeMissing
        # A Pending pod has no address, so it has no target for NodeAway to report.
        expr: max(dlsms_members) - count(up{job="dlsms"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Members that Prometheus has no target for: {{ $value }}. Is a pod Pending?"
          runbook: docs/runbook.md#one-or-two-nodes-are-down
      - alert: NodeTakesNoCalls
        expr: dlsms_grpc_takes_calls == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }} refuses everybody: which limit of its public port is reached?"
          runbook: docs/runbook.md#strangers-fill-the-public-port
      - alert: NodeWithoutLeader
        expr: dlsms_raft_leader_known == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} runs and knows no leader: can it reach the others?"
          runbook: docs/runbook.md
      - alert: NodeBehind
        expr: max(dlsms_log_commit_index) - on () group_right () dlsms_state_applied_index > 10000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} is {{ $value }} entries behind"
          runbook: docs/runbook.md
      - alert: ClockWrong
        expr: abs(dlsms_clock_offset_seconds) > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}'s clock is {{ $value }} s off"
          runbook: docs/runbook.md#a-clock-is-wrong
      - alert: CertificateEnds
        expr: dlsms_tls_certificate_end_seconds - time() < 14 * 24 * 3600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}'s certificate ends in {{ $value | humanizeDuration }}"
          runbook: docs/runbook.md#a-certificate-ends
      - alert: FrontCertificateEnds
        expr: dlsms_tls_front_end_seconds - time() < 14 * 24 * 3600
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The certificate that {{ $labels.node }} shows to users ends in {{ $value | humanizeDuration }}. After that, nobody gets in"
          runbook: docs/runbook.md#a-certificate-ends
      - alert: ScreensOff
        expr: max(dlsms_presence_suspended_areas) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Areas in which check-in needs no code, because their screens are off: {{ $value }}"
          runbook: docs/runbook.md#a-screen-is-off
      - alert: BackupFailed
        expr: dlsms_backup_failed == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}'s last backup failed"
          runbook: docs/runbook.md#a-backup-failed
      - alert: BackupOld
        expr: time() - dlsms_backup_complete_seconds > 2 * 24 * 3600
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has made no backup for {{ $value | humanizeDuration }}"
          runbook: docs/runbook.md#a-backup-failed
      - alert: MessagesWait
        expr: >-
          sum by (channel) (increase(dlsms_messages_total{result="postponed"}[1h])) > 0
          and sum by (channel) (increase(dlsms_messages_total{result="sent"}[1h])) == 0
          and on () max(dlsms_messages_waiting) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Messages by {{ $labels.channel }} wait, and none was sent for an hour"
          runbook: docs/running/messages.md#troubleshooting-email
      - alert: MessageQueueFull
        expr: sum(increase(dlsms_messages_total{result="shed"}[1h])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The message queue is full, so the least urgent messages are dropped"
          runbook: docs/runbook.md#message-queue-full
      - alert: WebhookOff
        expr: max(dlsms_webhooks_off) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A webhook was switched off, because it accepts no messages"
          runbook: docs/running/messages.md#webhooks
      - alert: NoAgreedTime
        expr: dlsms_clock_agreed == 0 and on (node) dlsms_raft_leads == 1
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "The clocks of no majority agree, so {{ $labels.node }}, which leads, takes no writes"
          runbook: docs/runbook.md#a-clock-is-wrong
      - alert: StateInTheFuture
        expr: max(dlsms_state_ahead_seconds) > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The state's time is {{ $value }} s ahead"
          runbook: docs/runbook.md#the-time-of-the-state-is-ahead
      - alert: WritesWait
        expr: dlsms_node_proposals_oldest_seconds > 5
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: a write has waited for {{ $value }} s"
          runbook: docs/runbook.md#callers-get-busy
      - alert: ReadsWait
        expr: dlsms_node_reads_oldest_seconds > 5
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}: a read has waited for {{ $value }} s"
          runbook: docs/runbook.md#callers-get-busy
      - alert: CallsFail
        expr: sum by (node) (rate(dlsms_grpc_calls_seconds_count{code=~"INTERNAL|UNKNOWN|DATA_LOSS"}[5m])) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} answers calls with errors that nobody foresaw: see its log"
          runbook: docs/runbook.md
      - alert: DiskNotGood
        expr: dlsms_disk_good == 0
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }}'s disk is full or sick"
          runbook: docs/runbook.md#a-disk-is-full
      - alert: HeapFillsUp
        expr: dlsms_heap_live_bytes / dlsms_heap_capacity_bytes > 0.6
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}'s heap is {{ $value | humanizePercentage }} full"
          runbook: docs/runbook.md#heap-full
      - alert: HeapFull
        expr: dlsms_heap_live_bytes / dlsms_heap_capacity_bytes > 0.9
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.node }}'s heap is full, so new reservations are refused"
          runbook: docs/runbook.md#heap-full
      - alert: DiskFillsUp
        expr: dlsms_disk_free_bytes < 2 * 1024 * 1024 * 1024
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} has {{ $value | humanize1024 }}B left"
          runbook: docs/runbook.md#a-disk-is-full
      - alert: DiskFullInTwoDays
        expr: predict_linear(dlsms_disk_free_bytes[6h], 2 * 24 * 3600) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}'s disk is full in two days if it goes on like this"
          runbook: docs/runbook.md#a-disk-is-full
      - alert: NodeHangs
        expr: increase(dlsms_node_loop_hangs_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} stood still in a write for more than a second"
          runbook: docs/runbook.md#a-disk-is-slow-or-fails
      - alert: LeaderChangesOften
        expr: max(increase(dlsms_raft_leader_changes_total[10m])) > 5
        labels: {severity: warning}
        annotations:
          summary: "The leader changed more than five times in ten minutes"
          runbook: docs/runbook.md
      - alert: CallsRefused
        expr: sum by (node) (rate(dlsms_node_refused_total[1m])) > 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }} refuses calls because a limit is reached"
          runbook: docs/runbook.md#callers-get-busy
      - alert: ProjectionStopped
        expr: dlsms_projection_alarm == 1
        labels: {severity: critical}
        annotations:
          summary: "PostgreSQL is refused, or a seat is held twice in it, so {{ $labels.node }} has stopped: bin/dlsms projection status says why"
          runbook: docs/runbook.md
      - alert: ProjectionAway
        expr: dlsms_projection_away == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.node }}, which leads, can't put anything into PostgreSQL: bin/dlsms projection status says why"
          runbook: docs/runbook.md
      - alert: ProjectionBehind
        expr: max(dlsms_projection_lag_seconds) > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "PostgreSQL is {{ $value }} s behind"
          runbook: docs/runbook.md
      - alert: RedisAway
        # If Redis is not configured, both metrics stay at 0.
        expr: sum(dlsms_cache_redis_connected) == 0 and sum(dlsms_cache_redis_not_asked_total) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No node is connected to Redis; lists of seats are made again and again"
          runbook: docs/runbook.md
      - alert: RedisHasOthersValues
        expr: increase(dlsms_cache_redis_bad_values_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Somebody else writes into Redis under this cluster's keys"
          runbook: docs/runbook.md
      - alert: AccountsNearlyFull
        expr: max((dlsms_accounts + dlsms_accounts_expected) / (dlsms_accounts_limit > 0)) >= 0.9
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Within 60 days the cluster may have no room for new accounts"
          runbook: docs/runbook.md#the-cluster-is-nearly-full
      - alert: SeatsNearlyFull
        expr: max(dlsms_seats / (dlsms_seats_limit > 0)) >= 0.9
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The cluster has 90 % of the seats that it can have"
          runbook: docs/runbook.md#the-cluster-is-nearly-full
