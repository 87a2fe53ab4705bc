// npm run bench -- dns: dnsperf asks a follower of three nodes, and BIND with the same names, in turns. Three
// cases: names that nobody has asked for, repeated names, and those while our zone gets 100 allocations a second.
// Environment: DNS_NAMES (100000,1000000), DNS_SECONDS (4), DNS_ROUNDS (3); DNS_PROFILE=1 adds where the time goes.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatAddress } from '../../src/ledger/index.js'
import { ask } from '../dns/ask.js'
import { dnsperf, writeQuestions } from '../dns/dnsperf.js'
import { createCorpZone, type DnsAddress, type DnsNode, makeDnsNodes } from '../dns/nodes.js'
import { freePorts } from '../support/processes.js'
import { leaderAmong } from '../system/cluster-of-three.js'
import { until } from '../system/until.js'
import { fill } from './fill.js'
import { whileAllocating } from './paced-allocations.js'
import { processorSecondsOf } from './processor-time.js'
import { report } from './profile-report.js'
import { Profiler } from './profiler.js'
import { waitForIndex } from './search-index.js'
import { median, print } from './statistics.js'

const SIZES = (process.env.DNS_NAMES ?? '100000,1000000').split(',').map(Number)
const LOAD = `-l ${process.env.DNS_SECONDS ?? 4} -q 200`
const ROUNDS = Number(process.env.DNS_ROUNDS ?? 3)
const PROFILES = process.env.DNS_PROFILE === '1'
const ONE_PASS = '-n 1 -q 200'
const ALLOCATIONS_PER_SECOND = 100
const WARM_UP_QUESTIONS = 30_000
const FIRST_ADDRESS = 0x0a000001

type Figures = { readonly perSecond: number; readonly micros: number }

const directory = mkdtempSync(join(tmpdir(), 'ipam-dns-'))
const questions = join(directory, 'questions')
const nodes = await makeDnsNodes(directory, 3)
const daemons = nodes.map(node => node.daemon)
const [bindPort = 0, ...inspectorPorts] = await freePorts(4)
try {
  for (const [n, daemon] of daemons.entries())
    daemon.start(PROFILES ? [`--inspect=127.0.0.1:${inspectorPorts[n]}`] : [])
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const network_id = await createCorpZone((await leaderAmong(daemons)).url)
  for (const [n, size] of SIZES.entries()) {
    const from = SIZES[n - 1] ?? 0
    const { url } = await leaderAmong(daemons)
    await fill(url, size - from, at => ({ network_id, hostname: `h${from + at}` }))
    // The search index is built behind the writes, and would take CPU time from the first queries.
    await Promise.all(daemons.map(daemon => waitForIndex(daemon.url, {})))
    await compare(from, size, network_id)
  }
} finally {
  await Promise.all(daemons.map(daemon => daemon.end('SIGKILL')))
  rmSync(directory, { recursive: true, force: true })
}

/** @param from the names from this number on are new */
async function compare(from: number, size: number, networkId: string): Promise<void> {
  const leader = await leaderAmong(daemons)
  const follower = nodes.find(node => node.daemon !== leader) as DnsNode
  const bind = { host: '127.0.0.1', port: bindPort }
  const named = spawn('named', ['-g', '-4', '-c', configureBind(size)], { stdio: 'ignore' })
  const ended = once(named, 'exit')
  try {
    for (const server of [bind, follower])
      await until(
        'the names are there',
        async () => (await ask(server, `h${size - 1}.corp.example`, 1000)).rcode === 'NOERROR',
      )
    const pids = daemons.map(daemon => daemon.pid)
    const ours = (load: string) => measure(follower, pids, load)
    const theirs = (load: string) => measure(bind, [named.pid as number], load)
    // The warm-up and each round have their own share of the new names.
    const share = Math.floor((size - from) / (ROUNDS + 1))
    writeQuestions(questions, share, from)
    // Until the code is compiled, however slow the machine is.
    for (let count = 0; count < Math.min(size, WARM_UP_QUESTIONS); count += share)
      await ours(ONE_PASS)
    print(`${size} names; processor time is of all three nodes`)
    await contest('names asked once', async round => {
      writeQuestions(questions, share, from + (round + 1) * share)
      return [await ours(ONE_PASS), await theirs(ONE_PASS)]
    })
    writeQuestions(questions, size)
    await ours(ONE_PASS)
    await contest('repeated names', async () => [await ours(LOAD), await theirs(LOAD)])
    const writes = { url: leader.url, networkId, perSecond: ALLOCATIONS_PER_SECOND }
    await contest(
      `with ${ALLOCATIONS_PER_SECOND} allocations a second; BIND's zone rests`,
      async () => [await whileAllocating(writes, () => ours(LOAD)), await theirs(LOAD)],
    )
  } finally {
    named.kill('SIGKILL')
    await ended
  }
  if (!PROFILES) return
  const profiler = await Profiler.start(inspectorPorts[nodes.indexOf(follower)] as number)
  const { answered } = await dnsperf(follower, questions, LOAD)
  report([await profiler.stop()], answered)
}

async function contest(
  name: string,
  runRound: (round: number) => Promise<[ours: Figures, theirs: Figures]>,
): Promise<void> {
  print(name)
  const rounds: [Figures, Figures][] = []
  for (let round = 0; round < ROUNDS; round++) rounds.push(await runRound(round))
  const our = summarize(
    'ipam',
    rounds.map(([ours]) => ours),
  )
  const their = summarize(
    'BIND',
    rounds.map(([, theirs]) => theirs),
  )
  const ratio = (a: number, b: number) => (a / b).toFixed(2)
  print(
    `  ${ratio(our.perSecond, their.perSecond)} of BIND's rate, ${ratio(our.micros, their.micros)} times its processor time`,
  )
}

async function measure(
  server: DnsAddress,
  pids: readonly number[],
  load: string,
): Promise<Figures> {
  const seconds = () => pids.reduce((sum, pid) => sum + processorSecondsOf(pid), 0)
  const before = seconds()
  const { answered, perSecond, rcodes } = await dnsperf(server, questions, load)
  if (!/^NOERROR \d+ \(100.00%\)$/.test(rcodes)) throw new Error(`the answers were ${rcodes}`)
  return { perSecond, micros: ((seconds() - before) * 1e6) / answered }
}

function summarize(name: string, rounds: readonly Figures[]): Figures {
  const rates = rounds.map(round => Math.round(round.perSecond))
  const [perSecond, micros] = [median(rates), median(rounds.map(round => round.micros))]
  print(`  ${name}: ${perSecond}/s (${rates.join(', ')}), ${micros.toFixed(1)} µs a question`)
  return { perSecond, micros }
}

/** @returns the path of its configuration */
function configureBind(size: number): string {
  const line = (_: unknown, n: number) => `h${n} A ${formatAddress(4, BigInt(FIRST_ADDRESS + n))}\n`
  const head = '$TTL 60\n@ SOA localhost. hostmaster 1 60 10 604800 5\n@ NS localhost.\n'
  writeFileSync(join(directory, 'zone'), head + Array.from({ length: size }, line).join(''))
  const file = join(directory, 'named.conf')
  writeFileSync(
    file,
    `controls { };
    options {
      directory "${directory}"; pid-file none; session-keyfile none; dnssec-validation no; recursion no; notify no;
      minimal-responses yes; listen-on port ${bindPort} { 127.0.0.1; }; listen-on-v6 { none; };
    };
    zone "corp.example" { type primary; file "zone"; };`,
  )
  return file
}
