// Checks the invariants of an index tree (a B-tree whose inner entries summarize their children).
// An entry starts with a key and a mark (the value that is summarized); both are measured in 32-bit words.
import type { IndexNode } from '../../../../src/ledger/space/free-space/index-node.js'
import type { IndexTree } from '../../../../src/ledger/space/free-space/index-tree.js'
import { ENTRIES_MAX, ENTRIES_MIN } from '../../../../src/ledger/space/free-space/interval-node.js'
import { assert } from '../../../../src/lib/index.js'

/** Throws on the first broken invariant. @returns the height of the tree, 1 for a lone leaf. */
export function checkIndexTree(tree: IndexTree): number {
  const { keyWords, markWords } = tree.layout
  const leafDepths = new Set<number>()
  let count = 0
  let previousKey = ''
  const visit = (node: IndexNode, depth: number): void => {
    const place = `node at depth ${depth}`
    const entriesMin = depth > 1 ? ENTRIES_MIN : node.children === null ? 0 : 2
    assert(
      node.count >= entriesMin && node.count <= ENTRIES_MAX,
      `${place} has ${node.count} entries`,
    )
    for (let slot = 0; slot < node.count; slot++) {
      const child = node.children?.[slot]
      const entryHex = toHex(node.entryAt(slot).subarray(0, keyWords + markWords))
      if (child !== undefined) {
        const summary = toHex(child.summary().subarray(0, keyWords + markWords))
        assert(entryHex === summary, `${place}, entry ${slot}: ${entryHex}, not ${summary}`)
        visit(child, depth + 1)
        continue
      }
      const key = toHex(node.entryAt(slot).subarray(0, keyWords))
      assert(previousKey < key, `${place}, entry ${slot}: ${key} after ${previousKey}`)
      previousKey = key
      count++
      leafDepths.add(depth)
    }
    assert(
      (node.children?.length ?? node.count) === node.count,
      `${place} must have one child per entry`,
    )
  }
  visit(tree.root, 1)
  assert(leafDepths.size <= 1, 'all leaves are at one depth')
  assert(count === tree.count, `count is ${tree.count}, not ${count}`)
  return [...leafDepths][0] ?? 1
}

function toHex(words: Uint32Array): string {
  return [...words].map(word => word.toString(16).padStart(8, '0')).join(' ')
}
