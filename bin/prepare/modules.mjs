// Builds what the tests load: one module in dist/src or dist/test for each source file. The types are only removed
// here. Checking them takes several times as long, and is the job of `npm run check`.
import { mkdirSync, readdirSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join, relative, resolve, sep } from 'node:path'
import { bundledWorker, workerSources } from './bundle.mjs'
import { NODE_MAJOR_MIN } from './node-version.mjs'
import { esbuildPackage } from './packages.mjs'
import { root } from './steps.mjs'

const require = createRequire(join(root, 'package.json'))
const dist = join(root, 'dist')
/** An empty file whose mtime is when the last successful build began. */
const stamp = join(dist, '.modules')
/** A change to one of these outdates every module. */
const SETTINGS = ['tsconfig.json', 'package-lock.json', join('bin', 'prepare', 'modules.mjs')]
/** esbuild's work for one file grows with the number of files in the same call. */
const BATCH_FILES = 100

/** @param steps shows the progress */
export async function buildModules(steps) {
  const startedAt = new Date()
  const builtMs = statOf(stamp)?.mtimeMs ?? 0
  // Unlike mtime, ctime also changes when a file is renamed, or is unpacked with its old date.
  const isChanged = path => statOf(path).ctimeMs >= builtMs
  const isAllOutdated = SETTINGS.some(isChanged)
  const outdated = [...sourcesIn('src'), ...sourcesIn('test')].filter(
    source => isAllOutdated || isChanged(source) || statOf(moduleOf(source)) === undefined,
  )
  if (outdated.length === 0) return
  const workers = new Set(workerSources('src'))
  const others = outdated.filter(source => !workers.has(source))
  await steps.during('building the tests', () => removeTypes(others))
  for (const worker of workers) redirectWorker(worker)
  writeFileSync(stamp, '')
  utimesSync(stamp, startedAt, startedAt)
}

async function removeTypes(sources) {
  // `esbuildPackage()` returns the package name under which esbuild is installed.
  const esbuild = require(esbuildPackage())
  const options = {
    absWorkingDir: root,
    outbase: root,
    outdir: dist,
    format: 'esm',
    platform: 'node',
    target: `node${NODE_MAJOR_MIN}`,
    charset: 'utf8',
    sourcemap: true,
    sourcesContent: false,
    logLevel: 'silent',
  }
  for (let start = 0; start < sources.length; start += BATCH_FILES)
    await esbuild.build({ ...options, entryPoints: sources.slice(start, start + BATCH_FILES) })
}

/** Tests start hundreds of threads. They get the bundled ones, which users run too and which load faster. */
function redirectWorker(source) {
  const folder = dirname(moduleOf(source))
  const bundled = relative(folder, bundledWorker(source)).replaceAll(sep, '/')
  mkdirSync(folder, { recursive: true })
  writeFileSync(moduleOf(source), `import '${bundled}'\n`)
}

/** The console is left out, because web.mjs builds it. */
function sourcesIn(directory) {
  return readdirSync(join(root, directory), { withFileTypes: true }).flatMap(entry => {
    const path = join(directory, entry.name)
    if (entry.isDirectory()) return path === join('src', 'web') ? [] : sourcesIn(path)
    return path.endsWith('.ts') && !path.endsWith('.d.ts') ? [path] : []
  })
}

function moduleOf(source) {
  return join(dist, source.replace(/\.ts$/, '.js'))
}

function statOf(path) {
  return statSync(resolve(root, path), { throwIfNoEntry: false })
}
