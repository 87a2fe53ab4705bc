// Makes a decision of each packet that the responder does not decide, or whose answer is lost.
import { formatIpv4 } from '../../ledger/index.js'
import type { DhcpDecision } from '../../service/index.js'
import { RecentMap } from '../recent-map.js'
import type { PacketSummary } from '../transport/message-codec.js'
import { factsOf } from './decision-log.js'
import { type Reason, reasons } from './reasons.js'

export type Cause = {
  readonly reason: Reason
  /** Where it says more than the reason's own. Of a packet it may quote numbers, but no text. */
  readonly sentence?: string
  /** The code of the option that is malformed. */
  readonly option?: number
}

const PERIOD_MS = 10_000
/** For each reason. Beyond that it is a flood, whose packets are only counted. */
const NOTES_PER_PERIOD_MAX = 2000

/** Which of the packets that are turned away become decisions. */
export class SilenceBudget {
  readonly #notedMs = new RecentMap<string, number>()
  readonly #periods = new Map<Reason, { count: number; endMs: number }>()

  /** The same again says nothing new, so it is noted once in a period. @param nowMs monotonic */
  take({ mac, type, giaddr }: PacketSummary, { reason, sentence }: Cause, nowMs: number): boolean {
    const known = this.#periods.get(reason)
    const period = known && nowMs < known.endMs ? known : { count: 0, endMs: nowMs + PERIOD_MS }
    if (period.count >= NOTES_PER_PERIOD_MAX) return false
    const name = `${mac} ${type} ${giaddr} ${sentence ?? reason}`
    if (nowMs - (this.#notedMs.get(name) ?? -Infinity) < PERIOD_MS) return false
    this.#notedMs.set(name, nowMs)
    this.#periods.set(reason, period)
    period.count++
    return true
  }
}

export function silenceOf(
  heard: PacketSummary,
  { reason, sentence = reasons[reason].sentence, option }: Cause,
  place: Pick<DhcpDecision, 'timeMs' | 'networkId'>,
): DhcpDecision {
  const address = heard.ciaddr || heard.requested
  return {
    ...place,
    ...factsOf(heard),
    answer: null,
    ip: address === 0 ? null : formatIpv4(address),
    reason,
    sentence,
    ...(option !== undefined && { option }),
  }
}
