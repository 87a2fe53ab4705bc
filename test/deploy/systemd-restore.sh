# Runs as a service under a real systemd (see systemd-boot.sh), and follows the manual's restore procedure. The service
# is node 2 of a manually configured cluster, and its data directory is a mount point. Node 1 is a plain process.
export HOME=/root IPAM_SERVER=http://127.0.0.1:24002
data=/var/lib/ipam
backup=/backups/ipam-2026-11-23.backup
# Prints the Nth bash block after a heading, without the commands that a manually configured, open cluster skips.
manual() {
    awk -v heading="$1" -v wanted="$2" '
        /^#+ / && substr($0, length($1) + 2) == heading { found = 1 }
        /^```$/ { printing = 0 }
        printing
        found && /^```bash/ && ++count == wanted { printing = 1 }' /opt/ipam/docs/operate/restore.md |
        grep -vE '^ipam (login|cluster invite|cluster join)'
}
follow() { timeout 120 bash -exc "$(cat)" >&2; }
add_network() { curl -s $IPAM_SERVER/api/v1/networks -H 'Content-Type: application/json' -d "{\"cidr\": \"$1\"}" >&2; }
networks() { curl -s $IPAM_SERVER/api/v1/networks | grep -oE '10\.[0-9.]+/24' | sort -u | xargs; }
start_other() { ipam serve --config /etc/ipam/cluster.yaml --node 1 --data-dir /srv/other "$@" >&2 & other=$!; }
stop_other() { kill $other; wait $other; }
foreign_files() { find $data ! -user ipam -printf '%P\n' | xargs; }

mkdir -p /etc/ipam /backups $data /srv/other
mount -t tmpfs -o "uid=$(id -u ipam),gid=$(id -g ipam),mode=700" tmpfs $data
mount -t tmpfs tmpfs /srv/other
mkdir -m 700 $data/lost+found
head -c 32 /dev/urandom | base64 | install -o ipam -m 600 /dev/stdin /etc/ipam/cluster.secret
cat > /etc/ipam/cluster.yaml <<'YAML'
secret_file: /etc/ipam/cluster.secret
auth: { core: open }
nodes:
  - { node_id: 1, raft_addr: "127.0.0.1:25001", api_addr: "127.0.0.1:24001" }
  - { node_id: 2, raft_addr: "127.0.0.1:25002", api_addr: "127.0.0.1:24002" }
YAML
echo IPAM_NODE=2 > /etc/ipam/node.env
start_other
timeout 120 systemctl start ipam || exit
add_network 10.1.0.0/24
ipam backup $backup >&2
add_network 10.2.0.0/24

ipam restore $backup --data-dir $data --set-aside >&2
echo "while running: $?, $(networks), not the service's: $(foreign_files)"
echo "a drill elsewhere: $(ipam restore $backup --data-dir /srv/drill | grep -o 'node . is')"
stop_other

# A node that once joined its cluster still has this variable.
echo IPAM_JOIN=true >> /etc/ipam/node.env
manual 'Restore a cluster on an existing machine' 1 | follow
echo "restored: $?, $(networks), not the service's: $(foreign_files)"

manual 'Restore a cluster on an existing machine' 2 | sed "/^systemctl/d; s|$data|/srv/other|" | follow
start_other --join
ipam cluster add 1 127.0.0.1:25001 >&2
echo "rejoined: $?, $(IPAM_SERVER=http://127.0.0.1:24001 networks)"
stop_other

ipam set-aside --data-dir /srv/other --put-back /srv/other/.set-aside-* >&2
manual 'Put the data back' 1 | sed "s|\.set-aside-.*|$(basename $data/.set-aside-*)|" | follow
start_other
timeout 120 systemctl start ipam
echo "put back: $?, $(networks), not the service's: $(foreign_files)"
stop_other

systemctl stop ipam
mount --bind $data/state $data/state
before=$(ls -A $data)
ipam set-aside --data-dir $data >&2
echo "with a mount inside: $?, $([ "$(ls -A $data)" = "$before" ] && echo unchanged)"
umount $data/state

ipam set-aside --data-dir $data >&2 && ipam restore $backup --data-dir $data >&2 && timeout 120 systemctl start ipam
echo "in two steps: $?, $(networks), not the service's: $(foreign_files)"
