/* Shows a borrower or guarantor one loan in the mobile app: its repayment plan, the repayments made
 * and the amount owed today. */
#include "api/people/customer_app_loan_page.h"

#include <string.h>

#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/loan_parties.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/customer_loan_summary.h"
#include "app/people/customer_loans.h"
#include "app/loan/loan_paper.h"
#include "base/beijing.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/evidence/search.h"

void customer_app_loan_fini(struct customer_app_loan *l)
{
    loan_customers_fini(&l->customers);
    loan_facts_fini(&l->facts);
    db_close(&l->request.db);
}

static enum gz_err read_loan_of_signed_in_customer(const struct page_call   *call,
                                                   enum loan_record_filter   filter,
                                                   struct customer_app_loan *l)
{
    const struct customer_app_request *v = &l->request;
    int64_t                            loan_id;
    const char                        *why;
    TRY(customer_identity_hash_of_account(&call->who, l->person));
    TRY(search_matter(v->db, call->path_values[0], &loan_id));
    TRY(customer_check_loan_access(v->db, l->person, loan_id));
    TRY((filter == RECORDS_ALL ? loan_facts_read_with_unpublished_records : loan_facts_read)(
        v->bank, v->db, false, call->path_values[0], &l->facts, &why));
    TRY(loan_customers_read(v->bank, v->db, &l->facts, &l->customers));
    TRY(customer_find_role_in_loan(v->bank, v->db, &l->customers, l->person, &l->customer));
    const bool may_be_anothers =
        l->customer.has_no_record || loan_has_conflicting_borrowers(&l->facts);
    return may_be_anothers ? GZ_MISSING : GZ_OK;
}

enum gz_err customer_app_loan_open(const struct customer_app_context *app, struct page_call *call,
                                   enum loan_record_filter filter, struct customer_app_loan *out)
{
    out->request = (struct customer_app_request){app->bank, NULL, settings_shelf_now(app->shelf)};
    TRY(db_session_open(app->bank->pool, &out->request.db));
    const enum gz_err e = read_loan_of_signed_in_customer(call, filter, out);
    if (e == GZ_MISSING) TRY(buf_add_str(&call->why, "没有找到这笔贷款。请回到首页再看一次。"));
    return e;
}

static json_t *loan_sums_json(struct loan_sums s)
{
    return json_pack(
        "{s:o, s:o, s:o, s:o, s:o}", "principal", json_of_money(money_of_fen(s.principal)),
        "interest", json_of_money(money_of_fen(s.interest)), "penalty",
        json_of_money(money_of_fen(s.penalty)), "compound", json_of_money(money_of_fen(s.compound)),
        "total", json_of_money(money_of_fen(loan_sums_total(s))));
}

/* Appends a loan note's instalments. A past one shows the planned amounts, and an upcoming one what
 * is left to pay. */
static void add_instalment_rows(const struct loan_calc_result     *calculation,
                                const struct loan_note            *note,
                                const struct payment_instructions *pay, struct date today,
                                json_t *plan)
{
    for (const struct loan_instalment *row = note->rows; row < note->rows + note->rows_n; row++) {
        struct upcoming_instalment shown = {
            .on = date_of_days(row->due), {.principal = row->principal, .interest = row->interest}};
        if (note->plans_n == 0 || row->is_early_repayment) continue;
        if (row->adjusted_due >= days_since_1970_or_zero(today)) {
            shown = customer_loan_unpaid_part_of_instalment(calculation, note, row, today);
            if (shown.on.year == 0 ||
                identifier_list_contains(pay->notes_without_schedule, note->no))
                continue;
        }
        json_array_append_new(
            plan, JSON_OBJECT_OF(PUT("on", shown.on), PUT("sums", loan_sums_json(shown.sums)),
                                 PUT_IF(shown.differs_from_plan, "is_recounted", json_true())));
    }
}

static enum gz_err add_loan_note_schedules_to_json(const struct loan_calc_result     *calculation,
                                                   const struct payment_instructions *pay,
                                                   struct date today, json_t *loan)
{
    json_t *plan = json_array();
    int64_t drawn = 0;
    bool    is_called = false;
    for (const struct loan_note *n = calculation->notes;
         n < calculation->notes + calculation->notes_n; n++) {
        drawn += n->drawn;
        is_called |= n->accelerated_on <= days_since_1970_or_zero(today);
        add_instalment_rows(calculation, n, pay, today, plan);
    }
    json_t *members = json_pack("{s:o, s:o, s:b}", "plan", plan, "drawn",
                                json_of_money(money_of_fen(drawn)), "is_called", is_called);
    return json_object_update_new(loan, members) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Lists each payment once, with the sums of all its parts. */
static enum gz_err add_payments_to_json(const struct loan_facts       *f,
                                        const struct loan_calc_result *booked, json_t *loan)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(json_unref) json_t           *list = json_array();
    struct {
        struct shown_payment {
            const char              *key;
            const struct loan_entry *first;
            struct loan_sums         sums;
        }     *all;
        size_t n;
    } payments = {0};
    for (const struct loan_note *n = booked->notes; n < booked->notes + booked->notes_n; n++)
        for (size_t i = 0; i < n->payments_n; i++) {
            const struct loan_entry   *e = n->payments[i];
            const struct shown_payment part = {whole_payment_key(f, booked, e, &pool), e,
                                               loan_sums_of_repayment(e)};
            struct shown_payment      *whole = NULL;
            POOL_EACH(one, payments)
                if (one->first->day == e->day && strcmp(one->key, part.key) == 0) whole = one;
            if (whole != NULL) whole->sums = loan_sums_add(whole->sums, part.sums);
            else POOL_APPEND(&pool, payments, &part);
        }
    TRY(pool_check_for_failed_allocation(&pool));
    POOL_EACH(one, payments)
        TRY(json_append(list,
                        JSON_OBJECT_OF(PUT("on", date_of_days(one->first->day)),
                                       PUT("sums", loan_sums_json(one->sums)),
                                       PUT("is_remitted",
                                           loan_entry_text_is(one->first, LOAN_CHANNEL, "减免")))));
    return json_put(loan, "payments", json_incref(list));
}

