// Extracts the code blocks from README.md and the pages under docs/, so that tests can run them.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'

/** The contents of a page's bash blocks, in order. @param page path from the project root */
export function bashBlocks(page: string): string[] {
  return codeBlocks(page, 'bash')
}

/** The contents of a page's code blocks that have no language, in order. */
export function plainBlocks(page: string): string[] {
  return codeBlocks(page, '')
}

/** The contents of a page's code blocks in this language, in order. */
export function codeBlocks(page: string, language: string): string[] {
  const text = readFileSync(join(projectRoot(), page), 'utf8')
  return [...text.matchAll(/^```(\w*)\n(.*?)^```$/gms)]
    .filter(([, blockLanguage]) => blockLanguage === language)
    .map(([, , content]) => content as string)
}
