// GET /api/v1/backup: streams this node's whole state as one file, without blocking other work.

import { Type } from '@sinclair/typebox'
import { backupFileSize, writeBackup } from '../../../../backup/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { writeWithBackpressure } from '../../../answer/backpressure.js'
import { commonHeaders, recordResponseMetrics } from '../../../answer/send.js'
import type { Call } from '../../../call.js'
import { defineRoute, type Route } from '../../../route.js'
import { ErrorBody } from '../schemas.js'
import { copyForBackup } from './backup-copy.js'
import { noteCheckedBackup, noteSentBackup } from './backup-notes.js'

const backup = defineRoute({
  method: 'GET',
  paths: ['/api/v1/backup'],
  id: 'backup',
  tag: 'Backup',
  summary: 'Download a full backup',
  description:
    "A line of JSON (index, term, cluster, time, SHA-256), then an SQLite database, then checksums. By default it includes every write acknowledged before the request; level=none uses this node's local state. One backup at a time per node. Until an upgrade is final, the backup is converted so that the older release can restore it. If that fails, it is sent unconverted, with the warning `backup-not-converted` in the IPAM-Warnings header.",
  permission: 'admin',
  // A backup contains the password hashes.
  signedIn: true,
  takesBackupKey: true,
  reads: 'in-handler',
  query: Type.Object({}),
  sends: ['Content-Disposition', 'IPAM-Warnings'],
  answers: {
    200: { description: 'A backup, for `ipam restore`.', type: 'application/octet-stream' },
    429: { description: 'This node is sending a backup already.', schema: ErrorBody },
    507: {
      description: 'The node does not have enough disk space for the copy.',
      schema: ErrorBody,
    },
  },
  handle: async call => {
    const { app } = call
    if (app.backupUnderWay)
      throw new ApiError(
        429,
        'backup-under-way',
        'This node is already sending a backup; ask another node, or try again when it is done.',
        {},
        ['Retry-After', '5'],
      )
    app.backupUnderWay = true
    try {
      // Waits until this node's state is as recent as the requested read level demands.
      await call.awaitRead()
      await sendSnapshot(call)
    } finally {
      app.backupUnderWay = false
    }
    return null
  },
})

async function sendSnapshot(call: Call): Promise<void> {
  const { app, view } = call
  const { revision } = call.access
  const cluster = view.reads.cluster()
  const { snapshot, headers } = await copyForBackup(call)
  try {
    const { mark: lastEntry, bytes, sha256 } = snapshot.header
    call.access.revision = Math.max(revision, lastEntry.index)
    const header = {
      clusterId: cluster?.clusterId ?? app.cluster.clusterId,
      clusterUuid: cluster?.clusterUuid ?? '',
      index: lastEntry.index,
      term: lastEntry.term,
      // Cluster time is the log entry's timestamp plus any clock corrections.
      timeMs: lastEntry.timeMs + (cluster?.time?.addedMs ?? 0),
      nodeId: app.cluster.nodeId,
      version: app.version,
      stateBytes: bytes,
      stateSha256: sha256,
    }
    await stream(call, header, writeBackup(header, snapshot), headers)
  } finally {
    snapshot.release()
  }
}

/** Streams with backpressure. A failure cuts the response short. */
async function stream(
  call: Call,
  header: Parameters<typeof writeBackup>[0],
  chunks: AsyncIterable<Uint8Array>,
  extraHeaders: readonly string[],
): Promise<void> {
  const { app, response } = call
  if (response.destroyed) return
  const { index, timeMs, nodeId } = header
  const bytes = backupFileSize(header)
  let bytesLeft = bytes
  const headers = [...commonHeaders(call), ...extraHeaders]
  headers.push('Content-Type', 'application/octet-stream', 'Content-Length', String(bytes))
  headers.push('Content-Disposition', 'attachment; filename="ipam.backup"')
  response.writeHead(200, headers)
  for await (const chunk of chunks) {
    // HEAD is answered as GET, without the body.
    if (response.destroyed || call.request.method === 'HEAD') break
    bytesLeft -= chunk.length
    // Before the checksums at the end, so that whoever has the whole file finds it in the status.
    if (bytesLeft === 0) await noteSentBackup(call, { index, timeMs, nodeId })
    await writeWithBackpressure(call, chunk)
  }
  if (response.destroyed) {
    app.log.info({ requestId: call.requestId }, 'a backup download did not finish')
    return
  }
  response.end()
  if (call.request.method !== 'HEAD') app.metrics.lastBackupSentTime.set(app.clock.wallMs() / 1000)
  recordResponseMetrics(call, 200)
}

export const backupRoutes: readonly Route[] = [backup, noteCheckedBackup]
