# Runs as a service under a real systemd: three nodes restart one at a time while a client writes. If /older has an
# older checkout, the nodes start on that version. systemd.release.test.ts compares each line that this script prints.
new=/opt/ipam/dist/bin/ipam.js
older=/older/dist/bin/ipam.js
[ -e $older ] || older=
use() {
    rm /usr/local/bin/ipam
    printf '#!/bin/sh\nexec node "%s" "$@"\n' "$1" > /usr/local/bin/ipam
    chmod +x /usr/local/bin/ipam
}
mkdir -p /etc/ipam
head -c 32 /dev/urandom | base64 > /etc/ipam/cluster.secret
chown ipam /etc/ipam/cluster.secret
chmod 600 /etc/ipam/cluster.secret
{
    echo 'secret_file: /etc/ipam/cluster.secret'
    echo 'nodes:'
    for n in 1 2 3; do echo "  - { node_id: $n, raft_addr: '127.0.0.1:2411$n', api_addr: '127.0.0.1:2410$n' }"; done
} > /etc/ipam/cluster.yaml
# All three nodes run on this machine, each as its own unit. $1 is the units' Type.
units() {
    for n in 1 2 3; do
        sed "s/^StateDirectory=ipam/&-$n/; s/^Environment=.*/& IPAM_DATA_DIR=\/var\/lib\/ipam-$n IPAM_NODE=$n/; s/^Type=.*/Type=$1/" \
            /etc/systemd/system/ipam.service > "/etc/systemd/system/ipam-$n.service"
    done
    systemctl daemon-reload
}
# A fake ssh for ipam-rolling-restart: runs the command locally, on the unit of that node.
cat > /usr/local/bin/ssh <<'SSH'
#!/bin/bash
unit=ipam-${1#node}
shift
[ "$1" = sudo ] && shift
exec "${@/%ipam/$unit}"
SSH
chmod +x /usr/local/bin/ssh

# Tries one node after another with the same idempotency key until one succeeds.
write() {
    for _ in $(seq 100); do
        for n in 1 2 3; do
            curl -sf -m 20 -o /dev/null "http://127.0.0.1:2410$n/api/v1/allocations" -H "Idempotency-Key: $1" \
                -H 'Content-Type: application/json' -d '{"network_id": "net-1"}' && return
        done
        sleep 0.1
    done
    return 1
}
count() { curl -s "http://127.0.0.1:2410$1/api/v1/allocations" | grep -o '"alloc-[0-9]*"' | sort -u | wc -l; }
programs() { for n in 1 2 3; do curl -s "http://127.0.0.1:2410$n/version"; echo; done | grep -o '"commit":"[^"]*"' | sort -u; }
# The command versions that are in use, and those that the members support.
versions() { for n in 1 2 3; do curl -s "http://127.0.0.1:2410$n/api/v1/cluster/status"; done | grep -oP '"command_version":\K\d+' | sort -u; }
wait_for_one_version() { for _ in $(seq 300); do [ "$(versions | wc -l)" = 1 ] && break; sleep 0.2; done; }

# An older version may not support Type=notify, and systemd would wait for it forever.
if [ -n "$older" ]; then use "$older" && units exec; else units notify; fi
systemctl start ipam-1 ipam-2 ipam-3
for n in 1 2 3; do until curl -sf "http://127.0.0.1:2410$n/readyz" >&2; do sleep 0.2; done; done
curl -s http://127.0.0.1:24101/api/v1/networks -H 'Content-Type: application/json' -d '{"cidr": "10.0.0.0/16"}' >&2
before=$(programs)
wait_for_one_version
echo "command version: $(versions)"

while [ ! -e /tmp/enough ]; do
    key=$(cat /proc/sys/kernel/random/uuid)
    if write "$key"; then echo "$key" >> /tmp/written; else echo "$key" >> /tmp/lost; fi
done 2>/dev/null &
writer=$!
use "$new"
units notify
ipam-rolling-restart node1 node2 node3
echo "restarted: $?"
touch /tmp/enough
wait $writer
echo "lost: $(cat /tmp/lost 2>/dev/null | wc -l)"
[ "$(wc -l < /tmp/written)" -gt 0 ] && [ "$(count 1) $(count 2) $(count 3)" = "$(for _ in 1 2 3; do wc -l < /tmp/written; done | xargs)" ] &&
    echo 'every node has all that was written'
[ -n "$older" ] && [ "$(programs)" != "$before" ] && [ "$(programs | wc -l)" = 1 ] && echo 'all run the new program'
wait_for_one_version
echo "command version: $(versions)"

systemctl kill --kill-who=main -s STOP ipam-3
ipam-rolling-restart node1 node2 node3
echo "with node3 frozen: $?"
systemctl kill --kill-who=main -s CONT ipam-3

# A wrong secret cuts off each node that restarts, while a balancer keeps asking whether it is ready.
secret=$(cat /etc/ipam/cluster.secret)
head -c 32 /dev/urandom | base64 > /etc/ipam/cluster.secret
while sleep 0.1; do curl -s -o /dev/null http://127.0.0.1:24103/readyz; done &
balancer=$!
IPAM_READY_SECONDS=6 ipam-rolling-restart node3 node2 node1
echo "with a wrong secret: $?"
kill $balancer
write after-the-wrong-secret && echo 'the other two go on'
echo "$secret" > /etc/ipam/cluster.secret

systemctl stop ipam-3
ipam-rolling-restart node1 node2 node3
echo "with node3 down: $?"

if [ -n "$older" ]; then
    use "$older"
    systemctl start --no-block ipam-3
    for _ in $(seq 600); do
        journalctl -u ipam-3 | grep -q 'newer' && echo 'the older program refuses the data' && break
        curl -sf http://127.0.0.1:24103/readyz >&2 && echo 'the older program takes the data' && break
        sleep 0.1
    done
fi
journalctl --no-pager -u 'ipam-*' >&2
