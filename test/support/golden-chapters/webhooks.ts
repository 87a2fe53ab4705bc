// Golden log commands for webhooks and their delivery reports, and for bulk tagging, both immediate and as a background
// job (command version 6). The golden log is a fixed log that tests replay and compare with stored results.
import {
  type Command,
  type ReportedAttempt,
  SEALED_PREFIX,
  WEBHOOK_FAILURES_MAX,
} from '../../../src/ledger/index.js'
import { hosts, region } from '../../ledger/regions-world.js'
import type { Caller, GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

type CreateWebhook = Extract<Command, { type: 'webhook.create' }>
type Tags = Extract<Command, { type: 'tags.apply' }>

export function webhooks(script: GoldenScript, { manager, reader }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'update')
  createAndEdit(script, asManager, script.signedIn(reader))
  reportDeliveries(script, asManager)
  failUntilDisabled(script, asManager)
}

function webhook(set: Partial<CreateWebhook> = {}): CreateWebhook {
  const where = { url: 'https://hooks.example.net/ipam', secret: 'geheim “3”' }
  const events = ['region.created', 'host.allocated', 'capacity.critical'] as const
  return { type: 'webhook.create', ...where, events, description: null, ...set }
}

function createAndEdit(script: GoldenScript, asManager: Caller, asReader: Caller): void {
  script.expectRefusal('not-signed-in', webhook())
  for (const set of [
    { url: 'ftp://x' },
    { url: 'https://a:b@x' },
    { secret: '' },
    { events: [] },
    { events: ['host.updated', 'host.updated'] },
    { description: 'd'.repeat(501) },
  ] as const)
    script.expectRefusal('invalid', webhook(set), asManager)
  script.run(webhook({ description: 'first' }), asManager)
  const set = { url: 'http://[2001:db8::1]:8080/x?y=z', isActive: false }
  script.expectRefusal('personal-not-found', { type: 'webhook.update', id: 1, set }, asReader)
  script.run({ type: 'webhook.update', id: 1, set }, asManager)
  script.run({ type: 'webhook.update', id: 1, set: { isActive: true } }, asManager)
  const deletedId = script.runAndGetId(webhook(), asReader)
  script.expectRefusal('personal-not-found', { type: 'webhook.delete', id: deletedId }, asManager)
  script.run({ type: 'webhook.delete', id: deletedId }, asReader)
}

/** An attempt to deliver the event of the given revision; successful by default. */
function attemptAt(revision: number, set: Partial<ReportedAttempt> = {}): ReportedAttempt {
  const answer = { statusCode: 200, responseMs: 12, error: null, retryMs: 0 }
  const delivery = { position: { revision, n: 0 }, event: 'host.allocated', attempt: 1 } as const
  return { ...delivery, ...answer, ...set }
}

function failed(revision: number, attempt: number): ReportedAttempt {
  const result = attempt === 2 ? { statusCode: 503 } : { statusCode: null, error: 'timed out' }
  return attemptAt(revision, { ...result, attempt, retryMs: attempt < 3 ? 2000 * attempt : 0 })
}

/** The command that records attempts. @param seenRevision how far the webhook has got in the history */
function deliveryReport(
  seenRevision: number,
  attempts: readonly ReportedAttempt[],
  webhookId = 1,
): Command {
  const seen = { revision: seenRevision, n: 0 }
  return { type: 'deliveries.record', reports: [{ webhookId, seen, attempts }] }
}

function reportDeliveries(script: GoldenScript, asManager: Caller): void {
  const id = script.runAndGetId(region('10.88.0.0/24', { name: 'Madrid' }), asManager)
  const regionRevision = script.entries.length
  script.run(hosts(id, ['a', 'b', 'c']), asManager)
  script.run(
    deliveryReport(regionRevision, [attemptAt(regionRevision, { event: 'region.created' })]),
  )
  const hostsRevision = regionRevision + 1
  script.run(deliveryReport(hostsRevision, [failed(hostsRevision, 1)]))
  // Duplicate reports, and reports from a leader that is behind: each attempt counts once, and the webhook's position
  // in the history never moves back.
  script.run(deliveryReport(regionRevision, [failed(hostsRevision, 1)]))
  script.run(deliveryReport(hostsRevision, [failed(hostsRevision, 3)]))
  script.run(deliveryReport(hostsRevision, [failed(hostsRevision, 2)]))
  script.run(deliveryReport(hostsRevision, [failed(hostsRevision, 3)]))
  script.run(deliveryReport(hostsRevision, [attemptAt(hostsRevision, { attempt: 3 })]))
  script.run(deliveryReport(hostsRevision, [attemptAt(hostsRevision)], 99))
  script.expectRefusal('invalid', deliveryReport(9999, []))
  script.expectRefusal(
    'invalid',
    deliveryReport(hostsRevision, [attemptAt(hostsRevision, { statusCode: 99 })]),
  )
  script.expectRefusal(
    'invalid',
    deliveryReport(hostsRevision, [attemptAt(hostsRevision), attemptAt(regionRevision)]),
  )
  script.expectRefusal(
    'too-many-rows',
    deliveryReport(hostsRevision, Array(201).fill(attemptAt(hostsRevision))),
  )
}

