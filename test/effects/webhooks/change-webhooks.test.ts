// The webhook job with webhooks that have a filter, on virtual time.
import { t } from '../../support/tap.js'
import { SECOND_MS, serverErrorResponse, WebhookWorld } from './webhook-world.js'

const everything = { events: [], filter: { actions: [], vrfId: null, cidr: null } }

t.test('nothing is sent from the moment that the owner may no longer watch', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook(everything)
  world.start(t, { syncMs: 60 * SECOND_MS })
  const before = world.addEvents(1)
  await world.clock.run(5 * SECOND_MS)
  world.inactiveUserIds.add(7)
  world.addEvents(2)
  await world.clock.run(70 * SECOND_MS)
  world.inactiveUserIds.clear()
  await world.clock.run(70 * SECOND_MS)
  const after = world.addEvents(1)
  await world.clock.run(5 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), [...before, ...after])
})

t.test('changes that /watch leaves out are passed over, however many', async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook(everything)
  world.start(t, undefined, {
    watchEvent: ({ action, after }) =>
      action === 'allocation.moved' ? null : { action, json: JSON.stringify({ data: after }) },
  })
  world.addOtherChanges(500)
  const shown = world.addEvents(2)
  await world.clock.run(10 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), shown)
  t.strictSame(
    world.rows.attemptsOf(id).map(({ event }) => event),
    ['change', 'change'],
  )
})

t.test("what the maker's grants no longer cover is not sent, nor tried again", async t => {
  const world = new WebhookWorld()
  const id = world.addWebhook(everything)
  world.answer = () => serverErrorResponse
  // The grant ends as soon as the first attempt has been made.
  world.start(t, undefined, {
    changeSeenBy: (_, change) => (world.posts.length === 0 ? change : null),
  })
  const [first] = world.addEvents(3)
  await world.clock.run(60 * SECOND_MS)
  t.strictSame(world.receivedRevisions(id), [first])
  t.match(world.rows.attemptsOf(id).at(-1)?.error, /no grant of its maker/)
})
