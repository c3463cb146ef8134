{{- $image := .Values.image.repository | required "Set image.repository to an image built from app/secrets/deploy/Containerfile." }}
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
  # Lets a new pod join the Service, and serve its slow first requests, before the next one stops.
  minReadySeconds: 5
  selector:
    matchLabels: {{- include "pawl.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "pawl.labels" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        # The options belong to the pod's revision. In a ConfigMap, a mistake would also reach the
        # pods that a rollout has not replaced, and stop them at their next restart.
        pawl/config: {{ include "pawl.config" . | trim | quote }}
        {{- with omit (.Values.podAnnotations | default dict) "pawl/config" }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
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
      initContainers:
        # A sidecar, and the only container that mounts every member's key. It opens no port.
        - name: copy-tls
          restartPolicy: Always
          image: {{ $image }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          command: [bash, /etc/pawl/config/copy-tls.sh]
          args: [$(POD_NAME), /etc/pawl/all-tls, /etc/pawl/tls]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          startupProbe:
            exec:
              command: [bash, -c, test -e /etc/pawl/tls/*.key]
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 300
          resources: {{- toYaml .Values.sidecarResources | nindent 12 }}
          securityContext: {{- include "pawl.securityContext" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/pawl/config, readOnly: true}
            - {name: all-tls, mountPath: /etc/pawl/all-tls, readOnly: true}
            - {name: own-tls, mountPath: /etc/pawl/tls}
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
            {{- if .Values.publicTlsSecret }}
            - --public-http=0.0.0.0:8443
            - --public-cert=/etc/pawl/public-tls/tls.crt
            - --public-cert-key=/etc/pawl/public-tls/tls.key
            {{- end }}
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
            {{- if .Values.publicTlsSecret }}
            - name: https-public
              containerPort: 8443
            {{- end }}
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
          # Stops a rollout at the first pod that cannot serve, such as one without its data.
          readinessProbe:
            httpGet: {scheme: HTTPS, port: https, path: /readyz}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 2
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext: {{- include "pawl.securityContext" . | nindent 12 }}
          # Shows why a member exited in `kubectl describe pod`.
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - {name: config, mountPath: /etc/pawl/config, readOnly: true}
            {{- if .Values.kekSecret }}
            - {name: kek, mountPath: /etc/pawl/kek, readOnly: true}
            {{- end }}
            - {name: own-tls, mountPath: /etc/pawl/tls, readOnly: true}
            {{- if .Values.publicTlsSecret }}
            - {name: public-tls, mountPath: /etc/pawl/public-tls, readOnly: true}
            {{- end }}
            - {name: data, mountPath: /var/lib/pawl}
            - {name: audit, mountPath: /var/log/pawl}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.backups.claim }}
            - {name: backups, mountPath: /var/lib/pawl/backups}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          projected:
            sources:
              - downwardAPI:
                  items:
                    - path: pawl.properties
                      fieldRef:
                        fieldPath: metadata.annotations['pawl/config']
              - configMap:
                  name: {{ .Release.Name }}
                  items:
                    - {key: copy-tls.sh, path: copy-tls.sh}
        # Pawl refuses a KEK with the default mode, 0644. 288 is 0440, which YAML versions disagree on.
        {{- with .Values.kekSecret }}
        - name: kek
          secret:
            secretName: {{ . }}
            defaultMode: 288
        {{- end }}
        - name: all-tls
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: {{ $tlsSecret }}
              {{- if .Values.podTlsSecrets }}
                  items:
                    - {key: members-ca.pem, path: members-ca.pem}
                    - {key: ca.pem, path: ca.pem}
              # Also lists pods that do not exist, so that scaling up to seven restarts none.
              {{- range until (int (max 7 .Values.replicas)) }}
              {{- $pod := printf "%s-%d" $.Release.Name . }}
              - secret:
                  name: {{ $pod }}-tls
                  optional: true
                  items:
                    - {key: tls.crt, path: {{ $pod }}.pem}
                    - {key: tls.key, path: {{ $pod }}.key}
              {{- end }}
              {{- end }}
        - name: own-tls
          emptyDir: {medium: Memory}
        {{- with .Values.publicTlsSecret }}
        - name: public-tls
          secret:
            secretName: {{ . }}
            defaultMode: 288
        {{- end }}
        - name: tmp
          emptyDir: {}
        {{- with .Values.backups.claim }}
        - name: backups
          persistentVolumeClaim:
            claimName: {{ . }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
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
