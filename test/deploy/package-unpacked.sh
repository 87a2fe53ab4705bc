# Runs the unpacked tarball as an ordinary user who may not write to it: in a path with spaces, through a symbolic
# link, and without Node on PATH. Usage: package-unpacked.sh TARBALL PORT, in an empty directory.
set -u
here=$(cd "$(dirname "$0")" && pwd)
mkdir 'my programs' bin work
tar -xzf "$1" -C 'my programs'
ln -s '../my programs'/"$(ls 'my programs')"/ipam bin/ipam
chmod -R a-w 'my programs'
user=()
if [ "$(id -u)" = 0 ]; then
    chmod 755 . && chown nobody work
    user=(setpriv --reuid=nobody --regid="$(id -g nobody)" --clear-groups)
fi
top=$PWD
cd work
"${user[@]}" env -i PATH=/none IPAM_ADMIN_PASSWORD='a long password' "$top/bin/ipam" serve --port "$2" > "$top/log" 2>&1 &
node=$!
trap 'kill $node; wait $node; echo "stopped: $?"; cat "$top/log" >&2; chmod -R u+w "$top/my programs"' EXIT

export PATH=$top/bin:$PATH HOME=$PWD XDG_CONFIG_HOME=$PWD IPAM_SERVER=http://127.0.0.1:$2
until grep -q 'the first admin was created' "$top/log"; do kill -0 $node || exit; sleep 0.1; done
IPAM_API_TOKEN=$(IPAM_PASSWORD='a long password' ipam token create --user admin)
export IPAM_API_TOKEN
ipam network add 10.0.0.0/24 >&2
. "$here/package-use.sh"
