// Asks the DNS server what it has. Only an authoritative answer can mean that a set does not exist.
import type { RecordType as QueryType } from 'dns-packet'
import { formatAddress, parseAddress } from '../ledger/index.js'
import type { Answer } from './compare.js'
import { NameError, ReferralError, ServerUnreachableError } from './errors.js'
import { type QueryKey, rejectedSignature } from './key-file.js'
import { Pool } from './pool.js'
import { QueryConnection, type Response } from './query-connection.js'
import type { RecordType } from './record-set.js'

export type Server = {
  readonly host: string
  readonly port: number
  /** The spelling for messages and for the state. */
  readonly label: string
}

export type Lookup = {
  readonly answer: Answer | undefined
  /** The server's zone for the name, if the response tells it. */
  readonly zone: string | undefined
  /** True if the name does not exist, and no wildcard answers for it. */
  readonly isUnused?: boolean
}

/** `address` is null unless the type is A or AAAA. `data` only serves to compare two records. */
export type ServerRecord = {
  readonly type: string
  readonly address: string | null
  readonly data: string
}

export class ServerRecords {
  readonly #server: Server
  readonly #connections: Pool<QueryConnection>
  #address: string | undefined
  #probedZone = ''

  constructor(server: Server, key: QueryKey | null = null) {
    this.#server = server
    this.#connections = new Pool(() => new QueryConnection(this.address, server.port, key))
  }

  /** A name may have several addresses. Queries and updates must all go to the one that answered first. */
  get address(): string {
    return this.#address ?? this.#server.host
  }

  /** Any response will do, even a refusal, unless it rejects the key. @throws ServerUnreachableError, PushError */
  async requireReachable(zone: string): Promise<void> {
    this.#probedZone = zone
    this.#connections.closeIdle()
    const response = await this.#send(zone, 'SOA').catch((error: Error) => {
      this.#address = undefined
      throw new ServerUnreachableError(
        `cannot reach the DNS server ${this.#server.label} over TCP: ${error.message}`,
      )
    })
    this.#requireAcceptedKey(response)
  }

  /** @throws NameError, ServerUnreachableError */
  async lookUp(name: string, type: RecordType): Promise<Lookup> {
    const response = await this.#ask(name, type)
    const records = (response.answers ?? []).filter(
      record => record.type === type && record.name.toLowerCase() === name,
    ) as { data: string; ttl?: number }[]
    const values = [...new Set(records.map(({ data }) => canonical(type, data)))].sort()
    const answer = values.length === 0 ? undefined : { values, ttl: records[0]?.ttl ?? 0 }
    const isUnused = answer === undefined && response.rcode === 'NXDOMAIN'
    return { answer, zone: zoneIn(response, name), isUnused }
  }

  /** The records of all types, which may come from a wildcard. @throws NameError, ServerUnreachableError */
  async listAt(name: string): Promise<ServerRecord[]> {
    const found = new Map<string, ServerRecord>()
    // A server may answer ANY with only one type (RFC 8482), so the most important types are asked for by name.
    for (const queryType of ['CNAME', 'ANY', 'A', 'AAAA', 'MX'] as QueryType[]) {
      const { answers = [], rcode } = await this.#ask(name, queryType)
      for (const record of answers.filter(one => one.name.toLowerCase() === name)) {
        const { type, data } = record as { type: string; data: unknown }
        const address = type === 'A' || type === 'AAAA' ? canonical(type, String(data)) : null
        const text = address ?? JSON.stringify(data)
        found.set(`${type} ${text}`, { type, address, data: text })
      }
      const isAlias = queryType === 'CNAME' && found.size > 0
      if (isAlias || rcode === 'NXDOMAIN') break
    }
    return [...found.values()]
  }

  /** The server's zones may be cut differently from ipam's. @throws NameError, ServerUnreachableError */
  async findZone(name: string): Promise<string> {
    for (let candidate = name; candidate !== ''; candidate = parentOf(candidate)) {
      const zone = zoneIn(await this.#ask(candidate, 'SOA'), candidate)
      if (zone !== undefined) return zone
    }
    throw new NameError('the server has no zone for this name')
  }

  closeIdle(): void {
    this.#connections.closeIdle()
  }

  close(): void {
    this.#connections.close()
  }

  async #ask(name: string, type: QueryType): Promise<Response> {
    const response = await this.#send(name, type).catch(async () => {
      // This tells a problem of one name from an outage, and from a connection that the server found idle.
      await this.requireReachable(this.#probedZone)
      return this.#send(name, type).catch((error: Error) => {
        throw new NameError(`the query failed: ${error.message}`)
      })
    })
    this.#requireAcceptedKey(response)
    const { rcode, flag_aa: isAuthoritative, authorities = [] } = response
    const isAnswer = rcode === 'NOERROR' || rcode === 'NXDOMAIN'
    if (isAnswer && isAuthoritative) return response
    if (!isAnswer && rcode !== 'REFUSED')
      throw new NameError(`the server answered the query with ${rcode}`)
    if (!isAnswer)
      throw new NameError('the server refused the query: it lacks the zone, or forbids queries')
    const cut = authorities.find(record => record.type === 'NS' && record.name !== '.')
    if (cut !== undefined) throw new ReferralError(cut.name.toLowerCase())
    throw new NameError('the server is not authoritative for this name')
  }

  #requireAcceptedKey({ tsigError }: Response): void {
    if (tsigError !== null) throw rejectedSignature(this.#server.label, tsigError)
  }

  #send(name: string, type: QueryType): Promise<Response> {
    return this.#connections.use(async connection => {
      const response = await connection.query(name, type)
      this.#address ??= connection.address
      return response
    })
  }
}

export function parentOf(name: string): string {
  return name.replace(/^[^.]*\.?/, '')
}

export function isBelow(name: string, zone: string): boolean {
  return name.endsWith(`.${zone}`)
}

/** After a CNAME, the SOA record would be that of the target's zone. */
function zoneIn({ answers = [], authorities = [] }: Response, name: string): string | undefined {
  if (answers.some(record => record.type === 'CNAME')) return undefined
  return [...answers, ...authorities]
    .filter(record => record.type === 'SOA')
    .map(record => record.name.toLowerCase())
    .find(zone => name === zone || isBelow(name, zone))
}

function canonical(type: RecordType, data: string): string {
  const address = type === 'AAAA' ? parseAddress(data) : null
  return address ? formatAddress(address.family, address.value) : data.toLowerCase()
}
