# Has the nodes answer DNS: docker compose -f deploy/docker/compose.yaml -f deploy/docker/compose.dns.yaml up -d
# Each node needs an address of this machine, IPAM_DNS_1 to IPAM_DNS_3 in .env. Not 0.0.0.0: systemd-resolved has port 53
# of 127.0.0.53.
services:
  node1:
    environment: &options { DNS_PORT: 5300 }
    ports: ["${IPAM_DNS_1:-127.0.53.1}:53:5300/udp", "${IPAM_DNS_1:-127.0.53.1}:53:5300/tcp"]
  node2:
    environment: *options
    ports: ["${IPAM_DNS_2:-127.0.53.2}:53:5300/udp", "${IPAM_DNS_2:-127.0.53.2}:53:5300/tcp"]
  node3:
    environment: *options
    ports: ["${IPAM_DNS_3:-127.0.53.3}:53:5300/udp", "${IPAM_DNS_3:-127.0.53.3}:53:5300/tcp"]
