// History files nodes, invitations, the clock and background jobs under the cluster; their values tell them apart.
import { formatLeaseTime } from '../dhcp/scope'
import { formatTimeOrDay, type TextKey, t } from '../ui/i18n'
import { asText, type Entry, renamesSite } from './entry'
import type { Words } from './sentence'

const UNIT_SECONDS = [86_400, 3600, 60]

const only = (verb: string): Partial<Words> => ({ verb, kind: '', name: '' })

export function clusterWordsOf(entry: Entry): Partial<Words> {
  const { action, old_values: before, new_values: after } = entry
  const values = after ?? before ?? {}
  const { node_id: node, replaces, seconds, kept, effects } = values
  const asNonVoter = values.voting === false && { rest: t('saidAsNonVoter') }
  if (renamesSite(entry))
    return {
      verb: t('didRename'),
      kind: t('kindSite'),
      name: asText(before?.name),
      rest: t('saidRenamedTo', { name: asText(after?.name) }),
      alias: '',
    }
  if (action.endsWith('_MEMBER'))
    return {
      verb: t(nodeVerbOf(entry)),
      kind: t('kindNode'),
      name: String(node),
      alias: asText(values.addr),
      ...(action === 'ADD_MEMBER' && asNonVoter),
    }
  if (node) return { rest: t('saidForNode', { node: String(node) }) }
  if (replaces) return { rest: t('saidToReplace', { node: String(replaces) }) }
  if (asNonVoter) return { rest: t('saidForNonVoter') }
  if (values.confirmed) return only(t('didConfirmData'))
  if (effects) return only(t(effects === 'on' ? 'didStartJobs' : 'didStopJobs'))
  if (values.kind) return only(t('didSetAside', { name: `${values.kind} ${values.id}` }))
  if (action !== 'SET_CLOCK') return {}
  if (seconds === undefined) {
    const [from = '', to = ''] = [before, after].map(each => formatTimeOrDay(asText(each?.time)))
    return { rest: t('saidFromTo', { from, to }) }
  }
  const verb = kept === undefined ? 'didNoteDowntime' : kept ? 'didExtendLeases' : 'didLetExpire'
  return only(t(verb, { time: roughDuration(Number(seconds)) }))
}

/** In the largest unit that fits twice. */
function roughDuration(seconds: number): string {
  const unit = UNIT_SECONDS.find(length => seconds >= 2 * length) ?? 1
  return formatLeaseTime(Math.round(seconds / unit) * unit)
}

function nodeVerbOf({ action, old_values: before, new_values: after }: Entry): TextKey {
  if (action === 'ADD_MEMBER') return 'didAdd'
  if (action === 'REMOVE_MEMBER') return 'didRemove'
  if (after?.leaving) return 'didBeginRemoval'
  const isNonVoting = after?.voting === false
  if (before && isNonVoting !== (before.voting === false))
    return isNonVoting ? 'didDemote' : 'didPromote'
  return before?.leaving ? 'didCancelRemoval' : 'didChange'
}
