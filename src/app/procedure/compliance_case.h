/* A compliance case: a customer's complaint, a compensation, an incident or the shutdown of this
 * service. Each of its events is stored as an evidence record (operation.step), with the loan's
 * records if the case has a loan. The case's state is rebuilt by replaying those events. */
#pragma once
#include "app/bank.h"
#include "app/procedure/compliance_case_forms.h"
#include "app/record/pre_transaction_file_staging.h"
#include "store/people/procedure_row.h"

#define FUND_NUMBER "fund"

struct compliance_case {
    struct procedure_row row;
    /* The state of the case's state machine. Its strings point into `events` below. */
    struct procedure     state_machine;
    /* The case's events, in the input format of `guzheng calc operation`, each with its record's ID
     * in "record". */
    json_t              *events;
};
/* Releases what the argument owns. Use with DEFER. */
void compliance_case_fini(struct compliance_case *f);

/* compliance_case_load and compliance_case_replay_events both load the events and state of the case
 * in f->row. Call compliance_case_load outside the key gate (the lock that keeps encryption keys
 * from being replaced), and compliance_case_replay_events inside it. */
enum gz_err compliance_case_load(const struct bank *bank, struct db *db, struct compliance_case *f);
enum gz_err compliance_case_replay_events(const struct bank *bank, struct db *db,
                                          struct compliance_case *f);
struct procedure_event compliance_case_event_at(const struct compliance_case *f, size_t i);

/* Encrypts and stores the attachment of the case's next step, before the step's transaction. Call
 * it inside the key gate (the lock that keeps encryption keys from being replaced). The caller
 * fills all of *attachment except `field`. */
enum gz_err compliance_case_stage_attachment(const struct bank *bank, struct db *db,
                                             const struct procedure_row *row,
                                             struct staged_files        *staged,
                                             struct intake_value        *attachment);
/* Stores the record of an applied event, the case's row and its deadline. Call it inside the key
 * gate (the lock that keeps encryption keys from being replaced) and a transaction. `attachment` is
 * NULL or comes from compliance_case_stage_attachment. */
enum gz_err compliance_case_append_event(const struct bank *bank, struct db *db,
                                         struct compliance_case *f, json_t *event,
                                         const struct intake_value *attachment);
/* Stores only the case's deadline. Call it in a transaction. */
enum gz_err compliance_case_store_deadline(struct db *db, const struct compliance_case *f);

/* Finds a compliance case by its number. The bank's compensation fund is kept as a case too, under
 * FUND_NUMBER, and is always found. For the service's shutdown (PROCEDURE_EXIT), an empty number
 * finds the current case. */
enum gz_err compliance_case_find_by_number(struct db *db, enum procedure_kind kind,
                                           struct bytes number, struct procedure_row *out);
/* Formats a time like 2026-03-05T09:30:00+08:00. */
const char *format_beijing_rfc3339(int64_t unix_s, char out[TIME_TEXT_SIZE]);

static inline const struct compliance_state_info *compliance_case_state_info(
    const struct procedure *p)
{
    return &procedure_tables[p->kind].states[p->state];
}
static inline bool compliance_case_is_compensation_fund(const struct procedure_row *row)
{
    return strcmp(row->number, FUND_NUMBER) == 0;
}
static inline bool is_service_shutdown_notice_event(enum procedure_kind kind, unsigned event)
{
    return kind == PROCEDURE_EXIT && (event == EXIT_NOTIFY || event == EXIT_RECEIPT);
}
