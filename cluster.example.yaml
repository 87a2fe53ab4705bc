# ipam cluster init and ipam cluster join write this file. If you write it yourself, use the same file on every node:
#   ipam serve --config cluster.yaml --node 1
# This example lists every option with its default. Flags of ipam serve override environment variables, such as
# IPAM_RAFT_HEARTBEAT, and environment variables override this file.

# Label of the cluster, shown by ipam cluster status.
cluster_id: 100

# Id of this node in the list of nodes; usually set with --node.
# node: 1

# Directory for the Raft log, the database and the node's identity. Every node needs its own directory.
data_dir: ./ipam-data

# File containing the cluster secret, which all nodes share and which must have at least 16 characters. Required with
# more than one node.
secret_file: /etc/ipam/cluster.secret

# File containing a second secret, for use during secret rotation. The node accepts this secret, but never uses it to
# authenticate itself or to encrypt. The file need not exist. Default: secret_file with .also appended.
# secret_also_file: /etc/ipam/cluster.secret.also

# The nodes of the cluster, each with node_id, raft_addr and api_addr. The list sets the membership only when the
# cluster first forms. To change a node's addresses later, edit its entry and restart the node.
nodes:
  - { node_id: 1, raft_addr: "node1.example.com:5001", api_addr: "node1.example.com:8080" }
  - { node_id: 2, raft_addr: "node2.example.com:5001", api_addr: "node2.example.com:8080" }
  - { node_id: 3, raft_addr: "node3.example.com:5001", api_addr: "node3.example.com:8080" }

# Addresses on which the node listens for HTTP requests, as HOST:PORT. Default: api_addr of the node, else
# 127.0.0.1:8080.
# listen: ["0.0.0.0:8080"]

# Addresses on which the node listens for Raft connections from other nodes. Default: raft_addr of the node.
# peer_listen: ["0.0.0.0:5001"]

# Start without data, and wait to be added to an existing cluster.
join: false

# Memory that the node may count on, if it shares its machine with other programs. A quarter of it is the budget for
# clients' requests, responses, watches and previews. It cannot raise the detected amount. Default: the least of the
# physical memory, the cgroup limit and the JavaScript heap limit.
# memory_bytes: 1GiB

