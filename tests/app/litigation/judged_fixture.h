/* A decided suit and an officer who enters for it. The suit claims 107,980.00 as of 28 February
 * 2025; from then on a day adds 15.141 of interest. */
#pragma once
#include <unistd.h>

#include "app/litigation/judged/enter_judgment_details.h"
#include "app/litigation/judged/judgment_debt_summary.h"
#include "app/litigation/officer_answers.h"
#include "app/litigation/sued_fixture.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "host/json_type_conversions.h"

#define SUIT                                                                                       \
    "{'plaintiff':{'name':'示范银行'},"                                                            \
    "'notes':[{'no':'JJ-1'}],'claim':{'cutoff':'2025-03-01'},'result':{'principal':'100000.00',"   \
    "'interest':'940.00','penalty':'4000.00','compound':'40.00','costs':'3000.00',"                \
    "'total':'107980.00','notes':[{'principal':'100000.00','interest':'940.00',"                   \
    "'penalty_rate':'5.4','compound_rate':'5.4'}]}}"
#define ACCEPTED ENTRY("accepted", "03-05", "")
#define JUDGED   ACCEPTED "," ENTRY("decision", "05-06", ",'result':'judgment','days':10")
#define IN_FORCE JUDGED "," ENTRY("effective", "06-03", "")
#define DOCKET(entries)                                                                            \
    "{'state':'accepted','fee':{'amount':'2460.00'},'received_at':" AT(                            \
        "03-03") ",'docket':[" entries "]}"

struct judged_desk {
    struct sued                  sued;
    struct account               officer;
    const char                  *today;
    char                         record[ENTRY_ID_SIZE + 1], why[1024]; /* of the last step */
    struct loan_history         *history;
    json_t                      *settings;
    struct bytes                 scan; /* the file that try_step sends along */
    struct judgment_debt_summary debt; /* its suit is NULL if nothing is decided */
};
typedef enum gz_err (*judged_step)(struct judgment_entry_request *x);

static inline void judged_desk_fini(struct judged_desk *d)
{
    sued_fini(&d->sued);
    json_decref(d->settings);
    loan_history_free(&d->history);
    judgment_debt_summary_fini(&d->debt);
}

static inline struct litigation_context litigation_of(const struct judged_desk *d)
{
    return (struct litigation_context){
        .bank = &d->sued.loan.b->f.bank, .db = d->sued.loan.b->f.db, .settings = d->settings};
}

static inline void read_debt(struct judged_desk *d)
{
    const struct litigation_context l = litigation_of(d);
    loan_history_free(&d->history);
    judgment_debt_summary_fini(&d->debt);
    assert_ok(loan_history_read(&l, d->sued.suit.matter_id, day_of_text(d->today), &d->history));
    DEFER(loaded_suit_fini) struct loaded_suit loaded =
        loaded_suit_init(l.bank, l.db, &d->sued.suit);
    const enum gz_err e =
        judgment_debt_summary_read(&l, &loaded, d->history, day_of_text(d->today), &d->debt);
    assert_true(e == GZ_OK || e == GZ_MISSING);
}

static inline void await_trusted_clock(const struct judged_desk *d)
{
    for (int i = 0; i < 6000 && !witness_clock_is_trusted(d->sued.loan.b->f.clock); i++)
        (void)usleep(10000);
}

static inline struct judged_desk open_desk(void **state, const char *today, const char *docket)
{
    struct judged_desk d = {.sued = draft_suit_saying(state, SUIT),
                            .officer = {.name = "yu", .branch = "一支行", .role = ROLE_OFFICER},
                            .today = today,
                            .settings = json_object()};
    add_filing(&d.sued, "S", "{'subject':['JJ-1']," BOTH "}", docket);
    await_trusted_clock(&d);
    return d;
}

static inline struct decided_suit_context suit_of(const struct judged_desk *d)
{
    const struct litigation_context l = litigation_of(d);
    return (struct decided_suit_context){d->sued.suit.reference, d->history, &d->debt,
                                         day_of_text(d->today),  l.bank,     l.db};
}

/* Whether the officer enters a first part without the court's data or a readable paper. */
static inline bool is_typed_from_scratch(const struct judgment_entry_request *x)
{
    DEFER(officer_form_fini) struct officer_form f = {0};
    assert_ok(officer_form_open(&x->suit, DECIDED_BY_JUDGMENT, &f, x->why));
    return !paper_form_is_readable(&f.beside.form) &&
           x->suit.debt->suit->built->court_part == NULL &&
           judgment_last_entered_operative_part(x->suit.history, x->suit.reference) == NULL;
}

/* Takes a step as its page does. In a part from scratch, the officer types the whole court fee. */
static inline enum gz_err try_step(struct judged_desk *d, judged_step step, const char *typed)
{
    DEFER(buf_fini) struct buf      why = {0};
    DEFER(json_unref) json_t       *said = json_of_quoted(typed);
    const struct permission_request permit =
        account_build_permission_request(&d->officer, ACT_SUIT_ENTER);
    read_debt(d);
    struct judgment_entry_request x = {
        .by = {&d->sued.loan.b->f.bank, d->sued.loan.b->f.db, &d->officer, &permit, clock_now()},
        .suit = suit_of(d),
        .scan = d->scan,
        .loan_id = d->sued.suit.matter_id,
        .form = said,
        .why = &why};
    if (step == enter_judgment && json_object_get(said, "fee") == NULL && is_typed_from_scratch(&x))
        json_object_set_new(said, "fee", json_of_money(money_of_fen(d->debt.claim.sums.fee)));
    answer_officer_form(&x, step, said);
    for (const char *const *m = (const char *[]){"replaces", "record", NULL}; *m != NULL; m++)
        if (json_is_true(json_object_get(said, *m)))
            json_object_set_new(said, *m, json_string(d->record));
    const enum gz_err e = step(&x);
    (void)snprintf(d->why, sizeof d->why, "%.*s", (int)why.n,
                   why.n == 0 ? "" : (const char *)why.p);
    if (e == GZ_OK) memcpy(d->record, x.record, sizeof d->record);
    return e;
}

static inline void take_step(struct judged_desk *d, judged_step step, const char *typed)
{
    if (try_step(d, step, typed) != GZ_OK) fail_msg("%s: %s", typed, d->why);
}

static inline bool offers_statement(struct judged_desk *d)
{
    DEFER(officer_form_fini) struct officer_form f = {0};
    DEFER(buf_fini) struct buf                   why = {0};
    read_debt(d);
    const struct decided_suit_context s = suit_of(d);
    assert_ok(officer_form_open(&s, DECIDED_BY_JUDGMENT, &f, &why));
    return f.statement != NULL;
}

#define PLAN(lines)                                                                                \
    "{'runs':'不再计息','fee':'0','delay':'照计',"                                                 \
    "'on_default':'只能执行到期的各期','instalments':'" lines "'}"
