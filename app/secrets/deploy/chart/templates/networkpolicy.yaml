{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "pawl.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "pawl.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "pawl.selector" . | nindent 14 }}
      ports:
        - port: 7200
        - port: 8200
    {{- /* A rule with an empty list would admit everyone. */}}
    {{- with .Values.networkPolicy.clients }}
    - from: {{- toYaml . | nindent 8 }}
      ports:
        - port: 8200
        {{- if $.Values.publicTlsSecret }}
        - port: 8443
        {{- end }}
        {{- if $.Values.plainHttp }}
        - port: 8100
        {{- end }}
    {{- end }}
{{- end }}
