// The rule and the text of the warning that removing a node can make an upgrade final.

/**
 * Applies while an upgrade is not final. Nodes forget each other's holds when they restart, so a node whose version is
 * unknown may have the last one.
 */
export function mayHaveLastHold(
  { nodeId, isVersionKnown }: { readonly nodeId: number; readonly isVersionKnown: boolean },
  holders: readonly number[],
): boolean {
  return holders.length === 0 ? !isVersionKnown : holders.every(id => id === nodeId)
}

export function lastHoldWarning(nodeId: number): string {
  return `Without node ${nodeId}, no node is known to have the upgrade hold. The upgrade then becomes final as soon as all nodes run the new release. A rollback stays possible only if another node is started with IPAM_UPGRADE_HOLD=true before node ${nodeId} is gone.`
}
