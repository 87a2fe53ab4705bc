// What the tests of second clusters and copied nodes share.
import { isDeepStrictEqual } from 'node:util'
import type { Daemon } from '../support/processes.js'
import { call } from './http.js'
import { until } from './until.js'

type Attention = {
  readonly code: string
  readonly node_id: number | null
  readonly message: string
}

export async function textOf(node: Daemon, path: string): Promise<string> {
  return (await fetch(node.url + path)).text()
}

export async function start(...nodes: Daemon[]): Promise<void> {
  for (const node of nodes) node.start()
  await Promise.all(nodes.map(node => node.ready()))
}

export async function kill(...nodes: Daemon[]): Promise<void> {
  await Promise.all(nodes.map(node => node.end('SIGKILL')))
}

/** Waits until the node's status names exactly these nodes under the code. */
export function named(
  node: Daemon,
  code: string,
  ids: readonly (number | null)[],
): Promise<Attention[]> {
  return until(`${code} names nodes ${ids}`, async () => {
    const { body } = await call(node.url, '/api/v1/cluster/status')
    const items = (body as { attention: Attention[] }).attention.filter(item => item.code === code)
    return (
      isDeepStrictEqual(
        items.map(item => item.node_id),
        ids,
      ) && items
    )
  })
}
