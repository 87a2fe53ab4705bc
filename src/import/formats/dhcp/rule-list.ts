// The rules of one scope while they are gathered. What would go over a limit is not added, and so stays a loss.
import { fieldsOfRules, hostOfFields, readRuleTerms } from '../../../ledger/index.js'
import {
  type DhcpRule,
  isFailure,
  RULES_CHARACTERS_MAX,
  RULES_MAX,
  ruleSettingsOf,
} from '../../../lib/index.js'
import type { Fields } from '../../rows.js'
import { type Condition, namesIn } from './conditions.js'
import type { Effort, Match } from './normal-form.js'

/** What the clients of one match get. `fields` are named as those of a host. */
export type Draft = {
  readonly name: string
  readonly match: Match
  readonly fields?: Fields
  readonly ranges?: readonly string[]
  readonly deny?: true
}

const NAME_CHARACTERS_MAX = 56
/** Checking this many characters takes about as long as a step of the normal form. */
const CHARACTERS_PER_STEP = 16

export class RuleList {
  /** The custom fields that hold the rules. */
  fields: Fields = {}
  #drafts: readonly Draft[] = []

  /** @param room how many custom fields the network has left */
  constructor(
    readonly room: number,
    readonly effort: Effort,
  ) {}

  /** Adds all or none. @param drafts about one thing that no earlier call was about, the strongest first */
  add(drafts: readonly Draft[]): boolean {
    if (drafts.length === 0) return true
    if (drafts.length > RULES_MAX || this.effort.steps < 0) return false
    const merged = mergedWith(this.#drafts, drafts)
    const { length } = JSON.stringify(merged)
    this.effort.steps -= length / CHARACTERS_PER_STEP
    // The ledger's check is slower, and its count differs a little.
    if (length > 2 * RULES_CHARACTERS_MAX) return false
    const terms = readRuleTerms(rulesOf(merged))
    if (isFailure(terms)) return false
    const fields = fieldsOfRules(terms.rules)
    if (Object.keys(fields).length > this.room) return false
    this.#drafts = merged
    this.fields = fields
    return true
  }
}

/** Named after the file's classes, tags or hosts, or else after what is matched. */
export function draftsOf(
  when: Condition,
  matches: readonly Match[],
  what: Omit<Draft, 'name' | 'match'>,
): Draft[] {
  const all = [...new Set(namesIn(when))]
  const met = all.filter(name => !name.startsWith('not '))
  const name = (met.length > 0 ? met : all).join(' + ')
  return matches.map(match => ({ name: name || nameOf(match), match, ...what }))
}

function nameOf(match: Match): string {
  const all = Object.entries(match)
  const met = all.filter(([key, value]) => !key.startsWith('not_') && value !== false)
  const words = (met.length > 0 ? met : all).map(([key, value]) => {
    if (typeof value === 'boolean') return value ? key : `not ${key}`
    return `${key.replaceAll('_', ' ')} ${value.length > 2 ? 'list' : value.join(' or ')}`
  })
  return words.join(' + ') || 'everybody'
}

/** A draft joins a rule with the same match, if that keeps it behind the stronger ones. */
function mergedWith(known: readonly Draft[], drafts: readonly Draft[]): Draft[] {
  const merged = [...known]
  const keys = known.map(({ match }) => JSON.stringify(match))
  const added = drafts.map(({ match }) => JSON.stringify(match))
  // Only the first rule that names ranges or denies counts.
  const decides = ({ ranges, deny }: Draft) => ranges !== undefined || deny === true
  let from = drafts.some(decides) ? known.findLastIndex(decides) + 1 : 0
  for (const [n, draft] of drafts.entries()) {
    const at = keys.indexOf(String(added[n]), from)
    const twin = merged[at]
    if (twin !== undefined) {
      merged[at] = { ...draft, ...twin, fields: { ...draft.fields, ...twin.fields } }
      from = at + 1
      continue
    }
    const later = added.slice(n + 1).map(key => keys.indexOf(key, from))
    const place = later.find(each => each >= 0) ?? merged.length
    merged.splice(place, 0, draft)
    keys.splice(place, 0, String(added[n]))
    from = place + 1
  }
  return merged
}

function rulesOf(drafts: readonly Draft[]): DhcpRule<string>[] {
  const taken = new Set<string>()
  return drafts.map(({ name: written, match, fields = {}, ranges = [], deny = false }) => {
    const base =
      written
        .replace(/[^!-+\--~]+/g, ' ')
        .slice(0, NAME_CHARACTERS_MAX)
        .trim() || 'rule'
    let name = base
    for (let n = 2; taken.has(name); n++) name = `${base} (${n})`
    taken.add(name)
    return { name, match, settings: ruleSettingsOf(hostOfFields(fields)), ranges, deny }
  })
}
