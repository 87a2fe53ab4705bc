// The queries that the ledger's rules for regions and hosts need: a resource's comment count and a network's hostnames.
// In the SQL, status 0 is a live allocation and kind 2 is a block.
import { type Comment, type HostName, type RegionRows, resourceTypes } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'

export class SqliteRegionRows implements RegionRows {
  readonly #commentCount: (resourceType: number, resourceId: number) => number
  readonly #hostNames: Statement<[number], [number, string]>

  constructor(db: Database) {
    this.#commentCount = new RecordReader(db, storedTables.comments).prepareCount(
      'INDEXED BY comments_by_resource WHERE resource_type = ? AND resource_id = ?',
    )
    this.#hostNames = db
      .prepare<[number], [number, string]>(
        `SELECT id, hostname FROM claims INDEXED BY claims_by_address
         WHERE network_id = ? AND status = 0 AND kind <> 2 AND hostname IS NOT NULL ORDER BY first`,
      )
      .raw() as Statement<[number], [number, string]>
  }

  commentCount(resourceType: Comment['resourceType'], resourceId: number): number {
    return this.#commentCount(resourceTypes.codeOf(resourceType), resourceId)
  }

  hostNames(networkId: number): HostName[] {
    return this.#hostNames.all(networkId).map(([id, hostname]) => ({ id, hostname }))
  }
}
