/* One call for each SQL statement. The arguments after the SQL fill its parameters in order, and
 * their C types choose the binding:
 *
 *   any integer, bool or enum      INTEGER; a uint64_t over INT64_MAX gives GZ_LIMIT
 *   struct bytes, const char *     TEXT
 *   BLOB(bytes)                    BLOB
 *
 * The SQL must be a literal, because prepared statements are cached by its address. Bytes are
 * borrowed until the statement ends. A wrong number of arguments fails an assertion. Parameters
 * that are bound under a condition use statement.h. */
#pragma once
#include "base/for_each_macro_argument.h"
#include "store/db/statement.h"

/* DB_RUN runs a statement that writes, inside a transaction. DB_CHANGE also gives the number of
 * changed rows, and DB_INSERT the new row's ID (0 if none was added). */
#define DB_RUN(db, sql, ...) sql_run_write((db), (sql), SQL_VALUES(__VA_ARGS__), NULL)
#define DB_CHANGE(changed, db, sql, ...)                                                           \
    sql_run_write((db), (sql), SQL_VALUES(__VA_ARGS__), (changed))
#define DB_INSERT(id, db, sql, ...) sql_insert((db), (sql), SQL_VALUES(__VA_ARGS__), (id))
/* Runs a statement that writes, and returns GZ_MISSING unless exactly one row was changed. */
#define DB_CHANGE_ONE(db, sql, ...) sql_change_exactly_one_row((db), (sql), SQL_VALUES(__VA_ARGS__))

/* Reads the first column of the first row into an int64_t, a uint64_t or a bool. It returns
 * GZ_MISSING if there is no row. */
#define DB_VALUE(out, db, sql, ...)   SQL_READER(out)((db), (sql), SQL_VALUES(__VA_ARGS__), (out))
#define DB_HAS_ROW(out, db, sql, ...) sql_has_row((db), (sql), SQL_VALUES(__VA_ARGS__), (out))

/* Declares and binds the query q, which lasts to the end of its block. On an error it returns from
 * the calling function, like TRY. */
#define DB_QUERY(q, db, sql, ...)                                                                  \
    DEFER(statement_end) struct statement q = {0};                                                 \
    TRY(statement_read((db), (sql), &(q)));                                                        \
    DB_BIND(&(q), __VA_ARGS__)
/* Declares and binds the query q, and steps to its first row. The calling function returns
 * GZ_MISSING if there is none. */
#define DB_FIRST_ROW(q, db, sql, ...)                                                              \
    DB_QUERY(q, db, sql, __VA_ARGS__);                                                             \
    TRY(statement_row(&(q)))
/* Loops over the remaining rows of q, and returns on an error. */
#define DB_EACH_ROW(q)                                                                             \
    for (enum gz_err q##_err; (q##_err = statement_row(&(q))) != GZ_MISSING;)                      \
        if (q##_err != GZ_OK) return q##_err;                                                      \
        else /* NOLINT(readability-else-after-return) */

/* Binds the next parameters of an open statement. */
#define DB_BIND(statement, ...) sql_bind((statement), SQL_VALUES(__VA_ARGS__))
#define BLOB(...)               ((struct sql_blob){__VA_ARGS__})

/* --- internals of the macros above ------------------------------------------------------------ */

struct sql_blob {
    struct bytes content;
};
struct sql_value {
    enum { SQL_END, SQL_I64, SQL_U64, SQL_TEXT, SQL_BLOB } type;
    union {
        int64_t      i64;
        uint64_t     u64;
        struct bytes bytes;
    };
};

struct sql_value sql_value_of_i64(int64_t v);
struct sql_value sql_value_of_u64(uint64_t v);
struct sql_value sql_value_of_text(struct bytes v);
struct sql_value sql_value_of_str(const char *v);
struct sql_value sql_value_of_blob(struct sql_blob v);

/* clang-format off */
#define SQL_VALUE(v) _Generic((v),                                                                 \
    struct sql_blob: sql_value_of_blob, struct bytes: sql_value_of_text,                           \
    const char *: sql_value_of_str, char *: sql_value_of_str,                                      \
    uint64_t: sql_value_of_u64, default: sql_value_of_i64)(v)
#define SQL_READER(out) _Generic((out),                                                            \
    int64_t *: sql_read_i64, uint64_t *: sql_read_u64, bool *: sql_read_bool)
#define SQL_VALUES(...) ((const struct sql_value[]){EACH_ARGUMENT(SQL_VALUE, __VA_ARGS__) {0}})
/* clang-format on */

void        sql_bind(struct statement *q, const struct sql_value *values);
enum gz_err sql_run_write(struct db *db, const char *sql, const struct sql_value *values,
                          uint64_t *changed_rows);
enum gz_err sql_insert(struct db *db, const char *sql, const struct sql_value *values, int64_t *id);
enum gz_err sql_change_exactly_one_row(struct db *db, const char *sql,
                                       const struct sql_value *values);
enum gz_err sql_read_i64(struct db *db, const char *sql, const struct sql_value *values,
                         int64_t *out);
enum gz_err sql_read_u64(struct db *db, const char *sql, const struct sql_value *values,
                         uint64_t *out);
enum gz_err sql_read_bool(struct db *db, const char *sql, const struct sql_value *values,
                          bool *out);
enum gz_err sql_has_row(struct db *db, const char *sql, const struct sql_value *values, bool *out);
