{{- if .Values.backup.schedule }}
{{- if not (or .Values.backup.existingClaim .Values.env.BACKUP_S3) }}
{{- fail "say where backups go: set env.BACKUP_S3 or backup.existingClaim, or leave backup.schedule empty for none" }}
{{- end }}
{{- if and .Values.env.BACKUP_S3 (not .Values.env.BACKUP_PUBLIC_KEYS) }}
{{- fail "env.BACKUP_S3 needs env.BACKUP_PUBLIC_KEYS, because only encrypted backups are uploaded" }}
{{- end }}
{{- $name := printf "%s-backup" (include "dlsms.name" .) }}
{{- $labels := include "dlsms.labels" (list . "backup") }}
# The job records its result here, and the nodes report it in `dlsms doctor` and in their metrics.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-status
  labels: {{- $labels | nindent 4 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
rules:
  - {apiGroups: [""], resources: [configmaps], resourceNames: [{{ $name }}-status], verbs: [patch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace | quote }}}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}
  labels: {{- $labels | nindent 4 }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A job that hangs would block all later ones.
      activeDeadlineSeconds: 14400
      template:
        metadata:
          labels: {{- include "dlsms.podLabels" (list . "backup") | nindent 12 }}
          annotations: {{ toJson .Values.podAnnotations }}
        spec:
          {{- include "dlsms.pod" . | nindent 10 }}
          serviceAccountName: {{ $name }}
          restartPolicy: Never
          containers:
            - name: backup
              command: [/opt/dlsms/bin/pod, backup, {{ $name }}-status]
              env:
                - {name: BACKUP_COUNT, value: {{ .Values.backup.count | quote }}}
              {{- include "dlsms.container" . | nindent 14 }}
                - {name: backups, mountPath: /backups}
                - {name: data, mountPath: /data}
          volumes:
            {{- include "dlsms.volumes" . | nindent 12 }}
            - {name: tls, secret: {secretName: {{ .Values.tlsSecret }}, items: [{key: ca.crt, path: ca.crt}]}}
            # The image's working folder, which only its own user could enter.
            - {name: data, emptyDir: {}}
            - name: backups
              {{- with .Values.backup.existingClaim }}
              persistentVolumeClaim: {claimName: {{ . }}}
              {{- else }}
              emptyDir: {}
              {{- end }}
{{- end }}
