// Creates and revokes shares (public links to one resource) and counts their views.

import { isFailure } from '../../../lib/index.js'
import { checkText } from '../../core/checks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done, invalid, type Refused, refuse } from '../../core/decision.js'
import { findAsOwnerOrAdmin, notSignedIn } from '../../core/ownership.js'
import { imageOf } from '../../declarations/record.js'
import { SHARE_TTL_MS_MAX, SHARE_VIEWS_PER_COMMAND_MAX, SHARES_MAX } from './commands.js'
import { Share } from './entities.js'
import { checkResource } from './resources.js'

/** URL-safe characters, with room for 128 random bits. */
const TOKEN = /^[A-Za-z0-9_-]{16,100}$/
/** In code points. */
const DESCRIPTION_CHARACTERS_MAX = 500

export function createShare(context: CommandContext, command: Command<'share.create'>): Decision {
  const { rows, origin, timeMs, revision } = context
  const { userId, actor: username } = origin
  if (userId === undefined) return notSignedIn()
  const refused = checkShare(context, command)
  if (refused !== null) return refused
  if (rows.personal.shares.count(userId) >= SHARES_MAX)
    return refuse({ code: 'too-many-personal', noun: 'shares', max: SHARES_MAX })
  const { token, resourceType, resourceId, description, ttlMs } = command
  const share: Share = {
    id: rows.nextId('share'),
    token,
    resourceType,
    resourceId,
    description,
    userId,
    username,
    viewCount: 0,
    lastViewedMs: null,
    createdMs: timeMs,
    expiresMs: timeMs + ttlMs,
    revision,
  }
  rows.personal.shares.save(share)
  context.record('share.created', 'share', share.id, null, imageOf(Share, share))
  return answer({ type: 'share', share: withoutToken(share) })
}

export function revokeShare(context: CommandContext, { id }: Command<'share.revoke'>): Decision {
  const { personal } = context.rows
  const lookup = findAsOwnerOrAdmin(context, {
    noun: 'share',
    id,
    item: personal.shares.byKey(id),
  })
  if (isFailure(lookup)) return lookup
  personal.shares.delete(id)
  context.record('share.revoked', 'share', id, imageOf(Share, lookup.found), null)
  return done()
}

/** Views do not change a share's revision and are not recorded in history. */
export function recordShareViews(
  context: CommandContext,
  { views }: Command<'shares.viewed'>,
): Decision {
  const { rows, timeMs: lastViewedMs } = context
  if (views.length > SHARE_VIEWS_PER_COMMAND_MAX)
    return refuse({
      code: 'too-many-rows',
      rows: views.length,
      rowsMax: SHARE_VIEWS_PER_COMMAND_MAX,
    })
  const invalidView = views.find(({ count }) => !Number.isSafeInteger(count) || count < 1)
  if (invalidView !== undefined)
    return invalid('count', invalidView.count, 'must be a whole number above 0')
  for (const { id, count } of views) {
    const share = rows.personal.shares.byKey(id)
    if (share === null) continue
    const viewCount = Math.min(share.viewCount + count, Number.MAX_SAFE_INTEGER)
    rows.personal.shares.save({ ...share, viewCount, lastViewedMs })
  }
  return done()
}

function checkShare(context: CommandContext, command: Command<'share.create'>): Refused | null {
  const { token, resourceType, resourceId, description, ttlMs } = command
  // Refusals omit the token, because they are stored for retries.
  if (!TOKEN.test(token))
    return invalid('token', '', 'must be 16 to 100 letters, digits, hyphens and underscores')
  if (context.rows.personal.shares.byToken(token) !== null)
    return invalid('token', '', 'must be one that no other share has')
  return (
    checkShareTtl(ttlMs) ??
    (description === null
      ? null
      : checkText('description', description, DESCRIPTION_CHARACTERS_MAX)) ??
    checkResource(context, resourceType, resourceId)
  )
}

function checkShareTtl(ttlMs: number): Refused | null {
  const ok = Number.isSafeInteger(ttlMs) && ttlMs >= 1 && ttlMs <= SHARE_TTL_MS_MAX
  const reason = `must be a whole number of milliseconds from 1 to ${SHARE_TTL_MS_MAX}`
  return ok ? null : invalid('ttlMs', ttlMs, reason)
}

function withoutToken({ token: _, ...share }: Share): Omit<Share, 'token'> {
  return share
}
