// One node's service, ledger and store in memory. Files are parsed in this process, which is the only difference from
// a run over the REST API.
import { throwIfFaulty } from '../../../../../src/cli/commands/imports/import-run.js'
import { CommandError } from '../../../../../src/cli/errors.js'
import { OBJECT_ID } from '../../../../../src/export/entry.js'
import type { Entry } from '../../../../../src/export/index.js'
import type { Call } from '../../../../../src/http/call.js'
import { uploaderOf } from '../../../../../src/http/surfaces/main/imports/imports.js'
import {
  ImportView,
  plannedSummary,
  presentFindings,
} from '../../../../../src/http/surfaces/main/imports/imports-view.js'
import { noChoices, packList, type ShownRow } from '../../../../../src/import/index.js'
import { PackedRows, RowPacker } from '../../../../../src/import/packed-rows.js'
import { readFile } from '../../../../../src/import/read-file.js'
import type { Import, User, Vrf } from '../../../../../src/ledger/index.js'
import { type Access, notableRows, planSourceRun } from '../../../../../src/service/index.js'
import { entriesOf } from '../../../../../src/service/networks/copy/read-sources.js'
import { Harness, type Reply } from '../../../../http/harness.js'
import { StoreGateway } from '../../../../support/store-gateway.js'
import { CONTAINER, cidr, fileOf, type Span, spanFrom } from './listing.js'
import { PRUNE_DELAY_HOURS, type Run, type Setting } from './scenario.js'
import { type Ownership, type Seen, Snapshot, seenKinds } from './snapshot.js'

const HOUR_MS = 3_600_000
const TIMEOUT_MS = 60_000
const ALL = { afterId: 0, limit: 10_000 }
/** They lack 10.30.0.224/27, and a network can grow from each of the smaller ones into that. */
const GRANTS = ['10.30.0.0/25', '10.30.0.128/26', '10.30.0.192/27', '10.30.1.0/24']
const pruneAfterMs = { immediate: 0, delayed: PRUNE_DELAY_HOURS * HOUR_MS, off: null } as const
const client = { address: null, userAgent: null, onGone: () => () => {} }

export type Preview = {
  /** The import to apply, or null if the run has no steps. */
  readonly uid: string | null
  /** Whether the CLI would exit with 0. */
  readonly isSuccess: boolean
  /** The rows whose result is not `same`. */
  readonly rows: readonly string[]
}

export class Site {
  private constructor(
    private readonly harness: Harness,
    private readonly setting: Setting,
    private readonly user: User,
  ) {}

  static async open(setting: Setting): Promise<Site> {
    const gateway = await StoreGateway.open()
    const harness = await new Harness(gateway).start()
    harness.openApiValidator = null
    const role = setting.isMember ? 'member' : 'admin'
    const account = { username: 'sync', email: 'sync@example.com', theme: 'light' } as const
    const passwordHash = await harness.hasher.hash('unused')
    gateway.apply({ type: 'user.create', ...account, role, passwordHash })
    const user = gateway.store.reads.identities().userNamed('sync') as User
    const site = new Site(harness, setting, user)
    if (setting.hasContainer) await site.ask('POST', 'networks', { cidr: cidr(CONTAINER) })
    const limits = { ownOnly: false, addressesMax: null, prefixLengthMin: null }
    const terms = { userId: user.id, teamId: null, level: 'manage', ...limits } as const
    for (const granted of setting.isMember ? GRANTS : [])
      gateway.apply({
        type: 'grant.create',
        ...terms,
        scope: { kind: 'cidr', id: 1, cidr: granted },
      })
    return site
  }

  async close(): Promise<void> {
    await this.harness.server.close()
    await this.harness.gateway.store.close()
  }

  /** A request by somebody who may do everything. */
  ask(method: string, path: string, body?: object): Promise<Reply> {
    return this.harness.call(method, `/api/v1/${path}`, body)
  }

  wait(hours: number): void {
    const { gateway } = this.harness
    gateway.timeMs += hours * HOUR_MS
    gateway.apply({ type: 'expire', rowsMax: 1000 })
  }

  /** What the sources' user manages now. A grant can end or shrink with a network. */
  grants(): Span[] {
    if (!this.setting.isMember) return [CONTAINER]
    const grants = this.#reads.identities().grantsOf(this.user.id)
    return grants.map(({ scope }) => spanFrom(scope.cidr ?? ''))
  }

  async plan({ source: name, listing, pruning }: Run): Promise<Preview> {
    const access = await this.#signIn()
    const text = fileOf(listing, name === 'first' ? this.setting.format : 'json')
    const planned = await planSourceRun(
      uploaderOf({ access, app: { draining: false } } as Call),
      {
        name: null,
        file: parse(text, name, this.harness.gateway.timeMs),
        options: { vrf: 'default', existing: 'fill', outside: false },
      },
      {
        name,
        pruneAfterMs: pruneAfterMs[pruning],
        adopt: false,
        force: true,
        expectedIntervalMs: undefined,
        isPreview: false,
        isCheck: false,
        excluded: [],
      },
      { preview: null, record: null },
    )
    if ('uid' in planned) return this.#present(access, planned.uid)
    const { about, parts } = planned
    const rows = await notableRows(access, about, part => parts.part(part).rows, ALL.limit)
    const findings = presentFindings(about, plannedSummary(about, true))
    return { uid: null, isSuccess: isSuccess(findings), rows: rows.map(resultText) }
  }

