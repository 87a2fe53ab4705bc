// The writes that a command version changes: they wait or keep the old rule while a node is older, and work once none is.

import type { Test } from 'tap'
import type { Site } from './upgrade-plan.js'

export type NewWrite = {
  readonly name: string
  /** Is called often while versions are mixed or held, and once afterwards. Until then it stores only among the writers. */
  send(site: Site): Promise<object>
  /** What the result of `send` matches while versions are mixed, and afterwards. */
  readonly mixed: object
  readonly upgraded: object
}

/** The `mixed` result of a write that needs the new version. The second reason comes from a leader that is still old. */
export const WAITING = { status: 503, body: { reason: /^(?:version-gate|not-understood)$/ } }
const HELD = {
  status: 503,
  body: { reason: 'version-gate', error: /upgrade\.hold on nodes 1, 2, 3/ },
}

/**
 * Each entry prepares writes that the unreleased command version changes. It is given a cluster of the previous release,
 * after `fillFeatures`. Empty the list after a release.
 */
export const NEW_WRITES: readonly ((site: Site) => Promise<NewWrite[]>)[] = []

export async function newWritesOf(site: Site): Promise<NewWrite[]> {
  const writes: NewWrite[] = []
  for (const prepare of NEW_WRITES) writes.push(...(await prepare(site)))
  return writes
}

/** @param site an upgraded node */
export async function checkNewWrites(
  t: Test,
  site: Site,
  writes: readonly NewWrite[],
  stage: 'mixed' | 'held' | 'upgraded',
): Promise<void> {
  for (const { name, send, mixed, upgraded } of writes) {
    const held = mixed === WAITING ? HELD : mixed
    t.match(await send(site), { mixed, held, upgraded }[stage], `${stage}: ${name}`)
  }
}
