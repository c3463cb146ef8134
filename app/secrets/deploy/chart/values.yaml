# See docs/secrets/kubernetes.md.

image:
  # Required. Where you pushed the image that app/secrets/deploy/Containerfile builds.
  repository: ""
  # Defaults to the chart's appVersion.
  tag: ""
  pullSecrets: []

# Required. The principals whose client certificates grant full administrative access.
operators: []

# An existing Secret with the key "kek". It is mounted at /etc/pawl/kek. Required, unless config.kek
# is the ARN of a key in AWS KMS.
kekSecret: ""

# On EKS, "eks.amazonaws.com/role-arn" names the IAM role with which the members use AWS KMS.
serviceAccountAnnotations: {}

# Required. An existing Secret with the keys "members-ca.pem" and "ca.pem", and with "POD.pem" and
# "POD.key" for each pod, unless podTlsSecrets is set.
tlsSecret: ""

# Takes each pod's certificate from the Secret "POD-tls", with the keys "tls.crt" and "tls.key", as
# cert-manager writes them.
podTlsSecrets: false

# An existing Secret with the keys "tls.crt" and "tls.key", from a CA that clients already trust.
# Adds port 443 to the Service, which presents that certificate.
publicTlsSecret: ""

service:
  # ClusterIP, NodePort or LoadBalancer. It applies to both 8200 and 443.
  type: ClusterIP
  annotations: {}

# Forwards to the port of publicTlsSecret, or else to that of plainHttp.
ingress:
  enabled: false
  host: ""
  className: ""
  # Most controllers need an annotation to connect to a backend with TLS.
  annotations: {}
  # Defaults to publicTlsSecret.
  tlsSecret: ""

# Admits only members to the Raft port. It does not restrict outgoing connections.
networkPolicy:
  enabled: false
  # Who else may reach the client ports, as in the "from" of a NetworkPolicy. Include Prometheus and
  # the ingress controller. The default is every pod, and an empty list is nobody. Clients outside
  # the cluster or on a host network need an ipBlock.
  clients:
    - namespaceSelector: {}

# Needs the Prometheus Operator.
serviceMonitor:
  enabled: false
  # An existing Secret with the key "token", from `pawl token create prometheus`.
  tokenSecret: ""
  labels: {}

# Three members tolerate one failure, and five tolerate two. Lowering this does not remove a member:
# see "Scale" in the guide.
replicas: 3

# Additional options for `pawl serve`, without the leading dashes, such as "store: mvstore".
# Keep shutdown-delay at 15s or less, because a pod is killed 30 seconds after SIGTERM.
config:
  # After `pawl init`, set this to the database ID that it prints. A pod that has lost its volume
  # then waits to join that database, and cannot start another one. Quote the ID, or use
  # --set-string, because some IDs look like numbers.
  database: ""

# Adds port 8100, which requires a token but no TLS. Enable it only if a service mesh encrypts the
# traffic to that port.
plainHttp: false

# Mounts the pods' service account token and lets it review tokens, for the Kubernetes login.
kubernetesLogin: false

# Kubernetes does not allow changing these after the installation.
storage:
  # Defaults to the cluster's default class. Use block storage.
  className: ""
  data: 10Gi
  audit: 10Gi

# The oldest audit records are deleted beyond this size, which must be less than storage.audit. To
# send the records to a log collector instead, set config.audit-log to "-".
auditLogSize: 1g

backups:
  enabled: true
  interval: 6h
  keep: 8
  # An existing ReadWriteMany claim for all members. Without one, each member keeps its backups on
  # its data volume, and loses them with it.
  claim: ""

# The heap is half of the memory limit, and must be at least 512 MB.
resources:
  requests:
    cpu: 500m
    memory: 2Gi
  limits:
    memory: 2Gi

# For the container that copies the member's TLS files.
sidecarResources:
  requests:
    cpu: 10m
    memory: 32Mi
  limits:
    memory: 32Mi

# Extra JVM options, separated by spaces.
javaOptions: ""

# The members must be able to read the Secrets and write the volumes through fsGroup.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

# Never schedules two members on the same node. Disable this only for a trial.
antiAffinity: true
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}

# Further volumes for the member's container, such as a PKCS#11 module.
extraVolumes: []
extraVolumeMounts: []

# Part of each member's address and certificate.
clusterDomain: cluster.local
