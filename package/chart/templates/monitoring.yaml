{{- $name := include "dlsms.name" . }}
{{- $labels := include "dlsms.labels" (list . "node") | fromYaml }}
{{- if (.Values.serviceMonitor).enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  labels: {{- merge dict $labels (.Values.serviceMonitor.labels | default dict) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "dlsms.selector" (list . "node") | nindent 6 }}
  endpoints:
    - port: https
      scheme: https
      interval: 15s
      tlsConfig:
        serverName: {{ $name }}-0.{{ $name }}-nodes
        ca: {secret: {name: {{ .Values.tlsSecret }}, key: ca.crt}}
      # The alerts and the dashboard use these two labels.
      relabelings:
        - {action: replace, targetLabel: job, replacement: dlsms}
        - {action: replace, targetLabel: node, sourceLabels: [__meta_kubernetes_pod_name]}
{{- end }}
{{- if (.Values.prometheusRule).enabled }}
{{- /* One Prometheus may watch several releases, so each metric is limited to this one's, by the operator's labels. */}}
{{- $own := dict "namespace" .Release.Namespace "service" (print $name "-nodes") }}
{{- $matchers := printf "namespace=%q,service=%q" $own.namespace $own.service }}
{{- $alerts := .Files.Get "alerts.yml" | fromYaml }}
{{- range $alerts.groups }}
{{- range .rules }}
{{- $expression := regexReplaceAll "\\b(up|dlsms_\\w+)\\b" .expr (printf "${1}{%s}" $matchers) | replace "}{" "," }}
{{- $_ := set . "expr" $expression }}
{{- $_ := set . "labels" (merge dict .labels $own) }}
{{- end }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{- merge dict $labels (.Values.prometheusRule.labels | default dict) | toYaml | nindent 4 }}
spec: {{- toYaml $alerts | nindent 2 }}
{{- end }}
