// Sets options in the text of a cluster.yaml. Its other options and its comments stay.
import { readFileSync } from 'node:fs'
import { isCollection, isMap, isScalar, parseDocument, type YAMLMap } from 'yaml'
import { decodeTextFile } from './file-text.js'

const HEADING = '# Options of this node. It reads them when it starts.\n'

/**
 * @param file a valid configuration; null for a new one
 * @param options values by key, such as `auth.core`; null removes an option
 * @returns the new text
 */
export function editConfigText(file: string | null, options: Record<string, unknown>): string {
  const document = parseDocument(file === null ? HEADING : decodeTextFile(readFileSync(file)))
  const root = isMap(document.contents) ? document.contents : document.createNode({})
  for (const [key, value] of Object.entries(options)) {
    const { map, name } = placeOf(root, key)
    if (value === null) {
      map.delete(name)
      continue
    }
    const node = document.createNode(value)
    if (isCollection(node)) node.flow = true
    const path = map.has(name) ? [name] : name.split('.')
    const [section = ''] = path
    // A section whose lines are all comments is null.
    if (path.length > 1 && map.has(section)) {
      const old = map.get(section, true)
      const empty = document.createNode({})
      if (isScalar(old) && old.comment) empty.commentBefore = old.comment
      map.set(section, empty)
    }
    // Setting a scalar by its value keeps the comment beside it.
    map.setIn(path, isScalar(node) && map.has(name) && path.length === 1 ? value : node)
  }
  ;(document as { contents: unknown }).contents = root
  return document.toString({ lineWidth: 0 })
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
