// Reads the data of an update's prerequisites and changes, and words their refusals.
import { isFailure } from '../../../../lib/index.js'
import { type Refused, refuse } from '../../../core/decision.js'
import { type RecordData, readData } from '../data/record-data.js'
import type { Zone } from '../entities.js'
import type { Prerequisite, UpdateObstacle } from './entities.js'

export type Subject = Pick<Prerequisite, 'name' | 'recordType' | 'data'>

/** The types of which hosts have records. */
export const HOST_TYPES: readonly string[] = ['A', 'AAAA', 'PTR']

/** As `record.create` takes it. */
export function givenData({ recordType, data }: Subject): { data: string; strings?: string } {
  return recordType === 'TXT' ? { data: '', strings: data } : { data }
}

/** In the stored form; null if no record here can have that data. */
export function storedData(zone: Zone, subject: Subject): RecordData | null {
  const { recordType: type, data } = subject
  if (type === 'SOA') return { type, data }
  const content = readData(zone.name, { type, ...givenData(subject) })
  return isFailure(content) ? null : { type, ...content }
}

export function refuseUpdate(
  obstacle: UpdateObstacle,
  { name, recordType: type }: Pick<Subject, 'name' | 'recordType'>,
): Refused {
  return refuse({ code: 'dns-update-refused', obstacle, name, type })
}
