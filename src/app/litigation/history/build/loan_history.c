#include "app/litigation/history/build/loan_history.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/build/earlier_history.h"
#include "app/litigation/history/build/enforcement_news.h"
#include "app/litigation/history/build/finished_suits.h"
#include "app/litigation/history/build/shared_case.h"
#include "app/litigation/history/doubts/history_doubts.h"
#include "app/litigation/history/gather/history_gather.h"
#include "app/litigation/history/settle/history_settle.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_calculation_input.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"

/* What a history is built for. */
struct history_request {
    const struct litigation_context *l;
    const struct loan_facts         *f;
    struct loaded_suit              *already_loaded;
    struct shared_cases             *cases;
    bool                             is_alone; /* the loan's cases are not looked for */
    bool is_asked; /* by another loan of its case (finished_suits.h), so it asks none itself */
};

/* --- the passes ------------------------------------------------------------------------------- */

static enum gz_err run_history_pass(const struct history_request *r, const struct loan_sources *s,
                                    struct loan_history **out)
{
    DEFER(loan_history_free) struct loan_history *h = loan_history_new();
    struct reported_appeals                       appeals = {0};
    if (h == NULL) return GZ_MEMORY;
    h->is_apart_from_case = r->is_alone;

    TRY(history_gather(s, h, &appeals));     /* records, dockets and staff's entries */
    TRY(upgrade_mark_add_to_history(s, h));  /* what the previous release had concluded */
    shared_case_add_to_history(r->cases, h); /* what the other loans of its cases know */
    TRY(history_reconcile(s, appeals, h));   /* what is void, and whose date counts */
    TRY(history_settle(s, h));               /* what is owed */
    TRY(history_find_doubts(s, h));          /* what a person must look at */

    TRY(loan_history_check_out_of_memory(h));
    *out = h;
    h = NULL;
    return GZ_OK;
}

/* The loop of the complaint: a served complaint makes the loan due, which changes the calculation
 * that the history began with. Only the history shows the service, so the loan is calculated again
 * with that fact, and the history is built from the new result. */
static enum gz_err build_with_served_complaints(const struct history_request *r,
                                                const struct loan_sources    *s,
                                                struct loan_history         **out)
{
    DEFER(loan_history_free) struct loan_history *first = NULL;
    DEFER(wiped_buf_fini) struct buf              memory = {0};
    struct loan_calc_input                        input = *s->input;
    struct loan_calc_result                       claim = {0};
    const char                                   *why;
    TRY(run_history_pass(r, s, out));
    if ((*out)->built->served_complaints.n == 0 || input.served_complaints.n > 0) return GZ_OK;
    first = *out;
    *out = NULL;
    input.served_complaints = first->built->served_complaints;
    if (loan_calculate_claim(&input, &memory, &claim, &why) == GZ_MEMORY) return GZ_MEMORY;
    struct loan_sources told = *s;
    told.input = &input;
    told.calculation = &claim;
    return run_history_pass(r, &told, out);
}

enum gz_err loan_history_of_sources(const struct loan_sources *s, struct loan_history **out)
{
    return build_with_served_complaints(&(struct history_request){0}, s, out);
}

/* Likewise, only the history shows that a suit's case has other loans. */
static enum gz_err build_with_shared_cases(struct history_request r, const struct loan_sources *s,
                                           struct loan_history **out)
{
    DEFER(loan_history_free) struct loan_history   *alone = NULL;
    DEFER(shared_case_release) struct shared_cases *cases = NULL;
    if (r.is_alone || r.cases != NULL) return build_with_served_complaints(&r, s, out);
    TRY(loan_history_of_sources(s, &alone));
    TRY(shared_case_read_all(r.l, r.f->matter_id, alone, &cases));
    r.cases = cases;
    if (cases != NULL) return build_with_served_complaints(&r, s, out);
    *out = alone;
    alone = NULL;
    return GZ_OK;
}

static enum gz_err build_loan_history(struct history_request r, const struct loan_calc_input *q,
                                      const struct loan_calc_result *a, struct loan_history **out)
{
    DEFER(loan_sources_fini) struct loan_sources s = {r.f, r.l->settings, q, .calculation = a};
    TRY(loan_sources_read(r.l, r.already_loaded, &s));
    TRY(build_with_shared_cases(r, &s, out));
    if (r.is_alone || r.is_asked) return GZ_OK;
    TRY(case_identity_mark_shared(r.l, r.f->matter_id, *out));
    TRY(finished_suits_ask_other_loans(r.l, r.f->matter_id, *out));
    struct date                           withdrawn_on;
    const struct enforcement_news_sources news = {
        r.l, r.f, *out, finished_suits_are_all(*out, (*out)->day, &withdrawn_on)};
    return enforcement_news_add_tasks(&news, *out);
}

