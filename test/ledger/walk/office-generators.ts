// Generators of the commands for what describes and watches addresses: the catalogue, countries, alerts, tag jobs,
// webhooks, and what users keep for themselves.
import {
  type Command,
  fieldTypes,
  tagOperations,
  webhookEvents,
} from '../../../src/ledger/index.js'
import { candidatesFor } from '../../../src/service/sites/labelled-objects.js'
import { HOUR_MS } from '../world.js'
import { details, tooManyIds } from './attributes.js'
import { secret } from './cluster-generators.js'
import { type Draw, FIRST_PAGE, type Generators } from './draw.js'

export const officeGenerators = {
  'tag.create': draw => ({ ...tagFields(draw), ...draw.some({ details: details(draw) }) }),
  'tag.update': draw => ({
    ...draw.target(draw.reads.rows.tags.all()),
    set: { ...draw.some(tagFields(draw)), ...details(draw) },
  }),
  'tag.delete': draw => draw.target(draw.reads.rows.tags.all()),
  'site.rename': draw => {
    const from = draw.oneOf('a', 'b')
    const to = draw.oneOf('a', 'b', `c${draw.integer(1, 99)}`)
    // Now and then an object is missed, so that the others must be rolled back.
    const relabels = [...candidatesFor(draw.reads, [`site=${from}`])]
      .filter(({ value }) => value === from && draw.chance(0.95))
      .map(({ kind, id }) => ({ kind, value: to, ids: [id] }))
    return { from: [from], to, title: null, relabels }
  },
  'custom-field.create': draw => ({
    entityType: draw.oneOf('ip', 'subnet'),
    ...definition(draw),
    ...draw.some({ details: details(draw) }),
  }),
  'custom-field.update': draw => ({
    ...draw.target(draw.reads.rows.customFields.all()),
    set: { ...draw.some(definition(draw)), ...details(draw) },
  }),
  'custom-field.delete': draw => draw.target(draw.reads.rows.customFields.all()),

  'country.create': draw => ({ code: countryCode(draw), ...countryFields(draw) }),
  'country.update': draw => ({
    code: countryCode(draw),
    ifRevision: draw.ifRevision(),
    set: draw.some(countryFields(draw)),
  }),
  'country.delete': draw => ({ code: countryCode(draw), ifRevision: draw.ifRevision() }),
  'comment.create': draw => ({ ...resource(draw), text: draw.name() }),

  'alerts.review': draw => ({
    networkIds: draw.rarely(
      tooManyIds(),
      draw.networks().map(({ id }) => id),
    ),
    allocationIds: draw.allocations().map(({ id }) => id),
    forgetBeforeMs: draw.beforeMs(),
  }),
  'alerts.troubles': draw => ({
    troubles: draw.list(0, 3, () => ({
      code: draw.rarely('No Code', draw.oneOf('unreachable', 'disk', 'effects-off')),
      nodeId: draw.oneOf(null, 1, 2),
      message: draw.oneOf('It does not answer.', 'Its disk is full.'),
      severity: draw.oneOf('high', 'critical'),
    })),
  }),
  'alerts.serving': draw => ({
    unservedIds: draw.rarely(
      tooManyIds(),
      draw.list(0, 3, () => draw.id(draw.networks())),
    ),
    servedIds: draw.list(0, 2, () => draw.id(draw.networks())),
  }),
  'alerts.sources': () => ({}),
  'backup.note': draw => ({
    index: draw.rarely(Number.MAX_SAFE_INTEGER, draw.integer(0, 20)),
    timeMs: draw.beforeMs(),
    nodeId: draw.integer(1, 3),
    isChecked: draw.chance(0.5),
  }),
  'alert.mailed': draw => ({
    id: draw.id(draw.reads.rows.alerts.all()),
    number: draw.integer(1, 2),
  }),

  'tags.apply': tagWork,
  'job.create': tagWork,
  'job.stop': draw => ({ id: draw.id(draw.reads.jobs.openJobs(FIRST_PAGE.limit)) }),
  'job.advance': draw => {
    const job = draw.existing(draw.reads.jobs.openJobs(FIRST_PAGE.limit))
    return {
      id: job?.id ?? 1,
      from: draw.rarely(9, job?.outcomes.length ?? 0),
      count: draw.integer(0, 3),
    }
  },

  'share.create': draw => ({
    token: draw.uid(),
    ...(draw.chance(0.5) ? resource(draw) : { resourceType: 'country', resourceId: 1 }),
    description: draw.text(),
    ttlMs: draw.ttlMs() ?? HOUR_MS,
  }),
  'share.revoke': draw => ({ id: shareId(draw) }),
  'shares.viewed': draw => ({ views: [{ id: shareId(draw), count: draw.integer(0, 3) }] }),
  'preferences.merge': draw => ({ patch: json(draw) }),
  'filter.create': draw => ({ name: draw.name(), criteria: json(draw) }),
  'filter.delete': draw => ({ id: ownedId(draw, id => draw.reads.personal.filtersOf(id)) }),
  'rule.create': ruleFields,
  'rule.update': draw => ({
    id: ruleId(draw),
    set: draw.some({ ...ruleFields(draw), isActive: draw.chance(0.7) }),
  }),
  'rules.review': draw => {
    const crossing = (resourceId: number) =>
      ({ ruleId: ruleId(draw), resourceType: draw.oneOf('country', 'region'), resourceId }) as const
    return {
      crossings: draw
        .rarely(tooManyIds(), [1, ...draw.regions().map(({ id }) => id)])
        .map(crossing),
    }
  },
  // In this order, a round of all commands finds a rule to review, and then a notification.
  'notification.read': draw => ({ id: notificationId(draw), isRead: draw.chance(0.5) }),
  'notification.delete': draw => ({ id: notificationId(draw) }),
  'rule.delete': draw => ({ id: ruleId(draw) }),
  'personal.tidy': draw => ({
    notificationsBeforeMs: draw.beforeMs(),
    sharesBeforeMs: draw.beforeMs(),
    deliveriesBeforeMs: draw.beforeMs(),
    jobsBeforeMs: draw.beforeMs(),
    rowsMax: draw.rowsMax(),
  }),

  'webhook.create': draw => ({
    ...webhookFields(draw),
    secret: secret(draw),
    ...(draw.chance(0.4) ? { events: [], filter: webhookFilter(draw) } : {}),
    ...webhookCredentials(draw),
  }),
  'webhook.update': draw => ({
    id: webhookId(draw),
    set: {
      ...draw.some({ ...webhookFields(draw), isActive: draw.chance(0.5) }),
      ...draw.some({ filter: draw.some(webhookFilter(draw)) }, 0.2),
      ...webhookCredentials(draw),
    },
    ...draw.some({ resendMissed: true }, 0.1),
    ...draw.some({ ifRevision: 1 }, 0.05),
  }),
  'webhook.delete': draw => ({ id: webhookId(draw) }),
  'deliveries.record': draw => {
    const id = webhookId(draw)
    const { revision, n } = draw.reads.chainHead()
    const pending = draw.pick(draw.reads.webhooks.pendingDeliveries(id))
    const attempt = {
      position: pending?.position ?? { revision, n },
      event: draw.reads.webhooks.webhook(id)?.filter
        ? ('change' as const)
        : draw.oneOf(...webhookEvents),
      attempt: draw.rarely(0, (pending?.attempts ?? 0) + 1),
      ...draw.oneOf({ statusCode: 200, error: null }, { statusCode: 500, error: 'HTTP 500' }),
      responseMs: 5,
      retryMs: 1000,
    }
    return { reports: [{ webhookId: id, seen: { revision, n }, attempts: [attempt] }] }
  },
} satisfies Partial<Generators>

