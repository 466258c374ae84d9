# Scrapes each node directly, because nginx would pick a different node each time.
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files:
  - alerts.yml
scrape_configs:
  - job_name: dlsms
    static_configs:
      - targets: ["n1:8080", "n2:8080", "n3:8080", "n4:8080", "n5:8080"]
    relabel_configs:
      - source_labels: [__address__]
        regex: (.+):\d+
        target_label: node
