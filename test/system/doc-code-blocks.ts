// Extracts the code blocks from README.md and the pages under docs/, so that tests can run them.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'

/** The contents of a page's bash blocks, in order. @param page path from the project root */
export function bashBlocks(page: string): string[] {
  return codeBlocks(page, 'bash')
}

/** The contents of a page's code blocks in this language, in order. */
export function codeBlocks(page: string, language: string): string[] {
  return allBlocks(page)
    .filter(block => block.language === language)
    .map(block => block.content)
}

export type Example = { readonly commands: string; readonly answer: string }

/** A page's bash blocks, each with what it prints: the next block, or nothing if that is bash too. */
export function examples(page: string): Example[] {
  const blocks = allBlocks(page)
  return blocks.flatMap(({ language, content }, position) => {
    if (language !== 'bash') return []
    const next = blocks[position + 1]
    return [{ commands: content, answer: next && next.language !== 'bash' ? next.content : '' }]
  })
}

function allBlocks(page: string): { readonly language: string; readonly content: string }[] {
  const text = readFileSync(join(projectRoot(), page), 'utf8')
  return [...text.matchAll(/^```(\w*)\n(.*?)^```$/gms)].map(([, language = '', content = '']) => ({
    language,
    content,
  }))
}
