// `dry_run`: answers what a command would do to networks, and submits nothing.

import { Type } from '@sinclair/typebox'
import type { DeletionPreview, NetworkCommand, NetworkEffects } from '../../../../ledger/index.js'
import { dryRunOfNetworks, type Reads } from '../../../../service/index.js'
import { listOf, noExtraFields } from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import type { Answer } from '../../../route.js'
import { takeWarningsAsHeader } from '../../../warnings/warnings.js'
import { dryRunField } from '../schemas.js'
import { DeletedContents } from './deleted-contents.js'
import { impactFields } from './network-impact.js'
import { Transfer } from './network-transfers.js'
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
  transfers: [
    Type.Optional(
      Type.Array(Transfer.schema, {
        description: 'One for each part of a split, or for each network of a merge.',
      }),
    ),
    ({ impact }, reads) =>
      impact?.transfers.length
        ? impact.transfers.map(one => Transfer.toObject(one, reads))
        : undefined,
  ],
  contents: [
    Type.Optional(DeletedContents.schema),
    ({ contents }, reads) => contents && DeletedContents.toObject(contents, reads),
  ],
})

export const dryRunAnswerNote = { description: 'With dry_run.', schema: DryRun.schema }

/** @param write submits the command as the real request does @throws Refused, GatewayError as `write` would */
export async function answerDryRun(
  call: Call,
  command: NetworkCommand,
  write: () => Promise<unknown>,
): Promise<Answer> {
  const effects = await dryRunOfNetworks(call.access, command, write)
  const isUndoable = effects.deleted.every(({ region }) => region === null)
  const body = DryRun.toJson({ ...effects, isUndoable }, call.view.reads)
  if (command.type !== 'network.delete' || effects.impact) return { status: 200, body }
  return { status: 200, body, headers: takeWarningsAsHeader(call) }
}
