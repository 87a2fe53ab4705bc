// Keeps SQLite from compiling a statement again at every call.
//
// Its planner may look at a parameter's value, as in `LIMIT ?` or, from SQLite 3.54, `column = ?`. The statement then
// expires whenever that value changes, and the driver clears all values after each call. The planner does not look
// through a unary plus, which changes no value. SQLite has a setting for this (QPSG), but the driver does not offer it.

/** Texts, quoted names and comments are matched too, so that a `?` or `@` in them is passed over. */
const TOKENS = /'[^']*'|"[^"]*"|--.*|(\?\d*|[@:$][a-z_]\w*)/gi

export function withOpaqueParameters(sql: string): string {
  return sql.replace(TOKENS, (token, parameter) => (parameter ? `+${token}` : token))
}
