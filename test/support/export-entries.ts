// Reads a JSON export so that it can be compared with the export of another cluster.

/** The entries without their stamps, which name the cluster and the ids of its objects. */
export function entriesOfExport<Entry>(json: string | Buffer): Entry[] {
  const withoutStamp = (key: string, value: unknown): unknown =>
    key === 'export_stamp' ? undefined : value
  return JSON.parse(json.toString(), withoutStamp).entries
}
