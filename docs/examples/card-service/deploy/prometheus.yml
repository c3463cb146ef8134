# For a Prometheus that runs in the same Kubernetes cluster.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: cards
    metrics_path: /actuator/prometheus
    # The members are listed by name, so that a missing pod is down, and does not just disappear.
    static_configs:
      - targets:
          - cards-0.members.cards.svc.cluster.local:8081
          - cards-1.members.cards.svc.cluster.local:8081
          - cards-2.members.cards.svc.cluster.local:8081
