# ipam cluster init and ipam cluster join write this file. By hand, it is the same on every node:
#   ipam serve --config cluster.yaml --node 1
# Every option with its default. Flags of ipam serve win over variables (IPAM_RAFT_HEARTBEAT), and variables over this file.

# Label of the cluster, shown by ipam cluster status.
cluster_id: 100

# Id of this node in the list of nodes; usually set with --node.
# node: 1

# Directory for log, state and identity. Every node needs its own.
data_dir: ./ipam-data

# File with the secret that all nodes share, at least 16 characters; needed with more than one node.
secret_file: /etc/ipam/cluster.secret

# File with a second secret, while the secret is changed. It is accepted, but never proves or seals anything. It need
# not exist. Default: secret_file with .also appended.
# secret_also_file: /etc/ipam/cluster.secret.also

# Initial nodes: node_id, raft_addr, api_addr. Read only when the cluster first forms.
nodes:
  - { node_id: 1, raft_addr: "node1.example.com:5001", api_addr: "node1.example.com:8080" }
  - { node_id: 2, raft_addr: "node2.example.com:5001", api_addr: "node2.example.com:8080" }
  - { node_id: 3, raft_addr: "node3.example.com:5001", api_addr: "node3.example.com:8080" }

# HTTP addresses, HOST:PORT. Default: api_addr of the node, else 127.0.0.1:8080.
# listen: ["0.0.0.0:8080"]

# Address to listen on for other nodes. Default: raft_addr of the node.
# peer_listen: ["0.0.0.0:5001"]

# Start empty and wait to be added to a cluster.
join: false

auth:
  # Whether /api/v1 needs a token: required or open. Must be set to listen beyond loopback. Default: open on loopback.
  core: required
  # File with the first password of admin, if IPAM_ADMIN_PASSWORD is not set. Default: generated and printed once.
  # admin_password_file: /etc/ipam/admin.password
  # How long a login lasts.
  access_ttl: 1h
  # How often the login signing key is replaced; existing logins stay valid until they expire.
  key_rotation: 30d
  # Failed logins allowed per minute for one user name from one address, across all nodes; further attempts get 429.
  login_attempts: 5
  # Failed logins in a row that lock an account.
  lock_after: 10
  # How long an account stays locked, unless an admin unlocks it.
  lock_for: 15m
  # The only users who may sign in with a password stored here. Passwords of the LDAP directory are not affected.
  # Default: all.
  # password_users: [admin]

  # roles:
  #   # Groups at the identity provider whose people are admins.
  #   admin: [ipam-admins]
  #   # Groups whose people are managers.
  #   manager: [network-team]
  #   # Groups whose people may read everything.
  #   user: [helpdesk]

  # Role of people whose groups match no role and no team: member, user or manager. Default: they cannot sign in.
  # default_role: member

  # How long a sign-in waits for the identity provider or the directory.
  provider_timeout: 5s
  # How long after their last sign-in the permanent tokens of a provider's users work.
  provider_tokens_ttl: 30d
  # oidc:
  #   # URL of the OpenID Connect provider, as in its tokens. Needs http.public_url.
  #   issuer: https://login.example.com/realms/staff
  #   # Id of this application at the provider.
  #   client_id: ipam
  #   # File with its secret, if IPAM_OIDC_CLIENT_SECRET is not set.
  #   client_secret_file: /etc/ipam/oidc.secret
  #   # How the secret is sent: client_secret_basic, client_secret_post, or auto, which tries both.
  #   client_auth: auto
  #   # Name of the provider on the sign-in page. Default: the host name of the issuer.
  #   label: Example staff
  #   # OAuth scopes to ask for, separated by spaces.
  #   scopes: openid profile email
  #   # Claim from which a new user is named.
  #   username_claim: preferred_username
  #   # Claim that lists the groups, in the ID token or else in userinfo. Dots lead into nested claims.
  #   groups_claim: groups
  # ldap:
  #   # The directory: ldaps://HOST, or ldap://HOST for StartTLS.
  #   url: ldaps://ldap.example.com
  #   # CA certificate (PEM) that signed the directory's certificate. Default: the CAs that Node.js trusts.
  #   ca_file: /etc/ipam/ldap-ca.pem
  #   # Account that searches for users and groups. Default: anonymous.
  #   bind_dn: cn=ipam,dc=example,dc=com
  #   # File with its password, if IPAM_LDAP_BIND_PASSWORD is not set.
  #   bind_password_file: /etc/ipam/ldap.password
  #   # DN below which users are searched.
  #   user_base: ou=people,dc=example,dc=com
  #   # Finds the user; {username} is the name that was typed.
  #   user_filter: (uid={username})
  #   # Attribute from which a new user is named.
  #   username_attribute: uid
  #   # DN below which groups are searched. A group is known by its cn. Default: no groups are read.
  #   group_base: ou=groups,dc=example,dc=com
  #   # Finds the groups of a user, and the groups of a group; {dn} is its DN.
  #   group_filter: (member={dn})

  # Issuers whose signed tokens are accepted for service accounts.
  # workloads: []

