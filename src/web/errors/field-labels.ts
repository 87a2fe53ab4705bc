// Replaces the API's field names in the sentence of a refusal with the labels that the form shows.

/** The labels of a form, by the API's names for its inputs and groups of inputs. */
export type Labels = ReadonlyMap<string, string>

/** A transaction puts this before the field of the refused step, as in `steps[0].allocate.hostname`. */
const STEP_PREFIX = /^steps\[\d+\]\.\w+\./
/** A quoted value, which is the user's own text, or a name such as `ttl`, `end_date` or `pairs[0].to`. */
const QUOTE_OR_NAME = /"[^"]*"|[a-z][\w-]*(?:\[\d+\]|\.[\w-]+)*/g

/** The names under which a form may know a field, the most exact first: `a[1].b`, then `a[1]`, then `a`. */
export function namesOf(field: string): string[] {
  const name = field.replace(STEP_PREFIX, '')
  const enclosing = [...name.matchAll(/[.[]/g)].map(({ index }) => name.slice(0, index))
  return [name, `${name}_id`, ...enclosing.reverse()]
}

/** Turns `[2].lease_time` into ` #3, lease time`. */
const readable = (path: string): string =>
  path
    .replace(/\[(\d+)\]/g, (_, index: string) => ` #${Number(index) + 1}`)
    .replaceAll('.', ', ')
    .replaceAll('_', ' ')

function labelOf(field: string, labels: Labels): string {
  const path = field.replace(STEP_PREFIX, '')
  const known = namesOf(field).find(name => labels.has(name))
  return known ? labels.get(known) + readable(path.slice(known.length)) : readable(path)
}

/** @param field the field that the refusal is about, if any */
export function withLabels(sentence: string, field: string | undefined, labels: Labels): string {
  return sentence.replace(QUOTE_OR_NAME, (word, at: number) => {
    // A name such as `name` is also an ordinary word, unless it stands where the sentence names the field.
    if (/^[a-z]+$/.test(word)) {
      const isSubject =
        at === 0 || (sentence.endsWith(' for ', at) && sentence[at + word.length] === ':')
      return word === field && isSubject ? labelOf(word, labels) : word
    }
    return word === field || labels.has(word) ? labelOf(word, labels) : word
  })
}
