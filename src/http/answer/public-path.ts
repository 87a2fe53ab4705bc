// Prefixes links when a proxy serves this server under a path, as in https://tools.example.com/net/ipam.

/** @returns the path of `http.public_url` without a trailing slash, e.g. `/net/ipam`; empty if there is none */
export function publicPathOf(publicUrl: string | null): string {
  return publicUrl === null ? '' : new URL(publicUrl).pathname.replace(/\/+$/, '')
}

/** Prefixes the URLs in `Location` and `Link`. @param headers a flat name/value list */
export function prefixHeaderUrls(
  headers: readonly string[],
  publicPath: string,
): readonly string[] {
  if (publicPath === '') return headers
  return headers.map((text, index) => {
    // Values are at odd indexes, each after its name.
    const name = index % 2 === 1 ? headers[index - 1] : null
    if (name === 'Location' && text.startsWith('/')) return `${publicPath}${text}`
    if (name === 'Link') return text.replaceAll('</', `<${publicPath}/`)
    return text
  })
}

/** Prefixes the links and asset URLs in an HTML page. */
export function prefixPageUrls(html: string, publicPath: string): string {
  return publicPath === '' ? html : html.replaceAll(/ (href|src)="\//g, ` $1="${publicPath}/`)
}
