# A single node on 127.0.0.1:8080, with its data in /var/lib/ipam. After a change: systemctl restart ipam
# Every option, and the lines for a cluster: /usr/share/ipam/cluster.example.yaml

# Otherwise every user of this machine could change addresses without signing in.
auth:
  core: required

# To serve other machines:
# listen: ["0.0.0.0:8080"]
# http: { tls: { cert: /etc/ipam/server.pem, key: /etc/ipam/server.key } }
