// What the cluster knows of its backups: a node notes each that it sends, and a client each that it has checked.
import { Type } from '@sinclair/typebox'
import type { BackupMark, ClusterIdentity } from '../../../../ledger/index.js'
import { GatewayError } from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { expiryTimeSchema } from '../../../request/dates.js'
import { defineRoute } from '../../../route.js'
import { ErrorBody } from '../schemas.js'

/** The end of the download waits for the note, so a cluster in trouble gets little time. */
const NOTE_TIMEOUT_MS = 1000

export const LastBackup = view<NonNullable<ClusterIdentity['lastBackup']>>(
  null,
  {
    made_at: timestampField(({ made }) => made.timeMs),
    node_id: [Type.Integer({ description: 'The node that sent it.' }), ({ made }) => made.nodeId],
    checked_at: nullableTimestampField(({ checked }) => checked?.timeMs ?? null),
  },
  {
    description:
      'The newest backup that was sent whole; null if none is known. `checked_at` is the time of the newest that passed a trial restore.',
    nullable: true,
  },
)

/** A backup matters most without a majority, or during an upgrade. It then goes on without its note. */
export async function noteSentBackup({ app, access }: Call, mark: BackupMark): Promise<void> {
  access.timeoutMs = NOTE_TIMEOUT_MS
  try {
    await access.submitUnchecked({ type: 'backup.note', ...mark, isChecked: false })
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error
    app.log.info({ reason: error.code }, 'the cluster has not noted this backup')
  }
}

export const noteCheckedBackup = defineRoute({
  method: 'POST',
  paths: ['/api/v1/backup/checked'],
  id: 'noteCheckedBackup',
  tag: 'Backup',
  summary: 'Report that a backup has passed a trial restore',
  description:
    "`ipam backup` does this. The values are those that it prints with `--json`, and the cluster's status then shows the backup as checked.",
  permission: 'admin',
  signedIn: true,
  takesBackupKey: true,
  body: Type.Object(
    {
      cluster_uuid: Type.String({ maxLength: 64 }),
      index: Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER }),
      taken_at: { ...expiryTimeSchema('Of its last entry.'), nullable: false },
      node_id: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
    },
    noExtraFields,
  ),
  example: {
    cluster_uuid: '6f1c2b0e-3d5a-4c7e-9b1f-2a4d6e8c0b13',
    index: 5120,
    taken_at: '2026-11-23T02:14:07Z',
    node_id: 1,
  },
  answers: {
    204: { description: 'Noted.' },
    409: { description: 'It is a backup of another cluster.', schema: ErrorBody },
  },
  handle: async (call, { body }) => {
    const timeMs = Date.parse(body.taken_at)
    if (Number.isNaN(timeMs))
      throw invalidValueError('taken_at', body.taken_at, 'it must be a time')
    if (body.cluster_uuid !== call.app.service.nodeView.reads.cluster()?.clusterUuid)
      throw new ApiError(409, 'other-cluster', 'That is a backup of another cluster.')
    const mark = { index: body.index, timeMs, nodeId: body.node_id }
    const { headers } = await submit(call, { type: 'backup.note', ...mark, isChecked: true }, body)
    return { status: 204, body: null, headers }
  },
})
