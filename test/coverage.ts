// npm run coverage [-- ARGUMENTS]: passes the arguments to the test runner, and prints the line coverage of each source
// folder. Only code that runs in the test processes counts: daemons and worker threads run the bundle instead.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join, relative, sep } from 'node:path'

type Lines = { readonly covered: number; readonly total: number }
type Summary = { readonly [file: string]: { readonly lines: Lines } }

const REPORTS = join('dist', 'coverage')
const SUMMARY = join(REPORTS, 'coverage-summary.json')

/** @returns the exit code of the tests */
function runTests(runnerArguments: readonly string[]): number {
  const c8 = [
    'node_modules/c8/bin/c8.js',
    // Files that no test loads count as uncovered.
    '--all',
    '--src=dist/src',
    '--include=dist/src/**',
    // The raw data of all processes is too large to read at once.
    '--merge-async',
    '--reporter=json-summary',
    '--reporter=html',
    `--reports-dir=${REPORTS}`,
  ]
  const runner = [process.execPath, 'dist/test/runner/main.js', ...runnerArguments]
  return spawnSync(process.execPath, [...c8, ...runner], { stdio: 'inherit' }).status ?? 1
}

function linesByFolder(summary: Summary): Map<string, Lines> {
  const folders = new Map<string, Lines>()
  for (const [file, { lines }] of Object.entries(summary)) {
    const [top, name] = relative('.', file).split(sep)
    // dist/ may still hold the output of deleted sources.
    if (top !== 'src' || !existsSync(file)) continue
    for (const folder of ['src', `src/${name}`]) {
      const { covered, total } = folders.get(folder) ?? { covered: 0, total: 0 }
      folders.set(folder, { covered: covered + lines.covered, total: total + lines.total })
    }
  }
  return folders
}

function printSummary(summary: Summary): void {
  console.log('\nLine coverage')
  for (const [folder, { covered, total }] of linesByFolder(summary)) {
    const percent = ((100 * covered) / total).toFixed(1)
    console.log(`${folder.padEnd(16)}${percent.padStart(6)} %  ${covered} of ${total}`)
  }
  console.log(`Details for each file: ${join(REPORTS, 'index.html')}`)
}

rmSync(REPORTS, { recursive: true, force: true })
process.exitCode = runTests(process.argv.slice(2))
rmSync(join(REPORTS, 'tmp'), { recursive: true, force: true })
if (existsSync(SUMMARY)) printSummary(JSON.parse(readFileSync(SUMMARY, 'utf8')))
