// Reads a token from a file, such as the one that Kubernetes mounts into a pod.
import { readFileSync } from 'node:fs'

/** RFC 6750, 2.1. */
const BEARER_TOKEN = /^[\w.~+/-]+=*$/

/** @throws an Error that names the file, but nothing of its content */
export function readTokenFile(path: string): string {
  let text: string
  try {
    text = readFileSync(path, 'utf8').trim()
  } catch (cause) {
    throw new Error(`the token cannot be read: ${(cause as Error).message}`, { cause })
  }
  if (BEARER_TOKEN.test(text)) return text
  throw new Error(`${path} must hold one token and nothing else`)
}
