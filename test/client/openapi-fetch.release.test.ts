// Compiles and runs the manual's program for openapi-fetch. `npm ci --prefix .ci/generators` installs the packages.
import { execFile } from 'node:child_process'
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { startHarness } from '../http/harness.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'

const run = promisify(execFile)
const root = projectRoot()
const packages = join(root, '.ci/generators/node_modules')
const generator = join(packages, '.bin/openapi-typescript')
const compiler = join(root, 'node_modules/typescript/bin/tsc')
const manual = readFileSync(join(root, 'docs/integrate/client.md'), 'utf8')
const [, example = '', printed] =
  /### TypeScript with openapi-fetch.*?```ts\n(.*?)```\n\n```text\n(.*?)```/s.exec(manual) ?? []

/** What the manual says about dry runs. It is only compiled. */
const NARROWING = `
import createClient from 'openapi-fetch'
import type { components, paths } from './ipam.js'

const api = createClient<paths>()
const params = { path: { id: 'net-1' } }
const resized = await api.POST('/api/v1/networks/{id}/resize', { params, body: { cidr: '' } })
export const cidr: string | undefined = resized.data?.cidr
if (resized.data && 'dry_run' in resized.data) console.log(resized.data.changed.length)
else if (resized.data) resized.data satisfies components['schemas']['Network']
const deleted = await api.DELETE('/api/v1/networks/{id}', { params })
export const revision: number | undefined = deleted.data?.revision
const split = await api.POST('/api/v1/networks/{id}/split', { params, body: { prefix_length: 25 } })
if (Array.isArray(split.data)) split.data satisfies components['schemas']['Network'][]
`

const compilerOptions = {
  strict: true,
  module: 'nodenext',
  target: 'es2022',
  skipLibCheck: true,
  types: ['node'],
  typeRoots: [join(root, 'node_modules/@types')],
}

const skip = !existsSync(generator) && 'openapi-typescript is not installed'
t.test("the manual's program compiles and runs", { skip, timeout: 300_000 }, async t => {
  const harness = await startHarness(t)
  const cwd = temporaryDirectory(t)
  const files = {
    'v1.json': (await harness.call('GET', '/openapi/v1.json')).text,
    'package.json': JSON.stringify({ type: 'module' }),
    'tsconfig.json': JSON.stringify({ compilerOptions }),
    'main.ts': example,
    'narrowing.ts': NARROWING,
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text)
  symlinkSync(packages, join(cwd, 'node_modules'))

  await run(generator, ['v1.json', '-o', 'ipam.d.ts'], { cwd })
  const compiled = await run(process.execPath, [compiler], { cwd }).catch(error => error)
  t.equal(compiled.stdout, '', 'the compiler reports no error')
  t.notMatch(example, /\bas\b|\bany\b|@ts-|\w!/, 'the program has no cast')

  const env = { IPAM_SERVER: harness.url }
  t.equal((await run(process.execPath, ['main.js'], { cwd, env })).stdout, printed)
})
