// Runs sources over the REST API, and shows the plan as a client sees it.

import type { Test } from 'tap'
import { type Ask, startScoped } from '../../../http/access/scoped.js'
import type { Reply } from '../../../http/harness.js'
import { entriesOfExport } from '../../../support/export-entries.js'
import type { StoreGateway } from '../../../support/store-gateway.js'

type Json = Reply['json']
type Subnets = readonly string[]

export const DAY_MS = 86_400_000
export const PRUNE_NOW = 'prune_after_seconds=0&force=true'

export class Runner {
  constructor(
    readonly gateway: StoreGateway,
    readonly ask: Ask,
  ) {}

  /** Uploads the listing without applying it. */
  upload(listing: string, query = '', name = 'git', headers: object = {}): Promise<Reply> {
    return this.ask(`POST sources/${name}/runs?${query}`, listing, headers)
  }

  /** Uploads the listing, and applies its preview if it has one. The ledger must do what the preview said. */
  async run(listing: string, query = '', name = 'git'): Promise<Json> {
    const { status, json, text } = await this.upload(listing, query, name)
    if (status >= 300) throw new Error(text)
    if (json.import === null) return json
    const applied = await this.finish(json.import.id, 'apply')
    if (JSON.stringify(applied.summary) === JSON.stringify(json.summary)) return json
    const refused = await this.ask(`GET imports/${applied.id}/rows?result=refused`)
    throw new Error(`the run did not go as previewed: ${refused.text}`)
  }

  /** Starts the apply or undo, and does the leader's job. @returns the import afterwards */
  async finish(id: string, action: 'apply' | 'undo'): Promise<Json> {
    const { status, text } = await this.ask(`POST imports/${id}/${action}`)
    if (status !== 202) throw new Error(text)
    for (;;) {
      const [running] = this.gateway.store.reads.imports.running(1)
      if (running === undefined) return (await this.ask(`GET imports/${id}`)).json
      this.gateway.apply({
        type: 'import.advance',
        uid: id,
        part: running.part,
        step: running.step,
      })
    }
  }

  /** An import without a source. */
  async import(file: string, query = ''): Promise<Json> {
    return this.finish((await this.ask(`POST imports?${query}`, file)).json.id, 'apply')
  }

  async exported(): Promise<Json[]> {
    return entriesOfExport((await this.ask('GET export?format=json')).text)
  }

  /** Such as `address 10.0.0.5 web-1`, for the entries whose place begins with `prefix`. */
  async entries(prefix: string): Promise<string[]> {
    const lines = (await this.exported()).map(({ entry, address, network, hostname }) =>
      [entry, address ?? network, hostname].filter(Boolean).join(' '),
    )
    return lines.filter(line => line.split(' ')[1]?.startsWith(prefix)).sort()
  }
}

/** The plan of `startScoped` lies in 10.0.0.0/8, where the member anna manages 10.1.0.0/16. */
export async function startRunner(t: Test) {
  const scoped = await startScoped(t, 'manage')
  const runner = new Runner(scoped.gateway, scoped.admin)
  return { ...scoped, runner, member: new Runner(scoped.gateway, scoped.anna) }
}

/** Such as `missing address 10.0.0.5`. */
export function resultsOf(run: Json): string[] {
  return run.rows.map(({ result, type, value }: Json) => `${result} ${type} ${value}`)
}

/** @param lines such as `192.168.0.5,web-1` */
export function hosts(...lines: readonly string[]): string {
  return ['IP address,Hostname', ...lines].join('\n')
}

/** As the AWS CLI prints them. @param vpcs by id, the VPC's CIDR followed by those of its subnets */
export function aws(vpcs: { readonly [id: string]: Subnets }, OwnerId = '111111111111'): string {
  const all = Object.entries(vpcs)
  return JSON.stringify({
    Vpcs: all.map(([VpcId, [CidrBlock]]) => ({
      VpcId,
      CidrBlock,
      OwnerId,
      IsDefault: VpcId === 'vpc-default',
    })),
    Subnets: all.flatMap(([VpcId, [, ...subnets]]) =>
      subnets.map(CidrBlock => ({ VpcId, CidrBlock, OwnerId, SubnetId: `subnet-${CidrBlock}` })),
    ),
  })
}
