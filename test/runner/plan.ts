// Which test files run, and which of them side by side.
import { readdirSync } from 'node:fs'

/** Slow by nature: simulations, large data, real processes and browsers, and acceptance tests of the API documents. */
const LONG = /^(acceptance|sim|system)\/|\.long$/
/** These take longest, so they start first: otherwise one would run alone at the end. */
const LONGEST =
  /^(sim\/|system\/(install|prepare|snapshot|upgrade)|web\/(addresses|api-pages|console)\.long)/
/**
 * These flood three nodes, and expect no election or no late answer. Beside other tests, a node waits longer for a
 * processor than that allows.
 */
const ALONE = ['dhcp/crowd.long', 'dns/flood.long', 'system/kill']
/** A real DHCP client gives up after seconds. So these run in a round of their own, where nothing hogs a processor. */
const WITH_DHCP_CLIENTS = [
  'dhcp/clients.long',
  'dhcp/copied-site.long',
  'dhcp/growth.long',
  'dhcp/interfaces.long',
  'dhcp/probing.long',
  'dhcp/slow-clients.long',
  'dhcp/upgrade.long',
  'dhcp/wires.long',
  'import/dhcp-migration.long',
  'web/dhcp-page.long',
  'web/growing.long',
]
/** Quick tests that run with the long ones too. CI runs those on another Node, which has another SQLite. */
const ON_BOTH_NODES = [
  'store/compiled-once',
  'store/finder/journals',
  'store/plans',
  'cli/tune-heap',
]
/** The tests that compare with a recording, a generated page or generated types. */
export const RECORDINGS: readonly string[] = [
  'cli/recorded-outputs.long',
  'cli/transcript',
  'client/generated',
  'config/example',
  'config/options-page',
  'costs/costs.long',
  'costs/package-size.long',
  'dhcp/sites/sites.long',
  'http/recorded-answers.long',
  'ledger/command-table',
  'shape/error-codes',
  'store/golden-log.long',
]

/** Which tests to run: the quick ones, the long ones, or those under `paths`. */
export type Choice = {
  readonly quick: boolean
  readonly long: boolean
  /** Those of `RECORDINGS`, however long. */
  readonly recordings?: boolean
  /** Path prefixes from the command line. They select long tests too. */
  readonly paths: readonly string[]
  /** Prefixes of the files to leave out. */
  readonly except?: readonly string[]
}

/** `dist/test/ledger/pools.test.js` and `test/ledger/features/pools/pools.test.ts` are both `ledger/pools`. */
export const nameOf = (path: string) =>
  path.replace(/^(\.\/)?(dist\/)?test(\/|$)/, '').replace(/\.test(\.[jt]s)?$/, '')

export const isLong = (file: string): boolean => LONG.test(nameOf(file))

/** Sorted paths of the compiled test files. Derived from test/, as dist/ may still hold deleted ones. */
export function findTestFiles(): string[] {
  return readdirSync('test', { recursive: true, encoding: 'utf8' })
    .filter(path => path.endsWith('.test.ts'))
    .map(path => `dist/test/${path.replace(/ts$/, 'js')}`)
    .sort()
}

export function chooseFiles(
  files: readonly string[],
  { quick, long, recordings, paths, except = [] }: Choice,
): string[] {
  const wanted = paths.map(nameOf)
  return files.filter(file => {
    const name = nameOf(file)
    if (except.some(part => name.startsWith(nameOf(part)))) return false
    if (wanted.length > 0) return wanted.some(part => name.startsWith(part))
    if (recordings && RECORDINGS.includes(name)) return true
    if (ON_BOTH_NODES.includes(name)) return quick || long
    return isLong(file) ? long : quick
  })
}

/** Its workers take the files in this order. A round begins when the one before it has ended. */
export type Round = { readonly files: readonly string[]; readonly workerCount: number }

export function planRounds(files: readonly string[], processorCount: number): Round[] {
  const alone = files.filter(file => ALONE.includes(nameOf(file)))
  const withClients = files.filter(file => WITH_DHCP_CLIENTS.includes(nameOf(file)))
  const others = files.filter(file => !alone.includes(file) && !withClients.includes(file))
  const rankOf = (file: string) => (LONGEST.test(nameOf(file)) ? 0 : isLong(file) ? 1 : 2)
  const rounds = [
    { files: alone, workerCount: 1 },
    { files: withClients, workerCount: processorCount },
    {
      files: others.toSorted((a, b) => rankOf(a) - rankOf(b)),
      // Tests wait for timers, disks and other processes, so there are more workers than processors.
      workerCount: processorCount + 1,
    },
  ]
  return rounds.filter(round => round.files.length > 0)
}
