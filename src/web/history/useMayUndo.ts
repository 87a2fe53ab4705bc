import { useChangeable, useMay } from '../api/rights'
import type { Entry } from './entry'
import type { Action } from './useActions'

const idPrefixes: { readonly [type in Entry['entity_type']]?: string } = {
  subnet: 'net',
  range: 'range',
  ip: 'alloc',
  number: 'num',
}

/** Whether to offer the undo of an action, judged by its loaded changes. The node checks all of them during the undo. */
export function useMayUndo(action: Action, changes: readonly Entry[]): boolean {
  const { entity_type: type, action: verb } = action.main_change
  const subjects = changes.map(subjectIdOf)
  const changeable = useChangeable(action.can_undo ? subjects : [])
  const managesAnything = useMay('manage')
  // An import, a site or a deleted network has no row whose rights could be read.
  const hasNoRow =
    action.import_id !== undefined || type === 'cluster' || (type === 'subnet' && verb === 'DELETE')
  return action.can_undo && (hasNoRow ? managesAnything : changeable.length === subjects.length)
}

/** The id of what the entry changed, as /api/v1 writes it. */
function subjectIdOf({ entity_type: type, entity_id: id }: Entry): string {
  return typeof id === 'string' ? id : `${idPrefixes[type] ?? type}-${id}`
}
