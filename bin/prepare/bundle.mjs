// Bundles the program and its dependencies into a few files in dist/program, with launchers in dist/bin. Unbundled (a
// thousand files), a node takes twice as long to start and uses 15 MB more memory.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, dirname, join } from 'node:path'
import { NODE_MAJOR_MIN } from './node-version.mjs'
import { esbuildPackage } from './packages.mjs'
import { unbundledPackages } from './runtime.mjs'
import { root } from './steps.mjs'

const require = createRequire(join(root, 'package.json'))
const target = join(root, 'dist', 'program')
const bin = join(root, 'dist', 'bin')
/** Provides `require` to CommonJS packages in an ESM bundle. */
const banner = {
  js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
}

/** What a node uses of these packages, in a form that loads them at the first call instead of at the start. */
const USED_OF_PACKAGE = {
  express: "export const Router = options => require('express').Router(options)",
  'ip-num': "export const Asn = { fromString: text => require('ip-num').Asn.fromString(text) }",
}
const loadedAtFirstCall = {
  name: 'loaded-at-first-call',
  setup(build) {
    build.onResolve({ filter: oneOf(Object.keys(USED_OF_PACKAGE)) }, ({ path, kind }) =>
      kind === 'import-statement' ? { path, namespace: 'used' } : null,
    )
    build.onLoad({ filter: /./, namespace: 'used' }, ({ path }) => ({
      contents: USED_OF_PACKAGE[path],
      resolveDir: root,
    }))
  },
}

/** Splits src/node, src/scan and the trial restore into bundles loaded on demand, as most commands need none of them. */
const splitOffParts = {
  name: 'parts-apart',
  setup(build) {
    build.onResolve({ filter: /\.\.\/(node|scan)\/index\.js$/ }, ({ path }) => ({
      path: basename(dirname(path)),
      namespace: 'part',
    }))
    build.onResolve({ filter: /\/trial-part\.js$/ }, () => ({ path: 'trial', namespace: 'part' }))
    build.onLoad({ filter: /./, namespace: 'part' }, loadedAsPart)
  },
}

const X509_LIBRARIES = ['@peculiar/x509', 'reflect-metadata']
const MAIL_LIBRARIES = ['nodemailer/lib/mail-composer', 'nodemailer/lib/smtp-connection']
/** Libraries that a node uses late or never. Each is a part, as even code that never runs takes memory. */
const LIBRARIES_APART = [
  ...X509_LIBRARIES,
  ...MAIL_LIBRARIES,
  '@fastify/busboy',
  'express',
  'ldapts',
  'openid-client',
]
const librariesApart = {
  name: 'libraries-apart',
  setup(build) {
    build.onResolve({ filter: oneOf(LIBRARIES_APART) }, ({ path, kind, namespace }) =>
      namespace === 'library'
        ? null
        : { path, namespace: kind === 'entry-point' ? 'library' : 'part' },
    )
    build.onLoad({ filter: /./, namespace: 'library' }, ({ path }) => ({
      contents: `module.exports = require('${path}')`,
      resolveDir: root,
    }))
    build.onLoad({ filter: /./, namespace: 'part' }, loadedAsPart)
  },
}

function oneOf(names) {
  return new RegExp(`^(${names.join('|')})$`)
}

function loadedAsPart({ path }) {
  return {
    contents: `module.exports = loadPart(new URL('./${basename(path)}.cjs', importMetaUrl))`,
  }
}

const common = {
  absWorkingDir: root,
  outdir: target,
  // One flat directory, as workers are located by file name, relative to the module that starts them.
  entryNames: '[name]',
  bundle: true,
  platform: 'node',
  target: `node${NODE_MAJOR_MIN}`,
  external: unbundledPackages,
  sourcemap: true,
  sourcesContent: false,
  legalComments: 'none',
  // Whitespace and comments use memory too. Identifiers are kept for readable stack traces.
  minifySyntax: true,
  minifyWhitespace: true,
  lineLimit: 160,
  logLevel: 'silent',
  metafile: true,
}
const modules = { ...common, format: 'esm', banner }
/** A "part" is a bundle that bin/load-part.ts loads with V8's code cache. It must be wrapped in a single function. */
const parts = {
  ...common,
  format: 'cjs',
  outExtension: { '.js': '.cjs' },
  banner: { js: '(function (module, require, loadPart, importMetaUrl) {' },
  footer: { js: '})' },
  // `write-file-atomic` derives the names of its temporary files from `__filename`.
  define: { 'import.meta.url': 'importMetaUrl', __filename: 'importMetaUrl' },
  supported: { 'dynamic-import': false },
}

