# Shared by .ci/run and .ci/release: installs programs, runs tests, and prints the totals. Needs Debian and root.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
export DEBIAN_FRONTEND=noninteractive
# Everything is installed here, so a test that is skipped for a missing program is a failure.
export IPAM_TEST_FORBID_SKIPS=1

# need PACKAGE COMMAND...: the Debian package is installed unless the command succeeds.
missing=()
need() { "${@:2}" >/dev/null 2>&1 || missing+=("$1"); }
need haproxy command -v haproxy
need slapd test -x /usr/sbin/slapd
need ldap-utils command -v ldapmodify
need gcc command -v cc
need curl command -v curl
need jq command -v jq
need chromium-headless-shell command -v chromium-headless-shell
need poppler-utils command -v pdftotext
need fonts-wqy-microhei test -e /usr/share/fonts/truetype/wqy/wqy-microhei.ttc
need bind9-utils command -v named-checkzone
need bind9 test -x /usr/sbin/named
need bind9-dnsutils command -v dig
need knot command -v knotd
need nsd command -v nsd
need nftables command -v nft
need kea-dhcp4-server command -v kea-dhcp4
need isc-dhcp-client command -v dhclient
need isc-dhcp-relay command -v dhcrelay
need dhcpcd-base command -v dhcpcd
need dnsmasq-base command -v dnsmasq
need fping command -v fping
need python3-flask python3 -c 'import flask'
need python3-requests python3 -c 'import requests'
need python3-pynetbox /usr/bin/python3 -c 'import pynetbox'
need faketime command -v faketime
need bubblewrap command -v bwrap
need iproute2 command -v ip
need busybox-static dpkg -s busybox-static

status=0
runs_started=0
notes=$(mktemp -d)
trap 'rm -rf "$notes"' EXIT
log=$notes/tests

# step TEXT: says what begins now, and notes when.
step() { echo "ci: after $SECONDS s, $1" | tee -a "$notes/steps"; }
# install WHAT COMMAND...: tries twice, as a registry may fail for a moment.
install() {
  local output
  output=$("${@:2}" 2>&1) && return
  sleep 10
  output=$("${@:2}" 2>&1) && return
  tail -n 20 <<<"$output" >&2
  echo "ci: $1 could not be installed" | tee -a "$notes/not-installed" >&2
}
apt_install() {
  apt-get -o DPkg::Lock::Timeout=120 -qq update &&
    apt-get -o DPkg::Lock::Timeout=120 -qq install -y --no-install-recommends "$@"
}
# conda FOLDER PROGRAM PACKAGE...: the packages are installed unless the folder has the program.
conda() {
  [ -x "$1/bin/$2" ] || install "${*:3}" timeout 300 micromamba create -y -q -p "$1" -c conda-forge "${@:3}"
}
# The upgrade tests and test/programs compare with the last release.
build_last_release() { node bin/build-release.mjs >"$notes/older-program"; }

# install_and_build [COMMAND]: starts the installations, and builds. The command installs further programs.
installers=()
install_and_build() {
  # The installations mostly wait for the network and the disk, so they run in the background.
  if [ "${#missing[@]}" -gt 0 ]; then
    echo "ci: installing ${missing[*]}"
    install "Debian's packages" apt_install "${missing[@]}" &
    installers+=($!)
  fi
  install 'the last release' build_last_release &
  installers+=($!)
  "$@" &
  installers+=($!)
  npm run build # If it fails, npm test tries again and reports it.
}

# Exits if anything could not be installed.
await_installations() {
  wait "${installers[@]}"
  if [ -s "$notes/not-installed" ]; then
    cat "$notes/not-installed"
    echo "0 passed, $(wc -l <"$notes/not-installed") failed"
    exit 1
  fi
  IPAM_OLDER_PROGRAM=$(cat "$notes/older-program")
  export IPAM_OLDER_PROGRAM
}

# run_tests OPTION...: runs `npm test`, and keeps its output for `finish`.
run_tests() {
  step "npm test $* on Node $(node --version)"
  runs_started=$((runs_started + 1))
  npm test -- "$@" 2>&1 | tee -a "$log" || status=1
}

finish() {
  step 'finished'
  # Each run ends with a line like `310 passed, 0 failed, 2 skipped`.
  read -r runs passed failed skipped < <(
    awk '/^[0-9]+ passed, [0-9]+ failed/ { runs++; passed += $1; failed += $3; skipped += $5 }
      END { print runs + 0, passed + 0, failed + 0, skipped + 0 }' "$log"
  )
  if [ "$runs" -ne "$runs_started" ]; then
    echo 'ci: a test run broke off before its figures' >&2
    status=1
  fi
  if [ "$status" -ne 0 ] && [ "$failed" -eq 0 ]; then failed=1; fi
  if [ "$failed" -ne 0 ]; then status=1; fi
  # For those who see only the end of the output: the steps, the groups' times, what was skipped, and the start of each failure.
  cat "$notes/steps"
  grep -E '^(group |figure: |resumed: |skipped, as )' "$log"
  # The details of a failure begin with `FAILED`, and end with the command that repeats it. The log has them twice.
  awk '/^FAILED  / { text = ""; count = 0 }
    count++ < 10 { text = text $0 "\n" }
    /^  (alone|again): |^    CI skips only / { if (!seen[text]++) printf "%s", text }' "$log" | cut -c1-200
  line="$passed passed, $failed failed"
  if [ "$skipped" -ne 0 ]; then line="$line, $skipped skipped"; fi
  echo "$line"
  exit "$status"
}
