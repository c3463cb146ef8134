# Prometheus alerting rules. They assume that the job "pawl" scrapes /metrics. The job "pawl-ready", which
# scrapes /readyz?quiet=true without a credential, tells a refused credential from a member that is down.
groups:
  - name: pawl
    rules:
      - alert: PawlClusterDown
        expr: absent(up{job=~"pawl|pawl-ready"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "Prometheus cannot scrape any member. If `pawl members list` fails too, start the members. Otherwise, check Prometheus' network and its token, which a restore drops."}
      - alert: PawlScrapeRefused
        expr: up{job="pawl"} == 0 and on (instance) up{job="pawl-ready"} == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is healthy, but Prometheus cannot read its metrics. Give Prometheus a new token: a restore drops all tokens."}
      - alert: PawlNoLeader
        expr: sum(pawl_raft_leader) < 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The cluster has no leader, so reads and writes fail. Run `pawl members list`."}
      - alert: PawlMemberDown
        # If no member responds, the fault may be Prometheus' own, and PawlClusterDown fires instead.
        expr: (up{job="pawl"} == 0 unless on (instance) up{job="pawl-ready"} == 1) and on () up{job=~"pawl|pawl-ready"} == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is down, suspended or without its data. Check its log and its volume, and restart it before another member fails. Run `pawl members remove` only if its data is lost."}
      - alert: PawlMemberNotReady
        expr: pawl_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is not ready. Its /readyz lists the reasons."}
      - alert: PawlTooFewMembers
        expr: max(pawl_warning{kind="too_few_members"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The cluster has fewer members than --join lists. Start the missing node, and check its /readyz. If you have shrunk the cluster, update --join on every member."}
      - alert: PawlForeignPeer
        expr: pawl_foreign_peers > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} has met a node of another cluster, so clients may see two sets of secrets. Its log says what to do."}
      - alert: PawlDiskSpaceLow
        expr: pawl_warning{kind="disk_space_low"} == 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is running out of disk space, which pauses key rotation and then stops writes."}
      - alert: PawlHeapAlmostFull
        expr: jvm_memory_used_bytes{job="pawl",area="heap"} / jvm_memory_max_bytes{job="pawl",area="heap"} > 0.95 or pawl_warning{kind="row_limit_near"} == 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is running out of heap. Raise -Xmx in PAWL_JAVA_OPTS."}
      - alert: PawlHighDenialRate
        expr: sum(rate(pawl_request_seconds_count{outcome=~"NOT_AUTHENTICATED|TOKEN_UNKNOWN|NOT_PERMITTED"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Many requests are denied: clients lack permissions, or someone is guessing tokens. Check the audit log."}
      - alert: PawlHighErrorRate
        expr: sum(rate(pawl_request_seconds_count{outcome=~"NO_LEADER|OUTCOME_UNKNOWN|INTERNAL_ERROR|KEK_.*|STORE_.*|DISK_SPACE_LOW|ROW_LIMIT_REACHED|AUDIT_FAILED|CLOCK_UNTRUSTED"}[5m])) > 0.1
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Requests are failing. Check the nodes' logs and `pawl members list`."}
      - alert: PawlDecryptionFailed
        expr: increase(pawl_decryption_failures_total{source="store"}[15m]) > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.instance }} cannot decrypt stored data. Look for INTEGRITY in the audit log, and recover the value from a backup."}
      - alert: PawlDiskCorruption
        expr: increase(pawl_scrubs_total{outcome!="intact"}[1d]) > 0
        labels: {severity: warning}
        annotations: {summary: "A scrub on {{ $labels.instance }} found damaged or unreadable files. Its log says which, and whether they were repaired. Check the disk."}
      - alert: PawlKekFailing
        expr: increase(pawl_kek_seconds_count{outcome="error"}[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} failed to {{ $labels.operation }} a key. Check its access to the KEK before you restart any member."}
      - alert: PawlKeyRotationOverdue
        expr: time() - max by (purpose) (pawl_key_creation_timestamp_seconds) > scalar(max(pawl_key_rotation_period_seconds > 0))
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "The {{ $labels.purpose }} key is older than the rotation period. Check the leader's log."}
      - alert: PawlKeyRingFillingUp
        expr: max(pawl_warning{kind="key_ring_filling_up"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The key ring is more than half full, and rotation stops when it is full. Retire old keys with `pawl keys retire`."}
      - alert: PawlKeyEpochsLow
        expr: min by (purpose) (pawl_key_epochs_left) < 256
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "The {{ $labels.purpose }} key is running out of epochs, and was not rotated. Check the leader's log."}
      - alert: PawlReencryptionStalled
        expr: max(pawl_reencryption_pending > 0 and delta(pawl_reencryption_pending[10m]) >= 0)
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "{{ $value }} ciphertexts remain under old keys. Check the leader's log for damaged values."}
      - alert: PawlCaExpiringSoon
        expr: min by (ca) (pawl_ca_expiry_timestamp_seconds) - time() < 30 * 86400
        labels: {severity: warning}
        annotations: {summary: "A CA for {{ $labels.ca }} expires within 30 days. Renew it, or remove it if it is no longer used."}
      - alert: PawlClockUntrusted
        expr: pawl_clock_trusted == 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} refuses requests because no majority confirms its clock. Its /readyz says why."}
      - alert: PawlClockSkew
        expr: abs(pawl_clock_seconds - timestamp(pawl_clock_seconds)) > 3
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "The clock of {{ $labels.instance }} differs from Prometheus' by more than three seconds. Check NTP."}
      - alert: PawlCertificateExpiringSoon
        expr: pawl_warning{kind="certificate_expiring"} == 1
        labels: {severity: warning}
        annotations: {summary: "The certificate of {{ $labels.instance }}, that of its CA, or its --public-cert expires within a week. Renew it, or connections will fail."}
      - alert: PawlCertificateInvalid
        expr: pawl_warning{kind="certificate_invalid"} == 1
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "The TLS files of {{ $labels.instance }} are unfit for a member. Its log says why. Fix them before you restart it."}
      - alert: PawlBackupFailing
        expr: pawl_warning{kind="backup_failing"} == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The backups of {{ $labels.instance }} are failing. Its log says why."}
      - alert: PawlBackupOverdue
        expr: sum(pawl_warning{kind="backup_overdue"}) == count(pawl_backup_interval_seconds)
        for: 15m
        labels: {severity: critical}
        annotations: {summary: "No member has written a backup for two intervals. Check their logs, and run `pawl backup create`."}
      - alert: PawlChangeUnfinished
        expr: max by (kind) (pawl_warning{kind=~"upgrade_unfinished|kek_replacement_unfinished|database_id_outdated"}) == 1
        for: 7d
        labels: {severity: warning}
        annotations: {summary: "A member has reported {{ $labels.kind }} for a week. `pawl members list` says what is left to do."}
      - alert: PawlAuditLogOverrun
        expr: increase(pawl_audit_files_deleted_total[1h]) > 16
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} deletes audit records quickly. Look for a flood, or raise --audit-log-size."}
      - alert: PawlAuditThrottled
        expr: pawl_request_seconds_count{outcome="AUDIT_THROTTLED"} > 0 unless pawl_request_seconds_count == pawl_request_seconds_count offset 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} throttles a principal to protect its audit log. Its server log says which."}
