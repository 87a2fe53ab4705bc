// Tests the completion script in a real bash: commands, options, and names fetched from the server.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { startHarness } from '../http/harness.js'
import { ipam } from '../support/command-line.js'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'

/** Splits each command line as bash does (also at colons), calls the completion function and prints its result. */
const COMPLETE = `
ipam() { "$NODE" "$PROGRAM" "$@"; }
eval "$SCRIPT"
for COMP_LINE in "$@"; do
  COMP_POINT=\${#COMP_LINE}
  read -ra COMP_WORDS <<< "\${COMP_LINE//:/ : }"
  [[ $COMP_LINE == *" " ]] && COMP_WORDS+=('')
  COMP_CWORD=$((\${#COMP_WORDS[@]} - 1))
  _ipam
  echo "\${COMPREPLY[*]}"
done`

t.test('completes commands, options, ids and CIDRs', async t => {
  const harness = await startHarness(t)
  const environment = { IPAM_SERVER: harness.url }
  const cli = (...args: string[]) => ipam(args, environment)
  await cli('network', 'add', '10.0.0.0/24')
  await cli('network', 'add', '2001:db8::/64')
  await cli('pool', 'create', 'x $(echo run)', '10.9.0.0/24')
  await cli('range', 'add', '10.0.0.20-49', '--name', 'printers')
  await cli('zone', 'add', 'lab.example')
  const { out: script } = await cli('completion', 'bash')
  const cases: readonly [string, string][] = [
    ['ipam ne', 'network'],
    ['ipam network ', 'add list show stats free edit copy resize split merge move delete'],
    ['ipam help network s', 'show stats split'],
    ['ipam w', 'who watch webhook'],
    ['ipam allocate --range p', 'printers'],
    ['ipam reservation d', 'delete'],
    ['ipam add --range p', 'printers'],
    ['ipam rtrd add --format ', '0 1 2'],
    ['ipam dhcp delete 10.0', '10.0.0.0/24'],
    ['ipam vrf edit ', 'default'],
    ['ipam vrf add ', ''],
    ['ipam record edit ', 'lab.example'],
    ['ipam list --h', '--hostname --help'],
    ['ipam list -o ', 'table wide json yaml csv'],
    ['ipam allocate --hostname ', ''],
    ['ipam export --format d', 'dhcpd dnsmasq'],
    ['ipam rtrd create --format ', '0 1 2'],
    ['ipam import --existing ', 'fill overwrite keep'],
    ['ipam network merge ', 'net-1 net-2 net-3 10.0.0.0/24 2001:db8::/64 10.9.0.0/24'],
    // Bash treats the text up to the colon as a word of its own, so only the rest is completed.
    ['ipam allocate -n 2001:d', 'db8::/64'],
    ['ipam pool show ', 'x\\ \\$\\(echo\\ run\\)'],
  ]
  const { out: fish } = await cli('completion', 'fish')
  t.match(
    fish,
    "-n '__fish_seen_subcommand_from import' -l day-order -x",
    'an option is offered only for its own command',
  )
  t.match(fish, /ipam -l server|ipam -l output -x/, 'shared options are offered everywhere')
  const lines = cases.map(([line]) => line)
  const { stdout } = await promisify(execFile)('bash', ['-c', COMPLETE, 'bash', ...lines], {
    env: { ...environment, NODE: process.execPath, PROGRAM: ipamProgram(), SCRIPT: script },
  })
  for (const [at, answer] of stdout.trimEnd().split('\n').entries())
    t.equal(answer, cases[at]?.[1] ?? 'nothing', cases[at]?.[0] ?? '')
  t.equal(stdout.split('\n').length, cases.length + 1)
})
