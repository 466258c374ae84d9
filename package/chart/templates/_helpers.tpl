{{/* The prefix of all names. A pod's name is its node's id, which has at most 32 characters. */}}
{{- define "dlsms.name" -}}
{{ contains "dlsms" .Release.Name | ternary .Release.Name (print .Release.Name "-dlsms") | trunc 30 | trimSuffix "-" }}
{{- end }}

{{/* The next three take a list of the root context and a component. */}}
{{- define "dlsms.selector" -}}
app.kubernetes.io/name: dlsms
app.kubernetes.io/instance: {{ (first .).Release.Name }}
app.kubernetes.io/component: {{ last . }}
{{- end }}

{{/* The selector wins over the administrator's labels. */}}
{{- define "dlsms.podLabels" -}}
{{ merge (include "dlsms.selector" . | fromYaml) ((first .).Values.labels | default dict) | toYaml }}
{{- end }}

{{- define "dlsms.labels" -}}
{{ include "dlsms.podLabels" . }}
{{- with first . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}
{{- end }}

{{- define "dlsms.spread" -}}
topologySpreadConstraints:
  {{- $keys := list "kubernetes.io/hostname" }}
  {{- if (first .).Values.spreadOverZones }}
  {{- $keys = append $keys "topology.kubernetes.io/zone" }}
  {{- end }}
  {{- range $key := $keys }}
  - topologyKey: {{ $key }}
    maxSkew: 1
    whenUnsatisfiable: DoNotSchedule
    nodeTaintsPolicy: Honor
    labelSelector:
      matchLabels: {{- include "dlsms.selector" $ | nindent 8 }}
  {{- end }}
{{- end }}

{{/* What all pods have in common. With dlsms.restricted, it meets the "restricted" Pod Security Standard. */}}
{{- define "dlsms.pod" -}}
{{- $context := .Values.podSecurityContext }}
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
{{- $context = omit $context "runAsUser" "runAsGroup" "fsGroup" }}
{{- end -}}
{{- $fixed := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault")
  "fsGroupChangePolicy" "OnRootMismatch" -}}
securityContext: {{ merge (deepCopy $context) $fixed | toJson }}
imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
affinity: {{ toJson .Values.affinity }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- end }}

{{- define "dlsms.restricted" -}}
securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end }}

{{/* What the containers of the nodes and of the backup job have in common. It ends in the list of mounts. */}}
{{- define "dlsms.container" -}}
{{- $image := printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion | toString) -}}
image: {{ list $image .Values.image.digest | compact | join "@" | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{ include "dlsms.restricted" . }}
resources: {{ toJson .Values.resources }}
envFrom:
  - configMapRef: {name: {{ include "dlsms.name" . }}}
volumeMounts:
  - {name: tls, mountPath: /etc/dlsms/tls}
  - {name: token, mountPath: /etc/dlsms/token}
  - {name: members, mountPath: /etc/dlsms/members}
  {{- range $i, $secret := .Values.secrets }}
  - {name: secret-{{ $i }}, mountPath: /secrets/{{ $secret }}}
  {{- end }}
  {{- range .Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{- define "dlsms.volumes" -}}
- {name: token, secret: {secretName: {{ .Values.tokenSecret }}}}
- {name: members, configMap: {name: {{ include "dlsms.name" . }}-members}}
{{- range $i, $secret := .Values.secrets }}
- {name: secret-{{ $i }}, secret: {secretName: {{ $secret }}}}
{{- end }}
{{- range .Values.extraVolumes }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* The variables of the nodes and of the backup job. */}}
{{- define "dlsms.variables" -}}
{{- $variables := dict
  "DLSMS_DATA" "/data/node" "DLSMS_BIND" "0.0.0.0" "DLSMS_PEER_BIND" "0.0.0.0" "DLSMS_STOP_DELAY" 8
  "DLSMS_TLS" "/etc/dlsms/tls" "DLSMS_CA" "/etc/dlsms/tls/ca.crt" "DLSMS_JWT_SECRET_FILE" "/etc/dlsms/token/secret"
  "DLSMS_CLUSTER_DIR" "/etc/dlsms/members" "DLSMS_BACKUPS" "/etc/dlsms/backup-status" }}
{{- range $option, $value := .Values.options }}
{{- $_ := set $variables (printf "DLSMS_%s" ($option | upper | replace "-" "_")) $value }}
{{- end }}
{{- $variables = mergeOverwrite $variables .Values.env }}
{{- /* The front's pods have no fixed addresses. The NetworkPolicy keeps other pods away from the nodes. */}}
{{- if not $variables.DLSMS_TRUSTED_PROXIES }}
{{- if not (.Values.networkPolicy).enabled }}
{{- fail "set networkPolicy.enabled, or name the network of the front's pods in options.trusted-proxies" }}
{{- end }}
{{- $_ := set $variables "DLSMS_TRUSTED_PROXIES" "10.0.0.0/8,100.64.0.0/10,172.16.0.0/12,192.168.0.0/16,fc00::/7" }}
{{- end }}
{{- $known := .Files.Lines "variables.txt" }}
{{- range $variable, $value := $variables }}
{{- /* A node also ignores the variables with which Kubernetes describes a Service. */}}
{{- $isOfService := regexMatch "_(SERVICE_HOST$|SERVICE_PORT|PORT_[0-9]+_)" $variable }}
{{- if and (hasPrefix "DLSMS_" $variable) (not (has $variable $known)) (not $isOfService) }}
{{- $option := trimPrefix "DLSMS_" $variable | lower | replace "_" "-" }}
{{- fail (printf "a node has no option %s (%s), and would not start: see docs/running/options.md" $option $variable) }}
{{- end }}
{{ $variable }}: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}
{{- end }}
{{- end }}
