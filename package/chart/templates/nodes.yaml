{{- $name := include "dlsms.name" . }}
{{- $node := list . "node" }}
{{- $peers := list }}
{{- $addresses := list }}
{{- range until (int .Values.nodes) }}
{{- $peers = append $peers (printf "%s-%d@%s-%d.%s-nodes:9190" $name . $name . $name) }}
{{- $addresses = append $addresses (printf "%s-%d.%s-nodes:9090" $name . $name) }}
{{- end }}
{{- /* Only a member is ready. Without access to the cluster, as with helm template, lookup finds nothing. */}}
{{- range $number := untilStep (int .Values.nodes) (.Release.IsUpgrade | ternary 5 0) 1 }}
{{- $pod := lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name $number) }}
{{- range ($pod.status).conditions }}
{{- if and (eq .type "Ready") (eq .status "True") (not $pod.metadata.deletionTimestamp) }}
{{- $command := printf "kubectl exec %s-0 -- pod resize %d" $name (int $.Values.nodes) }}
{{- fail (printf "%s is still a member of the cluster. Before you lower nodes, run: %s" $pod.metadata.name $command) }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "dlsms.labels" $node | nindent 4 }}
data: {{- include "dlsms.variables" . | trim | nindent 2 }}
---
# Separate from the settings, so that a new count restarts no node. `dlsms` reads the file `nodes` for each command.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-members
  labels: {{- include "dlsms.labels" $node | nindent 4 }}
data:
  peers: {{ join "," $peers }}
  nodes: {{ join "," $addresses }}
---
# Nodes become ready only after they have found each other, so their names must not depend on readiness.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {{- include "dlsms.labels" $node | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "dlsms.selector" $node | nindent 4 }}
  ports:
    - {name: https, port: 8443}
    - {name: grpc, port: 9090}
    - {name: peer, port: 9190}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{- include "dlsms.labels" $node | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- include "dlsms.selector" $node | nindent 6 }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "dlsms.labels" $node | nindent 4 }}
spec:
  replicas: {{ .Values.nodes }}
  serviceName: {{ $name }}-nodes
  # A cluster is founded only when all its nodes run. Upgrades still replace one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "dlsms.selector" $node | nindent 6 }}
  template:
    metadata:
      labels: {{- include "dlsms.podLabels" $node | nindent 8 }}
      annotations:
        {{- $checksum := include "dlsms.variables" . | sha256sum }}
        {{- merge (dict "checksum/settings" $checksum) .Values.podAnnotations | toYaml | nindent 8 }}
    spec:
      {{- include "dlsms.pod" . | nindent 6 }}
      {{- include "dlsms.spread" $node | nindent 6 }}
      automountServiceAccountToken: false
      containers:
        - name: node
          command: [/opt/dlsms/bin/pod, node]
          env:
            - {name: DLSMS_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: DLSMS_PEERS, valueFrom: {configMapKeyRef: {name: {{ $name }}-members, key: peers}}}
          ports:
            - {name: https, containerPort: 8443}
            - {name: grpc, containerPort: 9090}
            - {name: peer, containerPort: 9190}
          startupProbe:
            httpGet: {path: /healthz, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /healthz, port: https, scheme: HTTPS}
            timeoutSeconds: 10
            failureThreshold: 12
          # An election is shorter than two periods, and DLSMS_STOP_DELAY is longer.
          readinessProbe:
            httpGet: {path: /readyz, port: https, scheme: HTTPS}
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 2
          {{- include "dlsms.container" . | nindent 10 }}
            - {name: data, mountPath: /data}
            - {name: backup-status, mountPath: /etc/dlsms/backup-status}
      volumes:
        {{- include "dlsms.volumes" . | nindent 8 }}
        - {name: backup-status, configMap: {name: {{ $name }}-backup-status, optional: true}}
        - name: tls
          secret:
            secretName: {{ .Values.tlsSecret }}
            items: [{key: ca.crt, path: ca.crt}, {key: tls.crt, path: node.crt}, {key: tls.key, path: node.key}]
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
