{{- if .Values.serviceMonitor.enabled }}
{{- $token := .Values.serviceMonitor.tokenSecret
  | required "Set serviceMonitor.tokenSecret to the name of the Secret that holds Prometheus' token." -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{- merge (include "pawl.labels" . | fromYaml) (.Values.serviceMonitor.labels | default dict) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "pawl.selector" . | nindent 6 }}
      app.kubernetes.io/component: members
  # The two jobs that the alerting rules expect.
  endpoints:
    {{- range $job := list "pawl" "pawl-ready" }}
    - port: https
      scheme: https
      {{- if eq $job "pawl" }}
      path: /metrics
      authorization:
        credentials: {name: {{ quote $token }}, key: token}
      {{- else }}
      path: /readyz
      params: {quiet: ["true"]}
      {{- end }}
      tlsConfig:
        serverName: {{ $.Release.Name }}.{{ $.Release.Namespace }}.svc
        ca:
          secret: {name: {{ quote $.Values.tlsSecret }}, key: members-ca.pem}
      relabelings:
        - {action: replace, targetLabel: job, replacement: {{ $job }}}
        - {action: replace, targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
    {{- end }}
{{- end }}
