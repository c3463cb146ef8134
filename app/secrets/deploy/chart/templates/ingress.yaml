{{- if .Values.ingress.enabled }}
{{- $host := .Values.ingress.host | required "Set ingress.host to the name that clients use." }}
{{- /* Port 8200 would tell clients to fail over to the pods' names, which they cannot reach. */}}
{{- if not (or .Values.publicTlsSecret .Values.plainHttp) }}
  {{- fail "Set publicTlsSecret to the Secret with the certificate for ingress.host, or enable plainHttp in a service mesh." }}
{{- end -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "pawl.labels" . | nindent 4 }}
  annotations: {{- toYaml .Values.ingress.annotations | nindent 4 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote $host }}]
      {{- with .Values.ingress.tlsSecret | default .Values.publicTlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ .Release.Name }}
                port:
                  name: {{ if .Values.publicTlsSecret }}https-public{{ else }}http{{ end }}
{{- end }}
