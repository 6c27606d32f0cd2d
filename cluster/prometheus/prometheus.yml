# Scrapes the cluster that `cluster/local up` starts:
#
#   prometheus --config.file=cluster/prometheus/prometheus.yml --storage.tsdb.path=data/prometheus
#
# For another cluster, replace the targets with all its nodes and gateways, or see docs/operate/monitoring.md for service discovery.
# `instance` is a process's --name, and is what alerts and the dashboard show. A single server is one target without `part`.
# Give each further cluster or server a job of its own whose name begins with `stonepot`.

global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

# alerting:
#   alertmanagers:
#     - static_configs: [{targets: ["127.0.0.1:9093"]}]

scrape_configs:
  - job_name: stonepot
    static_configs:
      - {targets: ["127.0.0.1:1999"], labels: {part: gateway, instance: gateway-1}}
      - {targets: ["127.0.0.1:2000"], labels: {part: gateway, instance: gateway-2}}
      - {targets: ["127.0.0.1:2001"], labels: {part: node, instance: node-1}}
      - {targets: ["127.0.0.1:2002"], labels: {part: node, instance: node-2}}
      - {targets: ["127.0.0.1:2003"], labels: {part: node, instance: node-3}}

  # Stonepot does not measure disks. For the alert StonepotDiskNearlyFull, run Prometheus' node exporter on the machine
  # with the store:
  # - job_name: store-machine
  #   static_configs:
  #     - {targets: ["127.0.0.1:9100"], labels: {instance: database}}
