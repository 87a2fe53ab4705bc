// Comment handlers shared by the /ipam routes for regions (10.X.Y.0/24 networks) and hosts.

import type { Comment } from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import { jsonWriter } from '../../answer/json-writer.js'
import type { Call } from '../../call.js'
import { submit } from '../../commands/submit.js'
import type { Answer } from '../../route.js'
import { type PageRequest, readPage } from './pages.js'
import * as schemas from './regions/region-schemas.js'

const writePage = jsonWriter(schemas.CommentPage)

type CommentTarget = Pick<Comment, 'resourceType' | 'resourceId'>

/** Responds with one page of the target's comments. Call `awaitRead` first. */
export async function commentsAnswer(
  call: Call,
  target: CommentTarget,
  query: PageRequest,
): Promise<Answer> {
  const { rows, pagination } = await readPage(call, query, {
    read: window => call.view.reads.regions.commentPage(target, window),
    keyOf: ({ id }) => id,
  })
  const results = rows.map(comment => schemas.Comment.toObject(comment, call))
  return { status: 200, body: writePage({ results, pagination }) }
}

export async function addComment(
  call: Call,
  target: CommentTarget,
  body: { readonly text: string },
): Promise<Answer> {
  const command = { type: 'comment.create', ...target, text: body.text } as const
  const { result, headers } = await submit(call, command, body)
  const { comment } = expectResult(result, 'comment')
  return { status: 201, body: schemas.Comment.toJson(comment, call), headers }
}
