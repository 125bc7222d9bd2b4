/* A compliance case: a customer's complaint, a compensation, an incident or the shutdown of this
 * service. Each of its events is stored as an evidence record (operation.step), with the loan's
 * records if the case has a loan. The case's state is rebuilt by replaying those events. */
#pragma once
#include "app/bank.h"
#include "app/procedure/barred_staff.h"
#include "app/procedure/compliance_case_forms.h"
#include "app/record/pre_transaction_file_staging.h"
#include "store/people/procedure_row.h"

#define FUND_NUMBER "fund"
/* Marks a finding whose author knew that the customer will read its ground. A stored finding
 * without it was written for colleagues. */
#define FINDING_IS_FOR_CUSTOMER "for_customer"

struct compliance_case {
    struct procedure_row row;
    /* The state of the case's state machine. Its strings point into `events` below. */
    struct procedure     state_machine;
    /* The case's events as a JSON array, oldest first. Each event has the ID of its evidence record
     * under the key "record". */
    json_t              *events;
    struct barred_staff  barred;
    /* The complaint had a handler who has since left, changed his role or been barred. */
    bool                 has_lost_handler;
};
void compliance_case_fini(struct compliance_case *f);

/* Loads the events and state of the case in f->row. compliance_case_load takes the lock that blocks
 * key rotation. A caller that already holds this lock uses compliance_case_replay_events
 * instead. */
enum gz_err compliance_case_load(const struct bank *bank, struct db *db, struct compliance_case *f);
enum gz_err compliance_case_replay_events(const struct bank *bank, struct db *db,
                                          struct compliance_case *f);
/* Reads nothing but the case's own events, so `barred` stays empty. */
enum gz_err compliance_case_replay_own_events(const struct bank *bank, struct db *db,
                                              struct compliance_case *f);
struct procedure_event compliance_case_event_at(const struct compliance_case *f, size_t i);

struct compliance_case_search {
    const struct bank          *bank;
    struct db                  *db;
    enum procedure_kind         kind;
    /* If not NULL, only the other cases of this case's customer are visited. */
    const struct procedure_row *same_customer_as;
    enum gz_err (*visit)(void *ctx, const struct compliance_case *f);
    void *ctx;
};
/* Visits the cases of a kind, open or ended, as their own events leave them. */
enum gz_err compliance_cases_visit(const struct compliance_case_search *s);

/* Encrypts and stores the file attached to a compliance case's next event, before that event's
 * transaction. The caller must hold the lock that blocks key rotation, and must fill all of
 * *attachment except `field`. */
enum gz_err compliance_case_stage_attachment(const struct bank *bank, struct db *db,
                                             const struct procedure_row *row,
                                             struct staged_files        *staged,
                                             struct intake_value        *attachment);
/* Stores an event of a compliance case as evidence, and updates the case's state and deadline. Call
 * it in a transaction, holding the lock that blocks key rotation. `attachment` is NULL or comes
 * from compliance_case_stage_attachment. */
enum gz_err compliance_case_append_event(const struct bank *bank, struct db *db,
                                         struct compliance_case *f, json_t *event,
                                         const struct intake_value *attachment);
/* Stores only the case's deadline. Call it in a transaction. */
enum gz_err compliance_case_store_deadline(struct db *db, const struct compliance_case *f);

/* Finds a complaint, compensation, incident or service shutdown by its case number. An empty number
 * finds the current shutdown. FUND_NUMBER, the case that tracks the bank's compensation fund,
 * always exists. */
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
