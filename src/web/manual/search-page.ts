// The script of the manual's search page. It shows the results for `?q=`, and updates them while the user types.
import { createSearch, type Hit, type Section } from './search.js'
import { termsOf } from './words.js'

/** Filled in by bin/manual/build.mjs. */
declare const MANUAL_SECTIONS: readonly Section[]

const RESULTS_MAX = 30
const EXCERPT_WORDS = 36
const WORDS_BEFORE_MATCH = 10

const search = createSearch(MANUAL_SECTIONS)
const input = document.querySelector('input') as HTMLInputElement

function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const node = document.createElement(tag)
  node.append(...children)
  return node
}

function excerptOf({ section, terms }: Hit): HTMLElement {
  const words = section.text.split(' ')
  const isMatch = (word: string): boolean => termsOf(word).some(term => terms.includes(term))
  const start = Math.max(0, words.findIndex(isMatch) - WORDS_BEFORE_MATCH)
  const end = start + EXCERPT_WORDS
  const shown = words
    .slice(start, end)
    .flatMap(word => [isMatch(word) ? element('mark', word) : word, ' '])
  return element('p', start > 0 ? '… ' : '', ...shown, end < words.length ? '…' : '')
}

function resultOf(hit: Hit): HTMLElement {
  const { url, page, heading } = hit.section
  const link = element('a', page === heading ? page : `${page} › ${heading}`)
  link.href = url
  return element('li', link, excerptOf(hit))
}

function summaryOf(query: string, count: number): string {
  if (query === '') return 'Enter a term, an option or an error code.'
  if (count === 0) return `Nothing matches “${query}”. Try other words.`
  if (count > RESULTS_MAX) return `The best ${RESULTS_MAX} of ${count} results for “${query}”.`
  return `${count} ${count === 1 ? 'result' : 'results'} for “${query}”.`
}

function showResults(): void {
  const query = input.value.trim()
  const hits = search(query)
  document.querySelector('#summary')?.replaceChildren(summaryOf(query, hits.length))
  document.querySelector('#results')?.replaceChildren(...hits.slice(0, RESULTS_MAX).map(resultOf))
}

input.value = (new URLSearchParams(location.search).get('q') ?? '').slice(0, input.maxLength)
input.addEventListener('input', () => {
  showResults()
  history.replaceState(null, '', `?${new URLSearchParams({ q: input.value })}`)
})
showResults()
