// Rewords API errors for people, from their code and fields. The API's messages cannot change, as programs match them.
import { RefusedError } from '../client/index.js'
import { escapeControls } from '../lib/index.js'

/** Returns the error itself if it needs no rewording, or if an older server sent too few fields. */
export function plainRefusal(error: RefusedError): RefusedError {
  const { status, path, reason } = error
  const body = Object(error.body)
  const { network, wanted, free } = body
  const cause = body.step_reason ?? reason
  if (cause !== 'no-space' || [network, wanted, free].includes(undefined)) return error
  const message = escapeControls(`Network ${network} ${shortageOf(String(wanted), String(free))}.`)
  // The caller of a transaction builds its own message from `step_error`.
  if (body.step !== undefined)
    return new RefusedError(status, error.message, path, { ...body, step_error: message }, reason)
  return new RefusedError(status, `${message} (${status})`, path, body, reason)
}

/** @param wanted a number of addresses, or a prefix length such as `/28` */
function shortageOf(wanted: string, free: string): string {
  if (wanted === '1') return 'is full: no address is available for automatic allocation'
  const request = wanted.startsWith('/') ? `a ${wanted}` : `${wanted} consecutive addresses`
  return `has no room for ${request}; ${free} ${free === '1' ? 'address is' : 'addresses are'} free`
}
