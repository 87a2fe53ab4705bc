// Takes a cluster of the older release up with `upgrade.hold`, and back with `ipam downgrade`, while it is in use.
import { deepStrictEqual } from 'node:assert'
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { PREVIOUS_RELEASE } from '../../src/lib/index.js'
import { Crowd } from '../dhcp/crowd.js'
import type { Lab, LabNode } from '../dhcp/lab.js'
import { createScope, LARGE_NETWORK, leasesOf } from '../dhcp/scopes.js'
import { Daemon, dataDirectoryOf } from '../support/processes.js'
import { HAS_UNRELEASED_VERSION } from '../support/releases.js'
import { killOnTeardown } from './cluster-of-three.js'
import { checkStatesAgree, commandVersionOf } from './cluster-queries.js'
import { call } from './http.js'
import { runIpam } from './run-ipam.js'
import { callAs } from './signed-in.js'
import { ZONE } from './upgrade-features.js'
import { checkNewWrites, type NewWrite } from './upgrade-gate.js'
import { differences, type Lists, readLists, withoutRows } from './upgrade-lists.js'
import { previewImport, runImport, type Site, WRITERS_PREFIX, write } from './upgrade-plan.js'
import { checkNothingLost, startWriters } from './writers.js'

const CLIENTS = 3
/** After each node is replaced. */
const WRITES_PER_STAGE = 20
/** Writers at full speed would fill the lists that the rest of the test reads again and again. */
const PAUSE_MS = 100

/** The field `upgrade` of the cluster's status while all three nodes have the hold. */
export const HELD_UPGRADE = HAS_UNRELEASED_VERSION
  ? { held_by: [1, 2, 3], back_to: PREVIOUS_RELEASE.version }
  : null

/** A running cluster of the older release, and what it holds. */
export type Trip = {
  readonly lab: Lab
  readonly nodes: readonly LabNode[]
  readonly program: string
  /** The first node. */
  readonly site: Site
  readonly writersNetworkId: string
  readonly newWrites: readonly NewWrite[]
  readonly paths: readonly string[]
}

type Member = { readonly node: LabNode; readonly older: Daemon; readonly held: Daemon }
type KeyedWrite = {
  readonly key: string
  readonly body: object
  readonly answer: { readonly status: number } & Record<'id' | 'ip' | 'reason', string | undefined>
  readonly isReplayed: boolean
}
/** What `writeRichly` has left to be taken up by another program. */
type Written = {
  readonly appliedId: string
  readonly previewedId: string
  readonly keyed: readonly KeyedWrite[]
}

export function downgrade(daemon: Daemon): ReturnType<typeof runIpam> {
  const { version } = PREVIOUS_RELEASE
  return runIpam('downgrade', '--data-dir', dataDirectoryOf(daemon), '--to', version, '--yes')
}

/** Ends with the older daemons running again. */
export async function goUpAndBack(t: Test, trip: Trip): Promise<void> {
  const { site, nodes } = trip
  const members = nodes.map(node => ({ node, older: node.daemon, held: withHold(node.daemon) }))
  const urls = nodes.map(({ url }) => url)
  const heldDaemons = members.map(({ held }) => held)
  killOnTeardown(t, heldDaemons)
  const traffic = await Traffic.open(t, trip)
  const commandVersion = await commandVersionOf(site.url)
  const up = async ({ older, held }: Member): Promise<void> => {
    await older.end('SIGTERM')
    held.start()
    await held.ready()
  }
  const back = (member: Member): Promise<void> => takeBack(t, trip, member)

  // One node first, so that its state is compared with that of two that were never upgraded.
  const first = members.slice(0, 1)
  const ofOlder = await writeKeyed(site, traffic.networkId, 'older')
  await traffic.during('one goes up', first, up)
  const ofOne = await writeKeyed(site, traffic.networkId, 'one')
  await checkStatesAgree(t, urls)
  await traffic.during('one goes back', first, back)
  await traffic.checkNothingLost()

  const before = await traffic.readLists(site, trip.paths)
  await traffic.during('all go up', members, up)
  await traffic.checkNothingLost()
  const last = { ...site, url: nodes.at(-1)?.url ?? '' }
  t.same(differences(before, await traffic.readLists(last, trip.paths)), [], 'the lists while held')
  await checkNewWrites(t, site, trip.newWrites, 'held')
  const written = await writeRichly(site, traffic.networkId)
  await traffic.addClient()
  await checkReplays(t, site, [...ofOlder, ...ofOne])
  t.match((await call(site.url, '/api/v1/cluster/status')).body, {
    command_version: commandVersion,
    upgrade: HELD_UPGRADE,
  })

  const importIds = [written.appliedId, written.previewedId]
  const paths = [...trip.paths, ...importIds.map(id => `/api/v1/imports/${id}/rows`)]
  const whileHeld = await traffic.readLists(site, paths)
  await traffic.during('all go back', members, back)
  await traffic.checkNothingLost()
  // In this order, as the newer program has more fields.
  t.same(differences(await traffic.readLists(last, paths), whileHeld), [], 'the lists when back')
  await checkReplays(t, site, [...ofOlder, ...ofOne, ...written.keyed])
  t.match(await runImport(site, written.previewedId, 'apply'), { state: 'applied' })
  for (const id of importIds)
    t.match(await runImport(site, id, 'undo'), { state: 'undone', kept: 0 })
}

