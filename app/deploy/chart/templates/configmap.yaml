apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "pawl.labels" . | nindent 4 }}
data:
  pawl.properties: | {{- include "pawl.config" . | trim | nindent 4 }}
  copy-tls.sh: | {{- .Files.Get "files/copy-tls.sh" | trim | nindent 4 }}