auth:
  # Whether /api/v1 requires authentication: required or open. A node that listens on an address other than loopback
  # needs this option or http.public_url. Default: open on loopback; required if http.public_url names another host.
  core: required
  # File containing the initial password of admin. Used if IPAM_ADMIN_PASSWORD is not set. Default: generated and
  # printed once.
  # admin_password_file: /etc/ipam/admin.password
  # Lifetime of the access token that a user receives at sign-in.
  access_ttl: 1h
  # How often the key that signs access tokens is rotated. Existing tokens stay valid until they expire.
  key_rotation: 30d
  # Failed logins allowed per minute for one user name from one address, across all nodes; further attempts get 429.
  login_attempts: 5
  # Number of consecutive failed logins after which an account is locked.
  lock_after: 10
  # How long an account stays locked, unless an admin unlocks it.
  lock_for: 15m
  # The only users who may sign in with a local password. LDAP passwords are not affected. Default: all.
  # password_users: [admin]

  # roles:
  #   # Identity provider groups whose users receive the admin role.
  #   admin: [ipam-admins]
  #   # Identity provider groups whose users receive the manager role.
  #   manager: [network-team]
  #   # Identity provider groups whose users receive the user role, which can read everything.
  #   user: [helpdesk]

  # Role of people whose groups match no role and no team: member, user or manager. It admits everybody whom the
  # identity provider knows. Default: they cannot sign in.
  # default_role: member

  # How long a sign-in waits for the identity provider or the directory.
  provider_timeout: 5s
  # How long the permanent tokens of a single sign-on user remain valid after the user's last sign-in.
  provider_tokens_ttl: 30d
  # oidc:
  #   # Issuer URL of the OpenID Connect provider, as it appears in the provider's tokens. Requires http.public_url.
  #   issuer: https://login.example.com/realms/staff
  #   # Client id of this application at the provider.
  #   client_id: ipam
  #   # File containing the client secret. Used if IPAM_OIDC_CLIENT_SECRET is not set.
  #   client_secret_file: /etc/ipam/oidc.secret
  #   # How the client secret is sent to the provider: client_secret_basic, client_secret_post, or auto, which tries
  #   # both.
  #   client_auth: auto
  #   # Name of the provider on the sign-in page. Default: the host name of the issuer.
  #   label: Example staff
  #   # OAuth scopes to ask for, separated by spaces.
  #   scopes: openid profile email
  #   # Claim that supplies the name of a new user.
  #   username_claim: preferred_username
  #   # Claim that lists the user's groups, read from the ID token or otherwise from userinfo. Use dots to select a
  #   # nested claim.
  #   groups_claim: groups
  #   # Claim by which a user is recognised, such as oid for Entra ID. People must not be able to choose its value.
  #   subject_claim: sub
  #   # Claims that a person must have to sign in, with their exact values, such as {hd: example.com}. In the
  #   # environment variable, put the mapping in square brackets.
  #   required_claims: {hd: example.com}
  # ldap:
  #   # URL of the LDAP directory: ldaps://HOST, or ldap://HOST for StartTLS.
  #   url: ldaps://ldap.example.com
  #   # CA certificate (PEM) that signed the directory's certificate. Default: the CAs that Node.js trusts.
  #   ca_file: /etc/ipam/ldap-ca.pem
  #   # DN of the account with which the node searches for users and groups. Default: anonymous.
  #   bind_dn: cn=ipam,dc=example,dc=com
  #   # File containing the password of the bind account. Used if IPAM_LDAP_BIND_PASSWORD is not set.
  #   bind_password_file: /etc/ipam/ldap.password
  #   # Base DN for user searches.
  #   user_base: ou=people,dc=example,dc=com
  #   # LDAP filter that finds a user. {username} stands for the name entered at sign-in.
  #   user_filter: (uid={username})
  #   # Names of the Active Directory domain, which people may add to their user name, as in CORP\anna or
  #   # anna@corp.example.
  #   domains: [CORP, corp.example]
  #   # Attribute that supplies the name of a new user.
  #   username_attribute: uid
  #   # Base DN for group searches. A group is identified by its cn. Default: no groups are read.
  #   group_base: ou=groups,dc=example,dc=com
  #   # LDAP filter that finds the groups to which a user or a nested group belongs. {dn} stands for the DN of that user
  #   # or group.
  #   group_filter: (member={dn})

  # Workload identity: the issuers, such as Kubernetes or a CI system, whose signed tokens authenticate service
  # accounts.
  # workloads: []

log:
  # Level of the process log: debug, info, warn or error.
  level: info

raft:
  # Interval between the leader's heartbeats. The default also suits nodes at distant sites.
  heartbeat: 50ms
  # Election timeout. A node starts an election when it has not heard from a leader for between one and two timeouts.
  # The timeout doubles with each failed election, up to 16 times this value. Set it to at least eight heartbeat
  # intervals.
  election: 400ms
  # Preference for this node as the leader. The leader transfers leadership to a healthy voter that has a higher
  # priority. Any voter can still be elected. If the nodes share one configuration file, set the environment variable on
  # each node instead.
  priority: 0
  # Maximum total size of the writes that are waiting for a quorum. Further writes are refused with 503.
  uncommitted_bytes_max: 64MiB
  # The Raft log is compacted when this many entries, or 32 MiB, can be removed.
  compact_entries: 50000
  # Number of Raft log entries retained for slow followers after a compaction. If the Raft log exceeds 32 MiB, at most a
  # third of it is retained.
  tail_entries: 10000
  # Maximum size of the in-memory copy of the Raft log while a follower receives a snapshot.
  log_bytes_max: 256MiB
  # If a write to the Raft log takes longer than this, the node hands over leadership and fails /readyz until the disk
  # responds.
  disk_stall: 1s

store:
  # Size of SQLite's page cache.
  cache_bytes: 16MiB

