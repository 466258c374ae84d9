# Turns on what the Helm chart has off by default, for bin/lib/chart.sh and bin/check-kubernetes.
options: {site: "https://seats.example.org"}
ingress: {enabled: true, className: nginx, tlsSecret: seats-tls, annotations: {example.org/buffering: "off"}}
networkPolicy:
  metricsFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
serviceMonitor: {enabled: true, labels: {release: prometheus}}
prometheusRule: {enabled: true}
labels: {team: library}
priorityClassName: library
spreadOverZones: true
extraVolumes: [{name: extra, emptyDir: {}}]
extraVolumeMounts: [{name: extra, mountPath: /etc/extra}]
