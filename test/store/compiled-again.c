/* An SQLite extension. compiled_again() gives the connection's statements that were compiled more than once, as a
 * text with a form feed after each. The driver does not offer this count. */
#include "sqlite3ext.h"
SQLITE_EXTENSION_INIT1

static void compiled_again(sqlite3_context *context, int count, sqlite3_value **values) {
  sqlite3 *db = sqlite3_context_db_handle(context);
  sqlite3_str *found = sqlite3_str_new(db);
  for (sqlite3_stmt *each = sqlite3_next_stmt(db, 0); each; each = sqlite3_next_stmt(db, each)) {
    if (sqlite3_stmt_status(each, SQLITE_STMTSTATUS_REPREPARE, 1) > 0)
      sqlite3_str_appendf(found, "%s\f", sqlite3_sql(each));
  }
  sqlite3_result_text(context, sqlite3_str_finish(found), -1, sqlite3_free);
}

int sqlite3_extension_init(sqlite3 *db, char **error, const sqlite3_api_routines *api) {
  SQLITE_EXTENSION_INIT2(api);
  return sqlite3_create_function(db, "compiled_again", 0, SQLITE_UTF8, 0, compiled_again, 0, 0);
}
