// Redirects the anchors of deleted sections, which the messages of released versions or users' bookmarks still cite.
// A browser does not send the anchor to the server, so the page itself has to redirect.
import { relativeUrl } from './page.mjs'

/** For each page, its old anchors and where they lead. All paths are those of the rendered manual. */
const MOVED_ANCHORS = {
  'operate/deploy.html': {
    'comments-in-the-kubernetes-manifest': 'operate/kubernetes.html',
  },
  'operate/security.html': {
    'a-ca-that-ends': 'operate/tls.html#renew-a-ca-that-expires',
    'warnings-about-the-ca': 'operate/tls.html#renew-a-ca-that-expires',
  },
  'operate/upgrade.html': {
    'is-a-node-damaged': 'operate/recover.html#repair-a-node-with-corrupt-data',
  },
}

/**
 * Each old anchor becomes a link, which is visible only when the URL has that anchor, and which a script follows.
 * @param {string} path a page of the rendered manual
 * @returns {string} HTML for the top of that page
 */
export function redirectsOf(path) {
  const links = Object.entries(MOVED_ANCHORS[path] ?? {}).map(
    ([anchor, target]) =>
      `<a class="moved" id="${anchor}" href="${relativeUrl(path, target)}">This section has moved.</a>`,
  )
  if (links.length === 0) return ''
  return `${links.join('')}<script defer src="${relativeUrl(path, 'assets/redirect.js')}"></script>\n`
}