/* Adds the amount that is overdue under the loan contract, unless a settlement plan or judgment
 * applies or the debt was sold. Court costs are left out, so that the customer does not learn of a
 * suit before it is served. */
static enum gz_err add_overdue_sum(const struct customer_loan_with_suit *p,
                                   struct customer_loan_query query, json_t *loan)
{
    struct loan_debt debt;
    struct loan_sums now, next;
    if (p->history == NULL || p->payment_due.due.ground == GROUND_PLAN) return GZ_OK;
    TRY(loan_debt_on_day(p->history, (struct debt_suit_and_party_filter){0}, query.day, &debt));
    if (debt.basis != DEBT_CONTRACT || debt.is_sold || debt.has_unreliable_records ||
        debt.is_enforced_with_shortfall)
        return GZ_OK;
    enum gz_err e = customer_loan_calculate_arrears(&query, &now);
    query.day = date_of_days(date_to_days(query.day) + 1);
    if (e == GZ_OK) e = customer_loan_calculate_arrears(&query, &next);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    json_t *owed = json_pack("{s:o, s:o}", "today", loan_sums_json(now), "tomorrow",
                             json_of_money(money_of_fen(loan_sums_total(next))));
    return json_put(loan, "owed", owed);
}

static json_t *loan_contract_json(const struct customer_loan_with_suit *p)
{
    const struct loan_facts     *f = &p->facts;
    const struct voucher_record *r = loan_first_contract(f);
    return json_pack("{s:o, s:o, s:o, s:o}", "record",
                     json_of_bytes_or_null(loan_paper_of_contract(f)->id), "number",
                     json_of_bytes_or_null(loan_field_value(f, r, "contract_no")), "rate",
                     json_of_bytes_or_null(loan_field_value(f, r, "rate")), "branch",
                     json_of_bytes_or_null(loan_field_value(f, r, "sub_branch")));
}

enum gz_err customer_app_get_loan(void *site, struct page_call *call, json_t **answer)
{
    DEFER(customer_app_loan_fini) struct customer_app_loan             l = {0};
    DEFER(customer_loan_with_suit_fini) struct customer_loan_with_suit p = {0};
    DEFER(loan_claim_fini) struct loan_claim                           claim = {0}, booked = {0};
    const struct date            today = date_in_beijing(call->now);
    struct customer_loan_summary brief;
    TRY(customer_app_loan_open(site, call, RECORDS_PUBLISHED, &l));
    TRY(customer_loan_with_suit_load(&l.request, call->now, &l.facts, l.person, &p));
    const struct customer_loan_query ask = {
        &p.facts, suit_settings_interest_rules(l.request.suit_settings, &p.facts), today,
        p.payment_due.settled_notes};
    TRY(customer_loan_summary_calculate(&ask, &brief));
    TRY(loan_claim_calculate(&p.facts, ask.interest_rules, date_of_days(date_to_days(today) + 1),
                             &claim));
    DEFER(json_unref) json_t *loan = json_pack("{s:o}", "contract", loan_contract_json(&p));
    if (p.facts.remainder != NULL) TRY(loan_claim_classify_records_by_loan_note(&p.facts, &booked));
    TRY(add_loan_note_schedules_to_json(&claim.calculation, &p.payment_due, today, loan));
    TRY(add_payments_to_json(
        &p.facts, p.facts.remainder != NULL ? &booked.calculation : &claim.calculation, loan));
    TRY(customer_app_add_amount_due(&p, loan));
    if (brief.is_up_to_date && brief.overdue_since.year != 0) TRY(add_overdue_sum(&p, ask, loan));
    if (brief.books_on.year != 0)
        TRY(json_put(loan, "books",
                     JSON_OBJECT_OF(PUT("on", brief.books_on), PUT("is_lump", brief.is_lump))));
    *answer = json_incref(loan);
    return GZ_OK;
}
