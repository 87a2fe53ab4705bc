// Lets the product's service layer plan an undo or a site's rename for a caller, as it does for a request.
import { type Command, rightsOfPrincipal } from '../../../../src/ledger/index.js'
import {
  type Access,
  planSiteRename,
  planSiteRenameUndo,
  Refused,
  ServiceRefused,
  siteRenameAt,
  undoRevision,
} from '../../../../src/service/index.js'
import type { Draw } from '../draw.js'
import type { Wish } from '../mix.js'

type Principal = Wish['principal']

/** @returns null if the service refuses the undo */
export function planUndo(
  draw: Draw,
  principal: Principal,
  revision: number,
): Promise<Command | null> {
  const access = accessOf(draw, principal)
  const rename = siteRenameAt(access, revision)
  return unlessRefused(
    rename === null
      ? undoRevision(access, revision, async command => command)
      : planSiteRenameUndo(access, rename).then(({ command }) => command),
  )
}

/** @returns null if the service refuses the rename */
export function planRename(
  draw: Draw,
  principal: Principal,
  from: string,
  to: string,
): Promise<Command | null> {
  const site = draw.reads.plan.wantedLabel('site', from)
  return unlessRefused(
    planSiteRename(accessOf(draw, principal), site, to).then(({ command }) => command),
  )
}

async function unlessRefused(planning: Promise<Command>): Promise<Command | null> {
  try {
    return await planning
  } catch (error) {
    if (error instanceof Refused || error instanceof ServiceRefused) return null
    throw error
  }
}

/** An episode has no node around its ledger, so this has only the parts that planning reads. */
function accessOf({ reads, nowMs }: Draw, principal: Principal): Access {
  const store = { reads }
  const identities = reads.identities()
  const clock = { monotonicMs: () => 0 }
  return {
    service: { nowMs: () => nowMs, internal: { store, clock } },
    client: { onGone: () => () => {} },
    caller: principal && { principal, user: identities.user(principal.userId) },
    rights: principal && rightsOfPrincipal(identities, principal),
    isOpen: principal === null,
    view: store,
    read: async () => store,
    require: async () => {},
  } as unknown as Access
}
