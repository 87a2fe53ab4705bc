// Validates and prints the URL of a proxy. It may contain a password, so no message quotes it.
import { ConfigError } from './values.js'

const HIDDEN = '***'

/** @param source where the value was written @returns null for an empty value @throws ConfigError */
export function parseProxyUrl(value: unknown, source: string): string | null {
  const text = String(value).trim()
  if (text === '') return null
  if (!/^https?:\/\//i.test(text))
    throw new ConfigError(
      `${source} must begin with http:// or https://, as in http://proxy.example.com:3128. SOCKS proxies are not supported`,
    )
  const url = URL.canParse(text) ? new URL(text) : null
  if (url === null || url.pathname + url.search + url.hash !== '/' || !hasReadableCredentials(url))
    throw new ConfigError(
      `${source} must be one URL without a path, such as http://proxy.example.com:3128. In a user name or password, percent-encode special characters, such as %23 for # and %25 for %`,
    )
  if (url.username === HIDDEN)
    throw new ConfigError(`${source} has ${HIDDEN} in place of the proxy's user name and password`)
  return url.href
}

export function formatProxyUrl(text: string): string {
  const { protocol, host, username, password } = new URL(text)
  return `${protocol}//${username + password === '' ? '' : `${HIDDEN}@`}${host}`
}

/** YAML's syntax errors quote the lines around the mistake, and may shorten them at either end. */
export function hideProxyCredentials(message: string): string {
  return message
    .replace(/(\bproxy["']?:).*/g, `$1 ${HIDDEN}`)
    .replace(/(:\/\/|\u2026).*@/g, `$1${HIDDEN}@`)
}

function hasReadableCredentials({ username, password }: URL): boolean {
  try {
    decodeURIComponent(`${username}:${password}`)
    return true
  } catch {
    return false
  }
}
