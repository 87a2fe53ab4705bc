// Moves a node's plan to an empty node through our JSON, and compares what the two answer.
import { type Answers, answersOf, itemsOf } from './answers.js'
import { differences, differenceText } from './differences.js'
import { type Applied, apply, isNamed, preview, rowText, undo } from './quick-import.js'
import type { Fail } from './run.js'
import { TestNode } from './test-node.js'

/** @returns the answers that were compared */
export async function checkWholePlan(source: TestNode, fail: Fail): Promise<Answers> {
  const scopes = await itemsOf(source, '/api/v1/dhcp/scopes')
  // A take-over also takes what is only tagged so far, so the source gets one too.
  for (const { cidr } of scopes) await takeOver(source, cidr, fail)
  // Both nodes have the same cluster UUID, so the file must have no stamps.
  const file = Buffer.from(JSON.stringify({ revision: 1, entries: await source.entries() }))
  const copy = await TestNode.empty(source.nowMs)
  try {
    const importFile = (): Applied => apply(copy, preview(copy, file, 'fill'))
    const empty = await answersOf(copy)
    undo(copy, importFile())
    compare(empty, await answersOf(copy), (kind, details) =>
      fail(`after the undo, ${kind}`, details),
    )

    const { rows } = importFile()
    for (const row of rows.filter(isNamed)) {
      const entry = JSON.stringify(JSON.parse(String(file)).entries[row.row - 1])
      fail(
        `a ${row.type} is ${row.result}: ${row.reason?.replace(/\S*\d\S*/g, 'N')}`,
        `${rowText(row)}: ${entry}`,
      )
    }
    for (const { cidr } of scopes) await takeOver(copy, cidr, fail)
    await makeDocumentedChanges(source)
    const expected = await answersOf(source)
    compare(expected, await answersOf(copy), fail)
    return expected
  } finally {
    await copy.close()
  }
}

async function takeOver(node: TestNode, cidr: string, fail: Fail): Promise<void> {
  const [network] = await node.get(`/api/v1/networks?vrf=default&cidr=${cidr}`)
  const { status, text } = await node.call('PUT', `/api/v1/networks/${network?.id}/dhcp`, {
    take_over: true,
  })
  if (status >= 300) fail('a take-over is refused', `${cidr}: ${text}`)
}

/** These show in many counts and lists, so they are made in the source, after its export, and not filtered out. */
async function makeDocumentedChanges(node: TestNode): Promise<void> {
  for (const { id, discovered, kept } of await itemsOf(node, '/api/v1/reservations'))
    if (discovered || kept) await node.call('DELETE', `/api/v1/reservations/${id}`)
  // Setting the current MAC again forgets the former ones.
  for (const { id, mac_address, former_mac_addresses } of await itemsOf(
    node,
    '/api/v1/allocations',
  ))
    if (former_mac_addresses) await node.call('PATCH', `/api/v1/allocations/${id}`, { mac_address })
  for (const { name, tsig_key } of await itemsOf(node, '/api/v1/zones'))
    if (tsig_key)
      await node.call('PATCH', `/api/v1/zones/${encodeURIComponent(name)}`, { secondaries: [] })
  for (const id of (await itemsOf(node, '/api/v1/dhcp/scopes')).flatMap(scope => scope.ranges)) {
    const { tags } = await node.get(`/api/v1/ranges/${id}`)
    const others = tags.filter((tag: string) => !tag.startsWith('status='))
    await node.call('PATCH', `/api/v1/ranges/${id}`, { tags: [...others, 'status=dhcp'] })
  }
}

/** An entry that has passed to another network keeps its mask, which the export spells out as a custom field. */
const SPELLED_MASK =
  /custom_fields (was absent, is \{"mask_length":\d+\}|> mask_length was absent, is \d+)$/

function compare(expected: Answers, found: Answers, fail: Fail): void {
  for (const pattern of Object.keys({ ...expected, ...found }))
    for (const difference of differences(expected[pattern] ?? {}, found[pattern] ?? {})) {
      if (SPELLED_MASK.test(differenceText(difference))) continue
      const field = difference.path.slice(1).find(key => !/^\d+$/.test(key)) ?? 'its items'
      fail(`${pattern} differs in ${field}`, differenceText(difference))
    }
}
