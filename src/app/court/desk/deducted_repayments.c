#include "app/court/desk/deducted_repayments.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "app/court/desk/judgment_award_calculation.h"
#include "app/court/desk/near_repayments.h"
#include "app/court/desk/proposed_operative_part.h"
#include "app/operative_part_json.h"
#include "app/court/pleaded_facts.h"
#include "app/pleaded_declaration.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "litigation/loan_event.h"

/* The part's file cannot hold longer lists, so the bank's officer answers for those. */
enum { UNLISTED_MAX = 20, LISTED_MAX = OWED_INSTALMENTS_MAX - UNLISTED_MAX };

/* --- what the findings say -------------------------------------------------------------------- */

enum sums_origin { SUMS_OF_CLAIM, SUMS_OF_DRAFT, SUMS_OF_JUDGE, SUMS_OF_APPEAL };

static bool repeats_sums(const struct operative_part *p, struct judged_sums other)
{
    const struct judged_sums paper = judged_sums_find(p, &(struct pleaded_sums){.newest = other});
    return other.day != 0 && paper.day == other.day && !paper.is_day_assumed &&
           paper.sums.principal == other.sums.principal && paper.sums.costs == other.sums.costs &&
           (paper.has_interest_of_claim ||
            awarded_sums_interest(paper.sums) == awarded_sums_interest(other.sums));
}

static struct judged_sums sums_of_draft(const struct judgment_award *award)
{
    const struct claim_payment_split parts = award->amounts_by_component;
    if (award->why_no_amount[0] != 0) return (struct judged_sums){.sums.principal = -1};
    return (struct judged_sums){{.principal = (int64_t)parts.principal,
                                 .interest = (int64_t)parts.interest,
                                 .penalty = (int64_t)parts.penalty,
                                 .compound = (int64_t)parts.compound,
                                 .costs = (int64_t)parts.costs},
                                .day = days_since_1970_or_zero(award->counted_until)};
}

/* The judge declines a payment as it is now booked, if he adopts it as it was first recorded. */
static bool is_adopted_as_first_recorded(const struct recorded_repayments *recorded,
                                         const struct recorded_repayment  *now)
{
    POOL_EACH(first, *recorded)
        if (first->is_counted_otherwise && first->ruling == REPAYMENT_ADOPTED &&
            strncmp(now->key, first->key, strcspn(first->key, "/") + 1) == 0)
            return true;
    return false;
}

/* A record that the bank has cancelled or changed is no booking, so only its adoption matters. */
static bool is_listed(const struct recorded_repayments *recorded,
                      const struct recorded_repayment  *r)
{
    if (r->relation == REPAYMENT_IN_COMPLAINT) return false;
    if (r->relation == REPAYMENT_UNCOUNTED) return r->ruling == REPAYMENT_ADOPTED;
    return r->ruling != REPAYMENT_DECLINED || !is_adopted_as_first_recorded(recorded, r);
}

/* The draft deducts some repayments without a ruling, which other sums need not do. */
static enum deduction_finding finding_on(const struct recorded_repayment *r, enum sums_origin sums)
{
    if (r->ruling == REPAYMENT_DECLINED) return FOUND_DECLINED;
    if (r->ruling != REPAYMENT_ADOPTED && r->ruling != REPAYMENT_COUNTED) return FOUND_NOTHING;
    const bool is_ruled =
        r->ruling == REPAYMENT_ADOPTED ? !r->is_adopted_unasked : r->is_entered_by_judge;
    return is_ruled || sums == SUMS_OF_DRAFT ? FOUND_DEDUCTED : FOUND_NOTHING;
}

/* The findings are those of the first instance, so they do not answer for an appeal's sums. */
static void add_repayment(struct listed_repayment one, enum sums_origin sums,
                          struct memory_pool *pool, struct deducted_repayments *out)
{
    if (sums == SUMS_OF_APPEAL) one.finding = FOUND_NOTHING;
    if (sums == SUMS_OF_CLAIM && one.finding != FOUND_DECLINED) return;
    if (one.paid.day <= out->decided_on || sums == SUMS_OF_DRAFT) POOL_APPEND(pool, *out, &one);
}

static int compare_repayments(const void *a, const void *b)
{
    const struct listed_repayment *x = a, *y = b;
    if (x->paid.day != y->paid.day) return x->paid.day - y->paid.day;
    return (x->paid.amount > y->paid.amount) - (x->paid.amount < y->paid.amount);
}

