// Where clients reach a member: the node says it, and the command line reads it.

/** In the data directory: the members' URLs, one a line. */
export const MEMBERS_FILE = '.members'

/** @param apiAddress HOST:PORT @returns null if that names no machine, as 0.0.0.0 does */
export function memberUrl(apiAddress: string, hasTls: boolean): string | null {
  if (apiAddress === '' || /^(0\.0\.0\.0|\[::\])?:/.test(apiAddress)) return null
  return `${hasTls ? 'https' : 'http'}://${apiAddress}`
}

/** The order in which a client should try the members. A non-voter may be far away or absent for days. */
export function votersFirst<Member extends { readonly nodeId: number; readonly nonVoting?: true }>(
  members: readonly Member[],
): Member[] {
  return [...members.filter(one => !one.nonVoting), ...members.filter(one => one.nonVoting)]
}