export function withHold({ options: { program: _, ...options } }: Daemon): Daemon {
  const environment = { ...options.environment, IPAM_UPGRADE_HOLD: 'true' }
  return new Daemon({ ...options, environment })
}

async function takeBack(t: Test, { program }: Trip, member: Member): Promise<void> {
  const { older, held } = member
  await held.end('SIGTERM')
  const { code, text } = await downgrade(held)
  if (code !== 0) throw new Error(`ipam downgrade ended with ${code}: ${text}`)
  const check = [program, 'check', '--data-dir', dataDirectoryOf(older)]
  await t.resolves(promisify(execFile)(process.execPath, check), 'the older ipam check is content')
  older.start()
  await older.ready()
}

async function writeRichly(site: Site, networkId: string): Promise<Written> {
  await write(site, `${ZONE}/records`, { name: 'held', type: 'CNAME', data: 'printer' })
  await write(site, `${ZONE}/records`, { name: 'memo', type: 'TXT', data: 'written while held' })
  const appliedId = await previewImport(site.url, '192.168.110')
  await runImport(site, appliedId, 'apply')
  const previewedId = await previewImport(site.url, '192.168.112')
  return { appliedId, previewedId, keyed: await writeKeyed(site, networkId, 'held') }
}

/** One that is accepted, and one that is refused. */
async function writeKeyed(site: Site, network_id: string, name: string): Promise<KeyedWrite[]> {
  const host = { network_id, hostname: `${name}.lab.example`, custom_fields: { rack: 'r2' } }
  const accepted = await sendKeyed(site, `${name}-accepted`, host)
  const refused = await sendKeyed(site, `${name}-refused`, { network_id, ip: accepted.answer.ip })
  deepStrictEqual([accepted.answer.status, refused.answer.status], [201, 409])
  return [accepted, refused]
}

async function sendKeyed({ url, token }: Site, key: string, body: object): Promise<KeyedWrite> {
  const request = { method: 'POST', body, headers: { 'idempotency-key': key } }
  const response = await callAs(token, url, '/api/v1/allocations', request)
  const { id, ip, reason } = response.body as Record<string, string | undefined>
  const isReplayed = response.headers.has('ipam-original-revision')
  return { key, body, answer: { status: response.status, id, ip, reason }, isReplayed }
}

async function checkReplays(t: Test, site: Site, writes: readonly KeyedWrite[]): Promise<void> {
  for (const first of writes) {
    const again = await sendKeyed(site, first.key, first.body)
    t.same(again, { ...first, isReplayed: true }, `${first.key} is replayed`)
  }
}

/** Writers, and DHCP clients behind a relay. */
class Traffic {
  /** By client. */
  readonly #leasedIps: string[] = []
  readonly #acknowledged: { readonly id: string; readonly ip: string }[] = []

  private constructor(
    private readonly t: Test,
    private readonly trip: Trip,
    private readonly crowd: Crowd,
    /** Of the clients' scope. */
    readonly networkId: string,
  ) {}

  static async open(t: Test, trip: Trip): Promise<Traffic> {
    const settings = { lease_time: 5 * 86_400, ping_check: false }
    const networkId = await createScope(trip.site.url, LARGE_NETWORK, settings)
    const crowd = await Crowd.open(trip.lab, trip.nodes)
    t.teardown(() => crowd.close())
    const traffic = new Traffic(t, trip, crowd, networkId)
    await traffic.addClient()
    return traffic
  }

  async addClient(): Promise<void> {
    this.#leasedIps.push((await this.crowd.lease(this.#leasedIps.length)).ip)
  }

  /** Replaces the members one at a time under writers. Each then renews the leases. */
  async during(
    stage: string,
    members: readonly Member[],
    replace: (member: Member) => Promise<void>,
  ): Promise<void> {
    const { t, trip, crowd } = this
    const networkId = trip.writersNetworkId
    const writers = startWriters({
      urls: this.#urls,
      networkId,
      clients: CLIENTS,
      pauseMs: PAUSE_MS,
    })
    t.teardown(() => writers.stop())
    for (const member of members) {
      await replace(member)
      await writers.waitForMore(WRITES_PER_STAGE)
      for (const [client, ip] of this.#leasedIps.entries())
        t.ok(await crowd.renew(client, ip, member.node), `${stage}: ${ip} is renewed`)
    }
    const reports = await writers.stop()
    const failures = reports.flatMap(report => report.failures)
    t.same(failures, [], `${stage}: no client got an error response`)
    this.#acknowledged.push(...reports.flatMap(({ allocations }) => allocations))
    await checkStatesAgree(t, this.#urls)
  }

  async checkNothingLost(): Promise<void> {
    await checkNothingLost(this.t, this.#urls, this.#acknowledged)
    const leases = await leasesOf(this.trip.site.url, this.networkId)
    this.t.same(leases.map(({ ip }) => ip).sort(), this.#leasedIps.toSorted(), 'the leases stay')
  }

  /** Without what this traffic changes: the writers' rows, and the ends of the leases. */
  async readLists(site: Site, paths: readonly string[]): Promise<Lists> {
    let text = JSON.stringify(withoutRows(await readLists(site, paths), WRITERS_PREFIX))
    for (const { expires_at } of await leasesOf(site.url, this.networkId))
      text = text.replaceAll(String(expires_at), 'the end of a lease')
    return JSON.parse(text) as Lists
  }

  get #urls(): string[] {
    return this.trip.nodes.map(({ url }) => url)
  }
}
