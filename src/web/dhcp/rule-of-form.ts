// Reads a rule from its form. A text cannot hold every value, such as a pattern that ends in a space, so whatever
// was not touched is sent as it came.
import { Refusal } from '../api/call'
import type { FieldReader } from '../parts/Form'
import { numberOrText } from '../ui/Form'
import { isFlag, type MatchKey, matchKeys, type Rule } from './rules'
import { hostSettingsOfForm } from './SettingsFields'
import { NONE, textsOf } from './settings'
import { wordsIn } from './words'

export function ruleOfForm(read: FieldReader, data: FormData, before: Rule) {
  const deny = read('deny') !== ''
  const ticked = deny ? [] : data.getAll('ranges').map(String)
  const match = matchKeys.flatMap(key => {
    const value = conditionOf(key, String(data.get(key) ?? ''), before)
    return value === undefined ? [] : [[key, value]]
  })
  return {
    name: read('name') === before.name.trim() ? before.name : read('name'),
    match: Object.fromEntries(match),
    // The form of a rule that denies hides them.
    settings: deny ? before.settings : settingsOf(read, before),
    ranges: [...new Set([...before.ranges.filter(id => ticked.includes(id)), ...ticked])],
    deny,
  }
}

function conditionOf(key: MatchKey, text: string, { match }: Rule): unknown {
  if (text === '') return undefined
  if (isFlag(key)) return text === 'true'
  if (key.endsWith('arch')) return wordsIn(text).map(numberOrText)
  const known = match[key] as readonly string[] | undefined
  return text
    .split(/\r?\n/)
    .map(line => (known?.includes(line) ? line : line.trim()))
    .filter(Boolean)
}

function settingsOf(read: FieldReader, { settings }: Rule): object {
  const typed = hostSettingsOfForm(read)
  for (const [name, text] of Object.entries(textsOf(settings, NONE)))
    if (read(name) === text.trim()) typed[name] = settings[name as keyof typeof settings]
  for (const [part, text] of Object.entries(settings.boot ?? {}))
    if (text && read(`boot.${part}`) === text.trim())
      typed.boot = { ...(typed.boot as object), [part]: text }
  return typed
}

/** The form's fields are named without `rules[1].match.`. A name that is taken is refused at the later rule. */
export function atOwnField(error: unknown, at: number): unknown {
  if (!(error instanceof Refusal)) return error
  const [, index, field] =
    /^rules\W(\d+)\W+(?:match\.|settings\.)?(.+)/.exec(error.field ?? '') ?? []
  const isOwn = Number(index) === at || field === 'name'
  return isOwn ? new Refusal(error.status, error.message, field) : error
}
