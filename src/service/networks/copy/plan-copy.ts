// Plans the copy of networks: their export, shifted, is stored as an import. Preview, rights and undo are the import's.
import type { Entry } from '../../../export/index.js'
import {
  clause,
  english,
  noChoices,
  type PlannedRow,
  readInProcess,
} from '../../../import/index.js'
import { formatCidr, type IdempotencyKey, type Import } from '../../../ledger/index.js'
import type { Access } from '../../access.js'
import {
  type ImportMetadata,
  planImport,
  type StoredPlan,
  type Uploader,
} from '../../imports/store-plan.js'
import { Refused } from '../../refusals.js'
import { noteLeftOut } from './left-out.js'
import { missingServerNotes } from './missing-servers.js'
import { CopyNotes } from './notes.js'
import { cidrOf, requireEmptyTarget } from './places.js'
import { type Copy, type CopyTerms, SourceReader } from './read-sources.js'
import { noteFollowers } from './uncopied-references.js'

const NAME_CHARACTERS_MAX = 200

/** @throws FileRefused, GatewayError, Refused, ServiceRefused, the signal's reason */
export async function planCopy(
  uploader: Uploader,
  terms: CopyTerms,
  key: IdempotencyKey | null,
  signal: AbortSignal,
): Promise<StoredPlan> {
  const { access } = uploader
  const notes = new CopyNotes()
  noteLeftOut(access.view.reads, terms, notes)
  const copy = await new SourceReader(access, terms, notes).read(signal)
  await noteFollowers(access, terms, notes, signal)
  const missingServers = await missingServerNotes(access, terms, copy)
  const text = `{"revision":0,"entries":${JSON.stringify(copy.entries.map(({ entry }) => entry))}}`
  const choices = { ...noChoices, nowMs: access.service.nowMs() }
  const { openReader } = access.service
  const read = await readInProcess(new TextEncoder().encode(text), choices, signal, { openReader })
  await access.read()
  const vrf = terms.vrf.name
  const cidrs = terms.pairs.map(({ to }) => formatCidr(to))
  const pairs = terms.pairs.map(({ from, to }) => `${formatCidr(from)}=${formatCidr(to)}`)
  const file = {
    ...read,
    kind: 'copy',
    encoding: null,
    notes: [...read.notes, ...missingServers, ...notes.sentences()],
    mentioned: [],
    targets: { vrf, cidrs },
  }
  const upload = {
    name: pairs.join(' ').slice(0, NAME_CHARACTERS_MAX),
    file,
    options: { vrf, existing: 'keep' },
    amend: (plan: Iterable<PlannedRow | null>) => asCopy(plan, copy, cidrs),
  } as const
  return planImport(uploader, upload, key)
}

/** Tells each row's source, marks the targets, and adds the scopes. @throws Refused if a target cannot be made */
function* asCopy(
  plan: Iterable<PlannedRow | null>,
  { entries, scopes }: Copy,
  targets: readonly string[],
): Generator<PlannedRow | null> {
  const copyOf = (source = '') => clause('row-copy-of', { source })
  for (const planned of plan) {
    const original = planned && entries[planned.row - 1]
    if (planned === null || !original) {
      yield planned
      continue
    }
    const { entry, source } = original
    const isTarget = entry.entry === 'network' && targets.includes(String(entry.network))
    yield {
      ...planned,
      row: 0,
      value: nameOf(entry) ?? planned.value,
      reason: [copyOf(source), ...planned.reason],
      step: isTarget ? targetStep(planned) : planned.step,
    }
  }
  for (const { step, source } of scopes)
    yield {
      row: 0,
      sheet: null,
      type: 'dhcp',
      value: step.cidr,
      result: 'add',
      reason: [copyOf(source)],
      changes: [],
      cells: null,
      step: { phase: 'scope', command: step },
    }
}

/** An import's row has only the number of a VLAN, and the network of a pool. */
function nameOf({ entry, pool, number, name }: Entry): string | null {
  if (entry === 'pool') return `pool ${pool}`
  return entry === 'number' ? `VLAN ${pool}/${number}${name ? ` (${name})` : ''}` : null
}

function targetStep({ step, value, reason }: PlannedRow): PlannedRow['step'] {
  if (step?.command.type !== 'subnet.create') {
    const why = `cannot be made: ${english(reason) || 'it exists'}`
    throw new Refused({ code: 'invalid', field: 'to', value, reason: why })
  }
  return {
    ...step,
    // A getter, as a later row may still make it a pool.
    get command() {
      return { ...step.command, isCopyTarget: true } as const
    },
  }
}

/**
 * The ledger stops a copy whose target is taken, but only after the VLANs are made. Call `read` first.
 * @throws Refused if the import is a copy that has not begun, and a target has been taken since its preview
 */
export function requireTargetsStillEmpty(access: Access, { state, about }: Import): void {
  const { targets } = JSON.parse(about) as ImportMetadata
  const vrf = targets && state === 'planned' && access.view.reads.vrfNamed(targets.vrf)
  if (vrf) for (const cidr of targets.cidrs) requireEmptyTarget(access, vrf, cidrOf('to', cidr))
}
