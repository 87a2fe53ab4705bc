// The advice included in every error about a node whose disk cannot be trusted.

/** What this node lost is unknown, but the rest of the cluster still has it. */
export const rejoinRemedy =
  'Nothing was repaired. Remove this node from the cluster and add it again under a new id with an empty data directory.'
