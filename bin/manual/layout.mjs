// Puts the header, the navigation and the table of contents around a rendered page.
import { redirectsOf } from './moved.mjs'
import { escapeHtml, plainText, relativeUrl } from './page.mjs'

/**
 * @typedef {import('./page.mjs').Page} Page
 * @typedef {{ title: string, links: { path: string, title: string }[] }} Chapter
 */

/** @type {Page} */
export const SEARCH_PAGE = {
  path: 'search.html',
  title: 'Search',
  sections: [],
  html: `<h1>Search</h1>
<noscript>The search needs JavaScript.</noscript>
<p id="summary" role="status"></p>
<ol id="results"></ol>
<script defer src="assets/search-page.js"></script>`,
}

/**
 * The navigation lists the first link of each list item on the index page, under that page's headings.
 * @param {Page} index
 * @returns {Chapter[]}
 */
export function chaptersOf(index) {
  const parts = index.html.matchAll(/<h2 [^>]*>(.*?)<\/h2>(.*?)(?=<h2 |$)/gs)
  return Array.from(parts, ([, title, body]) => ({
    title: plainText(title),
    links: Array.from(body.matchAll(/<li><a href="([^"#]+)">(.*?)<\/a>/g), ([, path, text]) => ({
      path,
      title: plainText(text),
    })),
  })).filter(({ links }) => links.length > 0)
}

/** @param {Page} page @param {Chapter[]} chapters */
export function layOut(page, chapters) {
  const url = path => relativeUrl(page.path, path)
  const consoleUrl = url('index.html').replace('index.html', '../ui/')
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(page.title)} · ipam</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${url('assets/manual.css')}">
</head>
<body>
<header>
<strong>ipam manual</strong>
<a href="${url('index.html')}">Contents</a>
<a href="${consoleUrl}">Console</a>
<form role="search" action="${url(SEARCH_PAGE.path)}">
<input type="search" name="q" maxlength="200" aria-label="Search the manual" placeholder="Search the manual">
<button>Search</button>
</form>
</header>
<main>
${redirectsOf(page.path)}${page.html.replace(/<h2 /, heading => tableOfContents(page) + heading)}
</main>
<nav aria-label="Pages">
${chapters.map(chapter => chapterHtml(chapter, page)).join('\n')}
</nav>
</body>
</html>
`
}

/** @param {Page} page */
function tableOfContents({ sections }) {
  const items = sections
    .filter(({ level }) => level === 2)
    .map(({ id, heading }) => `<li><a href="#${id}">${escapeHtml(heading)}</a></li>`)
  return `<details><summary>On this page</summary><ul>${items.join('')}</ul></details>\n`
}

/** @param {Chapter} chapter @param {Page} page */
function chapterHtml({ title, links }, page) {
  const items = links.map(link => {
    const current = link.path === page.path ? ' aria-current="page"' : ''
    return `<li><a href="${relativeUrl(page.path, link.path)}"${current}>${escapeHtml(link.title)}</a></li>`
  })
  const open = links.some(link => link.path === page.path) ? ' open' : ''
  return `<details${open}><summary>${escapeHtml(title)}</summary><ul>${items.join('')}</ul></details>`
}
