// `dry_run`: answers what a command would do to networks, and submits nothing.

import { Type } from '@sinclair/typebox'
import {
  type Command,
  commandVersionOf,
  type DeletionPreview,
  type NetworkCommand,
  type NetworkEffects,
  type TransactionStep,
} from '../../../../ledger/index.js'
import { canRestoreDeletions, type Reads, requireVersion } from '../../../../service/index.js'
import { listOf, noExtraFields } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import type { Answer } from '../../../route.js'
import { warningsHeader } from '../../../warnings/warnings.js'
import { dryRunField } from '../schemas.js'
import { lostSiteWarnings } from '../sites/lost-site.js'
import { DeletedContents } from './deleted-contents.js'
import { impactFields } from './network-impact.js'
import { PlannedNetwork } from './planned-network.js'

export const dryRunQuery = Type.Object(dryRunField)

type Effects = NetworkEffects & {
  readonly contents?: DeletionPreview
  readonly isUndoable?: boolean
}

const networks = (list: 'created' | 'changed' | 'deleted') =>
  [
    listOf(PlannedNetwork.schema),
    (effects: Effects, reads: Reads) =>
      effects[list].map(network =>
        PlannedNetwork.toObject(
          { ...network, isUndoable: list === 'deleted' && effects.isUndoable },
          reads,
        ),
      ),
  ] as const
const count = Type.Integer()

export const DryRun = view<Effects, Reads>('DryRun', {
  dry_run: [Type.Boolean(), () => true],
  created: networks('created'),
  changed: networks('changed'),
  deleted: networks('deleted'),
  adopted: [
    Type.Object(
      { allocations: count, reservations: count, ranges: count, networks: count },
      { description: 'What these networks would take over; holds count too.', ...noExtraFields },
    ),
    ({ adopted }) => adopted,
  ],
  ...impactFields,
  contents: [
    Type.Optional(DeletedContents.schema),
    ({ contents }, reads) => contents && DeletedContents.toObject(contents, reads),
  ],
})

export const dryRunAnswerNote = { description: 'With dry_run.', schema: DryRun.schema }

/** @param steps what would be submitted, if not the command alone @throws Refused, GatewayError as the command would */
export async function answerDryRun(
  call: Call,
  command: NetworkCommand,
  steps: readonly TransactionStep[] = [],
): Promise<Answer> {
  const { reads } = await call.awaitLinearizableRead()
  const submitted: Command = steps.length > 1 ? { type: 'transaction', steps } : command
  requireVersion(reads, commandVersionOf(submitted))
  const canRestore = canRestoreDeletions(call.view)
  const effects = await call.access.preview(command)
  const deleted = command.type === 'network.delete' ? effects.deleted : []
  const warnings = deleted.flatMap(network => lostSiteWarnings(call.view.reads, network))
  const isPlainDeletion = command.type === 'network.delete' && !command.toParent
  const isUndoable =
    canRestore && isPlainDeletion && effects.deleted.every(({ region }) => region === null)
  // A snapshot may have replaced the state meanwhile.
  const body = DryRun.toJson({ ...effects, isUndoable }, call.view.reads)
  // For an empty network, a `warnings` field would shift the CLI's `adopted_*` CSV columns, so the header is used.
  if (!effects.impact) return { status: 200, body, headers: warningsHeader(warnings) }
  call.access.warn(warnings)
  return { status: 200, body }
}
