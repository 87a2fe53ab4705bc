// Starts HAProxy for one test, and stops it when the test ends.
import type { Test } from 'tap'
import { startHaproxy } from '../support/haproxy.js'

/** @param urls the nodes behind it @returns HAProxy's URL, once it forwards requests */
export async function haproxyFor(t: Test, urls: readonly string[]): Promise<string> {
  const { url, stop } = await startHaproxy(urls)
  t.teardown(stop)
  return url
}