function tagFields(draw: Draw) {
  return { name: draw.tag(), color: draw.oneOf(null, '#aa0000'), description: draw.text() }
}

function definition(draw: Draw) {
  const fieldType = draw.oneOf(...fieldTypes.names)
  const fieldOptions = fieldType === 'select' ? ['one', 'two'] : null
  return { fieldName: draw.name(), fieldType, isRequired: draw.chance(0.1), fieldOptions }
}

function countryCode(draw: Draw): string {
  return draw.oneOf('US', 'CA', 'XA', 'XB')
}

function countryFields(draw: Draw) {
  const xFirst = draw.oneOf(0, 1, 230)
  return { name: draw.name(), continent: 'Europe', xFirst, xLast: xFirst + draw.integer(0, 1) }
}

function resource(draw: Draw, resourceType = draw.oneOf('region', 'host')) {
  const resourceId = draw.id(resourceType === 'region' ? draw.regions() : draw.allocations())
  return { resourceType, resourceId }
}

function tagWork(draw: Draw): Omit<Command<'tags.apply'>, 'type'> {
  const resourceType = draw.oneOf('region', 'host')
  const ids = draw.list(1, 4, () => resource(draw, resourceType).resourceId)
  const items = ids.map(id => ({ key: String(id), id }))
  return { resourceType, operation: draw.oneOf(...tagOperations.names), tags: [draw.tag()], items }
}

function ruleFields(draw: Draw): Omit<Command<'rule.create'>, 'type'> {
  return {
    name: draw.name(),
    threshold: draw.oneOf(0, 0, 0, 100),
    resourceType: draw.oneOf(null, null, 'country', 'region'),
    resourceIds: draw.chance(0.8) ? [] : [draw.id(draw.regions())],
    channels: ['in_app'],
    severity: 'warning',
  }
}

function webhookFields(draw: Draw) {
  const url = draw.rarely('no url', 'https://hooks.example/ipam')
  return { url, events: [draw.oneOf(...webhookEvents)], description: draw.text() }
}

function webhookCredentials(draw: Draw) {
  const slack = { format: 'slack', secretUrl: secret(draw) } as const
  return { ...(draw.chance(0.1) ? slack : {}), ...draw.some({ authorization: secret(draw) }, 0.1) }
}

function webhookFilter(draw: Draw) {
  return {
    actions: draw.list(0, 2, () =>
      draw.rarely('', draw.oneOf('allocation.*', 'network.created', 'alert.*')),
    ),
    vrfId: draw.oneOf(null, draw.id(draw.reads.vrfs())),
    cidr: draw.oneOf(null, draw.cidr()),
  }
}

function json(draw: Draw): string {
  return draw.rarely('[', draw.oneOf('{"a":{"b":1}}', '{"a":null}', '{"a":2}'))
}

function ownedId(
  draw: Draw,
  itemsOf: (userId: number) => readonly { readonly id: number }[],
): number {
  return draw.id(draw.users().flatMap(({ id }) => itemsOf(id)))
}

function shareId(draw: Draw): number {
  return ownedId(draw, id => draw.reads.personal.sharesOf(id))
}

function ruleId(draw: Draw): number {
  return ownedId(draw, id => draw.reads.personal.rulesOf(id))
}

function webhookId(draw: Draw): number {
  return draw.id(draw.reads.webhooks.allWebhooks())
}

function notificationId(draw: Draw): number {
  const [filter, page] = [
    { isRead: null, severity: null },
    { skip: 0, limit: 10 },
  ]
  return ownedId(
    draw,
    userId => draw.reads.personal.notificationPage({ userId, ...filter }, page).rows,
  )
}
