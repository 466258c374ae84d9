# docs/running/kubernetes.md in the manual is the guide to this chart.

# 1, 3 or 5. To change it later, follow "Growing and shrinking" in the guide.
nodes: 3

image:
  repository: dlsms
  # By default the chart's appVersion.
  tag: ""
  # Such as sha256:0123..., to pin the image's content. It takes precedence over the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The node's options without their dashes (docs/running/options.md), such as `site: https://seats.example.org`.
options:
  strict: true
# Other variables of the nodes and the backups, such as DLSMS_LOG_FORMAT or BACKUP_S3.
env: {}

# An existing Secret with ca.crt, tls.crt and tls.key, for the traffic to and between the nodes.
tlsSecret: dlsms-tls
# An existing Secret whose key `secret` signs tokens (--jwt-secret-file).
tokenSecret: dlsms-token
# Further existing Secrets, for options that name a file. Each key is the file /secrets/NAME/KEY.
secrets: []
# Further volumes of the nodes and the backup job, and where they are mounted, as in a pod's spec.
extraVolumes: []
extraVolumeMounts: []

# Each node's volume. Kubernetes doesn't allow changing these after the installation.
storage:
  size: 10Gi
  # By default the cluster's default class.
  className: ""

# Of each node and of the backup job. The heap may grow to two fifths of the memory limit.
resources:
  requests: {cpu: 500m, memory: 1Gi}
  limits: {memory: 2Gi}

backup:
  # In UTC. "" turns backups off.
  schedule: "0 3 * * *"
  # The number of backups to keep.
  count: 14
  # An existing PersistentVolumeClaim that keeps the backups. Set this, or BACKUP_S3 and BACKUP_PUBLIC_KEYS in env, or
  # both.
  existingClaim: ""

front:
  replicas: 2
  image: nginx:1.30-alpine
  # Addresses or networks of the ingress controller and of the load balancers before it. Only they can name a client's
  # address (X-Forwarded-For).
  trustedProxies: []
  resources:
    requests: {cpu: 100m, memory: 128Mi}
    limits: {memory: 768Mi}

ingress:
  enabled: false
  className: ""
  # By default the host of options.site.
  host: ""
  # An existing Secret with the site's certificate.
  tlsSecret: ""
  # The controller must accept requests of 46 MiB, and neither buffer nor cut off long responses.
  annotations: {}

# Admits only this release's pods to the nodes, which therefore trust any private address to be the front. Without it,
# set options.trusted-proxies. Both lists have the form of a NetworkPolicy's `from`.
networkPolicy:
  enabled: true
  # Who may call the front, such as the ingress controller. Empty means everybody.
  frontFrom: []
  # Who else may call the nodes' port 8443, such as Prometheus. The ServiceMonitor needs this.
  metricsFrom: []

# For the Prometheus operator, which may select both by their labels. The alerts need the ServiceMonitor's metrics.
serviceMonitor:
  enabled: false
  labels: {}
prometheusRule:
  enabled: false
  labels: {}

# Further labels of all resources and pods.
labels: {}
# Spreads the nodes and the front evenly over zones. Hosts then need the label topology.kubernetes.io/zone.
spreadOverZones: false

# The following apply to all pods. The three ids are left out on OpenShift, which assigns its own.
podSecurityContext:
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
podAnnotations: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
