// Comments on regions and hosts.
import { because, isFailure } from '../../../lib/index.js'
import { checkText } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, type Refused, refuse } from '../../core/decision.js'
import { imageOf } from '../../declarations/record.js'
import { COMMENTS_MAX } from './commands.js'
import { Comment } from './entities.js'
import { findHost } from './hosts.js'
import { findRegion } from './regions.js'

/** In code points. */
const TEXT_CHARACTERS_MAX = 2000

export function createComment(
  context: CommandContext,
  command: Command<'comment.create'>,
): Decision {
  const { rows, origin, timeMs: createdMs } = context
  const { resourceType, resourceId, text } = command
  const refused = checkComment(text) ?? checkResource(context, command)
  if (refused !== null) return refused
  if (rows.regions.commentCount(resourceType, resourceId) >= COMMENTS_MAX) {
    return refuse({ code: 'too-many-comments', max: COMMENTS_MAX })
  }
  const comment: Comment = {
    id: rows.nextId('comment'),
    resourceType,
    resourceId,
    userId: origin.userId ?? null,
    author: origin.actor,
    text,
    createdMs,
  }
  rows.comments.save(comment)
  context.record('comment.created', 'comment', comment.id, null, imageOf(Comment, comment))
  return answer({ type: 'comment', comment })
}

function checkComment(text: string): Refused | null {
  if (text.trim() === '') return invalid('text', text, because('not-empty'))
  return checkText('text', text, TEXT_CHARACTERS_MAX)
}

/** @returns a refusal if the region or host does not exist */
function checkResource(
  context: CommandContext,
  { resourceType, resourceId }: Command<'comment.create'>,
): Refused | null {
  const found =
    resourceType === 'region' ? findRegion(context, resourceId) : findHost(context, resourceId)
  return isFailure(found) ? found : null
}