log:
  # debug, info, warn or error.
  level: info

raft:
  # Time between the leader's heartbeats; about the round trip between nodes.
  heartbeat: 50ms
  # Without a leader for this long, or up to twice as long, a node starts an election. Keep it at eight heartbeats or
  # more.
  election: 400ms
  # Maximum size of writes waiting for a majority; above it, new writes get 503.
  uncommitted_bytes_max: 64MiB
  # The log is compacted once this many entries, or 32 MiB, can be dropped.
  compact_entries: 50000
  # Entries kept for slow followers after a compaction. If the log exceeds 32 MiB, at most a third of it is kept.
  tail_entries: 10000
  # How large the in-memory copy of the log may grow while a follower receives a snapshot.
  log_bytes_max: 256MiB
  # If a log write takes longer than this, the node hands over leadership and fails /readyz until the disk responds.
  disk_stall: 1s

store:
  # SQLite's page cache.
  cache_bytes: 16MiB

http:
  # Maximum size of a request body; larger ones get 413.
  body_bytes_max: 1MiB
  # Open connections; further ones are closed at once.
  connections_max: 20000
  # Watch streams; further ones get 503.
  watchers_max: 1000
  # How long a stopping node still answers while /readyz says 503. Set it longer than your load balancer needs to
  # notice. Default: 500ms; 0ms for a single node.
  # drain: 500ms
  # Sites whose pages may call the API, such as https://ipam.example.com. * allows all; if auth.core is open, any web
  # page can then change data.
  # cors_origins: ["https://ipam.example.com"]
  # URL at which clients reach the cluster. Its path, which the proxy must strip, is prefixed to all links. Default:
  # taken from the request.
  # public_url: https://ipam.example.com
  # Host names of this server. Requests without a token to any other name get 403, except IP addresses and names without
  # a dot.
  # hosts: ["ipam.internal.example.com"]
  # tls:
  #   # PEM certificate for HTTPS, with its intermediates. Read again within 10 s of a change, or on SIGHUP.
  #   cert: /etc/ipam/server.pem
  #   # Its private key (PEM).
  #   key: /etc/ipam/server.key
  #   # CA certificate (PEM). If set, clients must present a certificate signed by it.
  #   client_ca: /etc/ipam/clients-ca.pem
  # Addresses and CIDRs of proxies whose X-Forwarded-For, -Proto and -Host are trusted. Do not list addresses that
  # anyone else can send from.
  # trusted_proxies: ["10.0.0.5"]

limits:
  # Limit requests to /api (not /api/v1) and /ipam. Failed logins are always limited.
  enabled: true
  # Requests to /api. Further ones wait up to a second, then get 429.
  api_per_second: 10
  # Search requests to /api; they also count toward api_per_second.
  search_per_second: 5
  # Export requests to /api; they also count toward api_per_second.
  export_per_minute: 2
  # Requests to /ipam; further ones get 429.
  ipam_per_minute: 100
  # Dashboard requests to /ipam; they also count toward ipam_per_minute.
  ipam_dashboard_per_minute: 20
  # New reservations under /ipam, per user.
  reservations_per_hour: 100
  # New public links under /ipam, per user.
  shares_per_hour: 100
  # New notification rules under /ipam, per user.
  rules_per_hour: 50
  # New webhooks, per user and API.
  webhooks_per_hour: 20
  # Bulk tag operations under /ipam, per user.
  bulk_per_hour: 10
  # GET requests to /ipam, per user.
  queries_per_hour: 500

