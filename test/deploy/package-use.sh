# Uses each part of the program that needs files of its own. For a running node with the network 10.0.0.0/24, with
# `ipam` on PATH, IPAM_SERVER and IPAM_API_TOKEN set, in an empty directory.
get() { curl -sf -H "Authorization: Bearer $IPAM_API_TOKEN" "$IPAM_SERVER$1"; }

script=$(get /ui/ | sed -n 's/.*<script type="module" src="\([^"]*\)".*/\1/p')
get "/ui/$script" > console.js && echo 'console'
get /manual/operate/recover.html > recover.html || echo 'no manual'
for file in swagger-ui.css swagger-ui-bundle.js favicon-32x32.png; do get /docs/$file > $file || echo "no $file"; done
# Only Express decodes this path.
get /api/v1/vrfs/vrf%2D1 > vrf.json || echo 'no Express'

printf 'hosts:\n  - ip: 10.0.0.77\n    hostname: from-yaml\n' > hosts.yaml
ipam import hosts.yaml --yes >&2 && ipam list --hostname from-yaml | grep -o 10.0.0.77
ipam export all.xlsx >&2 && ipam import all.xlsx --dry-run >&2 && echo 'workbook written and read'

ipam allocate --network 10.0.0.0/24 --description 'Сеть 网络' >&2
get '/api/reports/inventory?format=pdf' > report.pdf
echo "PDF with $(grep -aoE 'SourceSans|NotoSansSC' report.pdf | sort -u | xargs)"

ipam backup all.backup >&2 && ipam check all.backup >&2 && echo 'backup'

program=$(readlink -f "$(command -v ipam)")
CNI_COMMAND=VERSION "$program-cni" < /dev/null | grep -q supportedVersions && echo 'CNI plugin'