static void list_repayments(const struct case_award_calculation *a, enum sums_origin sums,
                            struct memory_pool *pool, struct deducted_repayments *out)
{
    const struct judge_findings_of_fact *facts = &a->claim.facts;
    const struct recorded_repayments    *recorded = &a->compared.repayment_review.repayments;
    for (size_t i = 0; i < facts->repayments_n - facts->adopted_n; i++)
        add_repayment((struct listed_repayment){near_repayments_dated_sum(facts->repayments[i]),
                                                FOUND_DEDUCTED, false},
                      sums, pool, out);
    struct recorded_repayments parts = {0};
    POOL_EACH(r, *recorded)
        if (is_listed(recorded, r)) POOL_APPEND(pool, parts, r);
    const struct recorded_repayments payments = recorded_repayments_join(&parts, pool);
    POOL_EACH(r, payments) {
        const struct listed_repayment one = {near_repayments_dated_sum(r->paid),
                                             finding_on(r, sums),
                                             r->relation != REPAYMENT_UNCOUNTED};
        if (one.finding != FOUND_NOTHING || !r->is_small) add_repayment(one, sums, pool, out);
    }
    if (out->n > 1) qsort(out->all, out->n, sizeof *out->all, compare_repayments);
}

static enum gz_err check_has_rulings(const struct case_dispute *dispute, bool *out)
{
    DEFER(findings_fini) struct findings found = {0};
    TRY(findings_read_docketed_or_own_draft(dispute, &found));
    *out = json_object_size(found.by_repayment) > 0;
    return GZ_OK;
}

static bool is_declared_due(const json_t *elements)
{
    return pleaded_facts_notice_day(elements).year != 0 ||
           pleaded_declaration_read(elements).is_made_now;
}

enum gz_err deducted_repayments_find(const struct decoded_suit *c, const struct operative_part *p,
                                     struct date decided_on, struct memory_pool *pool,
                                     struct deducted_repayments *out)
{
    DEFER(dispute_fini) struct case_dispute              dispute = {0};
    DEFER(case_award_fini) struct case_award_calculation a = {0};
    struct paper_claim                                   claim;
    *out = (struct deducted_repayments){.decided_on = days_since_1970_or_zero(decided_on)};
    if (p->document_kind != DECIDED_BY_JUDGMENT) return GZ_OK;
    const bool has_claim = operative_part_claimed(c, &claim);
    const bool is_claim =
        has_claim && repeats_sums(p, (struct judged_sums){claim.sums, .day = claim.until});
    bool needs_findings = true;
    out->state = DEDUCTIONS_KNOWN;
    out->leaves_no_principal_open = has_claim && p->sums.principal == claim.sums.principal;
    TRY(dispute_load(&dispute, c->desk, c->suit->id));
    if (is_claim) TRY(check_has_rulings(&dispute, &needs_findings));
    if (!needs_findings) return GZ_OK;

    TRY(case_award_calculate_from_docketed_findings(&dispute, &a));
    const struct judged_sums draft = sums_of_draft(&a.award);
    const bool               is_changed = c->status.progress.appeal_result == RESULT_CHANGED;
    const enum sums_origin   sums = is_claim                 ? SUMS_OF_CLAIM
                                    : repeats_sums(p, draft) ? SUMS_OF_DRAFT
                                    : is_changed             ? SUMS_OF_APPEAL
                                                             : SUMS_OF_JUDGE;
    out->leaves_no_principal_open |=
        p->sums.principal == draft.sums.principal && a.award.principal_not_due == 0;
    out->may_leave_principal_open = !out->leaves_no_principal_open &&
                                    p->sums.principal < claim.sums.principal &&
                                    (a.claim.has_open_term || is_declared_due(c->filing.elements));
    list_repayments(&a, sums, pool, out);
    /* Nobody is asked about a judgment that awards nothing. */
    if (sums == SUMS_OF_JUDGE || sums == SUMS_OF_APPEAL)
        out->state = awarded_sums_total(p->sums) > 0 ? DEDUCTIONS_ASKED : DEDUCTIONS_LEFT_TO_BANK;
    if (out->n > LISTED_MAX) out->state = DEDUCTIONS_LEFT_TO_BANK;
    return pool_check_for_failed_allocation(pool);
}

/* --- the question ----------------------------------------------------------------------------- */

/* The codes of the answers. */
#define NOT_DEDUCTED "not_deducted"
#define DEDUCTED     "deducted"
#define AS_FOUND     "as_found"
#define SINGLY       "singly"

static const char *const finding_words[] = {NULL, "已扣除", "未扣除"};

