/* One case of a procedure. Each step is a record of the kind operation.step, in the loan's matter
 * if the case has a loan, and the state follows from replaying the steps. */
#pragma once
#include "app/bank.h"
#include "app/procedure/procedure_forms.h"
#include "app/record/staged_files.h"
#include "store/people/procedure_row.h"

#define FUND_NUMBER "fund"

struct procedure_file {
    struct procedure_row row;
    struct procedure     machine; /* borrows from events */
    json_t *events; /* as `guzheng calc operation` reads them, each with the ID of its `record` */
};
void procedure_file_fini(struct procedure_file *f); /* for DEFER */

/* Both fill a file whose row is set. Call the first outside the key gate, and the second inside. */
enum gz_err procedure_file_read(const struct bank *bank, struct db *db, struct procedure_file *f);
enum gz_err procedure_file_replay(const struct bank *bank, struct db *db, struct procedure_file *f);
struct procedure_event procedure_file_event(const struct procedure_file *f, size_t i);

/* Stores the attachment of the case's next step. Call it inside the key gate, before the
 * transaction, with all of the value but its field. */
enum gz_err procedure_file_stage(const struct bank *bank, struct db *db,
                                 const struct procedure_row *row, struct staged_files *staged,
                                 struct intake_value *attachment);
/* Stores the record of an event that was applied, the case's row and its deadline. Call it inside
 * the key gate and a transaction. The attachment is NULL, or staged. */
enum gz_err procedure_file_append(const struct bank *bank, struct db *db, struct procedure_file *f,
                                  json_t *event, const struct intake_value *attachment);
/* Stores the deadline alone, in a transaction. */
enum gz_err procedure_file_put_due(struct db *db, const struct procedure_file *f);

/* Finds the fund even before its first event, and the current exit by an empty number. */
enum gz_err procedure_row_find(struct db *db, enum procedure_kind kind, struct bytes number,
                               struct procedure_row *out);
/* Writes the form 2026-03-05T09:30:00+08:00. */
const char *procedure_time_encode(int64_t unix_s, char out[TIME_TEXT_SIZE]);

static inline const struct procedure_state *procedure_state_of(const struct procedure *p)
{
    return &procedure_tables[p->kind].states[p->state];
}
static inline bool procedure_is_fund(const struct procedure_row *row)
{
    return strcmp(row->number, FUND_NUMBER) == 0;
}
static inline bool procedure_is_notice(enum procedure_kind kind, unsigned event)
{
    return kind == PROCEDURE_EXIT && (event == EXIT_NOTIFY || event == EXIT_RECEIPT);
}
