// Runs the 20 curl examples of the pool API's specification (test/fixtures/document-003-examples.md) against a real
// server, and compares each response field by field with the documented JSON. The examples are reordered, because the
// specification deletes its pools before it allocates from them.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { makeCluster, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import {
  type CurlAnswer,
  compareFields,
  type Example,
  parseWithExactIntegers,
  readExamples,
  runCurl,
} from './document-examples.js'

/** The server URL used in the examples; it is replaced with the test server's. */
const BASE = 'http://localhost:8000'
const examples = readExamples('document-003-examples.md')
const { version } = JSON.parse(readFileSync(join(projectRoot(), 'package.json'), 'utf8'))

type Step = {
  readonly endpoint: string
  /** Which of the endpoint's examples to run, counting from 0. */
  readonly nth?: number
  readonly status: number
  /** The expected JSON, for examples without a documented response. */
  readonly expected?: string
  /**
   * Expected values that override the documented ones, by JSON path: counters that depend on the order of the steps,
   * descriptions that differ between the specification's request and response, and the program's version. `#4` stands
   * for the integer 4.
   */
  readonly others?: { readonly [path: string]: unknown }
  /** Modifies the command, to create a second value that the specification lists but never allocates. */
  readonly edit?: (command: string) => string
}

const IP_POOLS = '/api/v1/ip-pools'
/** Pools of route targets and route distinguishers. */
const RTRD_POOLS = '/api/v1/rtrd-pools'
const UPLINK = 'Point-to-point link to router'

const steps: readonly Step[] = [
  { endpoint: 'GET /', status: 200, others: { version } },
  { endpoint: 'GET /health', status: 200 },
  { endpoint: `POST ${IP_POOLS}`, status: 201 },
  {
    endpoint: `POST ${IP_POOLS}`,
    nth: 1,
    status: 201,
    expected: `{ "id": 2, "name": "ipv6-site", "description": "IPv6 site allocation", "pool_type": "ipv6",
      "cidr": "2001:db8::/48", "network_address": "2001:db8::", "broadcast_address": null,
      "total_addresses": 1208925819614629174706176, "usable_addresses": 1208925819614629174706176,
      "allocated_count": 0, "available_count": 1208925819614629174706176, "created_at": "2026-01-07T15:35:00Z" }`,
  },
  { endpoint: `POST ${IP_POOLS}/{name}/allocate`, status: 200 },
  {
    endpoint: `GET ${IP_POOLS}/{name}`,
    status: 200,
    others: {
      allocated_count: '#4',
      available_count: '#252',
      'allocations.0.description': UPLINK,
    },
  },
  {
    endpoint: `GET ${IP_POOLS}`,
    status: 200,
    others: { '0.allocated_count': '#4', '0.available_count': '#252' },
  },
  { endpoint: `POST ${IP_POOLS}/{name}/allocate`, nth: 1, status: 200 },
  {
    endpoint: `GET ${IP_POOLS}/{name}/allocations`,
    status: 200,
    others: {
      'allocations.0.description': UPLINK,
      'allocations.1.description': 'Loopback address',
    },
  },
  {
    endpoint: `POST ${IP_POOLS}/{name}/allocate`,
    nth: 2,
    status: 200,
    expected: `{ "id": 3, "allocated_cidr": "2001:db8::/64", "network_address": "2001:db8::",
      "broadcast_address": null, "ip_addresses": [], "block_size": 18446744073709551616,
      "pool_name": "ipv6-site", "pool_type": "ipv6", "pool_cidr": "2001:db8::/48", "prefix_length": 64,
      "subnet_mask": null, "description": "Office LAN", "allocated_to": "office-building-1",
      "status": "allocated", "allocated_at": "2026-01-07T15:55:00Z", "ip_addresses_truncated": true }`,
  },
  { endpoint: `POST ${IP_POOLS}/{name}/release`, status: 200 },
  { endpoint: `DELETE ${IP_POOLS}/{name}`, status: 204 },
  { endpoint: `POST ${RTRD_POOLS}`, status: 201 },
  { endpoint: `POST ${RTRD_POOLS}/{name}/allocate`, status: 200 },
  {
    endpoint: `POST ${RTRD_POOLS}/{name}/allocate`,
    status: 200,
    edit: command => command.replace('ABC', 'XYZ').replace('-abc', '-xyz'),
    others: {
      id: '#2',
      value: '65000:1001',
      description: 'Customer XYZ L3VPN',
      allocated_to: 'customer-xyz',
    },
  },
  {
    endpoint: `GET ${RTRD_POOLS}`,
    status: 200,
    others: { '0.allocated_count': '#2', '0.available_count': '#998' },
  },
  { endpoint: `GET ${RTRD_POOLS}/{name}`, status: 200 },
  { endpoint: `GET ${RTRD_POOLS}/{name}/allocations`, status: 200 },
  {
    endpoint: `POST ${RTRD_POOLS}`,
    nth: 1,
    status: 201,
    expected: `{ "id": 2, "name": "site-rd-pool", "description": "Route distinguishers by site IP",
      "pool_type": "rd", "format_type": 1, "admin_value": "10.0.0.1", "format_display": "10.0.0.1:{1-1000}",
      "range_start": 1, "range_end": 1000, "total_values": 1000, "allocated_count": 0,
      "available_count": 1000, "created_at": "2026-01-07T16:05:00Z" }`,
  },
  { endpoint: `POST ${RTRD_POOLS}/{name}/release`, status: 200 },
  { endpoint: `DELETE ${RTRD_POOLS}/{name}`, status: 204 },
]

