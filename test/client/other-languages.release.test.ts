// Tests the OpenAPI documents with Go and Python. The generator is installed by `npm ci --prefix .ci/generators`.
import { execFile, spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { documentChoices } from '../../src/http/operations/documents.js'
import { startHarness } from '../http/harness.js'
import { projectRoot } from '../support/processes.js'
import { patternsIn } from '../support/schema-patterns.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'

const run = promisify(execFile)
const quicktype = join(projectRoot(), '.ci/generators/node_modules/.bin/quicktype')
const sources = join(projectRoot(), 'test/fixtures/go-client')
const COMPILE_IN_PYTHON = 'import re, sys; print(len([re.compile(one) for one in sys.argv[1:]]))'
/** Go then needs no C compiler. */
const env = { ...process.env, CGO_ENABLED: '0' }
/** With an empty cache, Go first compiles its standard library, which takes minutes beside other tests. */
const timeout = 900_000

function lacks(program: string): string | false {
  return spawnSync(program, ['--help']).error !== undefined && `${program} is not installed`
}

t.setTimeout(0)

const skip = lacks('go') || (!existsSync(quicktype) && 'quicktype is not installed')
t.test(
  'generated Go types page, allocate and update in both families',
  { skip, timeout },
  async t => {
    const harness = await startHarness(t)
    for (const cidr of ['10.0.0.0/24', '2001:db8::/48', '2001:db9::/64'])
      await harness.call('POST', '/api/v1/networks', { cidr })
    const cwd = temporaryDirectory(t)
    writeFileSync(join(cwd, 'v1.json'), (await harness.call('GET', '/openapi/v1.json')).text)
    copyFileSync(join(sources, 'main.go'), join(cwd, 'main.go'))

    await run(
      quicktype,
      ['-s', 'schema', 'v1.json#/components/schemas/', '-o', 'ipam.go', '--omit-empty'],
      { cwd },
    )
    const { stdout } = await run('go', ['run', 'main.go', 'ipam.go', harness.url], { cwd, env })

    t.same(stdout.trimEnd().split('\n'), [
      'page of 2',
      '254 10.0.0.1 web-1 changed 412',
      `${2n ** 80n - 1n} 2001:db8::1 web-1 changed 412`,
      'page of 1',
      `${2n ** 64n - 1n} 2001:db9::1 web-1 changed 412`,
    ])
  },
)

for (const [program, ...args] of [
  ['go', 'run', join(sources, 'patterns.go')],
  ['python3', '-W', 'error', '-c', COMPILE_IN_PYTHON],
] as const)
  t.test(
    `${program} compiles every published pattern`,
    { skip: lacks(program), timeout },
    async t => {
      const harness = await startHarness(t)
      const replies = await Promise.all(documentChoices.map(({ url }) => harness.call('GET', url)))
      const patterns = patternsIn(replies.map(({ json }) => json))
      t.ok(patterns.length > 20)
      t.equal(Number((await run(program, [...args, ...patterns], { env })).stdout), patterns.length)
    },
  )
