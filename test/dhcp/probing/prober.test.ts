// A probe that could not run, or ran late, is not a silence. The test plays the programs and the time.
import { once } from 'node:events'
import type { Test } from 'tap'
import { type Machine, PingProber } from '../../../src/dhcp/probing/prober.js'
import { parseIpv4 } from '../../../src/ledger/index.js'
import type { Neighbour } from '../../../src/scan/index.js'
import { t } from '../../support/tap.js'

const DEVICE = '10.0.0.5'
const LOOPBACK = '127.0.0.1'

/** One run of fping. Without answers or an error, it hangs until it is ended. */
type Run = { readonly ms: number; readonly answers?: readonly string[]; readonly error?: Error }

const SILENT: Run = { ms: 510, answers: [LOOPBACK] }
const ANSWERED: Run = { ms: 510, answers: [LOOPBACK, DEVICE] }
const LATE: Run = { ms: 1200, answers: [LOOPBACK] }
const LATE_AND_DEAF: Run = { ms: 1200, answers: [] }
const HUNG: Run = { ms: 3000 }
const KILLED: Run = { ms: 500, error: new Error('fping failed: it ended with SIGKILL') }
const NOT_STARTED: Run = {
  ms: 500,
  error: Object.assign(new Error('spawn fping EAGAIN'), { code: 'EAGAIN' }),
}

class PlayedMachine implements Machine {
  readonly runMsMax = 1
  runCount = 0
  nowMs = 0
  table: Neighbour[] = []
  tableMs = 0

  /** @param runs the first is the prober's own test, and the last one repeats */
  constructor(public runs: readonly Run[]) {}

  now(): number {
    return this.nowMs
  }

  async pingEach(_: readonly string[], signal: AbortSignal): Promise<Set<string>> {
    const { ms, answers, error } = this.runs[this.runCount++] ?? (this.runs.at(-1) as Run)
    this.nowMs += ms
    if (answers !== undefined) return new Set(answers)
    if (error !== undefined) throw error
    await once(signal, 'abort')
    throw signal.reason
  }

  async readNeighbourTable(): Promise<Neighbour[]> {
    this.nowMs += this.tableMs
    return this.table
  }
}

function open(t: Test, ...runs: readonly Run[]) {
  const machine = new PlayedMachine(runs)
  const prober = new PingProber({ warn: () => {} }, machine)
  t.teardown(() => prober.close())
  /** null if the probe could not be made. */
  const isAnswered = async (): Promise<boolean | null> =>
    (await prober.probe(parseIpv4(DEVICE), null))?.isAnswered ?? null
  return { machine, prober, isAnswered }
}

t.test('a silence on time, or a late answer, takes one run', async t => {
  const { machine, isAnswered } = open(t, SILENT, SILENT, { ...ANSWERED, ms: 1200 })
  t.same([await isAnswered(), await isAnswered(), machine.runCount], [false, true, 3])
})

t.test('a device is found after runs that were late or came to nothing', async t => {
  const cases: Record<string, Run[]> = {
    'fping is late': [SILENT, LATE],
    'fping hangs': [SILENT, HUNG, HUNG],
    'fping is killed': [SILENT, KILLED],
    'fping cannot start, from the first run on': [NOT_STARTED, NOT_STARTED],
    'fping is late and misses all answers': [SILENT, LATE_AND_DEAF, LATE_AND_DEAF],
    'likewise from the first run on': [LATE_AND_DEAF, LATE_AND_DEAF, LATE_AND_DEAF],
  }
  for (const [name, runs] of Object.entries(cases)) {
    const { prober, isAnswered } = open(t, ...runs, ANSWERED)
    t.same([await isAnswered(), prober.canProbe], [true, true], name)
  }
})

t.test('an answer to ARP counts though the table is read late', async t => {
  const { machine, isAnswered } = open(t, SILENT)
  machine.table = [{ ip: DEVICE, mac: '02:00:00:00:00:05', confirmedSeconds: 2 }]
  t.equal(await isAnswered(), false, 'it is older than this run')
  machine.tableMs = 2000
  t.equal(await isAnswered(), true)
})

t.test('a machine that is always late finds an address free with two runs', async t => {
  const { machine, isAnswered } = open(t, LATE)
  t.same([await isAnswered(), machine.runCount], [false, 3])
})

t.test('where no run succeeds, only the first client waits', async t => {
  const cases = [
    { run: HUNG, canProbe: true },
    { run: KILLED, canProbe: false },
    { run: LATE_AND_DEAF, canProbe: false },
  ]
  for (const { run, canProbe } of cases) {
    const { machine, prober, isAnswered } = open(t, SILENT, run)
    t.equal(await isAnswered(), null)
    const { runCount } = machine
    t.same([await isAnswered(), machine.runCount, prober.canProbe], [null, runCount + 1, canProbe])
  }
})

t.test('patience returns after a run that succeeds, or after a quiet time', async t => {
  const { machine, isAnswered } = open(t, SILENT, HUNG)
  const next = (...runs: Run[]): Promise<boolean | null> => {
    machine.runs = runs
    machine.runCount = 0
    return isAnswered()
  }
  t.same([await isAnswered(), await next(SILENT), await next(HUNG, ANSWERED)], [null, false, true])
  t.equal(await next(HUNG), null)
  machine.nowMs += 3_600_000
  t.equal(await next(HUNG, ANSWERED), true)
})

t.test('a node without fping knows at once that it cannot probe', async t => {
  const { machine, prober, isAnswered } = open(t, { ms: 0, error: new Error('fping is missing') })
  t.same([await isAnswered(), prober.canProbe, machine.runCount], [null, false, 2])
})