/** A webhook is disabled after ten events in a row could not be delivered. */
function failUntilDisabled(script: GoldenScript, asManager: Caller): void {
  const from = script.entries.length - 12
  for (let at = 0; at < 10; at++)
    for (const attempt of [1, 2, 3])
      script.run(deliveryReport(from + at, [failed(from + at, attempt)]))
  script.run(deliveryReport(from + 10, [failed(from + 10, 1)]))
  script.run({ type: 'webhook.update', id: 1, set: { isActive: true } }, asManager)
  script.run(deliveryReport(script.entries.length, []))
}

/** Slack's format, an Authorization header, alerts, and the resending of missed events (command version 20). */
export function webhookOptions(script: GoldenScript, { admin }: ScriptUsers): void {
  const asAdmin = script.signedIn(admin, 'admin')
  const sealed = (text: string) => `${SEALED_PREFIX}nonce.${text}`
  const filter = { actions: ['alert.*'], vrfId: null, cidr: null }
  const slack = {
    events: [],
    filter,
    url: 'https://chat.example.net/***',
    format: 'slack',
  } as const
  script.expectRefusal('invalid', webhook(slack), asAdmin)
  script.expectRefusal('invalid', webhook({ ...slack, secretUrl: 'in plain text' }), asAdmin)
  const credentials = { secretUrl: sealed('url'), authorization: sealed('header') }
  const id = script.runAndGetId(webhook({ ...slack, ...credentials }), asAdmin)
  const sealId = `${id} ${script.entries.length} authorization`
  script.run({ type: 'secret.seal', what: 'webhook', id: sealId, sealed: sealed('again') })
  const resend = {
    type: 'webhook.update',
    id,
    set: { isActive: true },
    resendMissed: true,
  } as const
  script.expectRefusal('invalid', resend, asAdmin)
  for (let count = 0; count < WEBHOOK_FAILURES_MAX; count++) {
    const revision = script.entries.length
    for (const attempt of [1, 2, 3])
      script.run(deliveryReport(revision, [failed(revision, attempt)], id))
  }
  script.run(resend, asAdmin)
  // A report from before the resend is skipped.
  script.run(deliveryReport(script.entries.length, [], id))
  script.expectRefusal('invalid', { type: 'webhook.update', id, set: { format: 'json' } }, asAdmin)
  const set = { url: 'https://other.example.net', format: 'json' } as const
  script.run({ type: 'webhook.update', id, set }, asAdmin)
}

export function tagging(script: GoldenScript, { admin, manager }: ScriptUsers): void {
  const asManager = script.signedIn(manager, 'update')
  const id = script.runAndGetId(
    region('10.89.0.0/24', { name: 'Sevilla', tags: ['a=1', 'b'] }),
    asManager,
  )
  const items = [id, 9999, 0].map(each => ({ key: `key of ${each}`, id: each }))
  const tags = (set: Partial<Tags> = {}): Tags => {
    const work = { resourceType: 'region', operation: 'add', tags: ['a=2', 'ü'] } as const
    return { type: 'tags.apply', items, ...work, ...set }
  }
  script.expectRefusal('not-signed-in', tags())
  script.expectRefusal('invalid', tags({ items: [] }), asManager)
  script.expectRefusal('invalid', tags({ tags: ['a=1', 'a=2'] }), asManager)
  script.run(tags(), asManager)
  script.run(tags({ operation: 'remove', tags: ['b'] }), asManager)
  script.run(tags({ operation: 'replace', tags: ['only=this'] }), asManager)
  const many = Array.from({ length: 50 }, (_, at) => `tag-${at}`)
  script.run(tags({ tags: many }), asManager)
  const hostId = script.runAndGetId(hosts(id, ['x', 'y']), asManager)
  jobs(script, { asManager, asAdmin: script.signedIn(admin, 'admin'), manager }, hostId)
}

function jobs(
  script: GoldenScript,
  { asManager, asAdmin, manager }: { asManager: Caller; asAdmin: Caller; manager: number },
  hostId: number,
): void {
  const items = [hostId, hostId + 1, 9999].map(id => ({ key: `host ${id}`, id }))
  const work = { resourceType: 'host', operation: 'add', tags: ['slice'] } as const
  const create: Command = { type: 'job.create', items, ...work }
  const advance = (id: number, from: number, count = 2) =>
    ({ type: 'job.advance', id, from, count }) as const
  script.expectRefusal('not-signed-in', create)
  const id = script.runAndGetId(create, asManager)
  script.expectRefusal('invalid', advance(id, 0, 101))
  script.run(advance(id, 0))
  script.run(advance(id, 0))
  script.run(advance(id, 2))
  script.run(advance(id, 3))
  const jobOfDemotedUser = script.runAndGetId({ ...create, operation: 'remove' }, asManager)
  script.run({ type: 'user.update', id: manager, ifRevision: null, set: { role: 'user' } }, asAdmin)
  script.run(advance(jobOfDemotedUser, 0))
  script.run(advance(jobOfDemotedUser, 2))
}
