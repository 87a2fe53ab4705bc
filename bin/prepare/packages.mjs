// Installs packages when node_modules does not match package-lock.json. Dev dependencies are skipped if only the
// program is needed: the test runner, linter and type checker are four fifths of the download.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { root } from './steps.mjs'

/** Alias for esbuild, which is needed even when --omit=dev skips all dev dependencies. */
const ESBUILD_ALIAS = 'ipam-translator'

/** The name under which esbuild is installed, or null if it is missing. */
export function esbuildPackage() {
  return [ESBUILD_ALIAS, 'esbuild'].find(isInstalled) ?? null
}

function isInstalled(name) {
  return existsSync(join(root, 'node_modules', name))
}

/**
 * @param steps runs commands and shows their progress
 * @param purpose what the packages are for: 'tests', 'program' (to run it) or 'package' (to pack or install it)
 */
export async function installPackages(steps, purpose) {
  const manifest = readJson('package.json')
  const lock = readJson('package-lock.json')
  const installed = readJson('node_modules/.package-lock.json')
  // Keep dev dependencies if they are already installed; npm would otherwise remove them.
  const forDevelopers = purpose === 'tests' || isInstalled('tap')
  const isLockCurrent = ['', ...manifest.workspaces].every(folder => matchesLock(folder, lock))
  const hasTools = esbuildPackage() !== null
  if (isLockCurrent && hasTools && isComplete(lock, installed, forDevelopers)) return
  // Called from `npm install`, which has just installed the packages.
  if (purpose === 'package' && esbuildPackage() !== null) return

  await steps.during('installing packages', async () => {
    if (!isLockCurrent)
      await runNpm(steps, ['install', '--ignore-scripts', '--package-lock-only'], {
        what: 'installing',
      })
    await npmInstall(steps, packageSelection(forDevelopers))
  })
}

/** Whether the lock file lists the dependencies of the package.json in this folder. */
function matchesLock(folder, lock) {
  const manifest = readJson(join(folder, 'package.json'))
  return ['dependencies', 'optionalDependencies', 'devDependencies'].every(list =>
    isDeepStrictEqual(manifest[list], lock?.packages[folder]?.[list]),
  )
}

/** Forces a reinstall of packages that npm considers installed. */
export async function installAgain(steps) {
  const forDevelopers = isInstalled('tap')
  await npmInstall(steps, ['--force', ...packageSelection(forDevelopers)])
}

/** Arguments for `npm install`. The esbuild alias is not saved, so npm removes it unless it is named each time. */
function packageSelection(forDevelopers) {
  if (forDevelopers) return ['--include=dev', '--include=optional']
  const { esbuild } = readJson('package.json').devDependencies
  return ['--omit=dev', '--include=optional', `${ESBUILD_ALIAS}@npm:esbuild@${esbuild}`]
}

/** Avoids `npm ci`, which rejects a lock file lacking optional platform packages that a registry does not carry. */
function npmInstall(steps, installArgs) {
  const folders = ['', ...readJson('package.json').workspaces]
  return runNpm(steps, ['install', '--ignore-scripts', '--no-save', ...installArgs], {
    what: 'installing',
    installsInto: folders.map(folder => join(root, folder, 'node_modules')),
  })
}

/** Runs the npm that started this process, if any, overriding inherited options such as --global and --dry-run. */
export function runNpm(steps, args, options) {
  const { npm_execpath: npmPath = '' } = process.env
  const [command, commandArgs] = npmPath.endsWith('npm-cli.js')
    ? [process.execPath, [npmPath]]
    : ['npm', []]
  const quiet = ['--no-audit', '--no-fund', '--no-update-notifier', '--no-progress']
  const overrides = ['--no-global', '--no-dry-run', '--no-package-lock-only']
  // npm passes its options down as environment variables, but rejects `allow_scripts` if package.json sets it too.
  const environment = { ...options.environment, npm_config_allow_scripts: undefined }
  return steps.run(command, [...commandArgs, ...quiet, ...overrides, ...args], {
    ...options,
    environment,
  })
}

function isComplete(lock, installed, forDevelopers) {
  if (installed === null) return false
  return Object.entries(lock.packages).every(([path, wanted]) => {
    if (path === '' || wanted.optional || wanted.devOptional) return true
    if (wanted.dev && !forDevelopers) return true
    return installed.packages[path]?.version === wanted.version
  })
}

/** @returns null if the file is missing or incomplete */
function readJson(path) {
  try {
    return JSON.parse(readFileSync(join(root, path), 'utf8'))
  } catch {
    return null
  }
}
