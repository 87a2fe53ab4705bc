// Renders the manual from docs/ into dist/manual, if something changed.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { esbuildPackage } from '../prepare/packages.mjs'
import { root } from '../prepare/steps.mjs'

const PROJECT_PAGES = ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md']
const ASSETS = 'src/web/manual'
const target = join(root, 'dist', 'manual')
/** Replaces dist/manual once the build is complete. */
const staging = join(root, 'dist', '.manual-new')

/**
 * @param {import('../prepare/steps.mjs').Steps} steps reports the progress
 * @param {'tests' | 'program' | 'package'} purpose
 */
export async function buildManual(steps, purpose) {
  try {
    if (!isCurrent()) await steps.during('building the manual', render)
  } catch (error) {
    if (purpose !== 'program') throw error
    process.stderr.write(`ipam: starting without the manual: ${error.message}\n`)
  }
}

/** @param {string} folder @returns {string[]} the folder and everything in it, as paths from the project's root */
function pathsIn(folder) {
  const names = readdirSync(join(root, folder), { recursive: true })
  return [folder, ...names.map(name => `${folder}/${name.replaceAll('\\', '/')}`).sort()]
}

function isCurrent() {
  if (!existsSync(target)) return false
  const builtMs = statSync(target).mtimeMs
  const inputs = [...['docs', 'bin/manual', ASSETS].flatMap(pathsIn), ...PROJECT_PAGES]
  return [...inputs, 'package-lock.json'].every(
    path => statSync(join(root, path)).mtimeMs < builtMs,
  )
}

function sourcePaths() {
  return [...pathsIn('docs'), ...PROJECT_PAGES].filter(path => /\.(md|png|svg)$/.test(path))
}

/** @returns {Promise<import('./page.mjs').Page[]>} */
export async function renderPages() {
  const { renderPage } = await import('./page.mjs')
  const sources = sourcePaths()
  return sources
    .filter(path => path.endsWith('.md'))
    .map(path => renderPage(path, readFileSync(join(root, path), 'utf8'), sources))
}

async function render() {
  // These modules need packages that a fresh clone has only just installed.
  const { outputPathOf } = await import('./page.mjs')
  const { chaptersOf, layOut, SEARCH_PAGE } = await import('./layout.mjs')
  const { searchSectionsOf } = await import('./sections.mjs')
  const pages = await renderPages()
  const index = pages.find(({ path }) => path === 'index.html')
  const chapters = chaptersOf(index)

  rmSync(staging, { recursive: true, force: true })
  for (const page of [...pages, SEARCH_PAGE]) {
    mkdirSync(dirname(join(staging, page.path)), { recursive: true })
    writeFileSync(join(staging, page.path), layOut(page, chapters))
  }
  for (const picture of sourcePaths().filter(path => !path.endsWith('.md')))
    cpSync(join(root, picture), join(staging, outputPathOf(picture)))
  await bundleAssets(searchSectionsOf(pages))
  rmSync(target, { recursive: true, force: true })
  renameSync(staging, target)
}

/**
 * The text is part of the search page's script, so the search also works when the pages are opened as local files.
 * @param {object[]} sections what the search indexes
 */
async function bundleAssets(sections) {
  await createRequire(import.meta.url)(esbuildPackage()).build({
    absWorkingDir: join(root, ASSETS),
    entryPoints: ['search-page.ts', 'redirect.ts', 'manual.css'],
    outdir: join(staging, 'assets'),
    define: { MANUAL_SECTIONS: JSON.stringify(sections) },
    bundle: true,
    target: 'es2022',
    minify: true,
    logLevel: 'silent',
  })
}
