{{- if (.Values.networkPolicy).enabled }}
{{- if and (.Values.serviceMonitor).enabled (not .Values.networkPolicy.metricsFrom) }}
{{- fail "the NetworkPolicy would block the ServiceMonitor: name Prometheus in networkPolicy.metricsFrom" }}
{{- end }}
{{- $name := include "dlsms.name" . }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "dlsms.labels" (list . "node") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "dlsms.selector" (list . "node") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "dlsms.selector" (list . "node") | nindent 14 }}
    - ports: [{port: 8443}, {port: 9090}]
      from:
        {{- range $component := list "front" "backup" }}
        - podSelector:
            matchLabels: {{- include "dlsms.selector" (list $ $component) | nindent 14 }}
        {{- end }}
    {{- with .Values.networkPolicy.metricsFrom }}
    - ports: [{port: 8443}]
      from: {{ toJson . }}
    {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-front
  labels: {{- include "dlsms.labels" (list . "front") | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "dlsms.selector" (list . "front") | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8080}, {port: 9090}]
      from: {{ .Values.networkPolicy.frontFrom | default list | toJson }}
{{- end }}
