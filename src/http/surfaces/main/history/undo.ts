// POST /api/v1/changes/{revision}/undo: atomically undoes everything that one request did.

import { Type } from '@sinclair/typebox'
import { expectResult, undoRevision } from '../../../../service/index.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import { submit } from '../../../commands/submit.js'
import { defineRoute, type Route } from '../../../route.js'
import { ErrorBody } from '../schemas.js'
import { undoSiteRename } from '../sites/site-rename.js'
import { TransactionResult } from '../transactions/transaction-schemas.js'
import { presentResult } from '../transactions/transactions.js'
import { undoWholeAction } from './action-undo.js'
import { revisionOf } from './revision-parameter.js'

/** The schema of a transaction's results has no form for these. */
const UNLISTED_RESULTS: ReadonlySet<string> = new Set([
  'none',
  'grant',
  'vrf',
  'tag',
  'custom-field',
  'user',
  'team',
  'settings',
])

const undo = defineRoute({
  method: 'POST',
  paths: ['/api/v1/changes/:revision/undo'],
  id: 'undoChanges',
  tag: 'History',
  summary: "Undo one request's changes",
  description:
    "Undoes the revision's allocations, ranges, reservations, numbers and edits, or its creation, resize, move, split, merge or deletion of networks, all or nothing. 409 `changed-since` if any has changed since, `not-undoable` for other kinds of change. The token needs each step's permission: release, allocate, update or admin.",
  permission: 'read',
  previewable: true,
  scoped: true,
  body: Type.Object({}, { title: 'Undo', ...noExtraFields }),
  bodyOptional: true,
  example: {},
  answers: {
    200: {
      description: 'One result per undo step that leaves an object to show.',
      schema: TransactionResult,
    },
    404: { description: 'Revision not found.', schema: ErrorBody },
    409: { description: 'Nothing was undone.', schema: ErrorBody },
    410: { description: 'History has lost a part of the revision.', schema: ErrorBody },
  },
  handle: async (call, { body }) => {
    const revision = revisionOf(call)
    const renamedBack = await undoSiteRename(call, revision, body)
    if (renamedBack !== null) return renamedBack
    const { result, headers } = await undoRevision(call.access, revision, command =>
      submit(call, command, body),
    )
    // A deleted range has no result, and the parts of a split are gone once they are merged again.
    const rendered = expectResult(result, 'transaction')
      .results.filter(one => !UNLISTED_RESULTS.has(one.type))
      .filter(one => one.type !== 'network' || call.view.reads.network(one.network.id) !== null)
      .map(stepResult => presentResult(call, stepResult))
    return { status: 200, body: `{"results":[${rendered.join(',')}]}`, headers }
  },
})

export const undoRoutes: readonly Route[] = [undo, undoWholeAction]