static size_t count_open(const struct deducted_repayments *list)
{
    size_t n = 0;
    POOL_EACH(one, *list) n += one->finding == FOUND_NOTHING;
    return n;
}

static enum gz_err name_repayment(struct dated_sum paid, struct buf *out)
{
    TRY(buf_add_all(out, date_in_chinese(date_of_days(paid.day)).text, " "));
    TRY(money_add_grouped(money_of_fen(paid.amount), out));
    return buf_add_str(out, " 元");
}

static enum gz_err name_repayments(const struct deducted_repayments *list,
                                   enum deduction_finding finding, const char *before,
                                   const char *after, struct buf *out)
{
    size_t n = 0;
    POOL_EACH(one, *list) {
        if (one->finding != finding) continue;
        TRY(buf_add_str(out, n++ == 0 ? before : "、"));
        TRY(name_repayment(one->paid, out));
    }
    return buf_add_str(out, n > 0 ? after : "");
}

static enum gz_err describe_question(const struct deducted_repayments *list, struct buf *out)
{
    if (list->n == 0)
        return buf_add_str(out, "除起诉状已计入的以外，判项的金额是否扣除了还款，"
                                "如被告凭收据证明的还款？");
    TRY(name_repayments(list, FOUND_DEDUCTED, "按认定，判项的金额已扣除：", "。", out));
    TRY(name_repayments(list, FOUND_DECLINED, "不予采纳而未扣除：", "。", out));
    return name_repayments(list, FOUND_NOTHING, "判项的金额是否已扣除下列还款：",
                           "？未扣除的，由原告在履行时扣除。", out);
}

struct short_text {
    char text[32];
};
static struct short_text digest_of_list(const struct deducted_repayments *list)
{
    struct short_text out;
    uint64_t          digest = 0;
    POOL_EACH(one, *list)
        digest =
            ((digest * 1000003 + (uint64_t)one->paid.day) * 1000003 + (uint64_t)one->paid.amount) *
                3 +
            one->finding;
    (void)snprintf(out.text, sizeof out.text, "%" PRIx64, digest);
    return out;
}

static struct short_text key_of_repayment(const struct deducted_repayments *list,
                                          const struct listed_repayment    *one)
{
    struct short_text key;
    (void)snprintf(key.text, sizeof key.text, "payment.%td", one - list->all + 1);
    return key;
}

static const char *word_for_singly(const struct deducted_repayments *list)
{
    return list->n == 0 ? "有" : "其他情形，逐笔填写";
}

/* Only findings on every repayment preselect an answer. */
static void ask_about_all(struct form *form, const struct deducted_repayments *list)
{
    const size_t       open = count_open(list);
    const bool         is_found = list->n > 0 && open == 0, is_rest = open < list->n;
    struct form_choice choices[4] = {{"没有", NOT_DEDUCTED}};
    if (is_found) choices[0] = (struct form_choice){"与认定相同", AS_FOUND};
    if (open > 0) {
        choices[0].word = is_rest ? "未认定的均未扣除" : "没有扣除还款";
        choices[1] =
            (struct form_choice){is_rest ? "未认定的均已扣除" : "只扣除了上列还款", DEDUCTED};
    }
    choices[open > 0 ? 2 : 1] = (struct form_choice){word_for_singly(list), SINGLY};
    form_declare_and_read_field(form,
                                &(struct form_field){"deduction", "已扣除的还款", TYPED_CHOICE,
                                                     .is_optional = is_found && form->body != NULL,
                                                     .choices = choices},
                                is_found ? choices[0].word : NULL);
}

static enum gz_err define_form(struct form *form, const struct deducted_repayments *list)
{
    static const struct form_field columns[] = {
        {"on", "日期", .type = TYPED_DAY}, {"amount", "金额", .type = TYPED_MONEY}, {0}};
    const struct form_choice choices[] = {{finding_words[FOUND_DECLINED], NOT_DEDUCTED},
                                          {finding_words[FOUND_DEDUCTED], DEDUCTED},
                                          {0}};

    const struct form_field_display_condition if_singly = {"deduction", {word_for_singly(list)}};
    ask_about_all(form, list);
    if (form->body != NULL && !json_member_is(form->values, "deduction", SINGLY))
        return form->failure;
    POOL_EACH(one, *list) {
        DEFER(wiped_buf_fini) struct buf label = {0};
        TRY(name_repayment(one->paid, &label));
        TRY(buf_add_byte(&label, 0));
        form_declare_and_read_field(form,
                                    &(struct form_field){key_of_repayment(list, one).text,
                                                         (const char *)label.p, TYPED_CHOICE,
                                                         .choices = choices, .when = &if_singly},
                                    finding_words[one->finding]);
    }
    form_declare_and_read_field(
        form,
        &(struct form_field){"unlisted", list->n > 0 ? "另扣除的还款" : "各笔还款", TYPED_ROWS,
                             .is_optional = list->n > 0, .when = &if_singly, .columns = columns,
                             .lines_max = UNLISTED_MAX,
                             .hint = "每笔一行，先填还款日，再填金额：2027-03-25 3000。"},
        NULL);
    return form->failure;
}

