# Runs as a service under a real systemd (see systemd-boot.sh), with the commands of docs/use/dns-push.md for BIND.
# systemd.release.test.ts compares each line that it prints.
export IPAM_SERVER=http://127.0.0.1:24001
until_true() { for _ in $(seq 300); do "$@" && return; sleep 0.1; done; false; }
ask() { dig @127.0.0.1 +short "$@"; }
resolves() { ask "$@" | grep -q '^[^;]'; }
# Prints the manual's block of commands that contains the given text.
block() { awk -v RS='```' -v text="$1" 'NR % 2 == 0 && index($0, text) { sub(/^[a-z]*\n/, ""); print }' /opt/ipam/docs/use/dns-push.md; }

systemd-analyze verify /etc/systemd/system/ipam-dns-push.service >&2
echo "verified: $?"

mkdir -p /etc/ipam /var/lib/prometheus/node-exporter
echo 'listen: ["127.0.0.1:24001"]' > /etc/ipam/cluster.yaml
systemctl start ipam
ipam network add 10.1.0.0/16 >&2
block 'ipam zone add' | grep '^ipam zone' | bash -e >&2
ipam allocate -n 10.1.0.0/16 -H web-1 >&2

block tsig-keygen | bash -e >&2
printf '@ 60 SOA localhost. hostmaster.corp.example. 1 60 10 604800 5\n@ 60 NS localhost.\n' > /var/lib/bind/corp.example.db
cp /var/lib/bind/{corp.example,1.10.in-addr.arpa}.db
{
    echo 'options { directory "/var/cache/bind"; listen-on { 127.0.0.1; }; recursion no; notify no; dnssec-validation no; }; controls { };'
    block update-policy
    block update-policy | grep -v include | sed s/corp.example/1.10.in-addr.arpa/
} > /etc/bind/trial.conf
named -g -4 -u bind -c /etc/bind/trial.conf >&2 &
until_true resolves corp.example SOA

block 'systemctl enable' | sed -e '/^IPAM_API_TOKEN/d' -e "s|^IPAM_SERVER=.*|IPAM_SERVER=$IPAM_SERVER|" \
    -e 's|--to .*|--to 127.0.0.1 --key-file /etc/ipam/dns.key|' | bash -e >&2
until_true resolves web-1.corp.example
until_true resolves -x 10.1.0.1
echo "pushed: $(ask web-1.corp.example), $(ask -x 10.1.0.1)"

block 'ln -s' | bash -e >&2
until_true runuser -u nobody -- grep -q '^ipam_dns_push_last_success.* [1-9]' /var/lib/prometheus/node-exporter/ipam-dns-push.prom
echo "others can read: $(find /var/lib/ipam-dns-push -type f -perm -o=r -printf %P)"

block systemd-run | bash -e >&2
echo "run once with --force: $?"
ipam allocate -n 10.1.0.0/16 -H web-2 >&2
until_true resolves web-2.corp.example
echo "started again: $(ask web-2.corp.example)"

systemctl stop ipam-dns-push
echo "stopped: $(systemctl show ipam-dns-push --property=Result --value)"
journalctl --no-pager -u ipam-dns-push >&2
