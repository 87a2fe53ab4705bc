// Accept-Language negotiation (RFC 9110, 12.5.4).
import Negotiator from 'negotiator'

export type Language = 'en' | 'zh'

/** A message in every supported language. */
export type LocalizedText = { readonly [L in Language]: string }

/** @param header Accept-Language @param locale the fallback if it lists no supported language */
export function languageOf(header: string | undefined, locale: Language): Language {
  const negotiator = new Negotiator({ headers: { 'accept-language': header } })
  // Given a list to choose from, the package would rank an exact `en` above an earlier `zh-CN`.
  for (const range of negotiator.languages()) {
    const [primary] = range.toLowerCase().split('-', 1)
    if (primary === 'en' || primary === 'zh') return primary
    if (primary === '*') break
  }
  return locale
}
