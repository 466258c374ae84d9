{{- $name := include "dlsms.name" . }}
{{- $front := list . "front" }}
{{- $files := include "dlsms.frontFiles" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-front
  labels: {{- include "dlsms.labels" $front | nindent 4 }}
data: {{- $files | nindent 2 }}
---
# The university's Ingress or Gateway points here.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "dlsms.labels" $front | nindent 4 }}
spec:
  selector: {{- include "dlsms.selector" $front | nindent 4 }}
  ports:
    - {name: http, port: 80, targetPort: http, appProtocol: http}
    - {name: grpc, port: 9090, targetPort: grpc, appProtocol: kubernetes.io/h2c}
{{- range until (int .Values.nodes) }}
---
# nginx must be able to ask each node in turn, and resolves names only at its start, so each pod has a fixed address.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ . }}
  labels: {{- include "dlsms.labels" $front | nindent 4 }}
spec:
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ . }}
  ports:
    - {name: https, port: 8443}
    - {name: grpc, port: 9090}
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}-front
  labels: {{- include "dlsms.labels" $front | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "dlsms.selector" $front | nindent 6 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-front
  labels: {{- include "dlsms.labels" $front | nindent 4 }}
spec:
  replicas: {{ .Values.front.replicas }}
  selector:
    matchLabels: {{- include "dlsms.selector" $front | nindent 6 }}
  template:
    metadata:
      labels: {{- include "dlsms.podLabels" $front | nindent 8 }}
      annotations:
        {{- merge (dict "checksum/settings" (sha256sum $files)) .Values.podAnnotations | toYaml | nindent 8 }}
    spec:
      {{- include "dlsms.pod" . | nindent 6 }}
      {{- include "dlsms.spread" $front | nindent 6 }}
      automountServiceAccountToken: false
      containers:
        - name: nginx
          image: {{ .Values.front.image | quote }}
          {{- include "dlsms.restricted" . | nindent 10 }}
          resources: {{ toJson .Values.front.resources }}
          command:
            - /bin/sh
            - -c
            # nginx reads the nodes' ca.crt only when it starts or is reloaded.
            - |
              seen=$(cksum /etc/dlsms/tls/ca.crt)
              while sleep 10; do
                now=$(cksum /etc/dlsms/tls/ca.crt)
                [ "$now" = "$seen" ] || kill -HUP 1
                seen=$now
              done &
              exec nginx -e stderr -p /tmp -c /etc/dlsms/nginx/nginx.conf
          ports:
            - {name: http, containerPort: 8080}
            - {name: grpc, containerPort: 9090}
          # The front stays ready without the nodes, because it tells users and programs what is wrong.
          readinessProbe:
            tcpSocket: {port: http}
            periodSeconds: 3
          # Keeps serving until the ingress has noticed that the pod is ending.
          lifecycle:
            preStop:
              exec: {command: [sleep, "8"]}
          volumeMounts:
            - {name: settings, mountPath: /etc/dlsms/nginx}
            - {name: tls, mountPath: /etc/dlsms/tls}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {}}
        - {name: tls, secret: {secretName: {{ .Values.tlsSecret }}, items: [{key: ca.crt, path: ca.crt}]}}
        - name: settings
          configMap:
            name: {{ $name }}-front
            items:
              - {key: nginx.conf, path: nginx.conf}
              {{- range list "proxies" "listen-http" "listen-grpc" "nodes-http" "nodes-grpc" }}
              - {key: {{ . }}.conf, path: dlsms/{{ . }}.conf}
              {{- end }}
