/* Stores records that staff enter by hand: facts that no system sends, and corrections of other
 * records. Values are parsed as people type them. Call these functions outside a transaction and
 * without holding the lock on the encryption keys (key_gate.h). The caller then has the new record
 * sent to the chain.
 * On a refusal, *why holds a sentence for the user. GZ_MALFORMED: an invalid value or file.
 * GZ_MISSING: the loan or record does not exist, or the user may not access it. GZ_CONFLICT: it
 * conflicts with existing records. GZ_BUSY: the clock is not trusted, or the disk is full. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "app/record/entered_source.h"
#include "store/people/user_account.h"

#define ENTERED_SYSTEM "固证网页补记"  /* The source_system of records that staff enter. */
#define ENTERED_KIND   "case.event"    /* The record kind of events that affect deadlines. */
#define JUDGMENT_KIND  "case.judgment" /* The record kind for what a judgment orders. */
enum { ENTERED_FILES_MAX = 2 };

struct manual_record_context {
    const struct bank               *bank;
    struct db                       *db;
    const struct account            *who;
    const struct permission_request *permit; /* Decides which loans the user may access; NULL if the
                                                caller has already checked that. */
    struct time                      now;
};

struct entered_correction {
    struct bytes record; /* The evidence number of the record to correct. */
    /* The name or label of the field to correct. The field may be empty so far. */
    struct bytes field;
    struct bytes value;
    struct bytes reason; /* Where the user got the new value from. */
    struct bytes proof;  /* A PDF, JPEG or PNG file, or empty. */
};
/* Records a correction (kind evidence.correction) under the same source system as the corrected
 * record. A proof file, if any, is recorded in the same transaction as an annotation
 * (evidence.note) on the correction. `id` receives the correction's evidence number. */
enum gz_err enter_correction(const struct manual_record_context *x,
                             const struct entered_correction *c, char id[ENTRY_ID_SIZE + 1],
                             struct buf *why);
/* Records all of these corrections or none. None of them may have a proof file. `id` receives the
 * evidence number of the first. */
enum gz_err enter_corrections(const struct manual_record_context *x,
                              const struct entered_correction *list, size_t n,
                              char id[ENTRY_ID_SIZE + 1], struct buf *why);

struct manual_loan_record {
    int64_t       loan_id;
    const char   *kind;
    /* Text values by field name, without contract_no. occurred_at defaults to now. */
    const json_t *fields;
    /* The contents of the record's fields file/1 and file/2: PDF, JPEG, PNG or empty. */
    struct bytes  files[ENTERED_FILES_MAX];
    /* Optional callback that stores more data in the record's transaction. id is the record's
     * evidence number. */
    enum gz_err (*on_record)(void *ctx, const char *id);
    void                            *ctx;
    const struct manual_loan_record *next; /* The next record of the same transaction, or NULL. */
    /* If set, the evidence number of an earlier record that this one corrects, annotates or
     * follows. The new record then gets the same source system and loan. */
    struct bytes                     about;
    /* If set, the record names mobile banking (手机银行) as its source system. */
    bool                             is_by_customer;
};
/* Adds a record that staff have typed in the web UI to a loan. A date without a time goes into the
 * record's date-only field, or is taken as midnight if there is none. After GZ_OK, *why holds any
 * warnings for the user. */
enum gz_err enter_loan_record_by_hand(const struct manual_record_context *x,
                                      const struct manual_loan_record    *a,
                                      char id[ENTRY_ID_SIZE + 1], struct buf *why);

/* Records a correction or an annotation. `entry` is {"key", "kind", "about", "fields"}, where "key"
 * is an idempotency key and "about" is the target record's evidence number. *out is {"id",
 * "notices"}: the new evidence number and any warnings. */
enum gz_err enter_correction_or_annotation(const struct manual_record_context *x,
                                           const json_t *entry, json_t **out, struct buf *why);
