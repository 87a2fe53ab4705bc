# The three nodes of `npm run cluster`: prometheus --config.file=deploy/prometheus/prometheus.yaml
# If you copy this job into your own configuration, keep its name: the alerts depend on it.
global:
  scrape_interval: 15s
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: ipam
    # Nodes with auth.core: required: a token of any user (`ipam token create --user NAME`).
    # authorization: { credentials_file: /etc/prometheus/ipam.token }
    # Nodes with TLS:
    # scheme: https
    # tls_config: { ca_file: /etc/prometheus/ca.pem }
    static_configs:
      - targets: ["127.0.0.1:8081", "127.0.0.1:8082", "127.0.0.1:8083"]
