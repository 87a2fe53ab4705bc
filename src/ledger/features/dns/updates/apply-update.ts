// Applies one DNS update as a whole, or not at all (RFC 2136). The node has verified its signature.
import { because } from '../../../../lib/index.js'
import type { CommandContext } from '../../../core/command-context.js'
import type { Command } from '../../../core/commands.js'
import { type Decision, done, invalid, type Refused, refuse } from '../../../core/decision.js'
import { displaceClientsAt } from '../../../core/dns/lease-names.js'
import { COMMAND_ROWS_MAX } from '../../../declarations/limits.js'
import { recordText, withFinalDot } from '../data/record-data.js'
import { createRecord, deleteRecord, updateRecord } from '../dns-records.js'
import type { Zone } from '../entities.js'
import { allowsType, draftChange } from './draft-changes.js'
import { UPDATE_ITEMS_MAX, type ZoneKey } from './entities.js'
import { Drafts, type NameDraft } from './name-draft.js'
import { matchesNamePattern } from './name-patterns.js'
import { checkPrerequisites } from './prerequisites.js'
import { refuseUpdate } from './update-data.js'
import { lossOfKey } from './zone-keys.js'

type Update = Command<'record.apply'>
type Write = Command<'record.create' | 'record.update' | 'record.delete'>

/** What history calls the key. */
export function actorOfKey({ name }: Pick<ZoneKey, 'name'>): string {
  return `key:${name}`
}

export function applyUpdate(context: CommandContext, update: Update): Decision {
  const { zones } = context.state
  // A key of the same name that was made since has another secret.
  const key = zones.keysNamed(update.key).find(({ id }) => id === update.keyId) ?? null
  const zone = key && zones.byId(key.zoneId)
  if (key === null || zone === null) return refuse({ code: 'zone-key-not-found', name: update.key })
  const drafts = new Drafts(context, zone)
  // Rights come first, as in BIND, so that a refusal does not depend on what the zone has.
  const refused =
    checkRights(context, key, zone, update) ?? checkPrerequisites(update.prerequisites, drafts)
  if (refused !== null) return refused
  for (const change of update.changes) {
    const obstacle = draftChange(context, key, drafts.of(change.name), change)
    if (obstacle !== null) return obstacle
  }
  return store(context, [...drafts.all()])
}

function checkRights(
  context: CommandContext,
  key: ZoneKey,
  zone: Zone,
  update: Update,
): Refused | null {
  const { prerequisites, changes } = update
  const most = Math.max(prerequisites.length, changes.length)
  if (most > UPDATE_ITEMS_MAX)
    return invalid('changes', most, because('count-max', { max: UPDATE_ITEMS_MAX }))
  // Sign-in is an option of each node, so the node that took the update has judged a key without an owner.
  const loss = lossOfKey(context.identities, key, { timeMs: context.timeMs, isOpen: true })
  if (loss !== null) return refuseUpdate(loss, { name: zone.name, recordType: 'SOA' })
  const isOutside = ({ name }: { readonly name: string }) =>
    context.state.zones.longestFor(name)?.id !== zone.id
  for (const change of changes) {
    if (isOutside(change)) return refuseUpdate('outside-zone', change)
    if (!key.names.some(pattern => matchesNamePattern(pattern, change.name, zone.name)))
      return refuseUpdate('name-not-allowed', change)
    if (change.kind !== 'delete-name' && !allowsType(key, change.recordType))
      return refuseUpdate('type-not-allowed', change)
  }
  const stray = prerequisites.find(isOutside)
  return stray === undefined ? null : refuseUpdate('outside-zone', stray)
}

function store(context: CommandContext, drafts: readonly NameDraft[]): Decision {
  // Deletions come first, as they make room for a CNAME, and under the zone's limit.
  const writes = [...drafts.flatMap(deletionsOf), ...drafts.flatMap(additionsOf)]
  const tooMany = (rows: number) =>
    refuse({ code: 'too-many-rows', rows, rowsMax: COMMAND_ROWS_MAX })
  if (writes.length > COMMAND_ROWS_MAX) return tooMany(writes.length)
  let decision: Decision = done()
  context.atomically(() => {
    for (const { name, displacesClients } of drafts)
      if (displacesClients) displaceClientsAt(context, name)
    for (const write of writes) {
      decision = runWrite(context, write)
      if (context.changesMade > COMMAND_ROWS_MAX) decision = tooMany(context.changesMade)
      if (!decision.ok) return false
    }
    return true
  })
  // Nobody would read them.
  context.warnings = null
  return decision.ok ? done() : decision
}

function runWrite(context: CommandContext, write: Write): Decision {
  if (write.type === 'record.create') return createRecord(context, write)
  return write.type === 'record.delete'
    ? deleteRecord(context, write)
    : updateRecord(context, write)
}

function deletionsOf(draft: NameDraft): Write[] {
  const gone = draft.stored.filter(record => !draft.has(record))
  return gone.map(({ id }) => ({ type: 'record.delete', zone: draft.zone.name, id }))
}

/** The new records; and for a set that gets only another TTL, an edit of one record, which the others follow. */
function additionsOf(draft: NameDraft): Write[] {
  const { zone, name } = draft
  const storedTexts = new Set(draft.stored.map(recordText))
  return [...draft.sets].flatMap(([recordType, { records, ttl = zone.ttl }]): Write[] => {
    const kept = draft.stored.find(record => record.type === recordType && draft.has(record))
    const keepsTtl = kept !== undefined && (kept.ttl ?? zone.ttl) === ttl
    const added = [...records].filter(([text]) => !storedTexts.has(text))
    if (kept !== undefined && added.length === 0 && !keepsTtl)
      return [
        { type: 'record.update', zone: zone.name, id: kept.id, ifRevision: null, set: { ttl } },
      ]
    return added.map(([, { data, strings }]) => ({
      type: 'record.create',
      zone: zone.name,
      name: `${name}.`,
      recordType,
      ...(strings === undefined ? { data: withFinalDot(recordType, data) } : { data: '', strings }),
      ...(!keepsTtl && { ttl }),
    }))
  })
}