reports:
  # Font file (TTF, OTF, TTC) that PDF reports prefer for everything but Latin. Default: bundled fonts, then system
  # fonts.
  # font: /usr/share/fonts/truetype/wqy/wqy-microhei.ttc

dns:
  # Where this node answers DNS over UDP and TCP, such as 10.0.0.11:53. Exact addresses, not 0.0.0.0. Default: no DNS
  # server.
  # listen: [10.0.0.11:53]
  # Addresses and CIDRs that may ask, secondaries included. Others get no answer.
  allow: 127.0.0.0/8,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,::1,fc00::/7
  # How long a node that is cut off from the majority answers for the names it has; 0s means never.
  stale_for: 6h
  # How many DNS updates this node takes from one key in a minute. Further ones get SERVFAIL.
  updates_per_minute: 15000

# dhcp:
#   # Interfaces on which this node serves DHCP, such as eth0: up to 64, each on another wire and with an IPv4 address.
#   # One that is missing or down is served when it comes. Linux only. Default: no DHCP server.
#   interfaces: [eth0]
#   # Addresses and CIDRs of DHCP relays: both those that they send from, and those that they have in the clients'
#   # networks. Default: no relay is answered.
#   relays: [10.0.0.1, 10.3.0.0/16]

upgrade:
  # Keep the way back to the earlier release open. While any member has it, what is new in this release waits.
  hold: false

state:
  # How often the nodes compare their states. One that differs from the majority stops serving.
  compare_every: 1h

alerts:
  # How often the leader looks for full networks, ending leases and MAC conflicts.
  review_every: 1m
  # How long a trouble of the cluster, or a DHCP scope that nobody serves, must last to raise an alert. Make it longer
  # than a planned restart.
  after: 2m
  # Language of alert mails: en or zh.
  locale: en
  # Whether the mail password needs TLS. required: always. offered: no, but a warning is logged. auto: always, unless
  # version 1.0.0 stored the password.
  smtp_tls: auto

notifications:
  # How often notification rules are checked.
  review_every: 5s

webhooks:
  # Addresses and CIDRs that webhooks must not reach, beside link-local, metadata, multicast and broadcast ones.
  # deny: ["10.9.0.0/16"]
  # Addresses and CIDRs that webhooks may reach despite the built-in blocklist.
  # allow: ["169.254.10.0/24"]
  # How long one attempt may take, name lookup included.
  timeout: 10s
  # Wait before the second attempt; twice that before the last.
  retry_wait: 2s
  # Maximum concurrent delivery attempts across all webhooks.
  concurrency: 32
  # Attempts an hour for one webhook; further events wait.
  per_hour: 1000
  # Go on serving webhooks that were made without sign-in, though auth.core is required.
  ownerless: false

history:
  # How long history is kept: audit log, history of addresses, watch.
  retention: 365d
  # Maximum number of changes kept; the oldest are deleted first.
  rows_max: 50000000

idempotency:
  # How long the answer to an Idempotency-Key is kept, unless idempotency.keys_max is reached first.
  retention: 24h
  # Maximum number of Idempotency-Key responses kept; the oldest are dropped, however young.
  keys_max: 1000000

# tls:
#   # The cluster's own CA certificate (PEM). With it a node makes and renews its certificate, for clients unless
#   # http.tls.cert is set, and for the other nodes unless tls.peer_cert is.
#   ca_cert: /etc/ipam/ca.pem
#   # Its private key (PEM). Set both or neither.
#   ca_key: /etc/ipam/ca.key
#   # PEM certificate for the link between nodes. Set all three tls.peer_* or none.
#   peer_cert: /etc/ipam/peer.pem
#   # Its private key (PEM).
#   peer_key: /etc/ipam/peer.key
#   # CA certificate (PEM) that signed the other nodes' certificates.
#   peer_ca: /etc/ipam/peers-ca.pem