http:
  # Maximum size of a request body. Larger requests are refused with 413.
  body_bytes_max: 1MiB
  # Maximum number of open connections. Further connections are closed immediately.
  connections_max: 20000
  # Maximum number of open watch streams. Further streams are refused with 503.
  watchers_max: 1000
  # How long an idle HTTP connection stays open. Set it longer than your load balancer keeps its idle connections to the
  # nodes.
  keep_alive: 75s
  # How long a stopping node continues to serve requests while /readyz returns 503. Set it longer than your load
  # balancer needs to detect the failing health check. Default: 500ms; 0ms for a single node.
  # drain: 500ms
  # Origins whose web pages may call the API (CORS), such as https://ipam.example.com. * allows all origins; if
  # auth.core is open, any web page can then change data.
  # cors_origins: ["https://ipam.example.com"]
  # URL at which clients reach the cluster. If the URL has a path, the path is prefixed to all links, and the reverse
  # proxy must strip it from requests. Default: taken from the request.
  # public_url: https://ipam.example.com
  # Host names of this node. A request without a token is refused with 403 if it uses any other name. IP addresses and
  # names without a dot are always accepted.
  # hosts: ["ipam.internal.example.com"]
  # tls:
  #   # Certificate file (PEM) for HTTPS, including intermediate certificates. The node reloads the file within 10 s of
  #   # a change, or on SIGHUP.
  #   cert: /etc/ipam/server.pem
  #   # Private key file (PEM) of the HTTPS certificate.
  #   key: /etc/ipam/server.key
  #   # CA certificate file (PEM) for mutual TLS. If set, clients must present a certificate signed by this CA.
  #   client_ca: /etc/ipam/clients-ca.pem
  # Addresses and CIDRs of the reverse proxies whose X-Forwarded-For, X-Forwarded-Proto and X-Forwarded-Host headers are
  # trusted. Do not list addresses that anyone else can send from.
  # trusted_proxies: ["10.0.0.5"]

limits:
  # Apply rate limits to /api (not /api/v1) and /ipam. Failed logins are always limited.
  enabled: true
  # Maximum requests a second to /api. Further requests wait for up to a second, and are then refused with 429.
  api_per_second: 10
  # Maximum search requests a second to /api. Searches also count toward api_per_second.
  search_per_second: 5
  # Maximum export requests a minute to /api. Exports also count toward api_per_second.
  export_per_minute: 2
  # Maximum requests a minute to /ipam. Further requests are refused with 429.
  ipam_per_minute: 100
  # Maximum dashboard requests a minute to /ipam. These requests also count toward ipam_per_minute.
  ipam_dashboard_per_minute: 20
  # Maximum new reservations an hour under /ipam, per user.
  reservations_per_hour: 100
  # Maximum new public links an hour under /ipam, per user.
  shares_per_hour: 100
  # Maximum new notification rules an hour under /ipam, per user.
  rules_per_hour: 50
  # Maximum new webhooks an hour, per user and API.
  webhooks_per_hour: 20
  # Maximum bulk tag operations an hour under /ipam, per user.
  bulk_per_hour: 10
  # Maximum GET requests an hour to /ipam, per user.
  queries_per_hour: 500

reports:
  # Preferred font file (TTF, OTF or TTC) for non-Latin text in PDF reports. Default: bundled fonts, then system fonts.
  # font: /usr/share/fonts/truetype/wqy/wqy-microhei.ttc

dns:
  # Addresses on which this node serves DNS over UDP and TCP, such as 10.0.0.11:53. Use specific addresses, not 0.0.0.0.
  # Default: no DNS server.
  # listen: [10.0.0.11:53]
  # Addresses and CIDRs of the clients that may send queries, including secondaries. Other clients receive no response.
  allow: 127.0.0.0/8,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,::1,fc00::/7
  # How long a node that cannot reach a quorum continues to answer queries for the names in its own, possibly stale,
  # data. 0s disables stale answers.
  stale_for: 6h
  # Maximum dynamic DNS updates a minute that this node accepts with one key. Further updates receive SERVFAIL.
  updates_per_minute: 15000

