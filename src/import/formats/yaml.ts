// YAML, such as an Ansible inventory; read like generic JSON.
import { createRequire } from 'node:module'
import { FileRefused } from '../refusal.js'
import { firstLines, type TextFormat } from './format.js'
import { FLOW_YAML, readLists } from './json.js'

/** The parser needs many times the text's size in memory. */
const MEBIBYTES_MAX = 8
/** A list's entry, or a key with a whole list or object; either is YAML even as the only line. */
const COLLECTION = /^- +(?:\{ *)?[a-z][\w-]*: |^[\w-]+: +[[{]/i
const KEY = /^(?:- +)?["']?[\w.-]+(?:\[[\w:]+\][\w.-]*)*["']?:(?: |$)/

/** Loaded lazily, as few files need it. */
const library = (): typeof import('yaml') => createRequire(import.meta.url)('yaml')

export const yaml: TextFormat = {
  kind: 'yaml',
  recognizes(text) {
    const lines = firstLines(text).filter(line => line !== '---')
    const yamlLines = lines.filter(line => KEY.test(line) || line.startsWith('- '))
    const [first = ''] = lines
    const isLongEnough = COLLECTION.test(first) || (KEY.test(first) && lines.length > 1)
    return FLOW_YAML.test(text) || (isLongEnough && yamlLines.length > lines.length * 0.8)
  },
  read: (text, rows) => readLists(parseYaml(text), rows),
}

/** @throws FileRefused */
function parseYaml(text: string): unknown {
  if (text.length > MEBIBYTES_MAX * 2 ** 20)
    throw new FileRefused(
      'file-too-large',
      `YAML is limited to ${MEBIBYTES_MAX} MiB; send it as JSON or in parts.`,
    )
  try {
    // The failsafe schema keeps every value as it is written, so a MAC made of digits stays text.
    const documents = library().parseAllDocuments(text, {
      schema: 'failsafe',
      customTags: ['null'],
      merge: true,
      uniqueKeys: false,
      logLevel: 'error',
    })
    const [fault] = documents.flatMap(({ errors }) => errors)
    if (fault !== undefined) throw fault
    const values = documents.map(one => one.toJS())
    // The round trip through JSON throws on a circular YAML alias.
    return JSON.parse(JSON.stringify(values.length === 1 ? values[0] : values))
  } catch (error) {
    const [why = ''] = (error as Error).message.split('\n')
    throw new FileRefused('file-not-readable', `The YAML cannot be read: ${why.replace(/:$/, '')}.`)
  }
}