function exampleOf({ endpoint, nth = 0 }: Step): Example {
  const example = examples.filter(one => one.endpoint === endpoint)[nth]
  if (example === undefined) throw new Error(`the document has no command ${nth} of ${endpoint}`)
  return example
}

t.test('the specification has 20 examples for 16 endpoints, and each has a step', async t => {
  t.equal(examples.length, 20)
  // `printed` is the response shown in the specification, or null if it shows none.
  t.equal(examples.filter(({ documentedResponse }) => documentedResponse !== null).length, 15)
  t.equal(new Set(steps.map(({ endpoint }) => endpoint)).size, 16)
  t.same(new Set(steps.map(exampleOf)), new Set(examples))
})

t.test('every example gets its documented response', async t => {
  const directory = temporaryDirectory(t)
  const [server] = await makeCluster({ directory: join(directory, 'cluster'), nodes: 1 })
  if (server === undefined) throw new Error('there is no server')
  server.start()
  t.teardown(() => server.end('SIGTERM'))
  await server.ready()
  const sinceMs = Date.now()
  const table = [['endpoint', 'status', 'fields compared', 'not as printed']]
  for (const step of steps) {
    const example = exampleOf(step)
    const command = step.edit?.(example.command) ?? example.command
    const answer = await runCurl(command, BASE, server.url)
    const compared = checkAnswer(t, step, example, answer, sinceMs)
    const others = Object.keys(step.others ?? {}).map(path => path.split('.').at(-1))
    const note = step.expected === undefined ? others.join(' ') : '(nothing is printed)'
    table.push([step.endpoint, String(answer.status), String(compared), note])
  }
  for (const [endpoint = '', status = '', fields = '', note] of table)
    t.comment(`${endpoint.padEnd(44)} ${status.padEnd(6)} ${fields.padStart(15)}  ${note}`)
})

/** The one addition to the specification: each count from 2^53 on is repeated as text, after the documented fields. */
function withExactTexts(documented: unknown): unknown {
  if (Array.isArray(documented)) return documented.map(withExactTexts)
  const fields = Object.entries(documented as object)
  const texts = fields
    .filter(([, value]) => /^#\d+$/.test(value) && BigInt(value.slice(1)) >= 2n ** 53n)
    .map(([name, value]) => [`${name}_exact`, value.slice(1)])
  return Object.fromEntries([...fields, ...texts])
}

/** @param sinceMs the earliest time that timestamps may show @returns the number of values compared */
function checkAnswer(
  t: Test,
  step: Step,
  example: Example,
  answer: CurlAnswer,
  sinceMs: number,
): number {
  const name = `${step.endpoint} ${step.nth ?? ''}: ${answer.body.slice(0, 200)}`
  t.equal(answer.status, step.status, name)
  const expectedJson = example.documentedResponse ?? step.expected
  if (expectedJson === undefined) {
    t.equal(answer.body, '', name)
    return 0
  }
  const actual = parseWithExactIntegers(answer.body)
  const comparison = compareFields(
    withExactTexts(parseWithExactIntegers(expectedJson)),
    actual,
    step.others ?? {},
    sinceMs,
  )
  t.same(comparison.differences, [], name)
  return comparison.compared
}
