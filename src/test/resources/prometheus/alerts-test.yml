# bin/check: promtool test rules. Each case: what the nodes say, and which alerts that raises.
rule_files: [../../../../compose/prometheus/alerts.yml]
evaluation_interval: 30s
tests:
  - name: four of five nodes answer
    interval: 5s
    input_series:
      - {series: 'up{job="dlsms", node="n1"}', values: "1x60"}
      - {series: 'up{job="dlsms", node="n2"}', values: "1x60"}
      - {series: 'up{job="dlsms", node="n3"}', values: "1x60"}
      - {series: 'up{job="dlsms", node="n4"}', values: "1x60"}
      - {series: 'up{job="dlsms", node="n5"}', values: "1 0x60"}
      - {series: 'dlsms_members{node="n1"}', values: "5x60"}
      - {series: 'dlsms_members_voting{node="n1"}', values: "5x60"}
      - {series: 'dlsms_raft_leader_known{node="n1"}', values: "1x60"}
    alert_rule_test:
      - eval_time: 2m
        alertname: NodeAway
        exp_alerts:
          - exp_labels: {severity: warning, job: dlsms, node: n5}
            exp_annotations: {summary: "n5 doesn't answer", runbook: "docs/runbook.md#one-or-two-nodes-are-down"}
      - {eval_time: 2m, alertname: OneMoreStopsWrites}
      - {eval_time: 2m, alertname: NoLeader}
      - {eval_time: 8m, alertname: NodeMissing}
  - name: a pod is replaced within two minutes, and later stays Pending
    interval: 1m
    input_series:
      - {series: 'up{job="dlsms", node="n1"}', values: "1x30"}
      - {series: 'up{job="dlsms", node="n2"}', values: "1x30"}
      - {series: 'up{job="dlsms", node="n3"}', values: "1 stale _ 1x6 stale"}
      - {series: 'dlsms_members{node="n1"}', values: "3x30"}
    alert_rule_test:
      - {eval_time: 2m, alertname: NodeMissing}
      - {eval_time: 9m, alertname: NodeMissing}
      - eval_time: 20m
        alertname: NodeMissing
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Members that Prometheus has no target for: 1. Is a pod Pending?", runbook: "docs/runbook.md#one-or-two-nodes-are-down"}
  - name: three of five nodes answer
    interval: 5s
    input_series:
      - {series: 'up{job="dlsms", node="n1"}', values: "1x60"}
      - {series: 'up{job="dlsms", node="n2"}', values: "1x60"}
      - {series: 'up{job="dlsms", node="n3"}', values: "1x60"}
      - {series: 'up{job="dlsms", node="n4"}', values: "0x60"}
      - {series: 'up{job="dlsms", node="n5"}', values: "0x60"}
      - {series: 'dlsms_members_voting{node="n1"}', values: "5x60"}
      - {series: 'dlsms_raft_leader_known{node="n1"}', values: "0x60"}
    alert_rule_test:
      - eval_time: 2m
        alertname: OneMoreStopsWrites
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "3 nodes answer. If one more fails, nothing can be written", runbook: "docs/runbook.md#one-or-two-nodes-are-down"}
      - eval_time: 2m
        alertname: NoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No node knows a leader, so nothing can be written", runbook: "docs/runbook.md#no-majority-runs"}
  - name: a node is far behind, and one answers with errors
    interval: 5s
    input_series:
      - {series: 'dlsms_log_commit_index{node="n1"}', values: "50000x60"}
      - {series: 'dlsms_state_applied_index{node="n1"}', values: "50000x60"}
      - {series: 'dlsms_state_applied_index{node="n2"}', values: "100x60"}
      - {series: 'dlsms_grpc_calls_seconds_count{node="n1", method="Reserve", code="OK"}', values: "0+100x60"}
      - {series: 'dlsms_grpc_calls_seconds_count{node="n2", method="Reserve", code="INTERNAL"}', values: "0+1x60"}
    alert_rule_test:
      - eval_time: 3m
        alertname: NodeBehind
        exp_alerts:
          - exp_labels: {severity: warning, node: n2}
            exp_annotations: {summary: "n2 is 49900 entries behind", runbook: "docs/runbook.md"}
      - eval_time: 3m
        alertname: CallsFail
        exp_alerts:
          - exp_labels: {severity: warning, node: n2}
            exp_annotations: {summary: "n2 answers calls with errors that nobody foresaw: see its log", runbook: "docs/runbook.md"}
  - name: one clock is behind, and no majority agrees with the leader
    interval: 5s
    input_series:
      - {series: 'dlsms_clock_offset_seconds{node="n1"}', values: "0.02x60"}
      - {series: 'dlsms_clock_offset_seconds{node="n2"}', values: "-90x60"}
      - {series: 'dlsms_clock_agreed{node="n1"}', values: "0x60"}
      - {series: 'dlsms_clock_agreed{node="n2"}', values: "0x60"}
      - {series: 'dlsms_raft_leads{node="n1"}', values: "1x60"}
      - {series: 'dlsms_raft_leads{node="n2"}', values: "0x60"}
    alert_rule_test:
      - eval_time: 2m
        alertname: ClockWrong
        exp_alerts:
          - exp_labels: {severity: warning, node: n2}
            exp_annotations: {summary: "n2's clock is 90 s off", runbook: "docs/runbook.md#a-clock-is-wrong"}
      - eval_time: 2m
        alertname: NoAgreedTime
        exp_alerts:
          - exp_labels: {severity: critical, node: n1}
            exp_annotations: {summary: "The clocks of no majority agree, so n1, which leads, takes no writes", runbook: "docs/runbook.md#a-clock-is-wrong"}
  - name: a certificate ends in ten days, another one in a hundred
    interval: 5s
    input_series:
      - {series: 'dlsms_tls_certificate_end_seconds{node="n1"}', values: "864120x60"}
      - {series: 'dlsms_tls_certificate_end_seconds{node="n2"}', values: "8640000x60"}
    alert_rule_test:
      - eval_time: 2m
        alertname: CertificateEnds
        exp_alerts:
          - exp_labels: {severity: warning, node: n1}
            exp_annotations: {summary: "n1's certificate ends in 10d 0h 0m 0s", runbook: "docs/runbook.md#a-certificate-ends"}
  - name: the screens of two areas are off
    interval: 5s
    input_series:
      - {series: 'dlsms_presence_suspended_areas{node="n1"}', values: "2x240"}
      - {series: 'dlsms_presence_suspended_areas{node="n2"}', values: "2x240"}
    alert_rule_test:
      - eval_time: 16m
        alertname: ScreensOff
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Areas in which check-in needs no code, because their screens are off: 2", runbook: "docs/runbook.md#a-screen-is-off"}
  - name: Redis is away
    interval: 5s
    input_series:
      - {series: 'dlsms_cache_redis_connected{node="n1"}', values: "0x120"}
      - {series: 'dlsms_cache_redis_not_asked_total{node="n1"}', values: "0+1x120"}
    alert_rule_test:
      - eval_time: 8m
        alertname: RedisAway
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "No node is connected to Redis; lists of seats are made again and again", runbook: "docs/runbook.md"}
  - name: there is no Redis
    interval: 5s
    input_series:
      - {series: 'dlsms_cache_redis_connected{node="n1"}', values: "0x120"}
      - {series: 'dlsms_cache_redis_not_asked_total{node="n1"}', values: "0x120"}
    alert_rule_test:
      - {eval_time: 8m, alertname: RedisAway}
  - name: a server is alone
    interval: 5s
    input_series:
      - {series: 'up{job="dlsms", node="n1"}', values: "1x60"}
      - {series: 'dlsms_members_voting{node="n1"}', values: "1x60"}
      - {series: 'dlsms_raft_leader_known{node="n1"}', values: "1x60"}
      - {series: 'dlsms_backup_failed{node="n1"}', values: "0x60"}
    alert_rule_test:
      - {eval_time: 3m, alertname: OneMoreStopsWrites}
      - {eval_time: 3m, alertname: FrontCertificateEnds}
      - {eval_time: 3m, alertname: BackupFailed}
      - {eval_time: 3m, alertname: BackupOld}
  - name: one of two servers has failed
    interval: 5s
    input_series:
      - {series: 'up{job="dlsms", node="n1"}', values: "1x60"}
      - {series: 'up{job="dlsms", node="n2"}', values: "0x60"}
      - {series: 'dlsms_members_voting{node="n1"}', values: "2x60"}
    alert_rule_test:
      - eval_time: 3m
        alertname: OneMoreStopsWrites
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "1 nodes answer. If one more fails, nothing can be written", runbook: "docs/runbook.md#one-or-two-nodes-are-down"}
  - name: users see a certificate that ends in three days
    interval: 5s
    input_series:
      - {series: 'dlsms_tls_front_end_seconds{node="n1"}', values: "259320x60"}
    alert_rule_test:
      - eval_time: 2m
        alertname: FrontCertificateEnds
        exp_alerts:
          - exp_labels: {severity: critical, node: n1}
            exp_annotations: {summary: "The certificate that n1 shows to users ends in 3d 0h 0m 0s. After that, nobody gets in", runbook: "docs/runbook.md#a-certificate-ends"}
  - name: the mail server has been away for two hours, while phones are told and a webhook is off
    interval: 1m
    input_series:
      - {series: 'dlsms_messages_waiting{node="n1"}', values: "7x180"}
      - {series: 'dlsms_messages_total{node="n1", channel="mail", result="postponed"}', values: "0+1x180"}
      - {series: 'dlsms_messages_total{node="n1", channel="mail", result="sent"}', values: "40x180"}
      - {series: 'dlsms_messages_total{node="n1", channel="phone", result="sent"}', values: "0+5x180"}
      - {series: 'dlsms_webhooks_off{node="n1"}', values: "1x180"}
    alert_rule_test:
      - eval_time: 2h
        alertname: MessagesWait
        exp_alerts:
          - exp_labels: {severity: warning, channel: mail}
            exp_annotations: {summary: "Messages by mail wait, and none was sent for an hour", runbook: "docs/running/messages.md#troubleshooting-email"}
      - eval_time: 2h
        alertname: WebhookOff
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "A webhook was switched off, because it accepts no messages", runbook: "docs/running/messages.md#webhooks"}
  - name: a full queue sheds emails for a moment
    interval: 1m
    input_series:
      - {series: 'dlsms_messages_total{node="n1", channel="mail", result="shed"}', values: "0x10 4910x170"}
    alert_rule_test:
      - {eval_time: 5m, alertname: MessageQueueFull}
      - eval_time: 20m
        alertname: MessageQueueFull
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The message queue is full, so the least urgent messages are dropped", runbook: "docs/runbook.md#message-queue-full"}
      - {eval_time: 2h, alertname: MessageQueueFull}
  - name: a greylisted mail waits while others are sent
    interval: 1m
    input_series:
      - {series: 'dlsms_messages_waiting{node="n1"}', values: "1x180"}
      - {series: 'dlsms_messages_total{node="n1", channel="mail", result="postponed"}', values: "0+1x180"}
      - {series: 'dlsms_messages_total{node="n1", channel="mail", result="sent"}', values: "0+5x180"}
    alert_rule_test:
      - {eval_time: 2h, alertname: MessagesWait}
  - name: a backup failed, and another server has made none for three days
    interval: 5s
    input_series:
      - {series: 'dlsms_backup_failed{node="n1"}', values: "1x60"}
      - {series: 'dlsms_backup_complete_seconds{node="n1"}', values: "0x60"}
      - {series: 'dlsms_backup_complete_seconds{node="n2"}', values: "-259080x60"}
    alert_rule_test:
      - eval_time: 2m
        alertname: BackupFailed
        exp_alerts:
          - exp_labels: {severity: warning, node: n1}
            exp_annotations: {summary: "n1's last backup failed", runbook: "docs/runbook.md#a-backup-failed"}
      - eval_time: 2m
        alertname: BackupOld
        exp_alerts:
          - exp_labels: {severity: warning, node: n2}
            exp_annotations: {summary: "n2 has made no backup for 3d 0h 0m 0s", runbook: "docs/runbook.md#a-backup-failed"}
  - name: the new term's students come within 60 days, and then old accounts end
    interval: 1m
    input_series:
      - {series: 'dlsms_accounts{node="n1"}', values: "80000x120 50000x60"}
      - {series: 'dlsms_accounts_expected{node="n1"}', values: "20000x181"}
      - {series: 'dlsms_accounts_limit{node="n1"}', values: "100000x181"}
      - {series: 'dlsms_seats{node="n1"}', values: "17999x60 18000x120"}
      - {series: 'dlsms_seats_limit{node="n1"}', values: "20000x181"}
    alert_rule_test:
      - eval_time: 90m
        alertname: AccountsNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Within 60 days the cluster may have no room for new accounts", runbook: "docs/runbook.md#the-cluster-is-nearly-full"}
      - {eval_time: 3h, alertname: AccountsNearlyFull}
      - {eval_time: 90m, alertname: SeatsNearlyFull}
      - eval_time: 3h
        alertname: SeatsNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "The cluster has 90 % of the seats that it can have", runbook: "docs/runbook.md#the-cluster-is-nearly-full"}
