// Schema 19: finds the named hosts of a network by who chose their names, so that a change of a zone skips those of managers.

/** The creator's id, or -1 for a lease or a host with a `namedBy`. For those two places, see `detailsToRaw`. */
export const NAME_AUTHOR =
  "CASE WHEN details ->> '$[7]' IS NOT NULL OR details ->> '$[20]' IS NOT NULL THEN -1 ELSE creator_id END"

export const nameAuthors0019 = `
CREATE INDEX claims_by_name_author ON claims (network_id, ${NAME_AUTHOR}, first)
  WHERE status = 0 AND name_key IS NOT NULL AND ${NAME_AUTHOR} IS NOT NULL;
`
