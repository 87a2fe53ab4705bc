// Installs the web console's packages and bundles src/web into dist/web, each only if something changed.
import {
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { join, relative } from 'node:path'
import { esbuildPackage, runNpm } from './packages.mjs'
import { root } from './steps.mjs'

const require = createRequire(join(root, 'package.json'))
const source = join(root, 'src', 'web')
const target = join(root, 'dist', 'web')
/** Replaces dist/web once the build is complete. */
const stagingDirectory = join(root, 'dist', '.web-new')
/** Written after a complete build. Kept outside dist/web so that it is neither packaged nor served. */
const stampFile = join(root, 'dist', '.web')

/**
 * @param steps reports the progress
 * @param purpose what the build is for: 'tests', 'program' (`npm start`) or 'package'
 */
export async function installWebPackages(steps, purpose) {
  const withDevPackages = purpose === 'tests'
  if (isInstalled(withDevPackages)) return
  const what = 'installing the packages of the console'
  const devOption = withDevPackages ? '--include=dev' : '--omit=dev'
  const args = ['install', '--ignore-scripts', '--no-save', devOption, '--prefix', source]
  const installsInto = join(source, 'node_modules')
  await steps.during(what, () => runNpm(steps, args, { what, installsInto }))
}

/** @param installing the promise of `installWebPackages` */
export async function buildWeb(steps, purpose, installing) {
  try {
    await installing
    if (!isCurrent()) await steps.during('building the console', bundle)
  } catch (error) {
    if (purpose !== 'program') throw error
    // The API is still useful without the console.
    process.stderr.write(`ipam: starting without the console: ${error.message}\n`)
  }
}

function isInstalled(withDevPackages) {
  const wanted = readJson('package-lock.json')?.packages ?? {}
  const installed = readJson(join('node_modules', '.package-lock.json'))?.packages
  if (installed === undefined) return false
  return Object.entries(wanted).every(
    ([path, { version, dev, optional }]) =>
      path === '' || optional || (dev && !withDevPackages) || installed[path]?.version === version,
  )
}

function readJson(path) {
  const file = join(source, path)
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : null
}

function isCurrent() {
  if (!existsSync(stampFile) || !existsSync(join(target, 'index.html'))) return false
  const builtMs = statSync(stampFile).mtimeMs
  const isUnchanged = directory =>
    readdirSync(directory, { withFileTypes: true }).every(entry => {
      if (entry.name === 'node_modules') return true
      const path = join(directory, entry.name)
      return statSync(path).mtimeMs < builtMs && (!entry.isDirectory() || isUnchanged(path))
    })
  return isUnchanged(source) && statSync(join(root, 'bin', 'prepare', 'web.mjs')).mtimeMs < builtMs
}

async function bundle() {
  const startedAt = Date.now()
  rmSync(stagingDirectory, { recursive: true, force: true })
  // `esbuildPackage()` is the package name under which esbuild is installed.
  const { metafile } = await require(esbuildPackage()).build({
    absWorkingDir: source,
    entryPoints: ['main.tsx'],
    outdir: stagingDirectory,
    entryNames: 'assets/[name]-[hash]',
    chunkNames: 'assets/[name]-[hash]',
    assetNames: 'assets/[name]-[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    target: 'es2022',
    jsx: 'automatic',
    minify: true,
    sourcemap: 'linked',
    loader: { '.woff2': 'file' },
    define: { 'process.env.NODE_ENV': '"production"' },
    legalComments: 'none',
    metafile: true,
    logLevel: 'silent',
  })
  writeFileSync(join(stagingDirectory, 'index.html'), indexHtml(metafile.outputs))
  rmSync(target, { recursive: true, force: true })
  renameSync(stagingDirectory, target)
  writeFileSync(stampFile, `${Date.now() - startedAt} ms\n`)
}

/** index.html with links to everything the first page needs, so that the browser fetches it in parallel. */
function indexHtml(outputs) {
  const urlOf = path => relative(stagingDirectory, join(source, path))
  const [script, entry] = Object.entries(outputs).find(
    ([, { entryPoint }]) => entryPoint === 'main.tsx',
  )
  const fonts = Object.keys(outputs).filter(path => /-latin-wght-normal-[^/]*\.woff2$/.test(path))
  const staticImports = entry.imports.filter(({ kind }) => kind === 'import-statement')
  const lines = [
    `<link rel="stylesheet" href="${urlOf(entry.cssBundle)}">`,
    ...fonts.map(
      path => `<link rel="preload" as="font" type="font/woff2" crossorigin href="${urlOf(path)}">`,
    ),
    ...staticImports.map(({ path }) => `<link rel="modulepreload" href="${urlOf(path)}">`),
    `<script type="module" src="${urlOf(script)}"></script>`,
  ]
  const page = readFileSync(join(source, 'index.html'), 'utf8')
  return page.replace('  </head>', `${lines.map(line => `    ${line}\n`).join('')}  </head>`)
}
