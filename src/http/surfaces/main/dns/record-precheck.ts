// While the cluster applies the rules of an earlier release, its ledger would store a record that stops a secondary.
import {
  type Command,
  editedRecord,
  readRecord,
  TRANSFERABLE_VERSION,
} from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { Refused, requireZone } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { storedOutcome } from '../../../commands/submit.js'

type RecordCommand = Command<'record.create' | 'record.update'>

/** Leaves every other refusal, and a repeated request, to the ledger. @throws Refused */
export async function precheckRecord(
  call: Call,
  command: RecordCommand,
  body: unknown,
): Promise<void> {
  const version = call.view.reads.cluster()?.commandVersion ?? 1
  if (version >= TRANSFERABLE_VERSION) return
  const { reads } = await call.awaitLinearizableRead()
  if (storedOutcome(call, body, 0) !== null) return
  const zone = requireZone(call.access, command.zone)
  const readUnder = (rules: number) => {
    if (command.type === 'record.create') return readRecord(reads.zones(), zone, command, rules)
    const [old] = reads.names.recordPage(zone.id, { afterId: command.id - 1, limit: 1 })
    if (old?.id !== command.id) return null
    return readRecord(reads.zones(), zone, editedRecord(old, command.set), rules, old)
  }
  const strict = readUnder(TRANSFERABLE_VERSION)
  if (isFailure(strict) && !isFailure(readUnder(TRANSFERABLE_VERSION - 1)))
    throw new Refused(strict.refusal)
}
