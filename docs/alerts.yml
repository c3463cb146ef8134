# Alert rules for Prometheus. `up` needs a job with the name pawl.
groups:
  - name: pawl
    rules:
      - alert: PawlHasNoLeader
        expr: sum(pawl_raft_leader) < 1
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "No value can be read or stored. Run `pawl members`."}
      - alert: PawlMemberIsDown
        expr: up{job="pawl"} == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} is down. Start or replace it before another one fails."}
      - alert: PawlMemberIsNotReady
        expr: pawl_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} does not take full part. Its /readyz says why."}
      - alert: PawlDiskIsFillingUp
        expr: pawl_disk_free_bytes < 2 * pawl_disk_reserve_bytes
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} will soon refuse new values."}
      - alert: PawlMemoryIsFull
        expr: jvm_memory_used_bytes{job="pawl",area="heap"} / jvm_memory_max_bytes{job="pawl",area="heap"} > 0.95
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.instance }} needs a larger heap: PAWL_JAVA_OPTS."}
      - alert: PawlRefusesManyRequests
        expr: sum(rate(pawl_request_seconds_count{outcome=~"NOT_AUTHENTICATED|TOKEN_UNKNOWN|NOT_PERMITTED"}[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Clients lack permissions, or someone is guessing tokens. See the audit log."}
      - alert: PawlFails
        expr: sum(rate(pawl_request_seconds_count{outcome=~"NO_LEADER|OUTCOME_UNKNOWN|INTERNAL_ERROR|KEK_.*|STORE_.*|DISK_SPACE_LOW|TRAIL_FAILED"}[5m])) > 0.1
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "Requests fail. The nodes' logs and `pawl members` say why."}
      - alert: PawlCertificateExpires
        expr: pawl_certificate_expiry - time() < 7 * 86400
        labels: {severity: warning}
        annotations: {summary: "Replace the certificate of {{ $labels.instance }}."}
