{{- $image := .Values.image.repository | required "Set image.repository to an image built from app/deploy/Containerfile." }}
{{- if not (or .Values.kekSecret .Values.config.kek) }}
  {{- fail "Set kekSecret to the name of the Secret that holds the KEK, or config.kek to the ARN of a KMS key." }}
{{- end }}
{{- $tlsSecret := .Values.tlsSecret | required "Set tlsSecret to the name of the Secret that holds the certificates." -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "pawl.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}-members
  # No pod is ready without a quorum, so they must not wait for each other to start.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "pawl.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "pawl.labels" . | nindent 8 }}
      annotations:
        # Restarts the pods when the configuration changes.
        checksum/config: {{ include "pawl.config" . | sha256sum | quote }}
    spec:
      serviceAccountName: {{ .Release.Name }}
      automountServiceAccountToken: {{ .Values.kubernetesLogin }}
      # Services named pawl would otherwise define PAWL_* variables.
      enableServiceLinks: false
      # Covers shutdown-delay, and 15 seconds to transfer leadership and drain requests.
      terminationGracePeriodSeconds: 30
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      imagePullSecrets: {{- toYaml .Values.image.pullSecrets | nindent 8 }}
      nodeSelector: {{- toYaml .Values.nodeSelector | nindent 8 }}
      tolerations: {{- toYaml .Values.tolerations | nindent 8 }}
      {{- if .Values.antiAffinity }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "pawl.selector" . | nindent 18 }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{- include "pawl.selector" . | nindent 14 }}
      containers:
        - name: pawl
          image: {{ $image }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          command: [pawl, serve]
          args:
            - --config=/etc/pawl/config/pawl.properties
            - --node=$(POD_NAME)
            - --advertise-listen=$(POD_NAME).{{ include "pawl.domain" . }}:7200
            - --advertise-http=$(POD_NAME).{{ include "pawl.domain" . }}:8200
            - --tls-cert=/etc/pawl/tls/$(POD_NAME).pem
            - --tls-key=/etc/pawl/tls/$(POD_NAME).key
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            # Gives RocksDB's native library a fixed name, so that crashes do not pile up copies.
            - name: ROCKSDB_SHAREDLIB_DIR
              value: /tmp
            {{- with .Values.javaOptions }}
            - name: PAWL_JAVA_OPTS
              value: {{ quote . }}
            {{- end }}
          ports:
            - name: https
              containerPort: 8200
            - name: raft
              containerPort: 7200
            {{- if .Values.plainHttp }}
            - name: http
              containerPort: 8100
            {{- end }}
          # Allows ten minutes, because a member opens its store before it listens.
          startupProbe:
            httpGet: {scheme: HTTPS, port: https, path: /healthz}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 300
          # Does not depend on a quorum, which a restart would not bring back.
          livenessProbe:
            httpGet: {scheme: HTTPS, port: https, path: /healthz}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {scheme: HTTPS, port: https, path: /readyz}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 2
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          # Shows why a member exited in `kubectl describe pod`.
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: config, mountPath: /etc/pawl/config, readOnly: true}
            {{- if .Values.kekSecret }}
            - {name: kek, mountPath: /etc/pawl/kek, readOnly: true}
            {{- end }}
            - {name: tls, mountPath: /etc/pawl/tls, readOnly: true}
            - {name: data, mountPath: /var/lib/pawl}
            - {name: audit, mountPath: /var/log/pawl}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.backups.claim }}
            - {name: backups, mountPath: /var/lib/pawl/backups}
            {{- end }}
      volumes:
        - name: config
          configMap:
            name: {{ .Release.Name }}
        # Pawl refuses a KEK with the default mode, 0644. 288 is 0440, which YAML versions disagree on.
        {{- with .Values.kekSecret }}
        - name: kek
          secret:
            secretName: {{ . }}
            defaultMode: 288
        {{- end }}
        - name: tls
          secret:
            secretName: {{ $tlsSecret }}
            defaultMode: 288
        - name: tmp
          emptyDir: {}
        {{- with .Values.backups.claim }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ . }}
        {{- end }}
  volumeClaimTemplates:
    {{- range $name := list "data" "audit" }}
    - metadata:
        name: {{ $name }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ get $.Values.storage $name }}
    {{- end }}
