// Rewords API errors for people, from their code and fields. The API's messages cannot change, as programs match them.
import { RefusedError } from '../../client/index.js'
import { escapeControls, shellWord, skippedText } from '../../lib/index.js'

type Fields = { readonly [name: string]: unknown }

/** Returns the error itself if it needs no rewording. */
export function plainRefusal(error: RefusedError): RefusedError {
  const { status, path, reason } = error
  const body = Object(error.body)
  const sentence = sentenceOf(body.step_reason ?? reason, body)
  if (sentence === null) return error
  const message = escapeControls(sentence + keptAdvice(body))
  // The caller of a transaction builds its own message from `step_error`.
  if (body.step !== undefined)
    return new RefusedError(status, error.message, path, { ...body, step_error: message }, reason)
  return new RefusedError(status, `${message} (${status})`, path, body, reason)
}

function sentenceOf(cause: unknown, body: Fields): string | null {
  if (cause === 'zone-key-exists')
    return `${body.error} With --existing, its owner or an admin can add a key of another zone to this one, but not with a different secret.`
  if (cause === 'range-full' && body.import_reservations)
    return String(body.step_error ?? body.error)
  const { network, wanted, free } = body
  if (cause !== 'no-space' || [network, wanted, free].includes(undefined)) return null
  return `Network ${network} ${shortageOf(String(wanted), String(free))}.${skippedText(body.skipped)}${rangeAdvice(body)}`
}

function rangeAdvice({ free_in_ranges: count, wanted }: Fields): string {
  if (!count) return ''
  const remedy =
    wanted === '1'
      ? 'Choose one with "ipam allocate --range" or "--ip", or shrink a range.'
      : 'Shrink a range to make room.'
  return ` Its ranges have ${count} free ${count === '1' ? 'address' : 'addresses'}, which automatic allocation skips. ${remedy}`
}

function keptAdvice({
  import_reservations: count,
  import_reserved_range: span,
  vrf,
}: Fields): string {
  if (!count) return ''
  const command = `ipam reservation cancel ${span} --vrf ${shellWord(String(vrf))}`
  const subject = String(span).includes('-') ? `the range ${span}` : span
  return ` Imports have reserved ${count} of its addresses. If ${subject} is unused, free it with "${command}".`
}

/** @param wanted a number of addresses, or a prefix length such as `/28` */
function shortageOf(wanted: string, free: string): string {
  if (wanted === '1') return 'is full: no address is available for automatic allocation'
  const request = wanted.startsWith('/') ? `a ${wanted}` : `${wanted} consecutive addresses`
  return `has no room for ${request}; ${free} ${free === '1' ? 'address is' : 'addresses are'} free`
}
