#!/bin/bash
# Boots systemd in a container without a network, on a throwaway overlay of this machine's files, and runs a script in
# it as a service. Usage: systemd-boot.sh PROJECT SCRIPT RESULTS, as root and under `unshare --mount`. The script's
# stdout goes to RESULTS/said, and its stderr to RESULTS/told.
# With IPAM_PACKAGES, a directory that the script finds at /packages, nothing is installed and there is no Node.
# Otherwise `node` is IPAM_TEST_NODE, for which the project's addons were installed.
# IPAM_TEST_ROOT names another system than this machine's, such as one made by debootstrap.
set -eu
project=$1 script=$2 results=$3
place=$results/place
mkdir -p "$place"
mount -t tmpfs tmpfs "$place"
mkdir "$place/upper" "$place/work" "$place/root"
mount -t overlay overlay -o "lowerdir=${IPAM_TEST_ROOT:-/},upperdir=$place/upper,workdir=$place/work" "$place/root"
root=$place/root
node=

# The project is mounted at /opt/ipam, as it may be in /tmp, which the container replaces.
mkdir -p "$root/opt/ipam"
rm -f "$root/usr/local/bin/ipam"
if [ -n "${IPAM_PACKAGES-}" ]; then
    # policy-rc.d is how images for containers forbid packages to start services.
    rm -f "$root"/usr/{,local/}bin/node{,js} "$root/usr/sbin/policy-rc.d"
else
    # Install as docs/operate/deploy.md describes it for npm.
    printf '#!/bin/sh\nexec node /opt/ipam/dist/bin/ipam.js "$@"\n' > "$root/usr/local/bin/ipam"
    chmod +x "$root/usr/local/bin/ipam"
    # With its whole prefix, where it may have libraries, and out of any home, which the units hide.
    node=--bind-ro=${IPAM_TEST_NODE%/bin/*}:/opt/node
    ln -sf "/opt/node/bin/${IPAM_TEST_NODE##*/}" "$root/usr/local/bin/node"
    install "$project/deploy/ipam-backup" "$project/deploy/ipam-rolling-restart" "$root/usr/local/bin/"
    install -m 644 "$project"/deploy/systemd/*.service "$project"/deploy/systemd/*.timer "$root/etc/systemd/system/"
    install -Dm 644 "$project/deploy/systemd/ipam.sysusers" "$root/etc/sysusers.d/ipam.conf"
fi

cat > "$root/etc/systemd/system/trial.service" <<UNIT
[Unit]
After=basic.target
Requires=basic.target
[Service]
Type=oneshot
TimeoutStartSec=540
ExecStart=/bin/bash -x /results/script
StandardOutput=append:/results/said
StandardError=append:/results/told
ExecStopPost=/bin/systemctl --force poweroff
UNIT
cp "$script" "$results/script"
# A new machine id, so that systemd does not treat this as a first boot. And do not wait for a network.
tr -d - < /proc/sys/kernel/random/uuid > "$root/etc/machine-id"
ln -sf /dev/null "$root/etc/systemd/system/systemd-networkd-wait-online.service"
older=${IPAM_OLDER_PROGRAM:+--bind-ro=${IPAM_OLDER_PROGRAM%/dist/bin/ipam.js}:/older}
# Boot straight into trial.service, so that the host's own services are not started.
SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 exec systemd-nspawn --quiet --register=no --keep-unit --private-network \
    --link-journal=no --bind="$results:/results" --bind-ro="$project:/opt/ipam" ${older:+"$older"} ${node:+"$node"} \
    ${IPAM_PACKAGES:+"--bind-ro=$IPAM_PACKAGES:/packages"} --directory="$root" --boot systemd.unit=trial.service
