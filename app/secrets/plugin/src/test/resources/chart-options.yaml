# Turns on every optional part of the Helm chart.
replicas: 5
kubernetesLogin: true
podTlsSecrets: true
publicTlsSecret: pawl-public
backups: {claim: shared}
podAnnotations: {example.com/owner: platform}
podLabels: {team: security, app.kubernetes.io/name: must-not-break-the-selector}
priorityClassName: critical
extraVolumes: [{name: hsm, secret: {secretName: hsm-pin}}]
extraVolumeMounts: [{name: hsm, mountPath: /etc/hsm}]
service: {type: LoadBalancer, annotations: {example.com/internal: "true"}}
ingress: {enabled: true, host: pawl.example.com, className: traefik, annotations: {example.com/backend: https}}
serviceMonitor: {enabled: true, tokenSecret: prometheus, labels: {release: monitoring}}
networkPolicy: {enabled: true, clients: [{ipBlock: {cidr: 10.0.0.0/8}}]}
