#include "app/litigation/motion/kinds/enforcement_claim.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/state/debt_stop.h"
#include "app/litigation/judged/outstanding_orders.h"
#include "app/litigation/motion/kinds/enforcement_calculation_sheet.h"
#include "app/litigation/motion/kinds/enforcement_instalments.h"
#include "app/litigation/motion/kinds/enforcement_property.h"
#include "app/litigation/motion/kinds/enforcement_rates.h"
#include "app/litigation/motion/kinds/enforcement_securities.h"
#include "app/litigation/motion/kinds/routine_balances.h"
#include "app/litigation/motion/motion_state_transition.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/person_identity.h"

void enforcement_claim_fini(struct enforcement_claim *c)
{
    json_t *owned[] = {c->respondents, c->names,        c->numbers,    c->requests, c->payments,
                       c->sheets,      c->sheet_titles, c->case_facts, c->deducted, c->unplaced};
    for (size_t i = 0; i < COUNT_OF(owned); i++) json_decref(owned[i]);
}

/* --- reading another loan of the case --------------------------------------------------------- */

struct other_loan {
    struct suit                 row;
    struct motion_loan_snapshot snapshot;
    struct motion_builder       builder;
    struct buf                  why; /* it is left out, unless this is empty */
};

static void other_loan_fini(struct other_loan *o)
{
    motion_builder_fini(&o->builder);
    motion_loan_snapshot_fini(&o->snapshot);
    suit_fini(&o->row);
    buf_fini(&o->why);
}

/* The application counts for all of the case's loans once it is filed. A loan that only lacks some
 * data must therefore not be left out. */
