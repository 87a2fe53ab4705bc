# Runs as a service under a real systemd (see systemd-boot.sh). package.release.test.ts compares each line that it prints.
export DEBIAN_FRONTEND=noninteractive HOME=/root IPAM_SERVER=http://127.0.0.1:8080
state() { systemctl show ipam --property="$1" --value; }
# Prints the exit code, then what the package's scripts said. Without apt's lists, which take seconds to read.
apt_get() {
    apt-get -y -o Dir::Etc::SourceParts=/none -o Dir::Etc::SourceList=/none -o Dpkg::Use-Pty=0 "${@:2}" > /tmp/apt 2>&1
    echo "$1: $?"
    grep -E '^(ipam:|  (console|password|then|or,|runuser)|dpkg: )' /tmp/apt
    cat /tmp/apt >&2
}
# This machine's other packages would rebuild their indexes after each step.
: > /var/lib/dpkg/triggers/File
deb=$(echo /packages/ipam_*.deb)
cd "$(mktemp -d)"
command -v node

apt_get install install "$deb"
systemctl is-active --quiet ipam || exit
echo "$(state UnitFileState), $(state OOMPolicy), on $(grep -c '^ *[0-9]*: 0100007F:1F90 00000000:0000 0A' /proc/net/tcp) loopback port"
echo "without a token: $(curl -s -o /dev/null -w '%{http_code}' $IPAM_SERVER/api/v1/networks)"
password() { journalctl -u ipam | sed -n 's/.* with the password //p'; }
until [ -n "$(password)" ]; do sleep 0.1; done
IPAM_PASSWORD=$(password) ipam login --user admin >&2
ipam network add 10.0.0.0/24 >&2
ipam allocate --network 10.0.0.0/24 --hostname first | grep -o -m 1 '10\.0\.0\.1\b'
IPAM_API_TOKEN=$(IPAM_PASSWORD=$(password) ipam token create --user admin)
export IPAM_API_TOKEN
. /opt/ipam/test/deploy/package-use.sh
echo "IPAM_API_TOKEN=$IPAM_API_TOKEN" > /etc/ipam/backup.env
systemctl start ipam-backup && systemctl reload ipam && echo 'backed up and reloaded'
. /usr/share/bash-completion/completions/ipam && complete -p ipam

dpkg-deb --raw-extract "$deb" newer
sed -i 's/^Version: .*/&+1/' newer/DEBIAN/control
echo newer > newer/usr/lib/ipam/dist/commit
dpkg-deb -Znone --build newer /var/tmp/newer.deb >&2
echo '# mine' >> /etc/ipam/cluster.yaml
apt_get upgrade install /var/tmp/newer.deb
echo "$(curl -s $IPAM_SERVER/version | grep -o newer), $(tail -n 1 /etc/ipam/cluster.yaml), $(ipam list --hostname first | grep -o '10\.0\.0\.1\b')"

apt_get remove remove ipam
echo "$(state ActiveState), left: $(ls -d /usr/bin/ipam* /usr/lib/ipam /etc/ipam/cluster.yaml 2>/dev/null | xargs)"
apt_get 'install again' install /var/tmp/newer.deb
ipam list --hostname first | grep -o '10\.0\.0\.1\b'

# The node becomes a cluster, and the command line and the backups find it by themselves.
echo IPAM_AUTH_CORE=open > /etc/ipam/node.env
ipam cluster init --address 127.0.0.1 2>&1 | grep -o 'IPAM_AUTH_CORE=open in /etc/ipam/node.env'
rm /etc/ipam/node.env
ipam cluster init --address 127.0.0.1 >&2 && stat -c '%U %a' /etc/ipam/{cluster.secret,ca.key,ca.pem} | xargs
env -u IPAM_SERVER HOME=/none ipam list --hostname first | grep -o '10\.0\.0\.1\b'
systemctl start ipam-backup && echo 'a member is backed up'
rm /etc/ipam/{backup.env,cluster.secret,ca.key,ca.pem}
apt_get purge purge ipam
echo "left: $(ls -d /etc/ipam /etc/systemd/system/*/ipam* /var/lib/ipam 2>/dev/null | xargs)"
rm -r /var/lib/ipam /var/lib/ipam-backups

systemctl mask ipam
apt_get 'only the command' install /var/tmp/newer.deb
echo "$(state ActiveState), $(ipam --version | grep -o newer)"
dpkg --purge ipam >&2
systemctl unmask ipam

# The package's scripts know by this directory that systemd runs.
mv /run/systemd/system /run/systemd/system.hidden
apt_get 'without systemd' install /var/tmp/newer.deb
dpkg --purge ipam >&2
mv /run/systemd/system.hidden /run/systemd/system

# A cluster's member that was set up by hand, and whose peers never come.
mkdir -p /etc/ipam
head -c 32 /dev/urandom | base64 | install -o ipam -m 600 /dev/stdin /etc/ipam/cluster.secret
{
    echo 'secret_file: /etc/ipam/cluster.secret'
    echo 'nodes:'
    for n in 1 2 3; do echo "  - { node_id: $n, raft_addr: '127.0.0.1:2411$n', api_addr: '127.0.0.1:2410$n' }"; done
} | tee by-hand.yaml > /etc/ipam/cluster.yaml
echo IPAM_NODE=2 > /etc/ipam/node.env
apt_get 'with a configuration' install /var/tmp/newer.deb
cp /opt/ipam/deploy/systemd/ipam.service /etc/systemd/system/
systemctl enable ipam
apt_get 'upgrade of a member' install --reinstall /var/tmp/newer.deb
until curl -sf http://127.0.0.1:24102/livez >&2; do sleep 0.1; done
cmp by-hand.yaml /etc/ipam/cluster.yaml && ls /etc/ipam | xargs
journalctl --no-pager -u ipam -u ipam-backup >&2
