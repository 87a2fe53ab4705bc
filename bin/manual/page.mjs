// Renders one Markdown file of the manual, and splits it into the sections that the search finds.
import { posix } from 'node:path'
import { Marked } from 'marked'
import { gfmHeadingId } from 'marked-gfm-heading-id'

const INDEX_SOURCE = 'docs/README.md'
/** Keeps an anchor that released alerts cite after its heading was renamed. Other HTML, except `<br>`, is shown as text. */
const ANCHOR = /^(<a id="[\w-]+">|<\/a>)+\s*$/
/** Generated pages begin with a note to contributors. */
const COMMENT = /^<!--.*-->\n/
const ENTITIES = { '&amp;': '&', '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#39;': "'" }

/**
 * @typedef {{ level: number, id: string, heading: string, text: string }} Section
 * @typedef {{ path: string, title: string, html: string, sections: Section[] }} Page
 */

/** @param {string} source a path from the project's root @returns {string} its path in the rendered manual */
export function outputPathOf(source) {
  if (source === INDEX_SOURCE) return 'index.html'
  const isInDocs = source.startsWith('docs/')
  const path = isInDocs ? source.slice('docs/'.length) : `project/${source.toLowerCase()}`
  return path.replace(/\.md$/, '.html')
}

/** @param {string} from @param {string} to both are paths in the rendered manual */
export function relativeUrl(from, to) {
  return posix.relative(posix.dirname(from), to)
}

/** @param {string} text */
export function escapeHtml(text) {
  return text.replace(/[&<>"]/g, sign => Object.keys(ENTITIES).find(key => ENTITIES[key] === sign))
}

/**
 * @param {string} source the file's path from the project's root
 * @param {string} markdown
 * @param {string[]} sources all files of the manual
 * @returns {Page}
 */
export function renderPage(source, markdown, sources) {
  const path = outputPathOf(source)
  const marked = new Marked(gfmHeadingId(), {
    walkTokens(token) {
      const isLink = token.type === 'link' || token.type === 'image'
      if (!isLink || /^([a-z]+:|#)/.test(token.href)) return
      const [file, anchor] = token.href.split('#')
      const target = posix.join(posix.dirname(source), file)
      // A package does not contain the source code, so a link to it becomes plain text.
      if (!sources.includes(target)) token.type = 'text'
      else token.href = relativeUrl(path, outputPathOf(target)) + (anchor ? `#${anchor}` : '')
    },
    renderer: {
      html: ({ text }) => (ANCHOR.test(text) || text === '<br>' ? text : escapeHtml(text)),
    },
  })
  // Wide tables and code scroll sideways, and need the focus to be scrolled with a keyboard.
  const html = marked
    .parse(markdown.replace(COMMENT, ''))
    .replace(/<(table|pre)>/g, '<$1 tabindex="0">')
  const sections = sectionsOf(html)
  return { path, title: sections[0]?.heading ?? source, html, sections }
}

/** @param {string} html @returns {Section[]} */
function sectionsOf(html) {
  const matches = html.matchAll(/<h(\d) id="([^"]*)">(.*?)<\/h\1>(.*?)(?=<h\d id=|$)/gs)
  return Array.from(matches, ([, level, id, heading, body]) => ({
    level: Number(level),
    id,
    heading: plainText(heading),
    text: plainText(body),
  }))
}

/** @param {string} html */
export function plainText(html) {
  return html
    .replace(/<[^>]*>/g, tag => (tag === '<br>' ? ' ' : ''))
    .replace(/&#?\w+;/g, entity => ENTITIES[entity] ?? entity)
    .replace(/\s+/g, ' ')
    .trim()
}
