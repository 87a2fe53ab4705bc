// Words an error of the API from its code and fields. The texts lie beside this file, one file per language.

/**
 * Texts by code. Of a list, the first text whose {placeholders} all have a value is used. A key that starts with `why.`
 * has the code of a reason. English has only the texts that are better than the server's.
 */
export type ErrorTexts = { readonly [key: string]: string | readonly string[] }
export type Fields = { readonly [name: string]: unknown }
export type Failure = {
  readonly code: string
  readonly fields: Fields
  /** The server's own sentence. */
  readonly english: string
}

/** The reason within the server's sentence. */
type Why = { readonly code: string | null; readonly fields: Fields; readonly text: string }

/** Codes without a text of their own, by the text that they share. */
const sharedTexts: { readonly [key: string]: RegExp } = {
  gone: /not-found$/,
  busy: /^(overloaded|stale-request|search-not-ready|no-users-yet|issuer-unavailable|too-many-revocations|\w+-under-way)$/,
  garbled: /^(malformed-.+|body-missing|request-timeout|idempotency-key-reused)$/,
  'body-too-large': /^(headers-too-large|too-many-headers)$/,
  limit: /^too-many-/,
  'shown-before': /-shown-before$/,
  'signed-out': /^(not-signed-in|unauthorized|token-.+|user-inactive)$/,
  'other-node':
    /^(search-failed|not-in-service|stopping|waiting|removed|disk-stalled|too-stale|diverged|history-damaged)$/,
  upgrade: /^(not-understood|version-gate)$/,
  undecided: /^(no-leader|timeout)$/,
  bug: /^(internal|internal-error|recently-failed)$/,
  'network-exists': /^subnet-exists$/,
  'file-too-large': /^file-too-slow$/,
}

/** It names a parameter of the API. Where the console can force a change, it offers that by itself. */
const ADVICE_TO_FORCE = / With force=true [^.]*\./

/** @returns the server's sentence if no text fits */
export function wordError(failure: Failure, texts: ErrorTexts, locale: string): string {
  const { fields, english } = failure
  const code = String(fields.step_reason ?? failure.code)
  const sentence = String(fields.step_error ?? english).replace(ADVICE_TO_FORCE, '')
  const key =
    code in texts ? code : Object.keys(sharedTexts).find(key => sharedTexts[key]?.test(code))
  const values = {
    ...fields,
    // An empty value cannot begin a sentence.
    ...(fields.value === '' && { value: undefined }),
    network: fields.network ?? (fields.place && `VRF ${fields.vrf}`),
    holder: holderText(fields.holder, texts, locale),
    holders: Array.isArray(fields.holders) ? fields.holders.join(', ') : fields.holders,
    until: timeText(fields.until, locale),
    contents: contentsText(fields, texts, locale),
    scopes: scopesText(fields),
    why: whyText(fields.why as Why | undefined, texts) ?? sentence.replace(/\.$/, ''),
  }
  const isFull = code === 'no-space' && fields.free === '0'
  const shortage = fields.free_in_ranges ? 'ranges' : isFull ? 'full' : undefined
  const variant =
    shortage ?? fields.outcome ?? fields.obstacle ?? (fields.holder as Fields | undefined)?.kind
  const text = fill(texts[`${key}.${variant}`] ?? texts[key ?? ''], values)
  return text === undefined ? sentence : text + skippedText(fields, texts)
}

/** Follows every refusal that has run out of unused addresses. */
function skippedText({ skipped }: Fields, texts: ErrorTexts): string {
  if (!skipped) return ''
  const count = Object.values(skipped).reduce((sum, one) => sum + BigInt(one), 0n)
  return ` ${fill(texts['no-space.skipped'], { count: String(count) }) ?? ''}`
}

/** Words a sentence that is no refusal, such as a warning. @returns undefined if no text fits */
export function wordSentence(
  text: ErrorTexts[string] | undefined,
  fields: Fields,
  locale: string,
): string | undefined {
  return fill(text, { ...fields, until: timeText(fields.until, locale) })
}

function timeText(time: unknown, locale: string): string | undefined {
  const style = { dateStyle: 'medium', timeStyle: 'short' } as const
  return time ? new Date(String(time)).toLocaleString(locale, style) : undefined
}

const PLACEHOLDER = /\{(\w+)\}/g

function fill(text: ErrorTexts[string] | undefined, values: Fields): string | undefined {
  const fits = (form: string): boolean =>
    [...form.matchAll(PLACEHOLDER)].every(([, name = '']) => values[name] != null)
  const form = [text ?? []].flat().find(fits)
  return form?.replace(PLACEHOLDER, (_, name: string) => String(values[name]))
}

/** What has an address, or the name of who has a number or a reservation. */
function holderText(holder: unknown, texts: ErrorTexts, locale: string): unknown {
  if (typeof holder !== 'object' || holder === null) return holder
  const { kind, hostname, reserved_by: reservedBy, until, mac_address: mac } = holder as Fields
  return fill(texts[`holder.${kind}`], {
    name: hostname ?? reservedBy,
    until: timeText(until, locale),
    mac,
  })
}

function contentsText(fields: Fields, texts: ErrorTexts, locale: string): string | undefined {
  const parts = ['allocations', 'reservations', 'ranges'].flatMap(kind =>
    fields[kind] ? (fill(texts[`contents.${kind}`], { n: fields[kind] }) ?? []) : [],
  )
  return new Intl.ListFormat(locale).format(parts) || undefined
}

/** The enabled DHCP scopes that a refusal names; undefined if there are none. */
function scopesText({
  enabled_scopes: named,
  enabled_scope_count: count,
}: Fields): string | undefined {
  if (!Array.isArray(named) || named.length === 0) return undefined
  return [...named, ...(Number(count) > named.length ? ['…'] : [])].join(', ')
}

/** A rare reason stays English rather than getting lost. */
function whyText(why: Why | undefined, texts: ErrorTexts): string | undefined {
  return why && (fill(texts[`why.${why.code}`], why.fields) ?? why.text)
}
