// Sets options in the text of a cluster.yaml. Its other options and its comments stay.
import { readFileSync } from 'node:fs'
import {
  type Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
  YAMLMap,
  type YAMLSeq,
} from 'yaml'
import { decodeTextFile } from './file-text.js'

const HEADING = '# Options of this node. It reads them when it starts.\n'

/**
 * @param file a valid configuration; null for a new one
 * @param options values by key, such as `auth.core`; null gives an option its default
 * @returns the new text
 */
export function editConfigText(file: string | null, options: Record<string, unknown>): string {
  const document = parseDocument(file === null ? HEADING : decodeTextFile(readFileSync(file)))
  const root = asMap(document.contents, document)
  for (const [key, value] of Object.entries(options)) {
    const { map, name } = placeOf(root, key)
    // An option that is there stays as null, with its comments.
    if (value === null && !map.has(name)) continue
    const node = document.createNode(value)
    const before = map.get(name, true)
    if (isSeq(node)) layOut(node)
    if (isNode(before) && before.comment) node.comment = before.comment
    const path = map.has(name) ? [name] : name.split('.')
    const [section = ''] = path
    if (path.length > 1 && map.has(section))
      map.set(section, asMap(map.get(section, true), document))
    map.setIn(path, node)
  }
  ;(document as { contents: unknown }).contents = root
  return document.toString({ lineWidth: 0 })
}

/** A list of words goes on one line, and a list of records gets a line for each. */
function layOut(list: YAMLSeq): void {
  list.flow = !list.items.some(isMap)
  for (const item of list.items) if (isMap(item)) item.flow = true
}

/** A file or section whose lines are all comments is null. */
function asMap(node: unknown, { schema }: Document): YAMLMap {
  if (isMap(node)) return node
  const map = new YAMLMap(schema)
  if (isScalar(node))
    map.commentBefore = [node.commentBefore, node.comment].filter(Boolean).join('\n')
  return map
}

/** The innermost section that exists for a key, and the rest of the key. `auth.core: …` may also be written flat. */
function placeOf(map: YAMLMap, key: string): { map: YAMLMap; name: string } {
  if (map.has(key)) return { map, name: key }
  for (const { key: section, value } of map.items) {
    const prefix = `${isScalar(section) ? section.value : section}.`
    if (key.startsWith(prefix) && isMap(value)) return placeOf(value, key.slice(prefix.length))
  }
  return { map, name: key }
}
