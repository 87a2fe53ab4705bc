// npm run bench -- dns-once: dnsperf asks a follower of three nodes for names that it has no kept answer for, in turns
// with the build that IPAM_OLDER_PROGRAM or IPAM_OLDER_NODE names.
// Environment: DNS_NAMES (100000), DNS_TURNS (41).
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { dnsperf, writeQuestions } from '../dns/dnsperf.js'
import { create, createCorpZone, type DnsNode, makeDnsNodes } from '../dns/nodes.js'
import { Daemon } from '../support/processes.js'
import { leaderAmong } from '../system/cluster-of-three.js'
import { type Build, builds, printNodes } from './builds.js'
import { fill } from './fill.js'
import { waitForIndex } from './search-index.js'
import { inOrderOf, print, printComparison } from './statistics.js'
import { watchUsage } from './usage.js'

const NAMES = Number(process.env.DNS_NAMES ?? 100_000)
const TURNS = Number(process.env.DNS_TURNS ?? 41)
const WARM_UP_TURNS = 6
const QUESTIONS = Math.min(NAMES, 20_000)

type Turn = { readonly perSecond: number; readonly micros: number }
type Side = { readonly follower: DnsNode; readonly pids: readonly number[]; readonly turns: Turn[] }

const directory = mkdtempSync(join(tmpdir(), 'ipam-dns-'))
const questions = join(directory, 'questions')
const started: Daemon[] = []
printNodes()
try {
  const sides: Side[] = []
  for (const build of builds) sides.push(await startSide(build, `side-${sides.length}`))
  for (let turn = 0; turn < WARM_UP_TURNS + TURNS; turn++) {
    writeQuestions(questions, QUESTIONS, (turn % Math.floor(NAMES / QUESTIONS)) * QUESTIONS)
    for (const side of inOrderOf(turn, sides)) side.turns.push(await takeTurn(side, turn))
  }
  const counted = sides.map(side => side.turns.slice(WARM_UP_TURNS))
  print(`${NAMES} names, asked once, in ${TURNS} turns of ${QUESTIONS}`)
  printComparison('questions a second', counted, turn => turn.perSecond)
  printComparison('processor time of each, µs', counted, turn => turn.micros)
} finally {
  await Promise.all(started.map(daemon => daemon.end('SIGKILL')))
  rmSync(directory, { recursive: true, force: true })
}

async function startSide(build: Build, name: string): Promise<Side> {
  const nodes = (await makeDnsNodes(join(directory, name), 3)).map(node => ({
    ...node,
    daemon: new Daemon({ ...node.daemon.options, ...build }),
  }))
  const daemons = nodes.map(node => node.daemon)
  started.push(...daemons)
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const leader = await leaderAmong(daemons)
  const network_id = await createCorpZone(leader.url)
  await fill(leader.url, NAMES, n => ({ network_id, hostname: `h${n}` }))
  await Promise.all(daemons.map(daemon => waitForIndex(daemon.url, {})))
  const follower = nodes.find(node => node.daemon !== leader) as DnsNode
  return { follower, pids: daemons.map(daemon => daemon.pid), turns: [] }
}

async function takeTurn({ follower, pids }: Side, turn: number): Promise<Turn> {
  // A new record ends the kept answers of its zone.
  const record = { name: `turn-${turn}`, type: 'TXT', data: 'new' }
  await create(follower.url, 'zones/corp.example/records', record)
  const usage = watchUsage(pids)
  const { answered, perSecond, rcodes } = await dnsperf(follower, questions, '-n 1 -q 200')
  if (!/^NOERROR \d+ \(100.00%\)$/.test(rcodes)) throw new Error(`the answers were ${rcodes}`)
  return { perSecond, micros: usage(answered).micros }
}
