// Generators of the commands for DNS zones and records, and of host names. The names are few, so that they nest and clash.
import {
  type AllocationFacts,
  type Command,
  type CustomFieldChanges,
  dataInZoneFile,
  formatCidr,
  isReverseName,
  PROMISE_VERSION,
  RECORD_VERSION,
  recordsOf,
  TTL_RIGHTS_VERSION,
  ZONE_VERSION,
} from '../../../src/ledger/index.js'
import type { Draw, Generators } from './draw.js'

const FORWARD = ['corp.example', 'corp.example', 'Lab.Corp.Example.', 'example']
const REVERSE = ['10.in-addr.arpa', '10.1.0.0/24', 'ip6.arpa', '2001:db8::/124']
/** Bare and dotted, in our zones and elsewhere, a zone's own name, and what DNS cannot carry. */
const HOSTS = [
  ...['WEB', 'web.', 'lab', 'Web.Corp.Example.', 'web.corp.example'],
  ...['web.lab.corp.example', 'web.lab', 'corp.example', 'web.other.test', 'wpad'],
  ...['web 1', 'wéb', '*', 'a..b', 'x'.repeat(64)],
]

export const zoneGenerators = {
  'zone.create': draw => {
    const isReverse = draw.chance(0.35)
    const name = draw.rarely('10.1.0.0/26', draw.oneOf(...(isReverse ? REVERSE : FORWARD)))
    return { name, set: { ...terms(draw), ...(!isReverse && { networks: networks(draw) }) } }
  },
  'zone.update': draw => {
    const name = zone(draw)
    const more = draw.some({ networks: networks(draw) }, isReverseName(name) ? 0.05 : 0.5)
    const hasSerial = (draw.reads.cluster()?.commandVersion ?? 1) >= PROMISE_VERSION
    const serial = draw.rarely(2 ** 32, draw.oneOf(1, 2024011501, 2 ** 32 - 1))
    const nsTtl = hasNewRecords(draw) && draw.some({ nsTtl: draw.oneOf(null, 3600) }, 0.2)
    const set = { ...terms(draw), ...more, ...nsTtl, ...(hasSerial && draw.some({ serial }, 0.2)) }
    return { name, ifRevision: draw.ifRevision(), set }
  },
  'zone.delete': draw => ({ name: zone(draw), ifRevision: draw.ifRevision() }),
  'record.create': draw => ({ zone: zone(draw), ...recordTerms(draw) }),
  'record.update': draw => {
    const { ttl, name, ...content } = recordTerms(draw)
    const others = draw.some({ name, ttl: ttl ?? null }, 0.5)
    const set = { ...others, ...draw.oneOf({}, content, content, { data: content.data }) }
    return { ...recordTarget(draw), ifRevision: draw.ifRevision(), set }
  },
  'record.delete': recordTarget,
  'zone-key.create': draw => ({
    zone: zone(draw),
    name: draw.oneOf('certs', 'K8s.', 'ddns'),
    names: [draw.rarely('*.*', draw.oneOf('*', '*', '*', 'web*'))],
    types: draw.oneOf(['ANY'], ['ANY'], ['TXT', 'PTR', 'CNAME']),
    mayTransfer: draw.chance(0.2),
    secret: 'sealed.1.a.b',
  }),
  'zone-key.share': draw => {
    const key = draw.existing(draw.reads.zones().keys())
    return {
      zone: zone(draw),
      name: key?.name ?? 'none',
      names: [draw.oneOf('*', 'web*')],
      types: draw.oneOf(['ANY'], ['TXT']),
      mayTransfer: draw.chance(0.2),
      matchedId: draw.rarely(0, draw.oneOf(null, key?.id ?? null)),
    }
  },
  'zone-key.delete': keyTarget,
  'zone-key.revoke': keyTarget,
  'record.apply': dnsUpdate,
} satisfies Partial<Generators>

const hasNewRecords = (draw: Draw) => (draw.reads.cluster()?.commandVersion ?? 1) >= RECORD_VERSION

function keyTarget(draw: Draw): Omit<Command<'zone-key.delete'>, 'type'> {
  const key = draw.existing(draw.reads.zones().keys())
  return {
    zone: draw.reads.zones().byId(key?.zoneId ?? 0)?.name ?? zone(draw),
    name: key?.name ?? 'none',
  }
}

function recordTarget(draw: Draw) {
  const id = draw.id(draw.reads.rows.dnsRecords.all())
  const owner = draw.reads.zones().byId(draw.reads.rows.dnsRecords.byKey(id)?.zoneId ?? 0)
  return { zone: draw.rarely(undefined, owner?.name) ?? zone(draw), id }
}

