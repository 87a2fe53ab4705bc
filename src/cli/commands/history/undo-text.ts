// Words what an undo would do, what it has done, and what prevents it.
import type { Api } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import { localTime } from '../../output/times.js'

export const CHANGE_LINES_MAX = 16

const VERBS = [
  ['released', 'release'],
  ['deleted', 'delete'],
  ['restored', 'restore'],
  ['reverted', 'revert'],
] as const

/** The kinds of object that are not named as in the API, in the singular and plural. */
const NOUNS: { readonly [kind: string]: readonly [string, string] } = {
  allocation: ['address', 'addresses'],
  vrf: ['VRF', 'VRFs'],
  record: ['DNS record', 'DNS records'],
  scope: ['DHCP scope', 'DHCP scopes'],
}

const list = new Intl.ListFormat('en-GB')

/** Such as `released 2 addresses; restored 1 network`. */
export function effectsText({ counts }: Api.ActionUndone, tense: 'planned' | 'done'): string {
  const clauses = VERBS.flatMap(([effect, verb]) => {
    const objects = Object.entries(counts[effect]).map(([kind, n]) => objectsText(kind, n))
    return objects.length === 0 ? [] : `${tense === 'done' ? effect : verb} ${list.format(objects)}`
  })
  return clauses.join('; ') || `${tense === 'done' ? 'changed' : 'change'} nothing`
}

function objectsText(kind: string, count: number): string {
  const noun = kind.replaceAll('-', ' ')
  const [one, many] = NOUNS[kind] ?? [noun, `${noun}s`]
  return `${count} ${count === 1 ? one : many}`
}

/** @param total the number of conflicts, of which the server lists only the first */
export function conflictLines(conflicts: readonly Api.UndoConflict[], total: number): string[] {
  const lines = conflicts.map(({ subject, message }) => escapeControls(`  ${subject}: ${message}`))
  return total > lines.length ? [...lines, `  and ${total - lines.length} more`] : lines
}

export function headingOf({ user, timestamp }: Pick<Api.Action, 'user' | 'timestamp'>): string {
  return `what ${user} did at ${localTime(timestamp)}:`
}

/** @param changes oldest first @param total the number of all changes */
export function changeLines(changes: readonly Api.AuditEntry[], total: number): string[] {
  const lines = changes.slice(0, CHANGE_LINES_MAX).map(({ details }) => `  ${details}`)
  return total > lines.length ? [...lines, `  and ${total - lines.length} more`] : lines
}
