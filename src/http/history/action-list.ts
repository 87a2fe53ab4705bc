// The query parameters that list the history by action, and the one line with which /api/v1/audit describes an action.
import { Type } from '@sinclair/typebox'
import { CHANGES_PER_REVISION, type Change, type ChangeAction } from '../../ledger/index.js'
import { type ActionChange, restoresNetwork } from '../../service/index.js'
import { actionNames } from './actions.js'

/** The kinds of change that /api/v1 shows. */
export const shownActions = (Object.keys(actionNames) as ChangeAction[]).filter(
  action => actionNames[action].event !== undefined,
)

const REVISION_MAX = Math.floor(Number.MAX_SAFE_INTEGER / CHANGES_PER_REVISION) - 1

export const revisionParameter = (description: string) =>
  Type.Optional(Type.Integer({ minimum: 1, maximum: REVISION_MAX, description }))

export const groupByParameter = (description: string) =>
  Type.Optional(Type.Unsafe<'revision'>(Type.String({ enum: ['revision'], description })))

export const siteField = Type.Optional(
  Type.String({
    description: 'With `group_by`: the name of the site that the revision deleted or restored.',
  }),
)

/** The change after which an action is named. `title` is set if that change's own description would mislead. */
export type Headline = ActionChange & { readonly changeCount: number; readonly title?: string }

/** @param changes a sample of one revision, newest first; not empty */
export function headlineOf(changes: readonly ActionChange[]): Headline {
  const changeCount = changes.reduce((sum, { omitted = 0 }) => sum + 1 + omitted, 0)
  const newest = (wanted: ChangeAction) => changes.find(({ action }) => action === wanted)
  const ofSite = changes.find(({ site }) => site !== undefined)
  if (ofSite !== undefined) {
    const title = `${ofSite.after === null ? 'Deleted' : 'Restored'} site ${ofSite.site}`
    return { ...ofSite, changeCount, title }
  }
  const reshaped = changes.findLast(isReshaping)
  if (reshaped !== undefined)
    return { ...reshaped, changeCount, title: reshapingTitleOf(reshaped, changes) }
  // Nested networks are deleted and restored first, so the newest change is that of the outermost.
  const restored = changes.find(restoresNetwork)
  if (restored !== undefined)
    return { ...restored, changeCount, title: `Restored network ${restored.after?.cidr}` }
  const main =
    newest('site.renamed') ??
    newest('network.deleted') ??
    newest('number-pool.deleted') ??
    changes.findLast(({ action, after }) => action === 'allocation.created' && after?.moved_from) ??
    changes.findLast(({ action }) => action === 'network.created') ??
    (changes.at(-1) as ActionChange)
  return { ...main, changeCount }
}

function isReshaping({ entity, before, after }: Change): boolean {
  if (entity !== 'network' || before === null || after === null) return false
  return before.cidr !== after.cidr || before.vrf_id !== after.vrf_id
}

function reshapingTitleOf({ before, after }: Change, changes: readonly Change[]): string {
  const has = (wanted: ChangeAction): boolean => changes.some(({ action }) => action === wanted)
  if (has('network.deleted')) return `Merged networks into ${after?.cidr}`
  if (has('network.created')) return `Split network ${before?.cidr}`
  return before?.vrf_id === after?.vrf_id
    ? `Resized network ${before?.cidr} to ${after?.cidr}`
    : `Moved network ${before?.cidr} to another VRF`
}
