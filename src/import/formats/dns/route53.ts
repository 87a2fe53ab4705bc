// What `aws route53 list-resource-record-sets` writes. It is read as a zone file, with a row for each value.

import { excerptOf } from '../../cells/field-limits.js'
import { uncoded } from '../../clauses/clause.js'
import { GENERATED_CHARACTERS_MAX } from '../../limits.js'
import { FileRefused, tooLarge } from '../../refusal.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { TextFormat } from '../format.js'
import { zoneFile } from './zone-file.js'

type RecordSet = {
  readonly Name?: unknown
  readonly Type?: unknown
  readonly TTL?: unknown
  readonly SetIdentifier?: unknown
  readonly ResourceRecords?: unknown
  readonly AliasTarget?: { readonly DNSName?: unknown }
}

export const route53: TextFormat = {
  kind: zoneFile.kind,
  recognizes: text => /^\s*\{\s*"ResourceRecordSets"\s*:\s*\[/.test(text),
  read(text, rows) {
    const lines = setsIn(text).flatMap(set => linesOf(set ?? {}, rows))
    // Each value repeats the name of its set, so a small file can stand for a huge text.
    const characters = lines.reduce((sum, line) => sum + line.length, 0)
    if (characters > text.length + GENERATED_CHARACTERS_MAX)
      throw tooLarge('has too many values under long names')
    zoneFile.read(lines.map(line => line.replaceAll('\n', ' ')).join('\n'), rows)
  },
}

/** @throws FileRefused */
function setsIn(text: string): readonly (RecordSet | null)[] {
  try {
    return [...JSON.parse(text).ResourceRecordSets]
  } catch {
    throw new FileRefused('file-not-readable', 'The list of Route 53 is not valid JSON.')
  }
}

function linesOf(set: RecordSet, rows: RowEmitter): string[] {
  const [name, type] = [textOf(set.Name), textOf(set.Type)]
  if (set.SetIdentifier !== undefined)
    rows.noteOnce(
      uncoded(`${excerptOf(`${name} ${type}`)} has a routing policy; here all its values answer.`),
    )
  // As cli53 writes an alias in a zone file.
  if (!Array.isArray(set.ResourceRecords) || set.AliasTarget)
    return [`${name} AWS ALIAS ${type} ${textOf(set.AliasTarget?.DNSName)}`]
  return set.ResourceRecords.map(one => {
    const value = textOf(one?.Value)
    // Every name is full, with or without its final dot.
    const dot = /^(?:CNAME|MX|NS|PTR|SRV)$/.test(type) && !value.endsWith('.') ? '.' : ''
    return `${name} ${textOf(set.TTL)} IN ${type} ${value}${dot}`
  })
}

function textOf(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}
