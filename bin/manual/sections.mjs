// Collects what the manual's search indexes.
import { plainText } from './page.mjs'

/**
 * @param {import('./page.mjs').Page[]} pages all pages, including the index page
 * @returns {import('../../src/web/manual/search.js').Section[]}
 */
export function searchSectionsOf(pages) {
  const index = pages.find(({ path }) => path === 'index.html')
  const items = index.html.matchAll(/<li><a href="([^"#]+)">(.*?)<\/li>/g)
  const summaries = new Map(Array.from(items, ([, path, html]) => [path, plainText(html)]))
  return pages
    .filter(page => page !== index)
    .flatMap(({ path, title, sections }) =>
      sections.map(({ level, id, heading, text }) => ({
        url: level === 1 ? path : `${path}#${id}`,
        page: title,
        heading,
        summary: level === 1 ? (summaries.get(path) ?? '') : '',
        text,
      })),
    )
}
