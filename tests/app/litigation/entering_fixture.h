/* An officer and a reviewer who enter events for a loan that was due on 2024-06-03, with a joint
 * guarantor for 24 months. Today is what the test says. */
#pragma once
#include <unistd.h>

#include "app/litigation/life_fixture.h"
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/progress_form.h"
#include "app/text_pdf.h"
#include "host/json_object_builder.h"

#define SCAN text_pdf_receipt()

struct desk {
    struct test_loan loan;
    struct account   officer, reviewer;
    const char      *today;
    char             record[ENTRY_ID_SIZE + 1], suit[64], why[1024]; /* of the last step */
};
typedef enum gz_err (*desk_step)(struct deadline_action_request *x);

static inline struct desk desk_open(void **state, const char *today)
{
    struct desk d = {
        .loan = {*state, "HT-1"},
        .officer = {.name = "yu", .person = "于", .branch = "一支行", .role = ROLE_OFFICER},
        .reviewer = {.name = "feng", .person = "冯", .branch = "一支行", .role = ROLE_REVIEWER},
        .today = today};
    struct db *db = d.loan.b->f.db;
    record_contract(d.loan, "2024-03-01", "2024-06-03", "一支行");
    record_drawdown(d.loan, "2024-03-01", "JJ-1", "2024-06-03");
    record_guarantor(d.loan, "2024-03-01",
                     ",'guarantee.mode':'连带责任保证','guarantee.months':'24'");
    assert_ok(db_begin(db));
    assert_ok(account_add(db, &d.officer));
    assert_ok(account_add(db, &d.reviewer));
    assert_ok(db_commit(db));
    for (int i = 0; i < 6000 && !witness_clock_is_trusted(d.loan.b->f.clock); i++)
        (void)usleep(10000);
    return d;
}

static inline struct loan_deadlines desk_read(const struct desk *d)
{
    DEFER(json_unref) json_t       *settings = json_object();
    const struct litigation_context l = {
        .bank = &d->loan.b->f.bank, .db = d->loan.b->f.db, .settings = settings};
    const struct permission_request permit =
        account_build_permission_request(&d->officer, ACT_SUIT_READ);
    struct loan_deadlines days;
    assert_ok(loan_deadlines_read(&l, &permit, id_of_loan(d->loan), day_of_text(d->today), &days));
    return days;
}

static inline enum gz_err desk_send(struct desk *d, const struct account *who, desk_step step,
                                    const json_t *said, struct bytes scan)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    DEFER(buf_fini) struct buf                       why = {0};
    const bool                                       is_review =
        step == approve_waiver_or_loan_status_change || step == reject_waiver_or_loan_status_change;
    const struct permission_request permit =
        account_build_permission_request(who, is_review ? ACT_SUIT_CONFIRM : ACT_SUIT_ENTER);
    DEFER(json_unref) json_t       *settings = json_object();
    const struct litigation_context l = {
        .bank = &d->loan.b->f.bank, .db = d->loan.b->f.db, .settings = settings};
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        .context = {&d->loan.b->f.bank, d->loan.b->f.db, who, &permit, clock_now()},
        .deadlines = &days,
        .input = said,
        .scan = scan,
        .litigation = &l,
        .why = &why};
    const enum gz_err e = step(&x);
    (void)snprintf(d->why, sizeof d->why, "%.*s", (int)why.n,
                   why.n == 0 ? "" : (const char *)why.p);
    if (e != GZ_OK) return e;
    memcpy(d->record, x.record, sizeof d->record);
    if (strcmp(json_member_str(x.entry, "event"), "filed") == 0)
        (void)snprintf(d->suit, sizeof d->suit, "%s", json_member_str(x.entry, "suit"));
    return GZ_OK;
}

/* With a scan, and of the suit that was filed last. more: members, each behind a comma. */
static inline enum gz_err desk_try(struct desk *d, const char *event, const char *on,
                                   const char *more)
{
    char text[1024];
    (void)snprintf(text, sizeof text, "{'event':'%s','on':'%s','suit':'%s'%s}", event, on,
                   strcmp(event, "filed") == 0 ? "" : d->suit, more);
    DEFER(json_unref) json_t *said = json_of_quoted(text);
    progress_form_complete(said);
    return desk_send(d, &d->officer, enter_manual_loan_event, said, SCAN);
}

static inline void desk_enter(struct desk *d, const char *event, const char *on, const char *more)
{
    if (desk_try(d, event, on, more) != GZ_OK) fail_msg("%s: %s", event, d->why);
}

/* The first row of this code in a form that tests compare. A new reference, or NULL. */
static inline json_t *desk_row(const struct desk *d, const char *code)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = desk_read(d);
    POOL_EACH(row, days.rows)
        if (strcmp(row->wording->api_name, code) == 0)
            return JSON_OBJECT_OF(PUT("names", deadline_identifying_fields_json(row)),
                                  PUT("state", deadline_state_name(row->state)),
                                  PUT("from", row->from),
                                  PUT("last", json_of_date_or_null(row->last)),
                                  PUT("latest", json_of_date_or_null(row->latest)),
                                  PUT("rests_until", json_of_date_or_null(row->rests_until)),
                                  PUT("waits_for_review", row->waits_for_review));
    return NULL;
}
