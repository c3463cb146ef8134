# Three members of the card service. docs/guides/deploy-on-kubernetes.md creates the namespace, the
# Secrets and the database, and then applies this file. Nothing here creates a database.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cards, namespace: cards}
spec:
  replicas: 3
  serviceName: members
  # No pod is ready without a quorum, so the pods must not wait for each other to start.
  podManagementPolicy: Parallel
  # A new pod is ready once the leader reaches it. Before a rollout stops the next pod, the other
  # member must reach it too, and may use a DNS server that caches the old address for 30 seconds.
  minReadySeconds: 30
  selector:
    matchLabels: {app: cards}
  template:
    metadata:
      labels: {app: cards}
    spec:
      automountServiceAccountToken: false
      # Spring would read the variables of a Service, such as CARDS_PORT, as properties.
      enableServiceLinks: false
      # Covers the preStop hook, 35 seconds for requests in progress, and closing the node.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        # Lets the service read its Secrets and write its volumes.
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Members share a node only if there are fewer than three nodes.
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: cards}
      containers:
        - name: cards
          image: registry.example.com/card-service:1
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: DOMAIN
              value: members.cards.svc.cluster.local
            - name: DATABASE_ID
              valueFrom:
                configMapKeyRef: {name: database, key: id}
          # As arguments, the properties belong to the pod's revision. In a ConfigMap, a mistake would
          # also reach the pods that a rollout has not replaced, and stop them at their next restart.
          args:
            - --pawl.database=$(DATABASE_ID)
            - --pawl.kek=/etc/cards/kek/kek
            # Subdirectories, because the root of a volume belongs to root, and may hold lost+found.
            - --pawl.data=/var/lib/cards/data
            - --pawl.backups=/var/backups/cards/scheduled

            # Members and operators. A member advertises its DNS name, because its IP address changes.
            - --pawl.cluster.name=$(POD)
            - --pawl.cluster.raft=0.0.0.0:7200
            - --pawl.cluster.http=0.0.0.0:7210
            - --pawl.cluster.advertised.raft=$(POD).$(DOMAIN):7200
            - --pawl.cluster.advertised.http=$(POD).$(DOMAIN):7210
            - --pawl.cluster.peers=cards-0.$(DOMAIN):7210,cards-1.$(DOMAIN):7210,cards-2.$(DOMAIN):7210
            - --pawl.cluster.cert=/etc/cards/member.pem
            - --pawl.cluster.key=/etc/cards/member.key
            - --pawl.cluster.ca=/etc/cards/members-ca.pem

            # Callers. The API presents the member's certificate, and trusts only the callers' CA.
            - --server.address=0.0.0.0
            - --server.port=8443
            - --server.ssl.client-auth=need
            - --server.ssl.bundle=api
            - --spring.ssl.bundle.pem.api.keystore.certificate=/etc/cards/member.pem
            - --spring.ssl.bundle.pem.api.keystore.private-key=/etc/cards/member.key
            - --spring.ssl.bundle.pem.api.truststore.certificate=/etc/cards/callers-ca.pem

            # Probes and metrics get a port without the API, because the kubelet has no client
            # certificate. Anyone can connect to it, so it hides the details of the node's health.
            - --management.server.port=8081
            - --management.server.ssl.enabled=false
            - --management.endpoint.health.show-details=never
          ports:
            - {name: api, containerPort: 8443}
            - {name: monitoring, containerPort: 8081}
            - {name: raft, containerPort: 7200}
            - {name: peers, containerPort: 7210}
          # Allows ten minutes, because the node opens its store before the web server listens.
          startupProbe:
            httpGet: {port: monitoring, path: /actuator/health/liveness}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          # Fails after a halt. It does not depend on a quorum, which a restart would not bring back.
          livenessProbe:
            httpGet: {port: monitoring, path: /actuator/health/liveness}
            timeoutSeconds: 5
          # Stops a rollout at the first pod that cannot serve, such as one without its data.
          readinessProbe:
            httpGet: {port: monitoring, path: /actuator/health/readiness}
            periodSeconds: 2
            timeoutSeconds: 5
          # Keeps serving while Kubernetes removes the pod from the Service.
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          # The heap is half of the memory limit.
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/cards}
            - {name: backups, mountPath: /var/backups/cards}
            - {name: tmp, mountPath: /tmp}
            - {name: kek, mountPath: /etc/cards/kek}
            # Each member sees only its own key. Such a mount changes only when its container restarts.
            - {name: tls, mountPath: /etc/cards/member.key, subPathExpr: $(POD).key}
            - {name: tls, mountPath: /etc/cards/member.pem, subPathExpr: $(POD).pem}
            - {name: tls, mountPath: /etc/cards/members-ca.pem, subPath: members-ca.pem}
            - {name: tls, mountPath: /etc/cards/callers-ca.pem, subPath: callers-ca.pem}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
        # Pawl refuses world-readable keys. 288 is the mode 0440, whose notation differs between YAML versions.
        - name: kek
          secret: {secretName: kek, defaultMode: 288}
        - name: tls
          secret: {secretName: tls, defaultMode: 288}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
    - metadata: {name: backups}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
# Balances callers over the members that are ready.
apiVersion: v1
kind: Service
metadata: {name: cards, namespace: cards}
spec:
  selector: {app: cards}
  ports:
    - {name: api, port: 443, targetPort: api}
---
# Gives each pod its DNS name, even while it is unready: it becomes ready only once its peers reach it.
apiVersion: v1
kind: Service
metadata: {name: members, namespace: cards}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: cards}
---
# Keeps a node drain from evicting a second member, which would cost the quorum.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: cards, namespace: cards}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: cards}
