// The packages that the bundle loads from node_modules, and those of their files that this Node needs.
import { existsSync, realpathSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { runtimePackages, SQLITE_DRIVER } from '../prepare/runtime.mjs'
import { root } from '../prepare/steps.mjs'
import { filesIn, readManifest } from './files.mjs'

const require = createRequire(join(root, 'package.json'))

/** Dependencies that only install or compile their package. */
const INSTALLERS = ['napi-macros', 'node-addon-api', '@scarf/scarf']

/** The packages of fontkit keep their Unicode tables in `.trie` files. */
const CODE = /\.([cm]?js|json|trie)$/
const UNUSED_FOLDER = /^(tests?|examples?|benchmarks?|bin|build|deps|scripts|tools|browser)\//
const COMMAND = /^(bin|build-test|optional)\.m?js$/
/** Packages with data files, or with several builds of themselves: what is needed besides package.json. */
const NEEDED = {
  '@fontsource-variable/noto-sans-sc': /^unicode\.json$|-wght-normal\.woff2$/,
  '@fontsource-variable/source-sans-3': /^unicode\.json$|-wght-normal\.woff2$/,
  'swagger-ui-dist': /^(swagger-ui\.css|swagger-ui-bundle\.js|favicon-32x32\.png)$/,
  pdfkit: /^js\/(pdfkit\.node\.mjs$|standard-fonts\/.*\.cjs$|data\/.*\.icc$)/,
  fontkit: /^dist\/node\/.*\.js$/,
  jschardet: /^build\/index\.cjs$/,
  'node-xlsx': /^dist\/[^/]*\.cjs$/,
}

/** @returns each package's directory, and the needed files relative to it */
export function runtimeModules() {
  const binaries = loadBinaries()
  const hasBinary = directory =>
    binaries.some(path => path.startsWith(`${realpathSync(directory)}/`))
  // msgpackr-extract is optional, and may not be installed.
  const directories = new Set(runtimePackages.map(name => findPackage(name, root)).filter(Boolean))
  // The loop also visits what it adds.
  for (const directory of directories) {
    const { dependencies = {}, optionalDependencies = {} } = readManifest(directory)
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
      const found = findPackage(name, directory)
      // The optional ones hold the binary of one platform each.
      const isNeeded =
        name in optionalDependencies
          ? found !== null && hasBinary(found)
          : !INSTALLERS.includes(name)
      if (isNeeded) directories.add(found)
    }
  }
  return [...directories].map(directory => ({ directory, files: neededFiles(directory, binaries) }))
}

/** Each addon chooses among its binaries by platform, C library and Node. Loading it shows the choice. */
function loadBinaries() {
  ;new (require(SQLITE_DRIVER))(':memory:').close()
  for (const name of ['classic-level', '@node-rs/argon2', '@node-rs/crc32', 'msgpackr'])
    require(name)
  return Object.keys(require.cache).filter(path => path.endsWith('.node'))
}

function neededFiles(directory, binaries) {
  const pattern = NEEDED[readManifest(directory).name]
  return filesIn(directory).filter(path => {
    if (path === 'package.json') return true
    if (path.endsWith('.node')) return binaries.includes(realpathSync(join(directory, path)))
    return (
      pattern?.test(path) ?? (CODE.test(path) && !UNUSED_FOLDER.test(path) && !COMMAND.test(path))
    )
  })
}

/** Searches upwards, as Node does. @returns null if it is not installed */
export function findPackage(name, from) {
  const directory = join(from, 'node_modules', name)
  if (existsSync(directory)) return directory
  return from === root ? null : findPackage(name, dirname(from))
}
