// The commands that open a data directory find it as `ipam serve` does.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
import { ipamProgram } from '../../support/processes.js'
import { t } from '../../support/tap.js'

function ipam(args: readonly string[], env: Record<string, string>) {
  const run = spawnSync(process.execPath, [ipamProgram(), ...args], { env, encoding: 'utf8' })
  return { code: run.status, err: run.stderr }
}

const folder = t.testdir({
  // Without its secret and --node, no node could start from it.
  'cluster.yaml': 'data_dir: /none/file\nsecret_file: /none/secret\n',
  backup: '',
  used: { file: '' },
})
const file = join(folder, 'cluster.yaml')

for (const command of [
  ['check'],
  ['cluster', 'recover', '--dry-run'],
  ['downgrade', '--to', PREVIOUS_RELEASE.version],
  ['vacuum'],
  ['set-aside'],
])
  t.test(command.join(' '), async t => {
    for (const [flags, environment, directory] of [
      [[], { IPAM_CONFIG: file }, '/none/file'],
      [['--config', file], { IPAM_CONFIG: '/none/other' }, '/none/file'],
      [[], { IPAM_CONFIG: file, IPAM_DATA_DIR: '/none/variable' }, '/none/variable'],
      [['--data-dir', '/none/flag'], { IPAM_CONFIG: '/none', IPAM_DATA_DIR: '/' }, '/none/flag'],
    ] as const) {
      const err = new RegExp(`there is no directory ${directory}$`, 'm')
      t.match(ipam([...command, ...flags], environment), { code: 2, err }, directory)
    }
    t.match(ipam(command, { IPAM_CONFIG: '/none' }), { code: 2, err: /cannot read \/none/ })
  })

t.test('restore', async t => {
  const used = join(folder, 'used')
  const { err } = ipam(['restore', join(folder, 'backup')], { IPAM_DATA_DIR: used })
  t.match(err, used)
  t.ok(existsSync(join(used, 'file')))
})
