{{- define "pawl.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "pawl.labels" -}}
{{ include "pawl.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "pawl.securityContext" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end }}

{{/* The domain in which each pod has a name that outlives its IP address. */}}
{{- define "pawl.domain" -}}
{{ .Release.Name }}-members.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The options that all members share. Only three pods are listed, so that scaling restarts none. */}}
{{- define "pawl.config" -}}
{{- $join := list }}
{{- range until (int (min 3 .Values.replicas)) }}
  {{- $join = append $join (printf "%s-%d.%s:8200" $.Release.Name . (include "pawl.domain" $)) }}
{{- end }}
{{- $operators := join "," .Values.operators
  | required "Set operators to the common names of the administrators' client certificates." }}
{{- $defaults := dict
  "listen" "0.0.0.0:7200"
  "http" "0.0.0.0:8200"
  "join" (join "," $join)
  "data" "/var/lib/pawl"
  "audit-log" "/var/log/pawl/audit.log"
  "kek" "/etc/pawl/kek/kek"
  "members-ca" "/etc/pawl/tls/members-ca.pem"
  "tls-ca" "/etc/pawl/tls/ca.pem"
  "operators" $operators
  "shutdown-delay" "5s" }}
{{- if and .Values.auditLogSize (ne (get .Values.config "audit-log") "-") }}
  {{- $_ := set $defaults "audit-log-size" .Values.auditLogSize }}
{{- end }}
{{- if .Values.backups.enabled }}
  {{- $_ := set $defaults "backup-dir" "/var/lib/pawl/backups" }}
  {{- $_ := set $defaults "backup-interval" .Values.backups.interval }}
  {{- $_ := set $defaults "backup-keep" .Values.backups.keep }}
{{- end }}
{{- if .Values.plainHttp }}
  {{- $_ := set $defaults "plain-http" "0.0.0.0:8100" }}
{{- end }}
{{- $options := mergeOverwrite $defaults .Values.config }}
{{- if not $options.database }}
  {{- $_ := unset $options "database" }}
{{- end }}
{{- /* JSON has the same escapes as a properties file, and prints large numbers without an exponent. */}}
{{- range $option, $value := $options }}
{{ $option }} = {{ toJson $value | trimPrefix "\"" | trimSuffix "\"" }}
{{- end }}
{{- end }}
