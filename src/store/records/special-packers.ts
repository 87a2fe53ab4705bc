// Custom encodings for command values that are flattened into several fields. A "place" is where to create something:
// at an explicit CIDR, or at the next free one in a parent network or country.
import {
  allocationFacts,
  type Command,
  type Conversion,
  maybe,
  RegionFacts,
  record,
  type SpecialForm,
  text,
  texts,
} from '../../ledger/index.js'
import { updatePacker } from '../codec/allocation-facts.js'
import { type Packer, RecordCodec } from './record-codec.js'

const region = new RecordCodec(RegionFacts)
const host = new RecordCodec(
  record({ hostname: text, description: maybe(text), tags: texts, facts: allocationFacts }),
)
const conversions = { region: 0, host: 1 } as const

export const specialPackers: { readonly [Form in SpecialForm]: Packer } = {
  'network-place': {
    pack: (place: Command<'network.create'>['place']) =>
      'cidr' in place ? [place.cidr, null, null] : [null, place.parentId, place.prefixLength],
    read: fields => {
      const cidr = fields.textOrNull()
      if (cidr === null) return { parentId: fields.number(), prefixLength: fields.number() }
      if (fields.skipNull() && fields.skipNull()) return { cidr }
      throw new Error('A command is damaged: a network has two places.')
    },
  },
  'region-place': {
    pack: (place: Command<'region.create'>['place']) =>
      'cidr' in place ? [place.cidr, null] : [null, place.country],
    read: fields => {
      if (fields.skipNull()) return { country: fields.text() }
      const cidr = fields.text()
      if (!fields.skipNull()) throw new Error('A command is damaged: a region has two places.')
      return { cidr }
    },
  },
  'host-changes': updatePacker(text),
  // What a reservation is converted into: a region or a host.
  conversion: {
    pack: (to: Conversion) =>
      'region' in to
        ? [conversions.region, ...region.pack(to.region)]
        : [conversions.host, ...host.pack(to.host)],
    read: fields => {
      const code = fields.count()
      if (code === conversions.region) return { region: region.read(fields) }
      if (code === conversions.host) return { host: host.read(fields) }
      throw new Error(`A command is damaged: a reservation cannot become ${code}.`)
    },
  },
}
