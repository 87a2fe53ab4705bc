// Applies a source's run directly in the ledger, for tests that need owned entries but are not about planning.
import { randomBytes, randomUUID } from 'node:crypto'
import { jobSubmitContext } from '../../src/effects/job-commands.js'
import type { SubmitContext } from '../../src/gateway/index.js'
import { COMMAND_VERSION, type Command, type ImportStep, stepText } from '../../src/ledger/index.js'
import type { StoreGateway } from './store-gateway.js'

type Step = ImportStep['command']
type Terms = {
  /** The owner; default: nobody. */
  readonly userId?: number
  readonly accounts?: readonly string[]
  readonly expectedIntervalMs?: number | null
}

export const reserveStep = (ip: string): Step => ({
  type: 'reservation.add',
  uid: randomUUID(),
  vrf: 'default',
  ip,
})

/** @throws if a command or a step is refused */
export function applyRun(
  gateway: StoreGateway,
  name: string,
  commands: readonly Step[],
  { userId, accounts = [], expectedIntervalMs = null }: Terms = {},
): void {
  const { imports, sources } = gateway.store.reads
  const apply = (command: Command, by?: SubmitContext): void => {
    const outcome = gateway.apply(command, by)
    if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
  }
  const context = userId === undefined ? undefined : contextOf(gateway, userId)
  const { id = null, lastRunRevision = 0 } = sources.byName(name) ?? {}
  const facts = { format: 'table', accounts, expectedIntervalMs, refusedCount: 0 }
  const source = { name, id, lastRunRevision, ...facts }
  const uid = randomBytes(6).toString('hex')
  const steps = commands.map((command, row) => stepText({ row, command }, COMMAND_VERSION))
  const about = JSON.stringify({
    kind: 'table',
    encoding: 'utf-8',
    notes: [],
    columns: [],
    counts: [],
  })
  const header = { uid, name: null, about, partCount: 1, stepCount: steps.length }
  apply({ type: 'import.create', ...header, rows: '', steps: `[${steps.join()}]`, source }, context)
  apply({ type: 'import.apply', uid }, context)
  for (let now = imports.import(uid); now?.state === 'applying'; now = imports.import(uid))
    apply({ type: 'import.advance', uid, part: now.part, step: now.step })
  if (imports.import(uid)?.refused !== 0) throw new Error(imports.partExceptions(uid).join())
}

function contextOf(gateway: StoreGateway, userId: number): SubmitContext {
  const epoch = gateway.store.reads.identities().user(userId)?.epoch ?? 0
  const principal = { kind: 'access', tokenId: 'run', epoch, userId, permission: 'read' } as const
  return { ...jobSubmitContext, principal }
}
