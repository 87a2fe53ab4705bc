// Uploads and applies imports on a node as somebody, and reads them through the API. A process to read each file and a
// thread to rehearse it would take most of the time, so both happen here.

import { makeApiToken, systemRandom } from '../../../src/auth/index.js'
import { wordWarning } from '../../../src/http/surfaces/main/imports/import-warnings.js'
import { wordRefusal } from '../../../src/http/surfaces/main/imports/imports-view.js'
import { noChoices } from '../../../src/import/choices.js'
import type { PlannedRow, PlanOptions } from '../../../src/import/index.js'
import { PackedRows, RowPacker } from '../../../src/import/packed-rows.js'
import type { Narrowing, Role } from '../../../src/ledger/index.js'
import { type Access, callerOfToken, planImport, zonesSeenBy } from '../../../src/service/index.js'
import { currentDatabasePath } from '../../../src/store/directory-layout.js'
import { copyOfState, ScratchState } from '../../../src/store/dry-run/scratch-state.js'
import { finishImports } from '../../export/properties/quick-import.js'
import type { Json, TestNode } from '../../export/properties/test-node.js'
import { Harness } from '../../http/harness.js'
import { parseImportFile } from '../read.js'

export type Upload = {
  readonly name: string
  readonly bytes: Buffer
  readonly options: PlanOptions & { readonly leases?: boolean; readonly zones?: boolean }
}
export type Row = Omit<PlannedRow, 'step' | 'reason'> & {
  readonly reason: string | null
  readonly reason_parts: readonly { readonly code: string | null; readonly fields: Json }[]
}
/** An import as the API shows it. */
export type Shown = { readonly about: Json; readonly rows: readonly Row[] }
/** `ledgerCodes` are those of the refusals that the planner did not foresee. */
export type Preview = Shown & { readonly ledgerCodes: readonly string[] }

const TIMEOUT_MS = 60_000
const client = { address: '127.0.0.1', userAgent: null, onGone: () => () => {} }

export class Desk {
  #userCount = 0

  private constructor(
    readonly node: TestNode,
    /** Unlike the node's own, it asks for a token: grants limit nobody otherwise. */
    private readonly harness: Harness,
  ) {}

  static async use<Result>(node: TestNode, work: (desk: Desk) => Promise<Result>): Promise<Result> {
    rehearseInThisThread(node)
    const harness = await new Harness(node.harness.gateway).start({ auth: 'required' })
    harness.openApiValidator = null
    try {
      return await work(new Desk(node, harness))
    } finally {
      await harness.server.close()
    }
  }

  /** @returns the user's id */
  addUser(role: Role): number {
    const username = `importer-${++this.#userCount}`
    const user = { username, email: `${username}@example.org`, passwordHash: 'a-hash' }
    this.node.run({ type: 'user.create', ...user, role, theme: 'light' })
    return Math.max(...this.node.gateway.store.reads.rows.users.all().map(({ id }) => id))
  }

  addToken(userId: number, narrowing?: Narrowing): string {
    const { text, hash, hint } = makeApiToken(systemRandom)
    const terms = { description: null, addresses: [], ttlMs: null, ...(narrowing && { narrowing }) }
    this.node.run({ type: 'api-token.create', userId, hash, hint, ...terms })
    return text
  }

  /** Does what `POST /api/v1/imports` does. @throws FileRefused */
  async preview(token: string, { name, bytes, options }: Upload): Promise<Preview> {
    const access = await this.#accessOf(token)
    const { leases = false, zones = false, ...planOptions } = options
    const zonesHere = zonesSeenBy(access)
      .filter(({ id }) => access.rights?.allows('manage', { zoneId: id }) ?? true)
      .map(zone => zone.name)
    const choices = { ...noChoices, leases, zones, zonesHere, nowMs: this.node.nowMs }
    const { rows, noteClauses, dhcp: _dhcp, ...metadata } = parseImportFile(bytes, choices)
    const packer = new RowPacker()
    for (const row of rows) packer.add(row)
    const file = { ...metadata, notes: noteClauses, rows: new PackedRows(packer.finish()) }
    const ledgerCodes: string[] = []
    const { uid } = await planImport(
      {
        access,
        isClosing: () => false,
        wordWarning,
        word: ({ refusal, planned }) => {
          ledgerCodes.push(refusal.code)
          return wordRefusal(access, refusal, planned)
        },
      },
      { name, file, options: planOptions },
      null,
    )
    return { ...(await this.#read(token, uid)), ledgerCodes }
  }

  /** As a node gives it that cannot rehearse: applying it puts every step to the ledger. */
  previewUnrehearsed(token: string, upload: Upload): Promise<Preview> {
    this.node.gateway.store.rehearse = () => Promise.reject(new Error('This one is not rehearsed.'))
    return this.preview(token, upload).finally(() => rehearseInThisThread(this.node))
  }

  async apply(token: string, { about }: Shown): Promise<Shown> {
    await this.call(token, 'POST', `/api/v1/imports/${about.id}/apply`)
    finishImports(this.node)
    return this.#read(token, about.id)
  }

  async undo(token: string, { about }: Shown): Promise<Shown> {
    await this.call(token, 'POST', `/api/v1/imports/${about.id}/undo`)
    finishImports(this.node)
    return this.#read(token, about.id)
  }

  /** @throws unless it succeeds */
  async call(token: string, method: string, path: string): Promise<Json> {
    const headers = { authorization: `Bearer ${token}` }
    const { status, json, text } = await this.harness.call(method, path, undefined, headers)
    if (status >= 300) throw new Error(`${method} ${path}: ${status} ${text}`)
    return json
  }

  async #read(token: string, id: string): Promise<Shown> {
    const about = await this.call(token, 'GET', `/api/v1/imports/${id}`)
    return { about, rows: await this.call(token, 'GET', `/api/v1/imports/${id}/rows`) }
  }

  async #accessOf(token: string): Promise<Access> {
    const access = this.harness.service.as(client, TIMEOUT_MS)
    access.isScoped = true
    access.caller = await callerOfToken(access, token)
    await access.require('update')
    await access.read()
    return access
  }
}

/** On the copy that a worker would make, which lacks some tables. */
function rehearseInThisThread({ gateway, directory }: TestNode): void {
  const statePath = directory && currentDatabasePath(directory)
  // A state in memory needs no worker.
  if (statePath === null) return
  // Otherwise small imports would never reach the copy. The states in memory test their trial.
  gateway.store.tryImport = async () => null
  gateway.store.rehearse = async (terms, { bytesMax }) => {
    // This commits, as the store does before another connection reads.
    gateway.store.serialize()
    const scratch = new ScratchState(copyOfState(statePath, bytesMax, { withPast: false }), terms)
    return {
      kept: [],
      endedGrantIds: [],
      warnings: [],
      run: async steps => scratch.run(steps),
      close: async () => scratch.close(),
    }
  }
}

export function rowText({ row, type, value, result, reason }: Row): string {
  return `row ${row}, ${type} ${value}, is ${result}${reason ? ` (${reason})` : ''}`
}
