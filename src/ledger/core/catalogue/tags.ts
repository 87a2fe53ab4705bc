// Normalizes tags to `key` or `key=value`, with each key at most once.
import { because, isLabelRemoval, tagKeyOf, unnamedLabels } from '../../../lib/index.js'
import { KEPT_LABELS_VERSION } from '../../declarations/command-versions.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused } from '../decision.js'

/** The tags in their stored form, whichever form the client used, or a refusal. */
export type TagList = { readonly tags: readonly string[] } | Refused

const NO_TAGS: TagList = { tags: [] }

/** Keeps the order and drops duplicates. An empty value becomes a bare key (`a=` is `a`). */
export function readTags(input: readonly string[]): TagList {
  if (input.length === 0) return NO_TAGS
  const values = new Map<string, string>()
  const tags: string[] = []
  for (const text of input) {
    const equals = text.indexOf('=')
    const key = equals < 0 ? text : text.slice(0, equals)
    const value = equals < 0 ? '' : text.slice(equals + 1)
    if (key === '') return invalid('tags', text, because('tag-key'))
    const earlier = values.get(key)
    if (earlier === value) continue
    if (earlier !== undefined) return invalid('tags', text, because('tag-twice', { key }))
    values.set(key, value)
    tags.push(value === '' ? key : text)
  }
  return { tags }
}

/**
 * The tags after an edit. The new ones replace the old, but a label stays unless they set it, or remove it as `tenant=`
 * does. An undo or an import states an object's tags as a whole.
 */
export function changeTags(
  context: CommandContext,
  old: readonly string[],
  tags: readonly string[] | undefined,
): TagList {
  if (tags === undefined || context.version < KEPT_LABELS_VERSION) return readTags(tags ?? old)
  if (context.isUndoOrImport) return readTags(tags)
  // A plain tag such as `site` can also be written as `site=`, so that spelling does not remove it.
  const named = tags.filter(tag => !isLabelRemoval(tag) || old.includes(tagKeyOf(tag)))
  const wanted = [...named, ...unnamedLabels(old, tags)]
  // A client that sends the plain tags back unchanged must not reorder the list, which would count as a change.
  const isUnchanged =
    wanted.length === old.length &&
    old.filter(tag => named.includes(tag)).every((tag, index) => tag === named[index]) &&
    old.every(tag => wanted.includes(tag))
  return readTags(isUnchanged ? old : wanted)
}

/** The tags of something that takes the place of an object with the old tags, such as a host in its reservation. */
export function withFormerLabels(
  { version }: CommandContext,
  old: readonly string[],
  tags: readonly string[],
): readonly string[] {
  return version < KEPT_LABELS_VERSION
    ? tags
    : [...tags, ...unnamedLabels(old, tags).filter(label => !tags.includes(tagKeyOf(label)))]
}
