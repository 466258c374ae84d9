{{- if (.Values.ingress).enabled }}
{{- $name := include "dlsms.name" . }}
{{- $site := urlParse (.Values.options.site | default "") }}
{{- $host := .Values.ingress.host | default $site.hostname | required "the Ingress needs ingress.host or options.site" }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  labels: {{- include "dlsms.labels" (list . "front") | nindent 4 }}
  annotations: {{ .Values.ingress.annotations | default dict | toJson }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - {hosts: [{{ quote $host }}], secretName: {{ quote . }}}
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: {{ $name }}, port: {number: 80}}}}
{{- end }}
