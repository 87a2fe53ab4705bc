// Remembers the rows of the file that was read last. The same file often comes again: after a dry run, with another
// option for existing entries, or from a scheduled job. It is then planned anew, but need not be parsed again.

import { createHash } from 'node:crypto'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { PIECE_BYTES } from '../lib/index.js'
import type { Choices } from './choices.js'
import type { ReadAnswer } from './upload-reader.js'

/** The most that is kept, measured as compressed rows and lists. */
const KEPT_BYTES_MAX = 8 << 20

/** A file of an upload, or its field `included`. */
export type Part = { readonly name: string; readonly bytes: Uint8Array }

export class LastReading {
  #key = ''
  #answers: readonly ReadAnswer[] = []

  /** @returns null unless the last reading had this key */
  answersFor(key: string): readonly ReadAnswer[] | null {
    return key === this.#key ? this.#answers : null
  }

  /** Forgets the reading before. This one is kept only if it is small, and follows from its key alone. */
  keep(key: string, answers: readonly ReadAnswer[]): void {
    const bytes = answers.reduce((sum, answer) => sum + bytesOf(answer), 0)
    const isKept = bytes <= KEPT_BYTES_MAX && !answers.some(dependsOnMoment)
    this.#key = isKept ? key : ''
    this.#answers = isKept ? answers : []
  }
}

/** @param owner keeps the speed of an answer from telling one caller what another has uploaded */
export async function keyOfReading(
  owner: string,
  parts: readonly Part[],
  choices: Choices,
): Promise<string> {
  const sizes = parts.map(({ name, bytes }) => [name, bytes.length])
  const hash = createHash('sha256').update(
    JSON.stringify([owner, sizes, { ...choices, nowMs: null }]),
  )
  for (const { bytes } of parts)
    for (let at = 0; at < bytes.length; at += PIECE_BYTES) {
      hash.update(bytes.subarray(at, at + PIECE_BYTES))
      await nextTurn()
    }
  return hash.digest('base64url')
}

function dependsOnMoment(answer: ReadAnswer): boolean {
  return answer.type === 'names' || (answer.type === 'done' && answer.hasReadClock)
}

function bytesOf(answer: ReadAnswer): number {
  if (answer.type === 'rows')
    return answer.batches.reduce((sum, { bytes }) => sum + bytes.length, 0)
  return 'piece' in answer ? answer.piece.text.length : 0
}
