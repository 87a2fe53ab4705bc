// Commands for zones and records. A zone is given by its name, or a reverse zone by its CIDR (`zoneNameOf`).

import { command, since } from '../../records/command.js'
import { PROMISE_VERSION } from '../../records/command-versions.js'
import { count, maybe, number, oneOf, text, texts } from '../../records/field.js'
import { recordTypes } from '../../records/names.js'
import { changes } from '../../records/record.js'

const set = changes({
  vrf: text,
  networks: texts,
  ttl: number,
  ns: texts,
  /** A name, or a mail address. */
  contact: text,
  /** Addresses, with a port unless it is 53. */
  secondaries: texts,
  /** Comes with its sealed `tsigSecret`; null removes the key. */
  tsigKey: maybe(text),
  tsigSecret: text,
  serial: since(PROMISE_VERSION, number),
})
const target = { name: text, ifRevision: maybe(number) }

export const zoneCommands = {
  /** What is not set gets its default. */
  'zone.create': command(240, 11, 'update', { name: text, set }).asStep(11),
  'zone.update': command(241, 11, 'update', { ...target, set }).asStep(11),
  /** Also deletes the grants on it. */
  'zone.delete': command(242, 11, 'update', target).asStep(11),
  /** `name` is relative to the zone unless it ends in a dot or in the zone's name; `@` is the apex. */
  'record.create': command(243, 11, 'update', {
    zone: text,
    name: text,
    recordType: oneOf(recordTypes),
    data: text,
  }).asStep(11),
  'record.delete': command(244, 11, 'update', { zone: text, id: count }).asStep(11),
}