/* --- the ways to ask for a history ------------------------------------------------------------ */

static enum gz_err calculate_debt_and_build_history(struct history_request r, struct date today,
                                                    struct loan_history **out)
{
    DEFER(buf_fini) struct buf       given = {0};
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct loan_calc_input           q = {.day = today};
    struct loan_calc_result          claim = {0};
    const char                      *why;
    TRY(loan_calc_input_from_records(r.f, suit_settings_interest_rules(r.l->settings, r.f), &given,
                                     &q));
    q.remainder = NULL;
    q.served_complaints = (struct served_complaints){0};
    if (loan_calculate_claim(&q, &memory, &claim, &why) == GZ_MEMORY) return GZ_MEMORY;
    return build_loan_history(r, &q, &claim, out);
}

enum gz_err loan_history_build_unasked(const struct litigation_context *l, int64_t loan_id,
                                       struct shared_cases *cases, struct date today,
                                       struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    TRY(loan_history_read_records(l, loan_id, &f));
    return calculate_debt_and_build_history(
        (struct history_request){l, &f, .cases = cases, .is_asked = true}, today, out);
}

enum gz_err loan_history_build_alone(const struct litigation_context *l, const struct loan_facts *f,
                                     struct date today, struct loan_history **out)
{
    return calculate_debt_and_build_history((struct history_request){l, f, .is_alone = true}, today,
                                            out);
}

enum gz_err loan_history_build_beside(const struct litigation_context *l, struct loaded_suit *suit,
                                      const struct loan_facts   *f,
                                      const struct loan_history *sibling, struct loan_history **out)
{
    return calculate_debt_and_build_history(
        (struct history_request){l, f, suit, .cases = sibling->built->shared_cases}, sibling->day,
        out);
}

static bool were_records_awaiting_cosignature_omitted(const struct loan_facts *f)
{
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (f->rows.records[i].is_unpublished) return false;
    return f->rows.unpublished > 0;
}

enum gz_err loan_history_build_from_records(const struct litigation_context *l,
                                            const struct loan_facts *f, struct date today,
                                            struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts all = {0};
    TRY(calculate_debt_and_build_history((struct history_request){l, .f = f}, today, out));
    if ((*out)->plan.offer_number == 0 || !were_records_awaiting_cosignature_omitted(f))
        return GZ_OK;
    loan_history_free(out);
    TRY(loan_history_read_records(l, f->matter_id, &all));
    return calculate_debt_and_build_history((struct history_request){l, .f = &all}, today, out);
}

enum gz_err loan_history_read(const struct litigation_context *l, int64_t loan_id,
                              struct date today, struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    TRY(loan_history_read_records(l, loan_id, &f));
    return loan_history_build_from_records(l, &f, today, out);
}

enum gz_err loan_history_build_for_suit(const struct litigation_context *l, struct loaded_suit *s,
                                        const struct loan_facts *f, struct date today,
                                        struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts read = {0};
    if (f == NULL) TRY(loan_history_read_records(l, s->row->matter_id, &read));
    return calculate_debt_and_build_history(
        (struct history_request){l, f == NULL ? &read : f, .already_loaded = s}, today, out);
}

enum gz_err loan_history_build_for_claim(const struct litigation_context *l, struct loaded_suit *s,
                                         const struct loan_facts *f, const struct loan_claim *c,
                                         struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts all = {0};
    const bool                               is_counted = c->input.day.year != 0;
    if (is_counted && c->input.remainder == NULL && !were_records_awaiting_cosignature_omitted(f))
        return build_loan_history((struct history_request){l, f, .already_loaded = s}, &c->input,
                                  &c->calculation, out);
    TRY(loan_history_read_records(l, f->matter_id, &all));
    return calculate_debt_and_build_history(
        (struct history_request){l, &all, .already_loaded = s},
        is_counted ? c->input.day : date_in_beijing(clock_now()), out);
}