# dhcp:
#   # Interfaces on which this node serves DHCP, such as eth0. List up to 64, each on a different segment and with an
#   # IPv4 address. An interface that is missing or down is served as soon as it comes up. Linux only. Default: no DHCP
#   # server.
#   interfaces: [eth0]
#   # Addresses and CIDRs of the allowed DHCP relays. Include both a relay's source address and its address in the
#   # clients' network (giaddr). Default: no relay is answered.
#   relays: [10.0.0.1, 10.3.0.0/16]

upgrade:
  # Upgrade hold, which keeps a rollback possible. While any node has this setting, the new features of this release
  # stay disabled.
  hold: false
  # Confirms that every node was stopped for an upgrade that skips a release. Without it, a cluster member with such old
  # data refuses to start. Remove it after the upgrade.
  all_stopped: false

state:
  # How often the nodes compare their data. A node whose data differs from the majority's stops serving.
  compare_every: 1h

alerts:
  # How often the leader checks for full networks, expiring leases and MAC address conflicts.
  review_every: 1m
  # How long a cluster problem must last, or a DHCP scope must go unserved, before an alert is raised. Set it longer
  # than a planned restart takes.
  after: 2m
  # Language of alert mails: en or zh.
  locale: en
  # Whether the SMTP password may be sent only over TLS. required: TLS is mandatory. offered: the password may be sent
  # without TLS, which logs a warning. auto: the same as required, apart from an exception that the upgrade notes
  # describe.
  smtp_tls: auto

notifications:
  # How often notification rules are checked.
  review_every: 5s

webhooks:
  # Addresses and CIDRs that webhooks must not reach, in addition to the built-in blocklist of link-local, metadata,
  # multicast and broadcast addresses.
  # deny: ["10.9.0.0/16"]
  # Addresses and CIDRs that webhooks may reach despite the built-in blocklist.
  # allow: ["169.254.10.0/24"]
  # Send a webhook to outbound.proxy even if the node cannot resolve its host name. Only the proxy can then restrict the
  # addresses that such a webhook reaches.
  allow_unresolved: false
  # Timeout of one delivery attempt, including the DNS lookup.
  timeout: 10s
  # Delay before the second delivery attempt. The delay before the last attempt is twice as long.
  retry_wait: 2s
  # Maximum concurrent delivery attempts across all webhooks.
  concurrency: 32
  # Maximum delivery attempts an hour for one webhook. Further events are delayed.
  per_hour: 1000
  # Continue to deliver webhooks that were created without authentication, even though auth.core is now required.
  ownerless: false

history:
  # Retention period of the audit log, which also supplies address history and watch streams.
  retention: 365d
  # Maximum number of changes in the audit log. The oldest changes are deleted first.
  rows_max: 50000000

idempotency:
  # How long the response to a request with an Idempotency-Key is stored, unless idempotency.keys_max is reached first.
  retention: 24h
  # Maximum number of stored Idempotency-Key responses. The oldest responses are deleted, even within their retention
  # period.
  keys_max: 1000000

# outbound:
#   # URL of the HTTP proxy for OpenID Connect, the keys of workload issuers and webhooks, such as
#   # http://proxy.example.com:3128. It may contain a user name and password. Traffic between nodes never uses the
#   # proxy. Default: direct connections.
#   proxy: http://proxy.example.com:3128
#   # Destinations that are reached without the proxy: domains with their subdomains, addresses and CIDRs. A domain or
#   # address may have a port.
#   no_proxy: ["internal.example.com", "10.0.0.0/8"]

# tls:
#   # Certificate file (PEM) of the cluster's CA, from which a node issues and renews its own certificate. The node
#   # presents its own certificate to clients unless http.tls.cert is set, and to other nodes unless tls.peer_cert is
#   # set.
#   ca_cert: /etc/ipam/ca.pem
#   # Private key file (PEM) of the cluster's CA. Set this option together with tls.ca_cert.
#   ca_key: /etc/ipam/ca.key
#   # Certificate file (PEM) for connections between nodes. Set all three tls.peer_* options or none.
#   peer_cert: /etc/ipam/peer.pem
#   # Private key file (PEM) for tls.peer_cert.
#   peer_key: /etc/ipam/peer.key
#   # CA certificate (PEM) that signed the other nodes' certificates.
#   peer_ca: /etc/ipam/peers-ca.pem
