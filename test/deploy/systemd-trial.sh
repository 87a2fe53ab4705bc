# Runs as a service under a real systemd (see systemd-boot.sh). systemd.release.test.ts compares each line that it prints.
url=https://127.0.0.1:24001
serial() { openssl s_client -connect 127.0.0.1:24001 </dev/null 2>/dev/null | openssl x509 -noout -serial; }
certificate() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=ipam \
        -addext subjectAltName=IP:127.0.0.1 -keyout /etc/ipam/server.key -out /etc/ipam/server.pem
    chown ipam /etc/ipam/server.key
}
state() { systemctl show ipam --property="$1" --value; }
# Waits up to 30 s for something that systemd does in the background.
until_true() { for _ in $(seq 300); do "$@" && return; sleep 0.1; done; false; }

mkdir -p /etc/ipam
certificate
cat > /etc/ipam/cluster.yaml <<'YAML'
listen: ["127.0.0.1:24001"]
http: { tls: { cert: /etc/ipam/server.pem, key: /etc/ipam/server.key } }
YAML
printf 'IPAM_SERVER=%s\nIPAM_CA=/etc/ipam/server.pem\nIPAM_BACKUPS_KEPT=2\n' $url > /etc/ipam/backup.env

systemctl start ipam
echo "started: $?, ready: $(curl -sk -o /dev/null -w '%{http_code}' $url/readyz)"
curl -sk -X POST $url/api/v1/networks -H 'Content-Type: application/json' -d '{"cidr": "10.0.0.0/24"}' >&2

pid=$(state MainPID) old=$(serial)
certificate
systemctl reload ipam
renewed() { [ -n "$(serial)" ] && [ "$(serial)" != "$old" ]; }
until_true renewed && [ "$(state MainPID)" = "$pid" ] && echo 'reloaded: another certificate, the same process'

for _ in 1 2 3; do systemctl start ipam-backup; echo "backup: $?"; sleep 1; done
echo "kept: $(ls /var/lib/ipam-backups | grep -c '^ipam-.*backup$')"

kill -KILL "$pid"
back() { [ "$(state MainPID)" != "$pid" ] && [ "$(state ActiveState)" = active ]; }
until_true back
echo "killed, and back with $(curl -sk $url/api/v1/networks | grep -o 10.0.0.0/24)"

systemctl stop ipam
echo "stopped: $(state Result)"
systemctl start ipam-backup
echo "backup of a node that is down: $?, $(systemctl is-failed ipam-backup), kept: $(ls /var/lib/ipam-backups | grep -c '^ipam-.*backup$')"

echo IPAM_DNS_LISTEN=127.0.0.1:53 > /etc/ipam/node.env
systemctl start ipam
echo "port 53: $?"
systemctl stop ipam
install -Dm 644 /opt/ipam/deploy/systemd/low-ports.conf /etc/systemd/system/ipam.service.d/low-ports.conf
systemctl daemon-reload && systemctl restart ipam
curl -sk -X POST $url/api/v1/zones -H 'Content-Type: application/json' -d '{"name": "lab.example"}' >&2
echo "with the drop-in: $(dig @127.0.0.1 +short lab.example NS), $(dig @127.0.0.1 +short +tcp lab.example NS)"

ip netns add client
ip link add e0 up type veth peer name e0 netns client
ip addr add 10.0.0.11/24 dev e0
ip -n client link set e0 up address 02:00:00:00:00:01
echo IPAM_DHCP_INTERFACES=e0 > /etc/ipam/node.env
systemctl restart ipam
curl -sk -X PUT $url/api/v1/networks/net-1/dhcp -H 'Content-Type: application/json' -d '{"ranges": []}' >&2
curl -sk $url/api/v1/allocations -H 'Content-Type: application/json' \
    -d '{"network_id": "net-1", "ip": "10.0.0.40", "mac_address": "02:00:00:00:00:01"}' >&2
echo "port 67: $(ip netns exec client busybox udhcpc -i e0 -fnq -t 30 -T 1 -s /bin/true 2>&1 | grep -o 'lease of [0-9.]*')"

ip -n client addr add 10.0.0.41/24 dev e0
printf 'IPAM_SERVER=%s\nIPAM_CA=/etc/ipam/server.pem\nIPAM_SCAN=10.0.0.40/30 --interval 2\n' $url > /etc/ipam/scan.env
systemctl start ipam-scan
echo "scan: $?, reserved: $(curl -sk $url/api/v1/reservations | grep -o 10.0.0.41 | uniq), timer: $(systemctl is-enabled ipam-scan.timer)"

# A host has two of the range's three addresses. The first client asks for one of them, and the second finds none.
ip -n client link set e0 address 02:00:00:00:00:02
ip -n client addr add 10.0.0.50/24 dev e0
ip -n client addr add 10.0.0.51/24 dev e0
ip -n client link add link e0 name m0 up address 02:00:00:00:00:03 type macvlan
range=$(curl -sk $url/api/v1/ranges -H 'Content-Type: application/json' \
    -d '{"network_id": "net-1", "first": "10.0.0.50", "last": "10.0.0.52"}' | grep -o 'range-[0-9]*' | head -1)
curl -sk -X PUT $url/api/v1/networks/net-1/dhcp -H 'Content-Type: application/json' -d "{\"ranges\": [\"$range\"]}" >&2
ip netns exec client sysctl -q net.ipv4.conf.all.arp_ignore=1
join() { ip netns exec client busybox udhcpc -i m0 -r 10.0.0.50 -fnq -t "$1" -T 3 -s /bin/true 2>&1 | grep -o 'lease of [0-9.]*\|no lease'; }
echo "probed: $(join 10)"
ip -n client link set m0 address 02:00:00:00:00:04
echo "the next client: $(join 1)"
echo "$(curl -sk $url/api/v1/networks/net-1/dhcp | grep -o '"probing":"[a-z-]*"'), $(curl -sk $url/metrics | grep ^ipam_dhcp_unprobed)"
systemctl stop ipam

echo 'lisen: []' >> /etc/ipam/cluster.yaml
systemctl start ipam
echo "wrong option: $?, $(state ActiveState), restarts: $(state NRestarts)"
journalctl --no-pager -u ipam -u ipam-backup -u ipam-scan >&2
