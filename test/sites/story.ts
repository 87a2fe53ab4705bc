// What the clients do before and after the move. The old servers and ours go through the same story.
import { type Message, option, textOf } from '../dhcp/messages.js'
import type { Visitor } from '../dhcp/sites/site.js'
import type { Fields } from '../dhcp/sites/visit.js'
import type { Question } from '../dns/sites/questions.js'
import { CLIENTS, QUESTIONS } from './site.js'

/** A site's DHCP and DNS. */
export type Servers = {
  /** A message that is not for the server alone is broadcast, or relayed. Silence has no fields. */
  ask(client: Visitor, message: Message, isUnicast: boolean): Promise<Fields>
  /** Resolves when the address is free, and DNS knows it. */
  release(client: Visitor, address: string): Promise<void>
  /** Resolves when DNS knows of the new lease. */
  published?(client: Visitor, address: string): Promise<unknown>
  /** @returns for each question, a line such as `NOERROR 10.1.0.30` */
  resolve(questions: readonly Question[]): Promise<string[]>
}

/** What was answered, by step. */
export type Transcript = { [step: string]: string }

const { anna, bert, carl, dora, emil, mill, gina, guest, visitor } = CLIENTS
/** Who has which address at the move. */
const HOLDERS = new Map([
  [anna, '10.1.0.100'],
  [bert, '10.1.0.101'],
  [dora, '10.1.0.102'],
  [mill, '10.3.0.21'],
  [gina, '10.3.0.100'],
  [guest, '10.3.0.101'],
])
const ASKED = option(55, [1, 3, 6, 12, 15])

/** Ends the story, as each further silence would take as long. */
class Silence extends Error {}

export async function beforeTheMove(servers: Servers): Promise<void> {
  const story = new Story(servers)
  for (const [client, address] of HOLDERS) await story.join(client, address)
}

export async function afterTheMove(servers: Servers): Promise<Transcript> {
  const story = new Story(servers)
  try {
    await story.askNames('at first')
    await story.ask('asks for a taken address', emil, { type: 'request', requested: '10.1.0.100' })
    for (const [client, ciaddr] of HOLDERS) {
      await story.ask('rebinds', client, { type: 'request', ciaddr })
      await story.ask('renews', client, { type: 'request', ciaddr }, true)
      await story.ask('informs', client, { type: 'inform', ciaddr }, true)
      await story.ask('restarts', client, { type: 'request', requested: ciaddr })
    }
    await story.askNames('after the renewals')
    await story.join(emil, '10.1.0.103')
    await story.join(visitor)
    await servers.release(anna, '10.1.0.100')
    await servers.release(gina, '10.3.0.100')
    await story.askNames('after the releases')
    await story.join(carl, '10.1.0.100')
    await story.join(anna, '10.1.0.104')
    await story.join(bert)
    await story.join(mill)
    await story.askNames('at last')
  } catch (error) {
    if (!(error instanceof Silence)) throw error
  }
  return story.transcript
}

/** A line for each step of ours that differs. */
export function differences(old: Transcript, ours: Transcript): string[] {
  return Object.entries(ours)
    .filter(([step, answer]) => answer !== old[step])
    .map(([step, answer]) => `${step}: ${old[step]} -> ${answer}`)
}

/** Kea sends a client's own name back. It answers an INFORM without the mask, and dhcpd without a host's name. */
function comparedFields(client: Visitor, { type }: Message): string[] {
  const codes = [53, 3, 6, 15, 51]
  if (type !== 'inform') codes.push(...(client === mill ? [1, 12] : [1]))
  return ['address', ...codes.map(code => `option-${code}`)]
}

class Story {
  readonly transcript: Transcript = {}

  constructor(private readonly servers: Servers) {}

  /** @param wish is needed where servers could choose differently */
  async join(client: Visitor, wish?: string): Promise<void> {
    const discover = { type: 'discover', ...(wish && { requested: wish }) } as const
    const offer = await this.ask('discovers', client, discover)
    const requested = offer.address ?? ''
    const server = textOf(Number.parseInt(offer['option-54'] ?? '', 16))
    await this.ask('requests', client, { type: 'request', requested, server })
    await this.servers.published?.(client, requested)
  }

  async ask(deed: string, client: Visitor, message: Message, isUnicast = false): Promise<Fields> {
    const step = `${client.name} ${deed}`
    const fields = await this.servers.ask(client, { ...message, raw: ASKED }, isUnicast)
    if (fields['option-53'] === undefined) {
      this.transcript[step] = 'silence'
      throw new Silence(step)
    }
    this.transcript[step] = comparedFields(client, message)
      .filter(field => field in fields)
      .map(field => `${field}=${fields[field]}`)
      .join(' ')
    return fields
  }

  async askNames(when: string): Promise<void> {
    const answers = await this.servers.resolve(QUESTIONS)
    for (const [at, { name, type }] of QUESTIONS.entries())
      this.transcript[`${type} ${name} ${when}`] = answers[at] ?? ''
  }
}
