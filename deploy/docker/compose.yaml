# Three nodes and a balancer on one machine: docker compose -f deploy/docker/compose.yaml up -d
# Beforehand, once: echo "IPAM_SECRET=$(head -c 32 /dev/urandom | base64)" > deploy/docker/.env
# The nodes encrypt the traffic between them with that secret. Clients connect without TLS.
# For upgrades, backups and secret rotation, see docs/operate/compose.md.
name: ipam

x-node: &node
  image: ${IPAM_IMAGE:-ipam}
  build:
    context: ../..
    dockerfile: deploy/docker/Dockerfile
  # Compose cannot copy `secrets` and `configs` into a read-only container, and a mounted file would keep its owner on
  # the host, who need not be user 1000. So each node writes its files itself, into memory.
  entrypoint:
    - sh
    - -ec
    - |
      umask 077
      printf %s "$$CLUSTER_SECRET" > /run/ipam/cluster.secret
      printf %s "$$CLUSTER_YAML" > /run/ipam/cluster.yaml
      [ -z "$${CLUSTER_SECRET_ALSO-}" ] || printf %s "$$CLUSTER_SECRET_ALSO" > /run/ipam/cluster.secret.also
      # For `ipam restore --old-secret-file`.
      [ -z "$${OLD_SECRET-}" ] || printf %s "$$OLD_SECRET" > /run/ipam/old.secret
      unset CLUSTER_SECRET CLUSTER_SECRET_ALSO OLD_SECRET
      # For compose.dns.yaml. The option takes no 0.0.0.0, and the container's address is known only now.
      # Other commands skip this, because a stopped node's name does not resolve under `docker compose run`.
      if [ "$${1-}" = serve ] && [ -n "$${DNS_PORT-}" ]; then
        export IPAM_DNS_LISTEN="$$(getent ahostsv4 "node$$IPAM_NODE" | sed 's/ .*//;q'):$$DNS_PORT"
      fi
      exec ipam "$$@"
    - ipam
  command: [serve]
  tmpfs: ["/run/ipam:uid=1000,gid=1000,mode=0700,size=1m"]
  environment: &options
    CLUSTER_SECRET: ${IPAM_SECRET:?put it into deploy/docker/.env, as the top of compose.yaml shows}
    # The second secret, which the nodes also accept during a rotation.
    CLUSTER_SECRET_ALSO: ${IPAM_SECRET_ALSO:-}
    CLUSTER_YAML: |
      secret_file: /run/ipam/cluster.secret
      nodes:
        - { node_id: 1, raft_addr: "node1:5001", api_addr: "node1:8080" }
        - { node_id: 2, raft_addr: "node2:5001", api_addr: "node2:8080" }
        - { node_id: 3, raft_addr: "node3:5001", api_addr: "node3:8080" }
    IPAM_CONFIG: /run/ipam/cluster.yaml
    IPAM_PEER_LISTEN: 0.0.0.0:5001
    # These have no value here, so they are passed on only if they are set. A default would override cluster.yaml.
    IPAM_UPGRADE_HOLD:
    IPAM_UPGRADE_ALL_STOPPED:
    IPAM_JOIN:
    # Without it the first leader makes a password for `admin` and prints it: docker compose logs | grep password
    IPAM_ADMIN_PASSWORD: ${IPAM_ADMIN_PASSWORD:-}
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 30s

services:
  node1:
    <<: *node
    environment: { <<: *options, IPAM_NODE: 1 }
    volumes: ["node1:/data"]
  node2:
    <<: *node
    environment: { <<: *options, IPAM_NODE: 2 }
    volumes: ["node2:/data"]
  node3:
    <<: *node
    environment: { <<: *options, IPAM_NODE: 3 }
    volumes: ["node3:/data"]

  balancer:
    image: docker.io/library/haproxy:2.6
    environment:
      IPAM_FRONT: "*:8080"
      IPAM_NODE_1: node1:8080
      IPAM_NODE_2: node2:8080
      IPAM_NODE_3: node3:8080
    volumes: ["../haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
    ports: ["127.0.0.1:8080:8080"]
    depends_on: [node1, node2, node3]
    restart: unless-stopped

volumes: { node1: {}, node2: {}, node3: {} }
