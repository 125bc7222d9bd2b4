/* What a connection keeps of a text of SQL, and the values with which it runs. It is prepared with
 * the types of what was bound, since the server would take `? = 0` for a number of 32 bits. */
#pragma once
#include "store/db/pg_link.h"

enum { PG_PARAMETERS_MAX = 24, PG_NAME_SIZE = 24, PG_BINARY = 1 };

/* The numbers of PostgreSQL's types. */
enum pg_type { PG_NULL = 0, PG_BYTEA = 17, PG_INT8 = 20, PG_TEXT = 25 };

enum pg_verb {
    PG_READS,
    PG_ADDS_ROW, /* INSERT … VALUES that says nothing of conflicts */
    PG_UPDATES,  /* UPDATE … WHERE that reads no table */
    PG_WRITES,
};

/* A statement or a cursor as the server knows it. */
struct pg_name {
    uint64_t connection; /* of the link; 0: none has it */
    char     text[PG_NAME_SIZE];
};
void pg_name_renew(struct pg_name *name,
                   struct pg_link *link); /* connection is left to the caller */

struct pg_plan {
    struct buf     text; /* translated */
    enum pg_verb   verb;
    const char    *schema;
    struct bytes   table; /* the first that it names: of a write, what is written */
    bool           wants_id;
    Oid            types[PG_PARAMETERS_MAX];
    struct pg_name for_one, for_many;
};
/* sql and schema outlive it. */
enum gz_err pg_plan_new(const char *sql, const char *schema, struct pg_plan **out);
void        pg_plan_free(struct pg_plan **plan);

/* Each as an array's element travels: a length of 32 bits, -1 for NULL, and the bytes. */
struct pg_values {
    int        n;
    struct buf wire;
};
/* The next parameter of plan. A number is eight bytes, big-endian. */
enum gz_err  pg_values_add(struct pg_values *v, struct pg_plan *plan, enum pg_type type,
                           struct bytes value);
/* Takes one, with its length, off the front of *wire. */
struct bytes pg_values_take(struct bytes *wire);

/* The rows from `at` up to `end` of an answer. */
struct pg_rows {
    const PGresult *result;
    int             at, end;
};
/* pg_link_answer for rows in binary form; their texts are decoded (pg_text.h). */
enum gz_err pg_rows_await(struct pg_link *link, int sent, PGresult **out);
