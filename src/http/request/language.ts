// Accept-Language negotiation (RFC 9110, 12.5.4).

export type Language = 'en' | 'zh'

/** A message in every supported language. */
export type LocalizedText = { readonly [L in Language]: string }

/** @param header Accept-Language @param locale the fallback if it lists no supported language */
export function languageOf(header: string | undefined, locale: Language): Language {
  let best: Language = locale
  let bestQuality = 0
  for (const part of header?.split(',') ?? []) {
    const [range = '', ...parameters] = part.split(';').map(piece => piece.trim().toLowerCase())
    const language = range === '*' ? locale : supportedLanguage(range.split('-', 1)[0])
    const quality = qualityOf(parameters)
    if (language === null || quality <= bestQuality) continue
    best = language
    bestQuality = quality
  }
  return best
}

function supportedLanguage(primary: string | undefined): Language | null {
  return primary === 'en' || primary === 'zh' ? primary : null
}

/** The q parameter: 1 when missing, 0 when invalid. */
export function qualityOf(parameters: readonly string[]): number {
  const text = parameters.find(parameter => parameter.startsWith('q='))?.slice(2)
  if (text === undefined) return 1
  return /^(?:0(?:\.\d{0,3})?|1(?:\.0{0,3})?)$/.test(text) ? Number(text) : 0
}
