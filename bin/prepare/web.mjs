// Bundles the web console from src/web into dist/web, if something changed.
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
import { esbuildPackage } from './packages.mjs'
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
export async function buildWeb(steps, purpose) {
  try {
    if (!isCurrent()) await steps.during('building the console', bundle)
  } catch (error) {
    if (purpose !== 'program') throw error
    // The API is still useful without the console.
    process.stderr.write(`ipam: starting without the console: ${error.message}\n`)
  }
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
  const otherInputs = [join(root, 'bin', 'prepare', 'web.mjs'), join(root, 'package-lock.json')]
  return isUnchanged(source) && otherInputs.every(path => statSync(path).mtimeMs < builtMs)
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
    // tap installs an older React in the root's node_modules. An alias is resolved from the console's folder, so even
    // a package that npm has hoisted to the root gets the console's React.
    alias: { react: 'react', 'react-dom': 'react-dom' },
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
