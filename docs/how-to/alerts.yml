# Prometheus alerting rules. They assume that the scrape job is named "pawl".
groups:
  - name: pawl
    rules:
      - alert: PawlNoLeader
        expr: sum(pawl_raft_leader) < 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The cluster has no leader, so reads and writes fail. Run `pawl members`."}
      - alert: PawlMemberDown
        expr: up{job="pawl"} == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is down. Restart or replace it before another member fails."}
      - alert: PawlMemberNotReady
        expr: pawl_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is not ready. Its /readyz lists the reasons."}
      - alert: PawlDiskSpaceLow
        expr: pawl_disk_free_bytes < 2 * pawl_disk_reserve_bytes
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is running out of disk space, and the cluster will soon refuse writes."}
      - alert: PawlHeapAlmostFull
        expr: jvm_memory_used_bytes{job="pawl",area="heap"} / jvm_memory_max_bytes{job="pawl",area="heap"} > 0.95
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is running out of heap. Raise -Xmx in PAWL_JAVA_OPTS."}
      - alert: PawlHighDenialRate
        expr: sum(rate(pawl_request_seconds_count{outcome=~"NOT_AUTHENTICATED|TOKEN_UNKNOWN|NOT_PERMITTED"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Many requests are denied: clients lack permissions, or someone is guessing tokens. Check the audit log."}
      - alert: PawlHighErrorRate
        expr: sum(rate(pawl_request_seconds_count{outcome=~"NO_LEADER|OUTCOME_UNKNOWN|INTERNAL_ERROR|KEK_.*|STORE_.*|DISK_SPACE_LOW|AUDIT_FAILED|CLOCK_UNTRUSTED"}[5m])) > 0.1
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Requests are failing. Check the nodes' logs and `pawl members`."}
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
        expr: pawl_certificate_expiry - time() < 7 * 86400
        labels: {severity: warning}
        annotations: {summary: "The certificate of {{ $labels.instance }}, or that of its CA, expires within a week. Renew it, or the member will not be ready."}
