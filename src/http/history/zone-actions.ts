// How the changes of DNS zones and records are named and described; a part of `actionNames`.
import type { Image } from '../../ledger/index.js'

const zone = (verb: string) => (image: Image) => `${verb} zone ${image.name}`
const record = (verb: string) => (image: Image) =>
  `${verb} record ${image.name} ${image.type} ${image.data}`
const key = (verb: string) => (image: Image) => `${verb} update key ${image.name}`

export const zoneActionNames = {
  'zone.created': { office: 'CREATE', event: 'zone_created', details: zone('Created') },
  'zone.updated': { office: 'UPDATE', event: 'zone_updated', details: zone('Updated') },
  'zone.deleted': { office: 'DELETE', event: 'zone_deleted', details: zone('Deleted') },
  'record.created': { office: 'CREATE', event: 'record_created', details: record('Created') },
  'record.updated': { office: 'UPDATE', event: 'record_updated', details: record('Updated') },
  'record.deleted': { office: 'DELETE', event: 'record_deleted', details: record('Deleted') },
  'zone-key.created': { office: 'CREATE', event: 'zone_key_created', details: key('Created') },
  'zone-key.deleted': { office: 'DELETE', event: 'zone_key_deleted', details: key('Deleted') },
}
