// Tests the systemd units under a real systemd, in a container without a network.
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { COMMAND_VERSION } from '../../src/ledger/index.js'
import { SCHEMA_VERSION } from '../../src/store/migrations/index.js'
import { projectRoot } from '../support/processes.js'
import { LAST_RELEASE } from '../support/releases.js'
import { t } from '../support/tap.js'
import { boot, skipReason, TIMEOUT_MS } from './systemd-container.js'

t.setTimeout(TIMEOUT_MS)
const units = join(projectRoot(), 'deploy', 'systemd')

t.test('the units start, reload, restart, back up and stop', { skip: skipReason() }, async t => {
  const { outputLines, errorOutput } = await boot(t, 'systemd-trial.sh')
  // Numbers are exit codes, except after `ready` (HTTP status), `kept` (backup files) and `restarts`.
  const expected = [
    'started: 0, ready: 200',
    'reloaded: another certificate, the same process',
    'backup: 0',
    'backup: 0',
    'backup: 0',
    'kept: 2',
    'killed, and back with 10.0.0.0/24',
    'stopped: success',
    'backup of a node that is down: 1, failed, kept: 2',
    'port 53: 1',
    'with the drop-in: localhost., localhost.',
    'port 67: lease of 10.0.0.40',
    'scan: 0, reserved: 10.0.0.41, timer: disabled',
    'probed: lease of 10.0.0.52',
    'the next client: no lease',
    '"probing":"on", ipam_dhcp_unprobed_offers_total 0',
    'wrong option: 1, failed, restarts: 0',
  ]
  t.same(outputLines, expected, { errorOutput })
})

t.test(
  'three nodes restart in turn, upgrading if an older version is available',
  {
    skip: skipReason(),
  },
  async t => {
    const { outputLines, errorOutput } = await boot(t, 'systemd-upgrade.sh')
    // `restarted` and `with node3 down` give the exit code of a rolling restart; `lost` counts failed writes.
    const isUpgrade = process.env.IPAM_OLDER_PROGRAM !== undefined
    const firstVersion = isUpgrade ? Number(outputLines[0]?.split(': ')[1]) : COMMAND_VERSION
    // Right after a release, no format is newer.
    const hasNewerFormat = firstVersion < COMMAND_VERSION || LAST_RELEASE.schema < SCHEMA_VERSION
    const expected = [
      `command version: ${firstVersion}`,
      ...[1, 2, 3].flatMap(node => [`node${node}: restarting`, `node${node}: ready`]),
      'restarted: 0',
      'lost: 0',
      'every node has all that was written',
      ...(isUpgrade ? ['all run the new program'] : []),
      `command version: ${COMMAND_VERSION}`,
      'with node3 frozen: 1',
      'node3: restarting',
      'with a wrong secret: 1',
      'the other two go on',
      'with node3 down: 1',
      ...(isUpgrade ? [`the older program ${hasNewerFormat ? 'refuses' : 'takes'} the data`] : []),
    ]
    t.same(outputLines, expected, { errorOutput })
  },
)

t.test(
  'a node that is not ready says why, and finds a missing secret',
  { skip: skipReason() },
  async t => {
    const { outputLines, errorOutput } = await boot(t, 'systemd-waiting.sh')
    const expected = [
      'node 1 is activating: waiting for node 2 and node 3',
      'node 3 is activating: different secret_file',
      'started: Ready',
      'node 3 is inactive: Stopped',
      'node 3 is activating: has changed to a secret that this node lacks',
      'reloaded: 0, Ready, restarts: 0',
      'node 3 is active: Not ready:',
      'node 3 is active: Ready',
      'node 3 is activating: Not ready:',
      'the status has the reason of /readyz',
    ]
    t.same(outputLines, expected, { errorOutput })
  },
)

t.test('the DNS push runs as the manual describes', { skip: skipReason() }, async t => {
  const { outputLines, errorOutput } = await boot(t, 'systemd-dns-push.sh')
  const expected = [
    'verified: 0',
    'pushed: 10.1.0.1, web-1.corp.example.',
    'others can read: metrics.prom',
    'run once with --force: 0',
    'started again: 10.1.0.2',
    'stopped: success',
  ]
  t.same(outputLines, expected, { errorOutput })
})

t.test(
  'the units are hardened',
  { skip: spawnSync('systemd-analyze', ['--version']).status === 0 ? false : 'no systemd' },
  async t => {
    for (const name of ['ipam', 'ipam-backup', 'ipam-scan', 'ipam-dns-push']) {
      const unit = `${name}.service`
      const args = ['security', '--offline=true', '--threshold=20', join(units, unit)]
      const { status, stdout } = spawnSync('systemd-analyze', args, { encoding: 'utf8' })
      t.equal(status, 0, stdout.split('\n').at(-2) ?? unit)
    }
  },
)
