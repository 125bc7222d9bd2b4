/* Counts the SQL statements and the decryptions of loans' texts that a piece of code causes. The
 * test that includes this needs a program of its own, linked with `count_calls` (meson.build). */
#pragma once
#include <stdio.h>
#include <string.h>

#include "app/record/loan_text_encryption.h"
#include "store/db/statement.h"

enum { COUNTED_CALLS_MAX = 4096, COUNTED_ABOUT_SIZE = 80 };

static thread_local struct {
    size_t      statements_n, decryptions_n;
    const char *statements[COUNTED_CALLS_MAX];                      /* their SQL */
    char        decryptions[COUNTED_CALLS_MAX][COUNTED_ABOUT_SIZE]; /* what each text is about */
} call_counts;

static inline void call_counts_reset(void)
{
    call_counts.statements_n = call_counts.decryptions_n = 0;
}

/* How many statements since the reset have this text in their SQL; "" counts all. */
static inline size_t count_statements(const char *part)
{
    size_t n = 0;
    for (size_t i = 0; i < call_counts.statements_n; i++)
        n += strstr(call_counts.statements[i], part) != NULL;
    return n;
}

/* How often the text that was sealed as `about` has been opened since the reset. */
static inline size_t count_decryptions(const char *about)
{
    size_t n = 0;
    for (size_t i = 0; i < call_counts.decryptions_n; i++)
        n += strcmp(call_counts.decryptions[i], about) == 0;
    return n;
}

/* NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming): the linker's names. */
#define COUNT_STATEMENTS_OF(name)                                                                  \
    enum gz_err __real_##name(struct db *db, const char *sql, struct statement *out);              \
    enum gz_err __wrap_##name(struct db *db, const char *sql, struct statement *out);              \
    enum gz_err __wrap_##name(struct db *db, const char *sql, struct statement *out)               \
    {                                                                                              \
        if (call_counts.statements_n < COUNTED_CALLS_MAX)                                          \
            call_counts.statements[call_counts.statements_n++] = sql;                              \
        return __real_##name(db, sql, out);                                                        \
    }
COUNT_STATEMENTS_OF(statement_read)
COUNT_STATEMENTS_OF(statement_read_long)
COUNT_STATEMENTS_OF(statement_write)

enum gz_err __real_loan_text_decrypt(const struct bank *bank, struct db *db, int64_t matter_id,
                                     struct bytes about, struct bytes sealed, struct buf *text);
enum gz_err __wrap_loan_text_decrypt(const struct bank *bank, struct db *db, int64_t matter_id,
                                     struct bytes about, struct bytes sealed, struct buf *text);
enum gz_err __wrap_loan_text_decrypt(const struct bank *bank, struct db *db, int64_t matter_id,
                                     struct bytes about, struct bytes sealed, struct buf *text)
{
    if (call_counts.decryptions_n < COUNTED_CALLS_MAX)
        (void)snprintf(call_counts.decryptions[call_counts.decryptions_n++], COUNTED_ABOUT_SIZE,
                       "%.*s", (int)about.n, (const char *)about.p);
    return __real_loan_text_decrypt(bank, db, matter_id, about, sealed, text);
}
/* NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming) */
