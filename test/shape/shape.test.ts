// Tests that the source tree follows the architecture rules in rooms.ts, where a "room" is a module.
// A room's "door" is its index.ts. A "pure" room does no I/O, reads no clock and has no async code.
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { t } from '../support/tap.js'
import { inspectFolders, inspectShape, type Sources } from './inspect.js'

/** The project root, found by its tsconfig.json, wherever this file was compiled to. */
function projectRoot(): string {
  let directory = dirname(fileURLToPath(import.meta.url))
  while (!readdirSync(directory).includes('tsconfig.json')) directory = dirname(directory)
  return directory
}

/** @returns paths from the root */
function filesIn(root: string, folder: string): string[] {
  // The web console has its own node_modules.
  const names = readdirSync(join(root, folder)).filter(name => name !== 'node_modules')
  return names.sort().flatMap(name => {
    const path = `${folder}/${name}`
    return statSync(join(root, path)).isDirectory() ? filesIn(root, path) : [path]
  })
}

function readSources(root: string): Map<string, string> {
  const paths = ['src', 'bin']
    .flatMap(folder => filesIn(root, folder))
    .filter(path => /\.tsx?$/.test(path))
  return new Map(paths.map(path => [path, readFileSync(join(root, path), 'utf8')]))
}

t.test('the code follows the architecture rules', async t => {
  const sources = readSources(projectRoot())
  t.ok(sources.size > 10, 'the sources were found')
  t.same(inspectShape(sources), [])
})

t.test('no folder has more than 40 files', async t => {
  const paths = ['src', 'test/http'].flatMap(folder => filesIn(projectRoot(), folder))
  t.same(inspectFolders(paths), [])

  const forty = Array.from({ length: 40 }, (_, n) => `src/lib/${n}.ts`)
  t.same(inspectFolders([...forty, 'src/lib/README.md', 'src/lib/tls/one.ts']), [])
  t.match(inspectFolders([...forty, 'src/lib/one.css']), [/^src\/lib: has 41 files/])
})

const violations: readonly { path: string; text: string; finding: RegExp }[] = [
  {
    path: 'src/ledger/core/planted.ts',
    text: 'export const now = () => Date.now()',
    finding: /pure room uses the clock/,
  },
  {
    path: 'src/ledger/planted.ts',
    text: "import { randomUUID } from 'node:crypto'",
    finding: /pure room imports the package or module node:crypto/,
  },
  {
    path: 'src/raft/core/planted.ts',
    text: 'export async function wait() {}',
    finding: /pure room uses waiting/,
  },
  {
    path: 'src/ledger/planted.ts',
    text: "import { Store } from '../store/index.js'",
    finding: /src\/ledger may not import src\/store/,
  },
  {
    path: 'src/raft/planted.ts',
    text: "import { Ledger } from '../ledger/index.js'",
    finding: /src\/raft may not import src\/ledger/,
  },
  {
    path: 'src/auth/planted.ts',
    text: "import { Router } from '../http/index.js'",
    finding: /src\/auth may not import src\/http/,
  },
  {
    path: 'src/http/planted.ts',
    text: "import { x } from '../service/access.js'",
    finding: /instead of its room's door/,
  },
  {
    path: 'src/cli/planted.ts',
    text: "import { openNode } from '../node/index.js'",
    finding: /src\/cli may not import src\/node/,
  },
  {
    path: 'src/http/planted.ts',
    text: "import type { Reads } from '../store/index.js'",
    finding: /src\/http may not import src\/store/,
  },
  { path: 'src/http/planted.ts', text: 'app.service.internal.store', finding: /past the service/ },
  {
    path: 'src/ledger/core/planted.ts',
    text: "import { dhcp } from '../features/dhcp/feature.js'",
    finding: /imports a value from above/,
  },
  {
    path: 'src/ledger/features/dhcp/planted.ts',
    text: "import { commandTable } from '../../registry.js'",
    finding: /imports a value from above/,
  },
  {
    path: 'src/http/surfaces/main/planted.ts',
    text: "import type { Tag } from '../subnet/catalogue-schemas.js'",
    finding: /belongs to one API/,
  },
  {
    path: 'src/http/resources/planted.ts',
    text: "export { Tag } from '../surfaces/subnet/catalogue-schemas.js'",
    finding: /belongs to one API/,
  },
  { path: 'src/utils/planted.ts', text: '', finding: /belongs to no room/ },
  { path: 'src/lib/planted.ts', text: 'x\n'.repeat(500), finding: /longer than 400 lines/ },
  { path: 'src/client/types/index.ts', text: 'x\n'.repeat(500), finding: /longer than 400 lines/ },
  { path: 'src/lib/planted.ts', text: "export * from './assert.js'", finding: /export \*/ },
]

t.test('the inspection finds deliberate violations', async t => {
  for (const { path, text, finding } of violations) {
    const sources: Sources = new Map([[path, text]])
    const findings = inspectShape(sources)
    t.ok(
      findings.some(line => finding.test(line)),
      `${path} with ${JSON.stringify(text.slice(0, 50))}: ${JSON.stringify(findings)}`,
    )
  }
})

t.test('files may import each other in a circle only for types, or on demand', async t => {
  const closedBy = (text: string) =>
    inspectShape(
      new Map([
        ['src/lib/a.ts', "import { b } from './b.js'"],
        ['src/lib/b.ts', "export { c as b } from './c.js'"],
        ['src/lib/c.ts', text],
      ]),
    )
  const circle = 'src/lib/a.ts → src/lib/b.ts → src/lib/c.ts → src/lib/a.ts'
  for (const text of [
    "import { type A, a } from './a.js'",
    "import type { A } from './a.js'\nimport './a.js'",
  ])
    t.same(closedBy(text), [`src/lib/a.ts: is in a circle of imports: ${circle}`], text)
  t.same(closedBy("import type {\n  A,\n} from './a.js'"), [])
  t.same(closedBy("export type { A } from './a.js'"), [])
  t.same(closedBy("export const c = () => import('./a.js')"), [])
})

t.test("two of the ledger's features may not use each other's values", async t => {
  const sources = new Map([
    ['src/ledger/features/a/one.ts', "import { b } from '../b/two.js'"],
    ['src/ledger/features/b/one.ts', "import { a } from '../a/two.js'"],
  ])
  t.match(inspectShape(sources), [/features\/a: is in a circle/])
})

t.test('comments and strings are not treated as code', async t => {
  const text = "// Date is not read here\nexport const word = 'await the Date'\n"
  t.same(inspectShape(new Map([['src/ledger/planted.ts', text]])), [])
})
