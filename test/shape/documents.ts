// Finds dead links, and references to things outside the repository, in documents and comments. Pure functions over
// texts.
import { dirname, join, normalize } from 'node:path/posix'

/** Path from the project's root → text. */
export type Texts = ReadonlyMap<string, string>

/** Patterns for references to papers, notes and trackers that are not in the repository. */
const foreign: readonly { readonly pattern: RegExp; readonly what: string }[] = [
  { pattern: /\bdecisions? \d+/i, what: 'a numbered decision' },
  { pattern: /docs\/decisions/, what: 'a folder that is gone' },
  { pattern: /\b[A-Z]+_(?:NOTES|FORMATS|FACADE)\b|\bCONTRACT\b/, what: 'a design paper' },
  {
    pattern: /\b(?:ARCHITECTURE|LEDGER|PRODUCT|ROLLBACK|CONSOLE|DESIGN)\.md\b/,
    what: 'a design paper',
  },
  { pattern: /(?:^|[\s(])[CDG]-\d{1,2}\b/, what: 'a numbered note' },
  { pattern: /\b(?:seed )?documents? 00\d\b|\b00[0-4]'s\b/i, what: 'a numbered document' },
  { pattern: /\b(?:issue|pull request|PR) #?\d+|\b[a-z]+ #\d+\b/, what: 'an issue number' },
]

/** A folder outside the repository. Only tests may refer to it, and they must pass without it. */
const SHARED = /\.\.\/shared(?![\w-])/

export function foreignMentions(texts: Texts): string[] {
  const findings: string[] = []
  for (const [path, text] of texts) {
    for (const [at, line] of text.split('\n').entries()) {
      const where = `${path}:${at + 1}`
      for (const { pattern, what } of foreign)
        if (pattern.test(line)) findings.push(`${where} names ${what}: ${line.trim()}`)
      if (SHARED.test(line) && !path.startsWith('test/'))
        findings.push(`${where} names a folder outside of the repository: ${line.trim()}`)
    }
  }
  return findings
}

/** @param pages the Markdown files @param exists whether a path from the project root exists */
export function deadLinks(pages: Texts, exists: (path: string) => boolean): string[] {
  const findings: string[] = []
  for (const [path, text] of pages) {
    const prose = text.replace(/^```.*?^```$/gms, '')
    for (const [, target = ''] of prose.matchAll(/\]\(([^)\s]+)\)/g)) {
      if (/^[a-z]+:/.test(target)) continue
      const [file = '', anchor] = target.split('#')
      const found = file === '' ? path : normalize(join(dirname(path), file))
      const page = pages.get(found)
      if (!exists(found)) findings.push(`${path}: ${target} is not there`)
      else if (anchor !== undefined && page !== undefined && !anchorsOf(page).has(anchor))
        findings.push(`${path}: ${found} has no heading #${anchor}`)
    }
  }
  return findings
}

/** Finds references, in any text, to pages under docs/ or headings of theirs that do not exist. */
export function missingPages(texts: Texts): string[] {
  const findings: string[] = []
  for (const [path, text] of texts) {
    for (const [, name = '', anchor] of text.matchAll(/\b(docs\/[\w./-]+\.md)\b(?:#([\w-]+))?/g)) {
      const page = texts.get(name)
      if (page === undefined) findings.push(`${path} names ${name}, which is not there`)
      else if (anchor !== undefined && !anchorsOf(page).has(anchor))
        findings.push(`${path}: ${name} has no heading #${anchor}`)
    }
    // A quoted title cannot be checked, and so goes stale when its section moves.
    for (const [, name] of text.matchAll(/" (?:in|of) (docs\/[\w./-]+\.md)\b/g))
      findings.push(`${path} cites a section of ${name} by its title; use its anchor`)
  }
  return findings
}

/**
 * Finds source files that a page mentions but that do not exist. The end of a path is enough to match, and a name
 * followed by "(new)" is skipped.
 * @param pages the Markdown files
 */
export function missingSources(pages: Texts, texts: Texts): string[] {
  const paths = [...texts.keys()].map(path => `/${path}`)
  const findings: string[] = []
  for (const [page, text] of pages) {
    for (const [, name = ''] of text.matchAll(/`([\w./-]+\.tsx?)`(?! \(new\))/g))
      if (!paths.some(path => path.endsWith(`/${name}`)))
        findings.push(`${page} names ${name}, which is not there`)
  }
  return findings
}

/** The anchors that GitHub and GitLab generate for a page's headings, and its explicit anchors. */
function anchorsOf(page: string): ReadonlySet<string> {
  const matches = page.matchAll(/^#+ (.+)$|^<a id="(.+)"><\/a>$/gm)
  const headings = Array.from(matches, ([, heading, id]) => heading ?? id ?? '')
  return new Set(
    headings.map(text =>
      text
        .toLowerCase()
        .replace(/[^\p{L}\p{N}\s_-]/gu, '')
        .trim()
        .replaceAll(' ', '-'),
    ),
  )
}
