# Runs as a service under a real systemd: three nodes are not ready for various reasons, and must say why.
# systemd.release.test.ts compares each line that this script prints.
state() { systemctl show "ipam-$1" --property="$2" --value; }
until_true() { for _ in $(seq 120); do "$@" && return; sleep 0.5; done; echo "never true: $*"; false; }
has_status() { [[ $(state "$1" StatusText) == *"$2"* ]]; }
await_status() { until_true has_status "$@" && echo "node $1 is $(state "$1" ActiveState): $2"; }
is_next() { curl -s http://127.0.0.1:24101/api/v1/cluster/status | grep -q "\"next\":\"$1\""; }
put() { install -o ipam -m 600 "$1" "$2"; }

mkdir -p /etc/ipam
cd /etc/ipam || exit
for name in old new; do head -c 32 /dev/urandom | base64 > $name; done
printf '%s\n' 'raft: { heartbeat: 250ms, election: 2s, disk_stall: 10s }' nodes: > cluster.yaml
for n in 1 2 3; do
    echo "  - { node_id: $n, raft_addr: '127.0.0.1:2411$n', api_addr: '127.0.0.1:2410$n' }" >> cluster.yaml
    put old secret-$n
    variables="IPAM_DATA_DIR=/var/lib/ipam-$n IPAM_NODE=$n IPAM_SECRET_FILE=/etc/ipam/secret-$n"
    sed "s|^StateDirectory=ipam|&-$n|; s|^Environment=.*|& $variables|" \
        /etc/systemd/system/ipam.service > "/etc/systemd/system/ipam-$n.service"
done
# systemd forgets a stopped unit, and its status, unless another unit refers to it, as one does to an enabled service.
printf '[Unit]\nBefore=ipam-3.service\n' > /etc/systemd/system/keep.target
systemctl daemon-reload
systemctl start keep.target

# A new cluster, in which node 3 has the wrong secret at first.
put new secret-3
systemctl start --no-block ipam-1
await_status 1 'waiting for node 2 and node 3'
systemctl start --no-block ipam-2 ipam-3
await_status 3 'different secret_file'
put old secret-3
timeout 60 systemctl start ipam-1 ipam-2 ipam-3 && echo "started: $(state 3 StatusText)"

# Node 3 misses two steps of a rotation, and then gets the first step as the manual gives it.
systemctl stop ipam-3
await_status 3 Stopped
for n in 1 2; do put new secret-$n.also; done
systemctl reload ipam-1 ipam-2
until_true is_next swap
for n in 1 2; do put new secret-$n && put old secret-$n.also; done
systemctl reload ipam-1 ipam-2
until_true is_next wait
systemctl start --no-block ipam-3
await_status 3 'has changed to a secret that this node lacks'
systemctl kill --kill-who=main -s HUP ipam-3 || echo 'the signal was not sent'
systemctl status ipam-3 >&2
put new secret-3.also && timeout 60 systemctl reload ipam-3
echo "reloaded: $?, $(state 3 StatusText), restarts: $(state 3 NRestarts)"

# The quorum is lost, and returns.
systemctl stop ipam-1 ipam-2
await_status 3 'Not ready:'
timeout 60 systemctl start ipam-1 ipam-2
await_status 3 Ready

# A backup is restored on node 3 while its cluster is running, so the node refuses to serve.
ipam backup /tmp/backup --server http://127.0.0.1:24101 >&2
systemctl stop ipam-3
rm -r /var/lib/ipam-3
put new secret-3 && put old secret-3.also
IPAM_NODE=3 IPAM_SECRET_FILE=/etc/ipam/secret-3 ipam restore /tmp/backup --config cluster.yaml --data-dir /var/lib/ipam-3 >&2
chown -R ipam: /var/lib/ipam-3
systemctl start --no-block ipam-3
refuses() { journalctl -u ipam-3 | grep -q 'this node serves nothing'; }
until_true refuses
await_status 3 'Not ready:'
reason=$(curl -s http://127.0.0.1:24103/readyz | sed -n 's/^not ready: node: //p')
until_true has_status 3 "${reason:-no reason}" && echo 'the status has the reason of /readyz'
journalctl --no-pager -u 'ipam-*' >&2