static bool may_be_left_out(const struct motion_builder *d)
{
    const struct judgment_debt_summary *debt = &d->debt;
    const struct loan_event            *last =
        motion_latest_suit_event(d, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
    if (debt->is_paid || debt->calculated.is_enforced_with_shortfall || debt->calculated.is_sold)
        return true;
    if (loan_event_kind_is_in(last, ON(ENFORCEMENT))) return true;
    if (debt->operative_part == NULL || !debt->calculated.is_in_force) return false;
    return days_since_1970_or_zero(d->context->today) <
               days_since_1970_or_zero(debt->enforce_from) ||
           json_array_size(debt->orders) == 0 || debt->left->respondents_n == 0;
}

static const struct shared_case *case_of_motion(const struct motion_builder *d)
{
    const struct shared_case *c =
        shared_case_of_suit(d->context->history, d->context->suit->reference);
    return c != NULL && c->loans.n > 1 ? c : NULL;
}

/* Returns NULL if one application can cover both. */
static const char *why_loans_need_two_applications(const struct case_loan *a,
                                                   const struct case_loan *b)
{
    if (!shared_case_has_common_party(a, b)) return "两笔贷款没有相同的当事人，请核对案号";
    if (!shared_case_has_same_decision(a, b))
        return "一审案号或裁判日不同或不详，不能确定是同一份裁判文书，请核对，或在其页面另行申请";
    return NULL;
}

static enum gz_err read_other_loan(const struct motion_builder *d, const struct case_loan *loan,
                                   struct other_loan *o)
{
    const struct litigation_context *l = d->context->l;
    struct motion_loan_snapshot     *s = &o->snapshot;
    const struct case_loan          *own =
        shared_case_find_loan(case_of_motion(d), d->context->suit->reference);
    const char *why_apart = why_loans_need_two_applications(own, loan);
    if (why_apart != NULL) {
        TRY(buf_add_str(&o->why, why_apart));
        return buf_add_byte(&o->why, 0);
    }
    TRY(suit_get(l->db, bytes_str(loan->reference), &o->row));
    TRY(loan_history_read_records(l, loan->id, &s->facts));
    s->loaded = loaded_suit_init(l->bank, l->db, &o->row);
    TRY(loan_history_build_beside(l, &s->loaded, &s->facts, d->context->history, &s->history));
    s->suit = (struct motion_suit_context){l,         &o->row,    &s->loaded,
                                           &s->facts, s->history, .today = d->context->today};
    s->suit.drafted_ms = d->context->drafted_ms;
    routine_balances_overlook(&s->suit, s->history);
    o->builder = (struct motion_builder){&s->suit,
                                         d->day,
                                         .dependencies = json_object(),
                                         .values = json_incref(d->values),
                                         .text = json_incref(d->text),
                                         .why = &o->why};
    TRY(court_case_file_of_suit(o->builder.context, &o->builder.file));
    const enum gz_err e = enforcement_application_read_debt(&o->builder);
    /* The application cites the decision by the number that its own loan has. */
    if (e == GZ_OK && loan->identity.has_trial_number && !own->identity.has_trial_number)
        return refuse_all(d->why, GZ_CONFLICT, "本笔贷款缺少一审案号：请在同案合同 ",
                          loan->contract_no, " 的页面申请");
    if (e != GZ_CONFLICT) return e;
    TRY(buf_add_byte(&o->why, 0));
    if (may_be_left_out(&o->builder)) return GZ_OK;
    return refuse_all(d->why, GZ_CONFLICT, "申请书须包括同案合同 ", loan->contract_no,
                      "，请先在其页面处理。", (const char *)o->why.p);
}

static bool is_own_loan(const struct motion_builder *d, const struct case_loan *loan)
{
    return strcmp(loan->reference, d->context->suit->reference) == 0;
}

static json_t *watched_facts_of(const struct other_loan *o)
{
    const struct suit_in_history *suit = o->builder.debt.suit;
    if (o->why.n > 0) return json_null();
    return json_pack("[O, i, s]", o->builder.dependencies, (int)suit->judged.stops.n,
                     suit->judged.balance == NULL ? "" : suit->judged.balance->entry->record);
}

enum gz_err enforcement_claim_check_other_loans(struct motion_builder *d, int64_t *overdue,
                                                bool *is_provisional)
{
    const struct shared_case *c = case_of_motion(d);
    if (c == NULL) return GZ_OK;
    DEFER(json_unref) json_t *watched = json_array();
    POOL_EACH(loan, c->loans) {
        DEFER(other_loan_fini) struct other_loan o = {0};
        if (is_own_loan(d, loan)) continue;
        TRY(read_other_loan(d, loan, &o));
        TRY(json_append(watched, watched_facts_of(&o)));
        if (o.why.n > 0) continue;
        TRY(enforcement_instalments_ask(d, &o.builder));
        TRY(enforcement_securities_ask(d, &o.builder));
        TRY(enforcement_property_add_loan(d, &o.builder));
        *overdue += o.builder.debt.owed.overdue;
        *is_provisional |= o.builder.debt.calculated.stop != NULL;
    }
    motion_watch_fact_for_changes(d, "同案的其他贷款", json_incref(watched));
    return GZ_OK;
}

enum gz_err enforcement_claim_find_drafted_loan(const struct motion_suit_context *m,
                                                const char                      **contract_no)
{
    const struct shared_case *c = shared_case_of_suit(m->history, m->suit->reference);
    *contract_no = NULL;
    if (c == NULL) return GZ_OK;
    const struct case_loan *own = shared_case_find_loan(c, m->suit->reference);
    POOL_EACH(loan, c->loans) {
        DEFER(suit_fini) struct suit row = {0};
        DEFER(buf_fini) struct buf   list = {0};
        const struct motion_head    *heads;
        if (loan == own || why_loans_need_two_applications(own, loan) != NULL) continue;
        TRY(suit_get(m->l->db, bytes_str(loan->reference), &row));
        TRY(motion_heads_of_suit(m->l->db, row.id, &list));
        for (size_t i = motion_summaries_as_array(&list, &heads); i-- > 0;)
            if (motion_state_is_unfiled(heads[i].state) &&
                strcmp(heads[i].kind, motion_kind_code(MOTION_ENFORCEMENT)) == 0)
                *contract_no = loan->contract_no;
    }
    return GZ_OK;
}

enum gz_err enforcement_claim_check_not_drafted(const struct motion_suit_context *m,
                                                struct buf                       *why)
{
    const char *contract_no;
    TRY(enforcement_claim_find_drafted_loan(m, &contract_no));
    if (contract_no == NULL) return GZ_OK;
    return refuse_all(why, GZ_CONFLICT, "同案合同 ", contract_no,
                      " 已有执行申请书在办理中：请在其页面办理，或先予放弃");
}

/* --- joining the loans' claims ---------------------------------------------------------------- */

struct joined_claims {
    struct enforcement_claim *whole;
    struct motion_builder    *application;
    struct buf                contracts, reserved, rates;
    struct date               pay_by;
    bool                      has_one_pay_by;
};

static void joined_claims_fini(struct joined_claims *x)
{
    wiped_buf_fini(&x->contracts);
    wiped_buf_fini(&x->reserved);
    wiped_buf_fini(&x->rates);
}

/* Each loan's requests stay together, so that a guarantor answers only for his own loan. */
static enum gz_err add_requests_of_loan(struct joined_claims *x, const struct motion_builder *d,
                                        const struct enforcement_claim *own)
{
    DEFER(json_unref) json_t        *sentences = motion_join_texts(own->requests, NULL, "；");
    DEFER(wiped_buf_fini) struct buf rates = {0};
    const char                      *contract = d->context->history->contract_no;
    if (sentences == NULL) return GZ_MEMORY;
    TRY(json_append(
        x->whole->requests,
        json_sprintf("合同%s项下，暂计至%s为%s%s：%s", contract,
                     format_date_for_display(stopped_debt_day(&d->debt.calculated, d->day)).text,
                     format_yuan_for_display(money_of_fen(own->amount)).text,
                     own->amount < d->debt.owed.overdue ? "（以被申请人的责任限额为限）" : "",
                     json_string_value(sentences))));
    TRY(enforcement_rates_describe(&d->debt, &rates));
    if (rates.n == 0) return GZ_OK;
    TRY(buf_add_all(&x->rates, x->rates.n > 0 ? "。" : "", "合同", contract, "项下，"));
    return buf_add(&x->rates, buf_bytes(&rates));
}

static struct person_identity identity_of_respondent(const struct enforcement_claim *c, size_t i)
{
    return person_identity_of(json_string_bytes(json_array_get(c->names, i)),
                              json_string_bytes(json_array_get(c->numbers, i)));
}

static enum gz_err add_respondent(struct enforcement_claim       *whole,
                                  const struct enforcement_claim *own, size_t i)
{
    json_t *respondent = json_array_get(own->respondents, i);
    for (size_t k = 0; k < json_array_size(whole->respondents); k++)
        if (person_identity_compare(identity_of_respondent(own, i),
                                    identity_of_respondent(whole, k)) == PERSONS_SAME)
            return json_object_update_missing(json_array_get(whole->respondents, k), respondent) ==
                           0
                       ? GZ_OK
                       : GZ_MEMORY;
    TRY(json_append(whole->names, json_incref(json_array_get(own->names, i))));
    TRY(json_append(whole->numbers, json_incref(json_array_get(own->numbers, i))));
    return json_append(whole->respondents, json_incref(respondent));
}

static enum gz_err add_lines_of_contract(const char *contract, const json_t *lines, json_t *to)
{
    JSON_EACH(line, lines)
        TRY(json_append(to, json_sprintf("合同%s项下%s", contract, json_string_value(line))));
    return GZ_OK;
}

static enum gz_err add_claim_of_loan(struct joined_claims *x, struct motion_builder *d)
{
    DEFER(enforcement_claim_fini) struct enforcement_claim own = {0};
    struct enforcement_claim                              *whole = x->whole;
    const char       *contract = d->contract_no = d->context->history->contract_no;
    const enum gz_err e = enforcement_application_make_claim(d, &own);
    d->contract_no = NULL;
    TRY(e);
    TRY(enforcement_property_add_loan(x->application, d));
    whole->amount += own.amount;
    whole->paid += own.paid;
    x->has_one_pay_by &=
        d->debt.operative_part->instalments.n == 0 &&
        days_since_1970_or_zero(d->debt.calculated.pay_by) == days_since_1970_or_zero(x->pay_by);
    TRY(buf_add_all(&x->contracts, x->contracts.n > 0 ? "、" : "", contract));
    TRY(add_requests_of_loan(x, d, &own));
    for (size_t i = 0; i < json_array_size(own.respondents); i++)
        TRY(add_respondent(whole, &own, i));
    TRY(add_lines_of_contract(contract, own.payments, whole->payments));
    TRY(add_lines_of_contract(contract, own.deducted, whole->deducted));
    TRY(add_lines_of_contract(contract, own.unplaced, whole->unplaced));
    JSON_EACH(title, own.sheet_titles)
        TRY(json_append(whole->sheet_titles,
                        json_sprintf("%s（合同%s）", json_string_value(title), contract)));
    return json_array_extend(whole->sheets, own.sheets) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_other_loan(struct joined_claims *x, struct motion_builder *d,
                                  const struct case_loan *loan)
{
    DEFER(other_loan_fini) struct other_loan o = {0};
    TRY(read_other_loan(d, loan, &o));
    const struct debt_stop *stop = o.builder.debt.calculated.stop;
    if (o.why.n == 0 && stop != NULL)
        motion_add_reviewer_warning(
            d, json_sprintf("合同 %s：欠款待核定（%s），申请书按暂计金额起草。", loan->contract_no,
                            debt_stop_wordings[stop->cause].label));
    if (o.why.n == 0) return add_claim_of_loan(x, &o.builder);
    if (o.builder.debt.is_paid) return GZ_OK;
    motion_add_reviewer_warning(d, json_sprintf("同案合同 %s 未列入本申请。%s。", loan->contract_no,
                                                (const char *)o.why.p));
    return buf_add_all(&x->reserved, x->reserved.n > 0 ? "、" : "", loan->contract_no);
}

enum gz_err enforcement_claim_make(struct motion_builder *d, struct enforcement_claim *out)
{
    const struct shared_case *c = case_of_motion(d);
    json_object_clear(d->kind_data); /* The answers on securities may change the leads. */
    if (c == NULL) {
        TRY(enforcement_application_make_claim(d, out));
        return enforcement_property_add_loan(d, d);
    }
    *out = (struct enforcement_claim){.respondents = json_array(),
                                      .names = json_array(),
                                      .numbers = json_array(),
                                      .requests = json_array(),
                                      .payments = json_array(),
                                      .deducted = json_array(),
                                      .unplaced = json_array(),
                                      .sheets = json_array(),
                                      .sheet_titles = json_array()};
    DEFER(joined_claims_fini) struct joined_claims x = {out, d, .pay_by = d->debt.calculated.pay_by,
                                                        .has_one_pay_by = true};
    POOL_EACH(loan, c->loans)
        TRY(is_own_loan(d, loan) ? add_claim_of_loan(&x, d) : add_other_loan(&x, d, loan));
    motion_show_figure_to_reviewer(
        d, "本案申请执行的总额", NULL,
        json_string(format_yuan_for_display(money_of_fen(out->amount)).text));
    /* The sheets show what the decision fixes for each loan. */
    return json_assign_or_fail_if_null(
        &out->case_facts,
        JSON_OBJECT_OF(PUT("contracts", buf_bytes(&x.contracts)),
                       PUT("reserved", buf_bytes(&x.reserved)), PUT("rates", buf_bytes(&x.rates)),
                       PUT("awarded", ""), PUT("calculated", ""), PUT("reason", ""),
                       PUT("counted_until", ""), PUT("stopped_on", ""),
                       PUT("instalments", json_array()), PUT_IF(!x.has_one_pay_by, "pay_by", "")));
}
