// The commands that open a data directory find it as `ipam serve` does.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
import { ipamProgram } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { runInProcess } from './run-in-process.js'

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
      t.match(await runInProcess([...command, ...flags], environment), { code: 2, err }, directory)
    }
    t.match(await runInProcess(command, { IPAM_CONFIG: '/none' }), {
      code: 2,
      err: /cannot read \/none/,
    })
  })

// The real program shows that the process's environment reaches the commands.
t.test('restore', async t => {
  const used = join(folder, 'used')
  const args = [ipamProgram(), 'restore', join(folder, 'backup')]
  const env = { IPAM_DATA_DIR: used }
  t.match(spawnSync(process.execPath, args, { env, encoding: 'utf8' }).stderr, used)
  t.ok(existsSync(join(used, 'file')))
})
