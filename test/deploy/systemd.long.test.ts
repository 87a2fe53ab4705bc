// Tests the systemd units under a real systemd, in a container without a network.
import { execFile, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import t, { type Test } from 'tap'
import { projectRoot } from '../support/processes.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { environmentWithoutTestHooks } from '../system/workflow.js'

const TIMEOUT_MS = 600_000
t.setTimeout(TIMEOUT_MS)
const here = join(projectRoot(), 'test', 'deploy')
const units = join(projectRoot(), 'deploy', 'systemd')

/** Checks that a container like that of systemd-boot.sh can start here, by running /bin/true in one. */
const PROBE_CONTAINER = `
  place=$(mktemp -d)
  trap 'umount -R "$place"; rmdir "$place"' EXIT
  mount -t tmpfs tmpfs "$place"
  mkdir "$place/upper" "$place/work" "$place/root"
  mount -t overlay overlay -o "lowerdir=/,upperdir=$place/upper,workdir=$place/work" "$place/root"
  systemd-nspawn --quiet --register=no --keep-unit --private-network --directory="$place/root" /bin/true`

function skipReason(): string | false {
  if (process.getuid?.() !== 0) return 'only root can boot a container'
  if (spawnSync('systemd-nspawn', ['--version']).status !== 0)
    return 'systemd-nspawn is not installed'
  const { status, stderr } = spawnSync('unshare', ['--mount', 'bash', '-ec', PROBE_CONTAINER], {
    encoding: 'utf8',
    env: environmentWithoutTestHooks(),
  })
  return status === 0 ? false : `no container starts here: ${stderr.trim()}`
}

/**
 * Runs a script of this folder as a service under systemd.
 * systemd-boot.sh writes its stdout to the file `said`, and its stderr to `told`.
 */
async function boot(
  t: Test,
  script: string,
): Promise<{ outputLines: string[]; errorOutput: string }> {
  const results = temporaryDirectory(t)
  const command = ['--mount', join(here, 'systemd-boot.sh'), projectRoot(), join(here, script)]
  const options = { env: environmentWithoutTestHooks(), timeout: TIMEOUT_MS }
  const bootError = await promisify(execFile)('unshare', [...command, results], options).then(
    () => '',
    String,
  )
  const read = (name: string) => readFileSync(join(results, name), 'utf8')
  return { outputLines: read('said').trim().split('\n'), errorOutput: bootError + read('told') }
}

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
    const expected = [
      ...[1, 2, 3].flatMap(node => [`node${node}: restarting`, `node${node}: ready`]),
      'restarted: 0',
      'lost: 0',
      'every node has all that was written',
      ...(isUpgrade ? ['all run the new program'] : []),
      'with node3 down: 1',
      ...(isUpgrade ? ['the older program refuses the data'] : []),
    ]
    t.same(outputLines, expected, { errorOutput })
  },
)

t.test(
  'the units are hardened',
  { skip: spawnSync('systemd-analyze', ['--version']).status === 0 ? false : 'no systemd' },
  async t => {
    for (const unit of ['ipam.service', 'ipam-backup.service']) {
      const args = ['security', '--offline=true', '--threshold=20', join(units, unit)]
      const { status, stdout } = spawnSync('systemd-analyze', args, { encoding: 'utf8' })
      t.equal(status, 0, stdout.split('\n').at(-2) ?? unit)
    }
  },
)