  /** Applies or undoes an import, and does the leader's job. @param betweenBatches is awaited while the import is under way */
  async finish(
    uid: string,
    type: 'import.apply' | 'import.undo',
    betweenBatches?: () => Promise<void>,
  ): Promise<Preview & Pick<Import, 'state' | 'kept'>> {
    const access = await this.#signIn()
    const outcome = await access.submit({ type, uid }, null)
    if (!outcome.ok) throw new Error(`${type} was refused: ${JSON.stringify(outcome.refusal)}`)
    for (let batches = 0; ; batches++) {
      const { state, kept, part, step } = this.#reads.imports.import(uid) as Import
      if (state !== 'applying' && state !== 'undoing')
        return { ...this.#present(access, uid), state, kept }
      if (batches > 0) await betweenBatches?.()
      this.harness.gateway.apply({ type: 'import.advance', uid, part, step })
    }
  }

  async snapshot(): Promise<Snapshot> {
    const access = this.harness.service.as(client, TIMEOUT_MS)
    const selection = { vrf: this.#reads.vrf(1) as Vrf, cidr: null, kinds: seenKinds }
    const entries: Seen[] = []
    for await (const fields of entriesOf(access, selection, new AbortController().signal)) {
      const kind = fields.entry as Seen['kind']
      entries.push({ kind, fields, ...spanOf(fields), ...this.#ownershipOf(fields) })
    }
    const kept = new Set<number>()
    for (let id = 1; this.#reads.reservation(id) !== null; id++) {
      const reservation = this.#reads.reservation(id)
      if (reservation?.status === 'active' && reservation.isKept)
        kept.add(Number(reservation.first & 0xffffn))
    }
    return new Snapshot(entries, kept)
  }

  get #reads() {
    return this.harness.gateway.store.reads
  }

  #ownershipOf(fields: Entry): Ownership {
    const { sourceId, missingSinceMs } = this.#stored(fields.entry, idOf(fields)) ?? {}
    const source = sourceId === undefined ? null : this.#reads.sources.byId(sourceId)
    return { source: source?.name ?? null, isMissing: missingSinceMs !== undefined }
  }

  #stored(kind: Entry['entry'], id: number) {
    if (kind === 'network') return this.#reads.network(id)
    if (kind === 'reservation') return this.#reads.reservation(id)
    return kind === 'address' || kind === 'range' ? this.#reads.allocation(id) : null
  }

  async #signIn(): Promise<Access> {
    const { user } = this
    const access = this.harness.service.as(client, TIMEOUT_MS)
    const principal = {
      kind: 'access',
      tokenId: 'run',
      epoch: user.epoch,
      userId: user.id,
    } as const
    access.caller = { user, principal, expiresMs: null }
    access.isScoped = true
    access.require('update')
    await access.read()
    return access
  }

  #present(access: Access, uid: string): Preview {
    const view = new ImportView(access, this.#reads.imports.import(uid) as Import)
    const rows = [...view.rows(0, null)].map(({ row }) => row)
    const notable = rows.filter(({ result }) => result !== 'same')
    return { uid, isSuccess: isSuccess(view.present()), rows: notable.map(resultText) }
  }
}

/** @param response as the REST API would send it to the CLI */
function isSuccess(response: object): boolean {
  try {
    throwIfFaulty(JSON.parse(JSON.stringify(response)))
    return true
  } catch (error) {
    if (error instanceof CommandError) return false
    throw error
  }
}

export function idOf(fields: Entry): number {
  return fields[OBJECT_ID] ?? 0
}

function parse(text: string, source: string, nowMs: number) {
  const packer = new RowPacker()
  const choices = { ...noChoices, source, nowMs }
  const { dhcp, ...metadata } = readFile(Buffer.from(text), choices, packer.add)
  const packed = dhcp && {
    networks: [...packList(dhcp.networks)],
    losses: [...packList(dhcp.losses)],
  }
  return { ...metadata, rows: new PackedRows(packer.finish()), ...(packed && { dhcp: packed }) }
}

function spanOf({ address, last_address, block, network }: Entry): Span {
  const span = spanFrom(String(address ?? block ?? network))
  return last_address === undefined ? span : { ...span, last: spanFrom(String(last_address)).last }
}

function resultText({ result, type, value, reason }: Omit<ShownRow, 'clauses'>): string {
  return `${result} ${type} ${value}${reason ? `: ${reason}` : ''}`
}
