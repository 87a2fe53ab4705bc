// Golden log commands for the cluster's member list, and for switching automatic effects such as expiry and mail on and
// off (command versions 1 and 2).
import type { Command } from '../../../src/ledger/index.js'
import type { GoldenScript } from '../golden-script.js'

function add(
  nodeId: number,
  replaces: number | null = null,
  raftAddress = `[::1]:500${nodeId}`,
): Command {
  return { type: 'member.add', nodeId, raftAddress, apiAddress: '', replaces }
}
const update = (nodeId: number, set: { dataUuid?: string; apiAddress?: string }): Command => {
  return { type: 'member.update', nodeId, set }
}
/** Marks the member as leaving. */
const remove = (nodeId: number): Command => ({ type: 'member.remove', nodeId })
/** Cancels a pending removal. If the member was being replaced, its replacement leaves instead. */
const keep = (nodeId: number): Command => ({ type: 'member.keep', nodeId })
/** Completes a removal, once the member is out of the Raft configuration. */
const forget = (nodeId: number): Command => ({ type: 'member.forget', nodeId })
const effects = (on: boolean): Command => ({ type: 'effects.switch', on })

/** Leaves the member list as it was. */
export function members(script: GoldenScript): void {
  script.expectRefusal('invalid', add(0))
  script.expectRefusal('invalid', add(4, null, ''))
  script.expectRefusal('member-exists', add(3))
  script.expectRefusal('member-address-taken', add(4, null, '[::1]:5003'))
  script.run(add(4))
  script.run(update(4, { dataUuid: 'd-4', apiAddress: '[::1]:8084' }))
  script.expectRefusal('member-other-data', update(4, { dataUuid: 'd-5' }))
  script.expectRefusal('member-not-found', update(9, {}))
  script.expectRefusal('member-not-leaving', keep(4))
  script.expectRefusal('member-not-leaving', forget(4))
  script.run(remove(4))
  script.expectRefusal('member-change-under-way', remove(3))
  script.expectRefusal('member-change-under-way', add(5))
  script.run(keep(4))
  script.run(remove(4))
  script.run({ type: 'member.remove', nodeId: 4, forced: true })
  script.run(forget(4))
  script.run(forget(4))
  script.expectRefusal('member-id-used', add(4))
  script.run(add(5, 3))
  script.run(keep(3))
  script.run(forget(5))
  script.expectRefusal('member-not-found', remove(5))
  script.run(add(6, 2))
  script.run(remove(6))
  script.run(forget(6))
  for (const on of [false, false, true]) script.run(effects(on))
}
