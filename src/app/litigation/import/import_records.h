/* The records that an import would add to one loan. A kind of import builds the list once, and then
 * previews it (import_outcome.h) or writes it. Each record names the import as its source.
 *
 * The bank's own balance of an unsued loan note is a record of the kind BALANCE_KIND, with note_no,
 * occurred_on (it holds at the end of that day), balance (principal), balance.interest, and
 * optionally balance.penalty and balance.compound. A balance of a later day is a new record. */
#pragma once
#include "app/bank.h"
#include "document/voucher.h"
#include "litigation/memory_pool.h"
#include "store/db/db.h"

#define BALANCE_KIND "loan.balance"
/* Field names and values in turn, as records write them: 2026-01-03, 12.00, 保证人. */
#define IMPORT_FIELDS(...) ((const char *const[]){__VA_ARGS__, NULL})
/* As a value, it stands for the evidence number of the record that was added just before. */
extern const char import_previous_record[];
/* As a value, it stands for the list's reviewer. */
extern const char import_reviewer[];

enum { IMPORT_FILES_MAX = 2 };
struct import_record {
    const char        *kind;
    /* An empty value is left out, even if a feed would have to send it. A field that is named twice
     * keeps its first value, also an empty one. `defaults` may be NULL. The list adds contract_no
     * and the source's fields, and, except to a `loan.` kind, the present as the time if none is
     * given. */
    const char *const *fields, *const *defaults;
    struct bytes files[IMPORT_FILES_MAX]; /* file/1 and file/2; borrowed as long as the list */
    const void  *place; /* the caller's, such as a row; it comes back in a fault */
};
struct import_record_fault {
    const void *place;
    const char *field, *label, *hint; /* "rate", "年利率", and cause and remedy in Chinese */
};

/* Set the first four members, whose texts must outlive the list. Until the writing, `author` may be
 * "" and `reviewer` NULL. */
struct import_records {
    const struct bank *bank;
    struct time        now;
    const char        *contract_no, *author, *reviewer; /* the last two are login names */

    struct planned_record *all;
    size_t                 n;
    /* What the kinds refuse in the values. A list with faults is neither previewed nor written. */
    struct {
        struct import_record_fault *all;
        size_t                      n;
    } faults;
    struct memory_pool pool;
};
void import_records_fini(struct import_records *list); /* Wipes and frees. Use with DEFER. */

/* Copies and validates the values. A refused value is no error, but goes into list->faults. */
enum gz_err import_records_add(struct import_records *list, const struct import_record *record);
struct import_correction {
    const struct voucher_record *record; /* a stored one, from loan_facts_from_records.h */
    const char                  *field, *value, *reason;
    const void                  *place;
};
/* Adds an ordinary correction of one field. It can also supply a field that the record lacks. Not
 * for case.event or case.judgment, which a new entry with `about` replaces. */
enum gz_err import_records_correct(struct import_records *list, const struct import_correction *c);

/* Copies into `pool` what import_records_write needs. Returns false if a record has a file, is a
 * correction, or names its import, whose number a preview does not know. */
bool import_records_copy(const struct import_records *list, struct memory_pool *pool,
                         struct import_records *out);

/* Requires a transaction and the key gate. *loan_id is 0 if the list is empty. GZ_CONFLICT: a
 * record was refused; roll back. */
enum gz_err import_records_write(const struct import_records *list, struct db *db, struct time now,
                                 int64_t *loan_id);

/* Finds the loan that has this contract number, even by a correction. It sets *number to the one
 * under which further records reach that loan, in `pool`. GZ_MISSING: there is no such loan. */
enum gz_err import_records_find_loan(const struct bank *bank, struct db *db,
                                     struct memory_pool *pool, const char **number,
                                     int64_t *loan_id);

struct loan_facts;
/* Reads the loan's stored records, if it has any, followed by the list's as if they were written
 * and published. The result points into the list. Fails as loan_facts_read does, except with
 * GZ_MISSING. */
enum gz_err import_records_read_facts(const struct import_records *list, struct db *db,
                                      struct loan_facts *out, const char **why);
