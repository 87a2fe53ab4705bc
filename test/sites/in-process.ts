// Moves the site to a store in this process, and goes through the story without sockets: cheap enough for every order.
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import type { Test } from 'tap'
import { Responder } from '../../src/dhcp/responder.js'
import { type Request, readRequest } from '../../src/dhcp/transport/message-codec.js'
import { resolve } from '../../src/dns/resolve.js'
import type { Query } from '../../src/dns/wire.js'
import { noChoices } from '../../src/import/choices.js'
import { numberOf } from '../dhcp/messages.js'
import { FakeProber } from '../dhcp/probing/fake-prober.js'
import { fieldsOf, packetOf } from '../dhcp/sites/visit.js'
import type { Question } from '../dns/sites/questions.js'
import { absolute } from '../dns/sites/records.js'
import type { Harness } from '../http/harness.js'
import { type Entry, Importer } from '../import/importer.js'
import type { StoreGateway } from '../support/store-gateway.js'
import type { SiteFile } from './site.js'
import { afterTheMove, type Servers, type Transcript } from './story.js'

/** `plan` is what the take-over left: a line for each network, range and address. */
export type Moved = { readonly plan: readonly string[]; readonly transcript: Transcript }

const NODE = '10.1.0.11'
const PLAN_FIELDS =
  'entry network gateway address last_address mac dhcp holders expires_at dhcp_settings'.split(' ')

export async function moveInProcess(
  t: Test,
  files: readonly SiteFile[],
  nowMs: number,
): Promise<Moved> {
  const importer = await Importer.start(t)
  const { gateway } = importer.harness
  t.teardown(() => gateway.store.close())
  gateway.timeMs = nowMs
  const refusals: Transcript = {}
  for (const { path, origin = null, leases = false } of files) {
    const zones = origin !== null
    const choices = { ...noChoices, fileName: basename(path), origin, zones, leases, nowMs }
    for (const { result, value, reason } of importer.import(readFileSync(path), {}, choices).rows)
      if (result === 'refused') refusals[`the import of ${value}`] = String(reason)
  }
  await takeOver(importer.harness)
  const plan = planOf(await importer.entries())
  return { plan, transcript: { ...refusals, ...(await afterTheMove(serversOn(gateway))) } }
}

async function takeOver(harness: Harness): Promise<void> {
  const { networks } = (await harness.call('GET', '/api/v1/dhcp/take-over')).json
  const body = { take_over: true, ping_check: false }
  for (const { id } of networks) {
    const { status, text } = await harness.call('PUT', `/api/v1/networks/${id}/dhcp`, body)
    if (status >= 300) throw new Error(`the take-over was refused: ${text}`)
  }
}

/** A gateway whose name came before its network's settings is an address too; otherwise that name is a record. */
function planOf(entries: readonly Entry[]): string[] {
  const gateways = entries.flatMap(({ gateway }) => gateway ?? [])
  return entries
    .filter(({ entry }) => entry !== 'zone' && entry !== 'record')
    .filter(({ address }) => !gateways.includes(address as string))
    .map(entry => JSON.stringify(PLAN_FIELDS.flatMap(field => entry[field] ?? [])))
    .sort()
}

function serversOn(gateway: StoreGateway): Servers {
  const { reads } = gateway.store
  const origin = { actor: 'dhcp', clientAddress: null, userAgent: null }
  const context = { origin, idempotency: null, timeoutMs: 0 }
  const responder = new Responder({
    prober: new FakeProber(),
    decided: () => {},
    access: { view: { reads }, submitUnchecked: command => gateway.submit(command, context) },
    now: () => gateway.timeMs,
    drop: () => {},
    log: { warn: () => {} },
  })
  const ask: Servers['ask'] = async (client, message, isUnicast) => {
    const giaddr = isUnicast ? undefined : client.relay
    const bytes = packetOf(client, { ...message, ...(giaddr && { giaddr }) })
    const answer = await responder.handle(readRequest(bytes) as Request, {
      local: numberOf(NODE),
      name: 'e0',
      mask: 0xffffff00,
      source: numberOf(giaddr ?? message.ciaddr ?? '0.0.0.0'),
      isBroadcast: !isUnicast && !giaddr,
      mayHaveWaited: false,
    })
    return answer === null ? {} : fieldsOf(answer.bytes)
  }
  const answerTo = (question: Question): string => {
    const name = question.name.slice(0, -1)
    const zone = reads.zones().longestFor(name)
    if (!zone) return 'REFUSED'
    const type = question.type as Query['type']
    const { rcode, answers = [] } = resolve({ name, type }, { reads, zone, isStale: false })
    const data = answers.map(({ type, data }) => (type === 'A' ? data : absolute(data)))
    return [rcode, ...data.sort()].join(' ')
  }
  return {
    ask,
    release: async (client, ciaddr) => {
      await ask(client, { type: 'release', ciaddr, server: NODE }, true)
    },
    resolve: async questions => questions.map(answerTo),
  }
}
