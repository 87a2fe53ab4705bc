// Schema 19: finds the records that name a host, such as MX and SRV, so that the loss of its name can be warned of.

/** The codes of MX, SRV, PTR, NS, MB, AFSDB, RT, NAPTR, KX, SVCB and HTTPS. */
export const NAMES_HOST = 'type IN (3, 4, 6, 7, 1007, 1018, 1021, 1035, 1036, 1064, 1065)'

const AFTER_FIRST_WORD = "substr(data, instr(data, ' ') + 1)"
const SECOND_WORD = `substr(${AFTER_FIRST_WORD}, 1, instr(${AFTER_FIRST_WORD} || ' ', ' ') - 1)`
/** `rtrim` removes every character but the space, so it stops before the last word. */
const LAST_WORD = "substr(data, length(rtrim(data, replace(data, ' ', ''))) + 1)"
export const RECORD_TARGET = `CASE WHEN type IN (1064, 1065) THEN ${SECOND_WORD} ELSE ${LAST_WORD} END`

export const recordTargets0019 = `
CREATE INDEX dns_records_by_target ON dns_records (${RECORD_TARGET}) WHERE ${NAMES_HOST};
`