function dnsUpdate(draw: Draw): Omit<Command<'record.apply'>, 'type'> {
  const zones = draw.reads.zones()
  const { name: key = 'none', id: keyId = 0, zoneId = 0 } = draw.existing(zones.keys()) ?? {}
  const top = zones.byId(zoneId)?.name ?? 'corp.example'
  const ofHosts = draw.liveAllocations().flatMap(host => recordsOf(host, zones, () => false))
  const entered = draw.reads.rows.dnsRecords.all().filter(one => one.zoneId === zoneId)
  const subject = () => {
    const known = draw.pick([...ofHosts.filter(({ zone }) => zone.id === zoneId), ...entered])
    const name =
      known && draw.chance(0.6) ? known.name : draw.oneOf(top, `web.${top}`, `lab.${top}`)
    if (known && draw.chance(0.3))
      return { name, recordType: known.type, data: dataInZoneFile(known) }
    const [recordType, data] = draw.oneOf(
      ['A', '192.0.2.1'],
      ['AAAA', '2001:db8::1'],
      ['TXT', '"one" "two"'],
      [draw.oneOf('CNAME', 'NS', 'PTR'), 'web.other.test.'],
    )
    return { name, recordType, data }
  }
  const prerequisites = draw.list(0, 1, () => {
    const kind = draw.oneOf('set-exists', 'set-absent', 'set-absent', 'set-has')
    return { kind, ...subject() }
  })
  const changes = draw.list(1, 3, () => {
    const kind = draw.oneOf('add', 'add', 'add', 'delete', 'delete-set', 'delete-name')
    return { kind, ...subject(), ttl: draw.oneOf(0, 60) }
  })
  return { key, keyId, prerequisites, changes }
}

function recordTerms(draw: Draw): Omit<Command<'record.create'>, 'type' | 'zone'> {
  const target = draw.oneOf('db', 'localhost.', 'web.other.test', '@')
  const [recordType, data] = draw.oneOf(
    ['A', draw.ip()],
    ['AAAA', '2001:DB8::1'],
    ['CNAME', target],
    ['CNAME', target],
    ['MX', `10 ${draw.oneOf(target, '.')}`],
    ['SRV', `0 5 5060 ${target}`],
    ['TXT', draw.oneOf('one', 'two.')],
  )
  const name = draw.oneOf('@', '*', 'web', 'web', draw.oneOf(...HOSTS))
  const first = { name, recordType, data: draw.rarely('', data) }
  if (!hasNewRecords(draw)) return first
  const newer = draw.oneOf(
    { recordType: 'NS', data: draw.oneOf('web', 'web.lab.corp.example', target) },
    { recordType: 'PTR', data: target, name: draw.oneOf('1', '2', '1.0.1', '0/25') },
    { recordType: 'TXT', data: 'owner', name: draw.oneOf('a-*', 'owner.*.web') },
    { recordType: 'CAA', data: '0 issue "ca.example"' },
    { recordType: 'TXT', strings: draw.oneOf('o ne', '"one"', '""') },
    { recordType: draw.rarely('SOA', 'TYPE65280'), data: '\\# 2 beef' },
  )
  const ttl = draw.rarely(-1, draw.oneOf(0, 30, 86_400))
  return { ...first, ...(draw.chance(0.4) && newer), ...draw.some({ ttl }, 0.3) }
}

/** Mostly one that meets the zones, once there can be any. */
export function hostname<Usual>(draw: Draw, usual: Usual): Usual | string {
  const hasZones = (draw.reads.cluster()?.commandVersion ?? 1) >= ZONE_VERSION
  if (!hasZones || draw.chance(draw.reads.zones().isEmpty ? 0.7 : 0.15)) return usual
  const inUse = draw.pick(draw.liveAllocations())?.hostname ?? 'db'
  return draw.oneOf('web', 'web', inUse, inUse, draw.oneOf(...HOSTS), draw.oneOf(...HOSTS))
}

/** The custom fields by which a host says how it is published. */
export function nameFields(draw: Draw): CustomFieldChanges {
  if (!hasNewRecords(draw) || draw.reads.zones().isEmpty) return {}
  const dns_ttl = draw.rarely(draw.oneOf(-1, '1h'), draw.oneOf(30, 86_400, 2 ** 31 - 1, null))
  const dns_only = draw.rarely(true, draw.oneOf('address', 'ptr', null))
  return { ...draw.some({ dns_ttl }, 0.5), ...draw.some({ dns_only }, 0.2) }
}

/** As the import of an export gives them. */
export function ttlFacts(draw: Draw): Pick<AllocationFacts, 'ttlCapped'> {
  const version = draw.reads.cluster()?.commandVersion ?? 1
  if (version < TTL_RIGHTS_VERSION || draw.reads.zones().isEmpty) return {}
  return draw.some({ ttlCapped: draw.chance(0.7) }, 0.1)
}

function zone(draw: Draw): string {
  return draw.rarely(undefined, draw.existing(draw.reads.zones().all())?.name) ?? 'none.example'
}

function networks(draw: Draw): string[] {
  const wide = [`10.0.0.0/${draw.integer(8, 15)}`, `2001:db8::/${draw.integer(32, 64)}`]
  const narrow = () => draw.oneOf(draw.cidr(), formatCidr(draw.network()))
  return draw.chance(0.6) ? wide : draw.list(1, 3, narrow)
}

function terms(draw: Draw) {
  const fields = {
    vrf: draw.anyVrf(),
    ttl: draw.rarely(-1, draw.oneOf(0, 5, 60)),
    ns: draw.list(draw.rarely(0, 1), 2, () => draw.oneOf('ns', 'NS2.corp.example.')),
    contact: draw.oneOf('ada@corp.example', 'bob'),
    secondaries: draw.list(0, 2, () => draw.oneOf('10.1.0.5', '[2001:db8::5]:5300')),
  }
  const key = { tsigKey: draw.name(), tsigSecret: draw.uid() }
  return { ...draw.some(fields, 0.25), ...draw.oneOf({}, {}, {}, key, { tsigKey: null }) }
}
