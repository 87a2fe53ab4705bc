// Tests that every entry point refuses a Node that is too old. IPAM_OLDEST_NODE names the folder with such a `node`.
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { environmentWithoutTestHooks } from './workflow.js'

const ENTRY_POINTS = [
  ['dist/bin/ipam.js', 'serve'],
  ['dist/bin/ipam.js', '--version'],
  ['dist/bin/ipam-cni.js'],
  ['bin/prepare.mjs', 'program'],
  ['bin/prepare/installed.mjs'],
  ['bin/package.mjs'],
] as const

const folder = process.env.IPAM_OLDEST_NODE
const skip = folder === undefined && 'IPAM_OLDEST_NODE is not set'
const { engines } = JSON.parse(readFileSync(join(projectRoot(), 'package.json'), 'utf8'))

for (const [file, ...args] of ENTRY_POINTS)
  t.test(`${[file, ...args].join(' ')} names the Node that it needs`, { skip }, async t => {
    const node = join(folder ?? '', 'node')
    const cwd = temporaryDirectory(t)
    const { status, stderr } = spawnSync(node, [join(projectRoot(), file), ...args], {
      cwd,
      env: environmentWithoutTestHooks(),
      encoding: 'utf8',
      timeout: 60_000,
    })
    t.equal(status, 2, 'systemd does not start the service again')
    t.match(stderr, /^ipam: Node [\d.]+ is too old: [^\n]+\n$/)
    t.match(stderr, `install Node ${engines.node.replace('>=', '')} or newer`)
    t.same(readdirSync(cwd), [], 'nothing was written')
  })
