// Packs the existing build, installs the package in another directory, and allocates an address with it.
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { restoreExtraCertificates } from '../support/extra-certificates.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { checkInstallWithoutCompiler, PACKED_FILES } from './check-install.js'
import { temporaryDirectory } from './cluster-of-three.js'
import { runBash } from './workflow.js'

restoreExtraCertificates()

type Packed = {
  readonly filename: string
  readonly size: number
  readonly files: readonly { readonly path: string }[]
}

/** npm packs these whatever `files` says. */
const ALWAYS_PACKED = ['README.md', 'LICENSE']

/** Packs a copy without the `prepare` script: npm 10 runs it even with --ignore-scripts, and other tests use dist/. */
async function pack(directory: string): Promise<Packed> {
  const manifest = JSON.parse(readFileSync(join(projectRoot(), 'package.json'), 'utf8'))
  delete manifest.scripts.prepare
  writeFileSync(join(directory, 'package.json'), JSON.stringify(manifest))
  const patterns: string[] = manifest.files
  const paths = patterns.filter(each => !each.startsWith('!')).map(each => each.replace(/\*.*/, ''))
  for (const path of [...paths, ...ALWAYS_PACKED])
    cpSync(join(projectRoot(), path), join(directory, path), {
      recursive: true,
      // Running programs create and remove these files.
      filter: source => !source.endsWith('.cache'),
    })
  const { exitCode, printed, errors } = await runBash('npm pack --json', { directory })
  if (exitCode !== 0) throw new Error(errors)
  return Object.values<Packed>(JSON.parse(printed))[0] as Packed
}

t.test('the package installs without a compiler and allocates an address', async t => {
  const source = temporaryDirectory(t)
  const { filename, size, files } = await pack(source)
  t.comment(`figure: the package has ${Math.round(size / 1000)} kB`)
  const paths = files.map(({ path }) => path)
  for (const path of PACKED_FILES) t.ok(paths.includes(path), `it contains ${path}`)
  t.same(
    paths.filter(path => /\.map$|\.test\.|(^|\/)test\/|(?<!\.d)\.ts$/.test(path)),
    [],
    'it contains no tests, source maps or TypeScript sources',
  )
  await checkInstallWithoutCompiler(t, temporaryDirectory(t), `'${join(source, filename)}'`)
})
