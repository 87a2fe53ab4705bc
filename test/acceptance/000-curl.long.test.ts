// Runs the 31 curl examples of the /ipam specification (test/fixtures/document-000.md) in order, against three nodes
// behind HAProxy. Each response must have the documented status and fields, and echo the values of the request. Only
// the server address, the token, the webhook's receiver and placeholder ids are replaced.
import type { Test } from 'tap'
import { hasHaproxy } from '../support/haproxy.js'
import { t } from '../support/tap.js'
import { haproxyFor } from '../system/haproxy.js'
import { type CurlAnswer, runCurl } from './document-examples.js'
import {
  type CurlExample,
  differencesFromDocumented,
  readCurlExamples,
} from './ipam-spec-examples.js'
import { FAST_ALERTS_ENVIRONMENT, IpamTestClient, stringField } from './ipam-test-client.js'
import { startSignedInCluster } from './signed-in-cluster.js'

const REGION_PLACEHOLDER = '770e8400-e29b-41d4-a716-446655440002'
/** Per endpoint: a placeholder id in the specification, and the response field whose value replaces it from then on. */
const createdIds: {
  readonly [endpoint: string]: readonly (readonly [placeholder: string, field: string])[]
} = {
  'POST /ipam/reservations': [['550e8400-e29b-41d4-a716-446655440000', 'reservation_id']],
  'POST /ipam/reservations/{reservation_id}/convert': [[REGION_PLACEHOLDER, 'resource_id']],
  'POST /ipam/shares': [
    ['abc123def456ghi789', 'share_token'],
    ['880e8400-e29b-41d4-a716-446655440003', 'share_id'],
  ],
  'POST /ipam/preferences/filters': [['filter_990e8400-e29b-41d4-a716-446655440004', 'filter_id']],
  'POST /ipam/notifications/rules': [['bb0e8400-e29b-41d4-a716-446655440006', 'rule_id']],
  'POST /ipam/webhooks': [['cc0e8400-e29b-41d4-a716-446655440007', 'webhook_id']],
}

t.test('every curl example of the /ipam specification gets its documented response', async t => {
  // FAST_ALERTS_ENVIRONMENT makes the leader evaluate notification rules every second. `adminToken` is a token.
  const { urls, adminToken } = await startSignedInCluster(t, 3, FAST_ALERTS_ENVIRONMENT)
  const baseUrl = hasHaproxy() ? await haproxyFor(t, urls) : (urls[0] ?? '')
  const world = new IpamTestClient(baseUrl, adminToken)
  // The example's webhook receives the events of later examples, which must not leave this machine.
  const ids = new Map<string, string>([['https://your-app.com', baseUrl]])
  const examples = readCurlExamples()
  t.equal(examples.length, 31)
  for (const example of examples) {
    await prepare(world, example, ids)
    const answer = await run(baseUrl, adminToken, example, ids)
    checkResponse(t, JSON.parse(replacePlaceholders(JSON.stringify(example), ids)), answer)
    for (const [placeholder, field] of createdIds[example.endpoint] ?? [])
      if (!ids.has(placeholder)) ids.set(placeholder, stringField(JSON.parse(answer.body), field))
  }
})

async function run(
  baseUrl: string,
  token: string,
  { command }: CurlExample,
  ids: ReadonlyMap<string, string>,
): Promise<CurlAnswer> {
  const script = replacePlaceholders(command.replaceAll('<token>', token), ids)
  return runCurl(script, 'https://api.example.com', baseUrl)
}

function replacePlaceholders(text: string, ids: ReadonlyMap<string, string>): string {
  return [...ids].reduce((result, [placeholder, id]) => result.replaceAll(placeholder, id), text)
}

/** Creates the data that the specification assumes to exist at this example. */
async function prepare(
  world: IpamTestClient,
  { endpoint }: CurlExample,
  ids: Map<string, string>,
): Promise<void> {
  if (endpoint === 'GET /ipam/notifications') {
    await world.createRule('everything', 0)
    ids.set('aa0e8400-e29b-41d4-a716-446655440005', await world.waitForNotification())
  }
  if (endpoint === 'GET /ipam/webhooks/{webhook_id}/deliveries') {
    // The webhook posts to the cluster itself. That fails, but any delivery attempt will do.
    const hook = {
      webhook_url: `${world.url}/livez`,
      events: ['region.created'],
      description: 'what it is sent is no request of its own, and so refused',
    }
    const id = stringField(await world.post('/ipam/webhooks', hook), 'webhook_id')
    ids.set('cc0e8400-e29b-41d4-a716-446655440007', id)
    // Creating the region 10.5.26.0/24 triggers the webhook.
    await world.createRegion(5, 26, 'an event')
    await world.waitForDelivery(id)
  }
  if (endpoint === 'POST /ipam/bulk/tags') {
    ids.set('880e8400-e29b-41d4-a716-446655440003', await world.createRegion(5, 24, 'second'))
    ids.set('990e8400-e29b-41d4-a716-446655440004', await world.createRegion(5, 25, 'third'))
  }
  if (endpoint === 'GET /ipam/bulk/jobs/{job_id}') {
    const unknown = Array.from({ length: 250 }, (_, n) => `invalid_${n}`)
    const resources = [ids.get(REGION_PLACEHOLDER), ...unknown]
    const body = {
      ...{ resource_type: 'region', resource_ids: resources },
      ...{ operation: 'add', tags: { environment: 'production' } },
    }
    ids.set(
      'ff0e8400-e29b-41d4-a716-446655440010',
      stringField(await world.post('/ipam/bulk/tags', body), 'job_id'),
    )
  }
}

function checkResponse(
  t: Test,
  { heading, endpoint, command, documentedResponses: documented }: CurlExample,
  answer: CurlAnswer,
): void {
  const body: unknown = answer.body === '' ? undefined : JSON.parse(answer.body)
  const candidates = documented.filter(({ status }) => status === answer.status)
  const differencesPerCandidate = candidates.map(one =>
    one.body === undefined ? [] : differencesFromDocumented(body, one.body, command),
  )
  const fewestDifferences = differencesPerCandidate.sort((a, b) => a.length - b.length)[0]
  const name = `${heading}: ${endpoint}`
  const expectedStatuses = documented.map(({ status }) => status).join(' or ')
  t.ok(
    fewestDifferences !== undefined,
    `${name} is ${expectedStatuses}, not ${answer.status}: ${answer.body.slice(0, 300)}`,
  )
  t.same(
    fewestDifferences ?? [],
    [],
    `${name} matches the documented response: ${answer.body.slice(0, 300)}`,
  )
  t.comment(`${heading.padEnd(44)} ${endpoint.padEnd(52)} ${answer.status}`)
}
