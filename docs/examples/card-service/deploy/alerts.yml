# Prometheus alerting rules for the job in prometheus.yml.
groups:
  - name: pawl-availability
    rules:
      - alert: PawlUnavailable
        expr: absent(pawl_ready{job="cards"} == 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No member is ready, or Prometheus reaches none. Run `pawl status`.
      - alert: PawlWritesRefused
        expr: pawl_writes_refused{job="cards"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A member is short of disk space, so no card can be added. Run `pawl status`.
      - alert: PawlMemberDown
        expr: up{job="cards"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not respond. Check its pod before another member fails."
      - alert: PawlMemberNotReady
        expr: pawl_ready{job="cards"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is running, but cannot serve. Its log says why."

  # Each kind of warning is in one of these rules, according to how long it can wait.
  # docs/reference/node.md says what to do about each kind.
  - name: pawl-warnings
    rules:
      # Data is at risk or stale, or writes are about to fail.
      - alert: PawlAtRisk
        expr: pawl_warnings{job="cards", kind=~"foreign_peer|backup_overdue|disk_space_low|watch_failed"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: &warning
          summary: "{{ $labels.instance }} warns of {{ $labels.kind }}. Its log and `pawl status` say what to do."
      # A restart or a brief outage can cause these, and they then end by themselves.
      - alert: PawlDegraded
        expr: pawl_warnings{job="cards", kind=~"member_unreachable|too_few_members|backup_failing"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: *warning
      # Only an operator can end these.
      - alert: PawlMaintenanceDue
        expr: pawl_warnings{job="cards", kind=~"certificate_expiring|certificate_invalid|key_ring_filling_up"} > 0
        labels: {severity: warning}
        annotations: *warning
      # These are normal while a change is under way.
      - alert: PawlChangeUnfinished
        expr: pawl_warnings{job="cards", kind=~"upgrade_unfinished|kek_replacement_unfinished|database_id_outdated"} > 0
        for: 1d
        labels: {severity: warning}
        annotations: *warning

  # The size of the key ring needs no rule here, because key_ring_filling_up covers it.
  # docs/guides/runbook.md says what to do about each of these alerts.
  - name: pawl-keys
    rules:
      # These two fire for an hour after an event. A node checks its files as it starts, before the
      # first scrape, and increase() cannot see such an event. The second half of each rule does.
      - alert: PawlAuthenticationFailed
        expr: >
          increase(pawl_failed_authentications_total{job="cards"}[1h]) > 0
          or (pawl_failed_authentications_total{job="cards"} > 0 and process_uptime_seconds < 3600)
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has found data that was modified or forged. Read its log."
      - alert: PawlRegistrationRefused
        expr: >
          increase(pawl_refused_registrations_total{job="cards"}[1h]) > 0
          or (pawl_refused_registrations_total{job="cards"} > 0 and process_uptime_seconds < 3600)
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has requested an epoch that was taken. Check that no clone of it is running."
      # A node retries after a failure, so one failure is no reason for an alert.
      - alert: PawlKekFailing
        expr: increase(pawl_kek_failures_total{job="cards"}[2m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use the KEK. Fix that before you restart any member."
      # The sum includes calls in progress, so a KEK that hangs has an infinite mean.
      - alert: PawlKekSlow
        expr: >
          increase(pawl_kek_calls_seconds_sum{job="cards"}[5m])
          / increase(pawl_kek_calls_seconds_count{job="cards"}[5m]) > 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The KEK takes more than a second to respond to {{ $labels.instance }}. Check the key service."
      # Replace the 90 days with what your policy allows.
      - alert: PawlKeyOld
        expr: max by (purpose) (pawl_key_age_seconds{job="cards"}) > 90 * 86400
        labels: {severity: warning}
        annotations:
          summary: The {{ $labels.purpose }} key is more than 90 days old. Run `pawl rotate --every 30d`.
      # The leader rotates the raft key as soon as fewer than 256 epochs are left.
      - alert: PawlEpochsRunningOut
        expr: min(pawl_epochs_left{job="cards"}) < 256
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The raft key is nearly out of epochs, and has not been rotated. Run `pawl rotate --purpose raft`.
