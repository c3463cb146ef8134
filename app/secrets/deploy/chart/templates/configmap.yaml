apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "pawl.labels" . | nindent 4 }}
data:
  copy-tls.sh: | {{- .Files.Get "files/copy-tls.sh" | trim | nindent 4 }}
