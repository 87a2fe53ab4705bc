// Finds out why a member cannot be reached, from the failed connections that the other members report.
import type { MemberReport } from './health.js'

export type ConnectionError = {
  readonly code: string
  /** The node that tried to connect. */
  readonly from: number
  /** A clause that names both ends and the cause. */
  readonly message: string
}

/** Prefers the leader's report. Another node's serves if there is no leader, or if it reports none. */
export function connectionErrorOf(
  nodeId: number,
  reports: readonly MemberReport[],
  leaderId: number | undefined,
): ConnectionError | null {
  // An outdated newcomer exits at the first refusal, so only the node that refused it knows the cause.
  const outdated = reports
    .map(caller => connectionErrorFrom(caller, nodeId))
    .find(error => error?.code === 'program-too-old')
  if (outdated) return outdated
  const leader = reports.find(report => report.nodeId === leaderId)
  const callers = leader?.facts?.links === undefined ? reports : [leader]
  return callers.flatMap(caller => connectionErrorFrom(caller, nodeId) ?? [])[0] ?? null
}

export function connectionErrorFrom(caller: MemberReport, to: number): ConnectionError | null {
  const failure = caller.facts?.links?.find(link => link.nodeId === to)?.failure
  if (failure === undefined) return null
  const from = caller.nodeId
  const message = `node ${from} cannot connect to ${failure.address}: ${failure.reason}`
  return { code: failure.code, from, message }
}

/** The error as a sentence to append to another one; empty if there is no error. */
export function causeSentence(error: ConnectionError | null): string {
  return error === null ? '' : ` Cause: ${error.message}.`
}
