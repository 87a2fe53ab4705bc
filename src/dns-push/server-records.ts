// Asks the DNS server what it has. Only an authoritative answer can mean that a set does not exist.
import type { RecordType as QueryType } from 'dns-packet'
import { formatAddress, parseAddress } from '../ledger/index.js'
import type { Answer } from './compare.js'
import { NameError, ServerUnreachableError } from './errors.js'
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
}

export class ServerRecords {
  readonly #server: Server
  readonly #connections: Pool<QueryConnection>
  #address: string | undefined
  #probedZone = ''

  constructor(server: Server) {
    this.#server = server
    this.#connections = new Pool(() => new QueryConnection(this.address, server.port))
  }

  /** A name may have several addresses. Queries and updates must all go to the one that answered first. */
  get address(): string {
    return this.#address ?? this.#server.host
  }

  /** Any response will do, even a refusal. @throws ServerUnreachableError */
  async requireReachable(zone: string): Promise<void> {
    this.#probedZone = zone
    this.#connections.closeIdle()
    await this.#send(zone, 'SOA').catch((error: Error) => {
      this.#address = undefined
      throw new ServerUnreachableError(
        `cannot reach the DNS server ${this.#server.label} over TCP: ${error.message}`,
      )
    })
  }

  /** @throws NameError, ServerUnreachableError */
  async lookUp(name: string, type: RecordType): Promise<Lookup> {
    const response = await this.#ask(name, type)
    const records = (response.answers ?? []).filter(
      record => record.type === type && record.name.toLowerCase() === name,
    ) as { data: string; ttl?: number }[]
    const values = [...new Set(records.map(({ data }) => canonical(type, data)))].sort()
    const answer = values.length === 0 ? undefined : { values, ttl: records[0]?.ttl ?? 0 }
    return { answer, zone: zoneIn(response, name) }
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
    const { rcode, flag_aa: isAuthoritative, authorities = [] } = response
    const isAnswer = rcode === 'NOERROR' || rcode === 'NXDOMAIN'
    if (isAnswer && isAuthoritative) return response
    if (!isAnswer && rcode !== 'REFUSED')
      throw new NameError(`the server answered the query with ${rcode}`)
    if (!isAnswer)
      throw new NameError('the server refused the query: it lacks the zone, or forbids queries')
    const cut = authorities.find(record => record.type === 'NS' && record.name !== '.')
    throw new NameError(
      cut === undefined
        ? 'the server is not authoritative for this name'
        : `the server refers to other servers for ${cut.name}`,
    )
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

/** After a CNAME, the SOA record would be that of the target's zone. */
function zoneIn({ answers = [], authorities = [] }: Response, name: string): string | undefined {
  if (answers.some(record => record.type === 'CNAME')) return undefined
  return [...answers, ...authorities]
    .filter(record => record.type === 'SOA')
    .map(record => record.name.toLowerCase())
    .find(zone => `.${name}`.endsWith(`.${zone}`))
}

function canonical(type: RecordType, data: string): string {
  const address = type === 'AAAA' ? parseAddress(data) : null
  return address ? formatAddress(address.family, address.value) : data.toLowerCase()
}
