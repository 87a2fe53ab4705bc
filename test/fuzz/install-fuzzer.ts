// Installs Jazzer.js on first use. It is large and nothing else needs it, so it is no dependency of a clone.
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'

const FUZZER_FOLDER = resolve('.ci/fuzzer')
export const JAZZER = join(FUZZER_FOLDER, 'node_modules/@jazzer.js/core/dist/cli.js')
/** The native addon of Jazzer.js 4 needs glibc 2.38, whereas Debian 12 has 2.36. */
const GLIBC_MINOR_MIN = 38
const GLIBC_FOLDER = join(FUZZER_FOLDER, 'node_modules/.glibc')
const GLIBC_LIBRARIES = join(GLIBC_FOLDER, 'x86_64-conda-linux-gnu/sysroot/lib64')
const GLIBC_LOADER = join(GLIBC_LIBRARIES, 'ld-linux-x86-64.so.2')

export type Command = readonly [program: string, ...args: string[]]

/** Returns the command that starts a Node.js in which the fuzzer can be loaded. */
export function installFuzzer(): Command {
  if (!existsSync(JAZZER)) run('npm', 'ci', '--prefix', FUZZER_FOLDER, '--ignore-scripts')
  if (!hasOldGlibc()) return [process.execPath]
  if (!existsSync(GLIBC_LOADER)) {
    console.log(
      `Jazzer.js needs glibc 2.${GLIBC_MINOR_MIN}, so micromamba installs a private copy.`,
    )
    const packages = ['sysroot_linux-64=2.39', 'libstdcxx']
    run('micromamba', 'create', '-y', '-q', '-p', GLIBC_FOLDER, '-c', 'conda-forge', ...packages)
  }
  const libraryPath = `${GLIBC_LIBRARIES}:${join(GLIBC_FOLDER, 'lib')}`
  return [GLIBC_LOADER, '--library-path', libraryPath, process.execPath]
}

function hasOldGlibc(): boolean {
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } }
  const minor = header.glibcVersionRuntime?.split('.')[1]
  return process.arch === 'x64' && Number(minor) < GLIBC_MINOR_MIN
}

function run(...[program, ...args]: Command): void {
  execFileSync(program, args, { stdio: 'inherit' })
}
