{{- if and .Values.plainHttp (ne .Values.service.type "ClusterIP") }}
  {{- fail "plainHttp would expose a port without TLS outside the cluster. Disable it, or set service.type to ClusterIP." }}
{{- end -}}
# Balances clients over the members that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "pawl.labels" . | nindent 4 }}
  annotations: {{- toYaml .Values.service.annotations | nindent 4 }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "pawl.selector" . | nindent 4 }}
  ports:
    - name: https
      port: 8200
      targetPort: https
    {{- if .Values.publicTlsSecret }}
    - name: https-public
      port: 443
      targetPort: https-public
    {{- end }}
    {{- if .Values.plainHttp }}
    - name: http
      port: 8100
      targetPort: http
    {{- end }}
---
# Gives each pod its DNS name. A pod can only become ready once the others have reached it.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-members
  labels: {{- include "pawl.labels" . | nindent 4 }}
    app.kubernetes.io/component: members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "pawl.selector" . | nindent 4 }}
  ports:
    - name: https
      port: 8200
      targetPort: https
    - name: raft
      port: 7200
      targetPort: raft