enum gz_err deducted_repayments_ask(const struct deducted_repayments *list, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf says = {0};
    DEFER(form_fini) struct form     form = {0};
    *out = NULL;
    if (list->state != DEDUCTIONS_ASKED) return GZ_OK;
    TRY(describe_question(list, &says));
    TRY(define_form(&form, list));
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("says", buf_bytes(&says)), PUT("fields", json_incref(form.fields)),
                            PUT("with", json_pack("{s:s}", "asked", digest_of_list(list).text))));
}

/* --- the answer ------------------------------------------------------------------------------- */

static enum gz_err check_is_further_repayment(const struct deducted_repayments *list,
                                              struct dated_sum paid, struct buf *why)
{
    const struct chinese_date day = date_in_chinese(date_of_days(paid.day));
    if (paid.day > list->decided_on)
        return refuse_all(why, GZ_MALFORMED, day.text, "的还款晚于判决日：请对照文书核对日期");
    POOL_EACH(one, *list)
        if (one->paid.day == paid.day && one->paid.amount == paid.amount)
            return refuse_all(why, GZ_MALFORMED, day.text,
                              "的该笔还款已经列出：请删除；同日另有一笔的，请合并填写");
    return GZ_OK;
}

static enum gz_err read_answer(struct deducted_repayments *list, const json_t *request,
                               struct memory_pool *pool, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = request, .today = date_of_days(list->decided_on)};
    struct dated_sums            unlisted = {0};
    TRY(define_form(&form, list));
    TRY(form_finish_and_report_errors(&form, why));
    const char *for_all = json_member_str(form.values, "deduction");
    if (for_all[0] != 0 && !json_member_is(request, "asked", digest_of_list(list).text))
        return refuse(why, GZ_CONFLICT, "还款记录在页面打开后有变化：请重新打开判项并核对");
    POOL_EACH(one, *list) {
        const char *own = json_member_str(form.values, key_of_repayment(list, one).text);
        if (own[0] == 0 && one->finding != FOUND_NOTHING) continue;
        one->finding =
            strcmp(own[0] != 0 ? own : for_all, DEDUCTED) == 0 ? FOUND_DEDUCTED : FOUND_DECLINED;
    }
    (void)dated_amounts_decode(json_object_get(form.values, "unlisted"), pool, &unlisted);
    POOL_EACH(paid, unlisted) {
        const struct listed_repayment further = {*paid, .finding = FOUND_DEDUCTED};
        TRY(check_is_further_repayment(list, *paid, why));
        POOL_APPEND(pool, *list, &further);
    }
    if (list->n > 1) qsort(list->all, list->n, sizeof *list->all, compare_repayments);
    return GZ_OK;
}

/* The judge declines a booking also if it is the payment that he has deducted under another day.
 * The bank would deduct it again if it were listed as declined, so its officer is asked. */
static bool may_be_deducted_otherwise(const struct deducted_repayments *list, struct dated_sum paid)
{
    POOL_EACH(one, *list)
        if (one->finding == FOUND_DEDUCTED && !one->is_booked &&
            near_repayments_may_be_one(one->paid, paid))
            return true;
    return false;
}

enum gz_err deducted_repayments_add_to_part(struct deducted_repayments list, const json_t *request,
                                            struct memory_pool *pool, struct operative_part *p,
                                            struct buf *why)
{
    if (list.state == DEDUCTIONS_LEFT_TO_BANK) return GZ_OK;
    if (list.state == DEDUCTIONS_ASKED) TRY(read_answer(&list, request, pool, why));
    POOL_EACH(one, list) {
        if (one->finding == FOUND_DEDUCTED) POOL_APPEND(pool, p->repayments, &one->paid);
        if (one->finding == FOUND_DECLINED && one->is_booked &&
            !may_be_deducted_otherwise(&list, one->paid))
            POOL_APPEND(pool, p->declined, &one->paid);
    }
    p->has_all_repayments = true;
    return pool_check_for_failed_allocation(pool);
}
