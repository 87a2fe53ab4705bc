import { nonEmpty, refuseArgument } from '../../parse.js'

/** The server checks the name. These are the names that would change the request's path instead of reaching it. */
export function sourceName(text: string): string {
  if (/^\.+$/.test(nonEmpty(text))) refuseArgument('A name must begin with a letter or digit.')
  return text
}

export function entriesText(count: number): string {
  return `${count} ${count === 1 ? 'entry' : 'entries'}`
}
