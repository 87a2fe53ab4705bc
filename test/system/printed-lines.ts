// Runs the commands that a node prints when it has yielded to another cluster.
import { readFileSync } from 'node:fs'
import type { Test } from 'tap'
import { Daemon } from '../support/processes.js'
import { killOnTeardown } from './cluster-of-three.js'
import { runIpam } from './run-ipam.js'

/** Does what the node has printed last. @returns the node that this has started */
export async function followPrintedLines(
  t: Test,
  node: Daemon,
  replacedId?: number,
): Promise<Daemon> {
  const change = replacedId === undefined ? 'add' : 'replace'
  await node.end('SIGTERM')
  const printed = readFileSync(node.options.outputFile ?? '', 'utf8')
  const [move, serve, add, ...rest] = (printed.split('stop this node, and run:').at(-1) ?? '')
    .trim()
    .split('\n')
    .map(line => line.trim().split(' '))
  t.match(
    [move, serve, add, rest.length],
    [['ipam', 'set-aside'], ['ipam', 'serve'], ['ipam', 'cluster', change], 0],
  )
  t.match(await runIpam(...(move?.slice(1) ?? [])), { code: 0 })
  const joining = new Daemon({ ...node.options, args: serve?.slice(2, -1) ?? [] })
  killOnTeardown(t, [joining])
  joining.start()
  t.match(await runIpam(...(add?.slice(1) ?? [])), {
    code: 0,
    text:
      change === 'add'
        ? /is a voting member/
        : new RegExp(`has taken the place of node ${replacedId}`),
  })
  return joining
}
