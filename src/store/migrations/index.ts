// Migrates a state file to the current schema, one transaction per step. `user_version` holds the file's schema.

import { nameKeyOf } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { bounds0015 } from './0015-bounds.js'
import { conflicts0015 } from './0015-conflicts.js'
import { names0015 } from './0015-names.js'
import { promises0015 } from './0015-promises.js'
import { serials0015 } from './0015-serials.js'
import { hostServers0016 } from './0016-host-servers.js'
import { defineKeyBlock, keys0016 } from './0016-keys.js'
import { leases0016 } from './0016-leases.js'
import { otherMacs0016 } from './0016-other-macs.js'
import { recordData0016 } from './0016-record-data.js'
import { troubles0016 } from './0016-troubles.js'
import { zoneKeys0017 } from './0017-zone-keys.js'
import { siteChanges0018 } from './0018-site-changes.js'
import { sources0018 } from './0018-sources.js'
import { webhooks0018 } from './0018-webhooks.js'
import { actions0019 } from './0019-actions.js'
import { holderRequests0019 } from './0019-holder-requests.js'
import { loginTokens0019 } from './0019-login-tokens.js'
import { nameAuthors0019 } from './0019-name-authors.js'
import { netboxFields0019 } from './0019-netbox-fields.js'
import { recordTargets0019 } from './0019-record-targets.js'
import { sourceRuns0019 } from './0019-source-runs.js'
import { tagRenames0019 } from './0019-tag-renames.js'
import type { Reverse } from './reverse.js'
import { tables0001 } from './up-to-14/0001-tables.js'
import { rowCounts0002 } from './up-to-14/0002-row-counts.js'
import { pools0003 } from './up-to-14/0003-pools.js'
import { identity0004 } from './up-to-14/0004-identity.js'
import { catalogue0005 } from './up-to-14/0005-catalogue.js'
import { office0006 } from './up-to-14/0006-office.js'
import { ipam0007 } from './up-to-14/0007-ipam.js'
import { waiting0008 } from './up-to-14/0008-waiting.js'
import { past0009 } from './up-to-14/0009-past.js'
import { ends0010 } from './up-to-14/0010-ends.js'
import { imports0010 } from './up-to-14/0010-imports.js'
import { details0011 } from './up-to-14/0011-details.js'
import { ranges0012 } from './up-to-14/0012-ranges.js'
import { webhooks0012 } from './up-to-14/0012-webhooks.js'
import { access0013 } from './up-to-14/0013-access.js'
import { creators0013 } from './up-to-14/0013-creators.js'
import { dhcp0013 } from './up-to-14/0013-dhcp.js'
import { history0013 } from './up-to-14/0013-history.js'
import { holders0013 } from './up-to-14/0013-holders.js'
import { sightings0013 } from './up-to-14/0013-sightings.js'
import { zones0013 } from './up-to-14/0013-zones.js'
import { blocks0014 } from './up-to-14/0014-blocks.js'

/** Step n migrates from schema n to n + 1. A released step must never change. */
const steps: readonly string[] = [
  tables0001,
  rowCounts0002,
  pools0003,
  identity0004,
  catalogue0005,
  office0006,
  ipam0007,
  waiting0008,
  past0009,
  `${ends0010}${imports0010}`,
  details0011,
  `${ranges0012}${webhooks0012}`,
  `${access0013}${creators0013}${history0013}${holders0013}${zones0013}${dhcp0013}${sightings0013}`,
  blocks0014,
  `${promises0015}${names0015}${serials0015}${bounds0015}${conflicts0015}`,
  `${troubles0016}${recordData0016}${keys0016}${leases0016}${otherMacs0016}${hostServers0016}`,
  zoneKeys0017,
  `${siteChanges0018}${webhooks0018}${sources0018}`,
  `${loginTokens0019}${holderRequests0019}${netboxFields0019}${actions0019}${tagRenames0019}${nameAuthors0019}${sourceRuns0019}${recordTargets0019}`,
]

export const SCHEMA_VERSION = steps.length

/**
 * The reverse migrations of each schema that is newer than the previous release's, in the order in which they run.
 * Every new schema needs an entry.
 */
const reverses: Readonly<Record<number, readonly Reverse[]>> = {}

/**
 * @param schema the target version; only tests pass an older one
 * @throws a readable error if a newer release wrote the file
 */
export function migrate(db: Database, schema = SCHEMA_VERSION): void {
  db.function('name_key_of', { deterministic: true }, nameKeyOf)
  defineKeyBlock(db)
  for (let version = schemaOf(db); version < schema; version++) {
    const step = db.transaction(() => {
      db.exec(steps[version] ?? '')
      db.pragma(`user_version = ${version + 1}`)
    })
    // The setting cannot always be changed in a transaction. Only a conversion has one open, and it indexes no history.
    if (db.memory || db.inTransaction) step.immediate()
    else sortingOnDisk(db, () => step.immediate())
  }
}

/** Creating an index sorts its whole table, and released allocations may not fit in memory. */
function sortingOnDisk(db: Database, work: () => void): void {
  const before = db.pragma('temp_store', { simple: true })
  db.pragma('temp_store = FILE')
  try {
    work()
  } finally {
    db.pragma(`temp_store = ${before}`)
  }
}

/** Takes the file back to an older schema. What `lossesOfReverse` names is dropped. */
export function migrateBack(db: Database, schema: number): void {
  const parts = reversesBetween(schemaOf(db), schema)
  db.transaction(() => {
    for (const { sql } of parts) db.exec(sql)
    db.pragma(`user_version = ${schema}`)
  }).immediate()
}

/** Names what the file holds and that schema has no place for, each with its count. */
export function lossesOfReverse(db: Database, schema: number): string[] {
  return reversesBetween(schemaOf(db), schema)
    .flatMap(({ losses = {} }) => Object.entries(losses))
    .flatMap(([name, rows]) => {
      const count = db.prepare(`SELECT count(*) FROM ${rows}`).pluck().get()
      return count === 0 ? [] : [`${name} (${count})`]
    })
}

/** In the worst case, one table fills the copy, and its new version, sort file and journal are each as large. */
const COPIES_MAX = 4

/** The disk space for a copy and its conversion to an older schema, as a multiple of the state's size. */
export function copiesToReverse(schema: number): number {
  const needs = reversesBetween(SCHEMA_VERSION, schema).map(({ copies = COPIES_MAX }) => copies)
  return Math.max(1, ...needs)
}

function reversesBetween(newer: number, older: number): Reverse[] {
  const parts: Reverse[] = []
  for (let version = newer; version > older; version--) {
    const reverse = reverses[version]
    if (reverse === undefined) throw new Error(`The migration to schema ${version} has no reverse.`)
    parts.push(...reverse)
  }
  return parts
}

/** The file's schema version. @throws a readable error if it is damaged, or a newer release wrote the file */
export function schemaOf(db: Database): number {
  const version = db.pragma('user_version', { simple: true }) as number
  if (version < 0) throw new Error(`${db.name} is damaged: its schema version is ${version}.`)
  if (version > SCHEMA_VERSION) {
    throw new Error(
      `${db.name} has schema ${version}, and this program knows schemas up to ${SCHEMA_VERSION}: start the version of ipam that wrote it, or a newer one.`,
    )
  }
  return version
}
