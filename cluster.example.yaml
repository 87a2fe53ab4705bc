# One file for the whole cluster, the same on every node: ipam serve --config cluster.yaml --node 1
# Every option with its default. Flags of ipam serve win over variables (IPAM_RAFT_HEARTBEAT), and variables over this file.

# Label of the cluster, shown by ipam cluster status.
cluster_id: 100

# Id of this node in nodes; usually --node.
# node: 1

# Directory for log, state and identity. Every node needs its own.
data_dir: ./ipam-data

# File with the secret that all nodes share, at least 16 characters; needed with more than one node.
secret_file: /etc/ipam/cluster.secret

# First members: node_id, raft_addr, api_addr. Read only when the cluster begins.
nodes:
  - { node_id: 1, raft_addr: "node1.example.com:5001", api_addr: "node1.example.com:8080" }
  - { node_id: 2, raft_addr: "node2.example.com:5001", api_addr: "node2.example.com:8080" }
  - { node_id: 3, raft_addr: "node3.example.com:5001", api_addr: "node3.example.com:8080" }

# HTTP addresses, HOST:PORT. Default: api_addr of the node, else 127.0.0.1:8080.
# listen: ["0.0.0.0:8080"]

# Address for the other nodes. Default: raft_addr of the node.
# peer_listen: ["0.0.0.0:5001"]

# Start empty and wait to be added to a cluster.
join: false

auth:
  # required: /api/v1 needs a token. open: it does not. To listen beyond loopback, set it. Default: open on loopback.
  core: required
  # File with the first password of admin, if IPAM_ADMIN_PASSWORD is not set. Default: made up and printed once.
  # admin_password_file: /etc/ipam/admin.password
  # How long a login lasts.
  access_ttl: 1h
  # How long one key signs logins; they last until their end all the same.
  key_rotation: 30d
  # Failed logins a minute for one name from one address, over all nodes; beyond it 429.
  login_attempts: 5
  # Failed logins in a row that lock an account.
  lock_after: 10
  # How long it stays locked, unless an admin unlocks it.
  lock_for: 15m

log:
  # debug, info, warn or error.
  level: info

raft:
  # Time between the leader's heartbeats; about the round trip between nodes.
  heartbeat: 50ms
  # Without a leader for this long, or up to twice as long, a node starts an election. Keep it at eight heartbeats or
  # more.
  election: 400ms
  # Writes that wait for a majority; beyond it new ones get 503.
  uncommitted_bytes_max: 64MiB
  # The log is cut when it has this many entries more than needed, or 32 MiB.
  compact_entries: 50000
  # Entries kept for slow followers; beyond 32 MiB, a third of the log.
  tail_entries: 10000
  # How large the log, which is in memory, may grow while a follower receives a snapshot.
  log_bytes_max: 256MiB
  # A slower write to the log makes the node hand leadership over and fail /readyz until the disk answers.
  disk_stall: 1s

store:
  # SQLite's page cache.
  cache_bytes: 16MiB

http:
  # Longest request body; beyond it 413.
  body_bytes_max: 1MiB
  # Open connections; further ones are closed at once.
  connections_max: 20000
  # Watch streams; further ones get 503.
  watchers_max: 1000
  # How long a stopping node still answers while /readyz says 503: longer than your load balancer needs to notice.
  # Default: 500ms; 0ms for a single node.
  # drain: 500ms
  # Sites whose pages may use the API, as https://ipam.example.com. *: all; with auth.core: open, any page may then
  # change everything.
  # cors_origins: ["https://ipam.example.com"]
  # Address under which clients reach the cluster. All links begin with its path, which the proxy strips. Default: as
  # requested.
  # public_url: https://ipam.example.com
  # Further names of this server that contain a dot. With auth.core: open, requests to other names get 403.
  # hosts: ["ipam.internal.example.com"]
  # tls:
  #   # PEM certificate for HTTPS, with its intermediates. Read again within 10 s of a change, or on SIGHUP.
  #   cert: /etc/ipam/server.pem
  #   # Its key.
  #   key: /etc/ipam/server.key
  #   # PEM authority of the certificates that clients must then show.
  #   client_ca: /etc/ipam/clients-ca.pem
  # Addresses and CIDRs of proxies whose X-Forwarded-For is believed. Name none that others can send from.
  # trusted_proxies: ["10.0.0.5"]

limits:
  # Limit requests to /api (not /api/v1) and /ipam. Failed logins are always limited.
  enabled: true
  # Requests to /api. Further ones wait up to a second, then get 429.
  api_per_second: 10
  # Searches among them.
  search_per_second: 5
  # Exports among them.
  export_per_minute: 2
  # Requests to /ipam; beyond it 429.
  ipam_per_minute: 100
  # Dashboards among them.
  ipam_dashboard_per_minute: 20
  # New reservations.
  reservations_per_hour: 100
  # New shares.
  shares_per_hour: 100
  # New notification rules.
  rules_per_hour: 50
  # New webhooks.
  webhooks_per_hour: 20
  # Bulk operations.
  bulk_per_hour: 10
  # Reads.
  queries_per_hour: 500

reports:
  # Font file (TTF, OTF, TTC) that PDF reports prefer for everything but Latin. Default: fonts of the program, then the
  # system.
  # font: /usr/share/fonts/truetype/wqy/wqy-microhei.ttc

state:
  # How often the nodes compare their states. One that differs from the majority stops serving.
  compare_every: 1h

alerts:
  # How often the leader looks for full networks, ending leases and MAC conflicts.
  review_every: 1m
  # Language of alert mails: en or zh.
  locale: en
  # required: the mail password is sent over TLS only. offered: also without, with a warning. auto: required, except for
  # a password that 1.0.0 stored.
  smtp_tls: auto

notifications:
  # How often notification rules are checked.
  review_every: 5s

webhooks:
  # Addresses and CIDRs that webhooks must not reach, beside link-local, metadata, multicast and broadcast ones.
  # deny: ["10.9.0.0/16"]
  # Exceptions from those always refused.
  # allow: ["169.254.10.0/24"]
  # How long one attempt may take, name lookup included.
  timeout: 10s
  # Wait before the second attempt; twice that before the last.
  retry_wait: 2s
  # Attempts at the same time, over all webhooks.
  concurrency: 32
  # Attempts an hour for one webhook; further events wait.
  per_hour: 1000

history:
  # How long history is kept: audit log, history of addresses, watch.
  retention: 365d
  # Changes kept at most; the oldest go first.
  rows_max: 50000000

idempotency:
  # How long the answer to an Idempotency-Key is kept.
  retention: 24h
  # Such answers kept at most.
  keys_max: 1000000

# tls:
#   # PEM certificate for the link between nodes. Set all three tls.peer_* or none.
#   peer_cert: /etc/ipam/peer.pem
#   # Its key.
#   peer_key: /etc/ipam/peer.key
#   # PEM authority of the other nodes' certificates.
#   peer_ca: /etc/ipam/peers-ca.pem