/** CommonJS, as Node's ESM loader would take a tenth of a short command's run time. */
const launcher = {
  ...common,
  entryPoints: ['bin/ipam.ts'],
  outdir: bin,
  format: 'cjs',
  banner: { js: "const importMetaUrl = require('node:url').pathToFileURL(__filename);" },
  define: parts.define,
}

const RAFT_WORKER = join('src', 'node', 'raft-thread', 'raft-worker.ts')
/**
 * The Raft thread runs for as long as the node. In chunks shared with the other workers, it would load code that it never
 * uses, and as an ES module it would need 8 MB more.
 */
const raftWorker = {
  ...parts,
  entryPoints: [RAFT_WORKER],
  banner: { js: "const importMetaUrl = require('node:url').pathToFileURL(__filename).href;" },
  footer: {},
}

export async function bundle() {
  const builds = [
    launcher,
    { ...launcher, entryPoints: ['bin/ipam-cni.ts'], supported: parts.supported },
    { ...parts, entryPoints: ['bin/commands.ts'], plugins: [splitOffParts, librariesApart] },
    {
      ...parts,
      entryPoints: { node: 'src/node/index.ts', trial: 'src/cli/local/trial-part.ts' },
      plugins: [loadedAtFirstCall, librariesApart],
    },
    { ...parts, entryPoints: LIBRARIES_APART, plugins: [librariesApart] },
    { ...parts, entryPoints: { scan: 'src/scan/index.ts' } },
    raftWorker,
    {
      ...modules,
      entryPoints: ['bin/cluster.ts', ...workerSources('src').filter(path => path !== RAFT_WORKER)],
      splitting: true,
      // None of these makes a certificate, but esbuild writes a chunk for an import on demand even in unused code.
      external: [...unbundledPackages, ...X509_LIBRARIES],
    },
  ]
  // `esbuildPackage()` returns the package name under which esbuild is installed.
  const results = await Promise.all(builds.map(options => require(esbuildPackage()).build(options)))
  const files = which => results.flatMap(({ metafile }) => Object.keys(metafile[which]))
  const written = new Set(files('outputs').map(path => join(root, path)))
  for (const folder of [bin, target])
    for (const path of readdirSync(folder).map(name => join(folder, name)))
      if (!written.has(path)) rmSync(path, { recursive: true, force: true })
  writeFileSync(join(bin, 'package.json'), '{ "type": "commonjs" }\n')
  writeFileSync(join(bin, 'cluster.js'), "import('../program/cluster.js')\n")
  writeFileSync(join(target, 'LICENSES.txt'), licences(files('inputs')))
}

/** @returns the file in the bundle that was built from a worker's source, such as `src/import/read-worker.ts` */
export function bundledWorker(source) {
  return join(target, basename(source, '.ts') + (source === RAFT_WORKER ? '.cjs' : '.js'))
}

/** Finds the worker entry points (`*-worker.ts`). */
export function workerSources(directory) {
  return readdirSync(join(root, directory), { withFileTypes: true }).flatMap(entry => {
    const path = join(directory, entry.name)
    if (entry.isDirectory()) return path === join('src', 'web') ? [] : workerSources(path)
    return path.endsWith('-worker.ts') ? [path] : []
  })
}

/** The licence notices of the bundled packages. */
function licences(inputs) {
  const packageFolderPattern = /^(?:.*\/)?node_modules\/(?:@[^/]+\/)?[^/]+/
  const folders = new Set(inputs.map(path => packageFolderPattern.exec(path)?.[0]).filter(Boolean))
  const texts = [...folders].sort().map(folder => {
    const { name, version, license } = JSON.parse(readFileSync(join(root, folder, 'package.json')))
    return `${name} ${version}: ${license}\n\n${licenceTextIn(join(root, folder)).trim()}\n`
  })
  return `The program contains these packages:\n\n${texts.join(`\n${'-'.repeat(80)}\n\n`)}`
}

/** A package without a licence file may have the text in its README. */
function licenceTextIn(folder) {
  const read = pattern => {
    const file = readdirSync(folder).find(entry => pattern.test(entry))
    return file === undefined ? undefined : readFileSync(join(folder, file), 'utf8')
  }
  return read(/^licen[cs]e/i) ?? /^#* *Licen[cs]e\b.*/ims.exec(read(/^readme/i) ?? '')?.[0] ?? ''
}
