#include "app/court/desk/mediation_statement.h"

#include "app/court/desk/manual_docket_entry.h"
#include "app/court/desk/claim_after_repayments.h"
#include "app/form/paper_reasons.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/clause_separator.h"
#include "litigation/loan_event.h"
#include "litigation/recalculated_claim.h"

#define BY_SERVICE    "各方签收调解书后生效"
#define BY_TRANSCRIPT "各方已在笔录上签名，本院确认后即生效"
#define AS_REQUESTED  "条款与原告的调解申请书一致"
#define IN_COURT      "原告已当庭同意，记入笔录"

const char *mediation_statement_blocking_reason(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    if (!account_role_allows(&c->desk->user, ACT_DESK_RULE)) return "调解书须由法官出具";
    if (progress->decision != NULL)
        return "本案已有裁判或调解书：请确认其判项；登记有误的，请先撤销原记录";
    return progress->state == COURT_ACCEPTED ? NULL : "本案尚未立案或已经终结，不能出具调解书";
}

/* --- building the form in which a judge enters a mediation statement -------------------------- */

static bool has_plaintiff_consent_in_docket(const struct decoded_suit *c)
{
    return settlement_find_plaintiff_consent(&c->status.progress.docket) != NULL;
}

/* If the plaintiff has filed no settlement plan to compare the terms with, the judge must state how
 * the plaintiff has consented. */
static void add_plaintiff_consent_field(struct form *form, const struct settlement_filing *s)
{
    const struct form_choice consent_choices[] = {{AS_REQUESTED, NULL}, {IN_COURT, NULL}, {0}};
    form_declare_and_read_field(form,
                                &(struct form_field){"consent", "原告的意见", TYPED_CHOICE,
                                                     .choices = s->stage == SETTLEMENT_STAGE_OPEN
                                                                    ? consent_choices
                                                                    : consent_choices + 1,
                                                     .hint = "记入流程记录，原告可见。"},
                                NULL);
}

/* Asks for the mediation statement's date, and whether it takes effect on service or on signing the
 * transcript (LAW 最高人民法院关于适用民事诉讼法的解释#151). */
static void add_mediation_effective_date_fields(struct form *form, const struct decoded_suit *c,
                                                const struct settlement_filing *s)
{
    char today[DATE_TEXT_SIZE];
    form_declare_and_read_field(form, &(struct form_field){"on", "调解书的日期", .type = TYPED_DAY},
                                date_encode(c->today, today));
    form_declare_and_read_field(
        form,
        &(struct form_field){"effect", "生效方式", TYPED_CHOICE,
                             .choices = FORM_CHOICES({BY_SERVICE, NULL}, {BY_TRANSCRIPT, NULL}),
                             .hint = "各方同意签名后即生效的，出具时一并登记生效，此后不能反悔。"},
        BY_SERVICE);
    if (!settlement_filing_offers_plan(s) && !has_plaintiff_consent_in_docket(c))
        add_plaintiff_consent_field(form, s);
}

static json_t *missing_consent_warning(const struct decoded_suit *c, const struct filed_party *p)
{
    const struct docket       *docket = &c->status.progress.docket;
    const struct docket_entry *reply = settlement_find_party_reply(docket, p->position);
    return json_sprintf("%s%s，原告也未撤回对其的起诉：未经其同意，不能确定其责任。", p->label,
                        reply != NULL                                   ? "不同意申请的方案"
                        : settlement_find_request_entry(docket) != NULL ? "尚未同意申请的方案"
                                                                        : "的意见未在平台登记");
}

static json_t *mediation_form_warnings_json(const struct decoded_suit      *c,
                                            const struct settlement_filing *s)
{
    json_t *list = json_array();
    POOL_EACH(p, c->filing.parties)
        if (p->role == CASE_DEFENDANT && court_case_has_party(&c->status.progress, p->position) &&
            !party_has_accepted_settlement(c, p->position))
            json_array_append_new(list, missing_consent_warning(c, p));
    if (!settlement_filing_offers_plan(s)) {
        json_array_append_new(list, json_string("本案没有可预填的方案，所填金额是诉讼请求："
                                                "请按申请书或笔录修改。"));
        return list;
    }
    const int32_t first_due = instalment_due_day(s->plan.terms.instalments.all[0]);
    if (has_plaintiff_consent_in_docket(c))
        json_array_append_new(list, json_string("原告已当庭同意笔录所载的方案，预填的仍是申请的"
                                                "方案：请按笔录修改，并核实各被告同意修改。"));
    if (first_due < days_since_1970_or_zero(c->today))
        json_array_append_new(list, json_sprintf("第 1 期的还款日%s已过：请核实是否已经支付。",
                                                 date_in_chinese(date_of_days(first_due)).text));
    return list;
}

/* Warns the judge of recorded repayments that the complaint does not count. They are never deducted
 * from a settlement plan, because the parties have agreed on its total. */
static enum gz_err warn_of_uncounted_repayments(const struct decoded_suit      *c,
                                                const struct settlement_filing *s, json_t *warnings)
{
    struct remaining_claim rest;
    TRY(remaining_claim_calculate(c, 0, &rest));
    const char *effect = rest.is_deducted && !settlement_filing_offers_plan(s)
                             ? "：已从预填的诉讼请求中扣减，请勿重复扣减。"
                             : "：系统未从预填的金额中扣减，请核实调解的金额是否已经计入。";
    for (enum repayment_relation_to_claim kind = REPAYMENT_OMITTED; kind <= REPAYMENT_UNCOUNTED;
         kind++) {
        DEFER(buf_fini) struct buf text = {0};
        if (rest.totals[kind].n == 0) continue;
        TRY(buf_add_str(&text, "原告的记录中有"));
        TRY(repayment_total_append_chinese_text(rest.totals[kind], kind, &text));
        TRY(buf_add_str(&text, effect));
        TRY(json_append(warnings, json_of_bytes(buf_bytes(&text))));
    }
    if (rest.undecided_n == 0) return GZ_OK;
    return json_append(warnings,
                       json_sprintf("另有 %zu 笔还款未按原记录计入，也未从预填的金额中扣减："
                                    "请先在“争议焦点”中采纳或不予采纳。",
                                    rest.undecided_n));
}

/* A plan names only its principal and its total, so the other items are the court's calculation. */
static enum gz_err warn_of_assumed_split(const struct decoded_suit   *c,
                                         const struct operative_part *plan, json_t *warnings)
{
    struct remaining_claim rest;
    TRY(remaining_claim_calculate(c, plan->counted_until, &rest));
    if (rest.is_deducted &&
        claim_payment_split_total(rest.remaining_amounts) == settlement_instalments_total_fen(plan))
        return GZ_OK;
    return json_append(warnings, json_string("方案的总额与本院重算的欠款不同，或者无法重算："
                                             "预填的利息、罚息和复利由总额倒推，请核对。"));
}

enum gz_err mediation_statement_prefilled_form(const struct case_with_defendants *court_case,
                                               json_t                           **out)
{
    DEFER(settlement_filing_fini) struct settlement_filing                    s = {0};
    DEFER(prefilled_operative_form_fini) struct prefilled_operative_part_form terms = {0};
    DEFER(form_fini) struct form                                              form = {0};
    const struct decoded_suit     *c = &court_case->decoded;
    const struct decision_document paper = {DECIDED_BY_SETTLEMENT, c->today, .is_draft = true};
    TRY(settlement_filing_load_newest_with_content(c, &s));
    TRY(prefilled_operative_form_build(court_case, &paper, &terms));
    add_mediation_effective_date_fields(&form, c, &s);
    TRY(form.failure);
    if (json_array_extend(form.fields, terms.fields) != 0) return GZ_MEMORY;
    DEFER(json_unref) json_t *warnings = mediation_form_warnings_json(c, &s);
    TRY(warn_of_uncounted_repayments(c, &s, warnings));
    if (settlement_filing_offers_plan(&s)) TRY(warn_of_assumed_split(c, &s.plan.terms, warnings));
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("fields", json_incref(form.fields)),
                            PUT("paper_form", json_incref(terms.paper_form)),
                            PUT("warnings", json_incref(warnings))));
}

/* --- parsing the mediation statement form that the judge has filled in ------------------------ */

void mediation_statement_fini(struct mediation_statement *m)
{
    validated_operative_part_fini(&m->prepared);
    settlement_filing_fini(&m->request);
    form_fini(&m->form);
}

static enum gz_err read_plaintiff_consent(const struct decoded_suit  *c,
                                          struct mediation_statement *m)
{
    DEFER(wiped_buf_fini) struct buf remark = {0};
    struct validated_operative_part *p = &m->prepared;
    const char                      *stated = json_member_str(m->form.values, "consent");
    const enum plaintiff_consent     consent =
        determine_plaintiff_settlement_consent(&m->request, c, &p->part);
    m->is_as_requested = consent == PLAINTIFF_BY_REQUEST || strcmp(stated, AS_REQUESTED) == 0;
    m->lacks_consent = consent == PLAINTIFF_NO_CONSENT && stated[0] == 0;
    if (stated[0] == 0) return GZ_OK;
    TRY(buf_add_all(&remark, stated,
                    p->remark[0] == 0 ? "" : clause_separator_after(bytes_str(stated)), p->remark));
    p->remark = pool_copy_string(&p->pool, buf_bytes(&remark));
    return pool_check_for_failed_allocation(&p->pool);
}

enum gz_err mediation_statement_parse_form(const struct case_with_defendants *court_case,
                                           const json_t *answers, struct bytes pdf,
                                           struct mediation_statement *out, struct buf *why)
{
    DEFER(decision_document_fini) struct decision_document paper = {.is_draft = pdf.n == 0};
    const struct operative_part                           *terms = &out->prepared.part;
    const struct decoded_suit                             *c = &court_case->decoded;
    TRY(settlement_filing_load_newest_with_content(c, &out->request));
    out->form = (struct form){.body = answers, .today = c->today};
    add_mediation_effective_date_fields(&out->form, c, &out->request);
    TRY(form_finish_and_report_errors(&out->form, why));
    out->pdf = pdf;
    out->on = json_member_date(out->form.values, "on");
    out->is_in_force_at_once = json_member_is(out->form.values, "effect", BY_TRANSCRIPT);
    TRY(decision_document_from_pdf(DECIDED_BY_SETTLEMENT, out->on, pdf, &paper));
    TRY(operative_part_validate(court_case, &paper, answers, &out->prepared, why));
    if (awarded_sums_total(terms->sums) > 0 && terms->instalments.n == 0 && terms->days_to_pay < 0)
        return refuse(why, GZ_MALFORMED, "“分期”和“履行天数”均未填写：请写明付款的期限");
    return read_plaintiff_consent(c, out);
}

/* --- issuing the mediation statement ---------------------------------------------------------- */

struct mediation_issuance_context {
    struct court_staff_context       *desk;
    struct bytes                      reference;
    const struct mediation_statement *mediation;
    struct buf                       *why;
};

static enum gz_err add_mediation_effective_date_to_docket(
    const struct mediation_issuance_context *x)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    DEFER(json_unref) json_t                *entry_fields =
        JSON_OBJECT_OF(PUT("code", "effective"), PUT("on", x->mediation->on));
    const struct staff_action_request order = {
        "docket", x->reference, .text = BYTES_LIT("各方同意在调解协议上签名后即生效"),
        .docket_fields = entry_fields};
    return entry_fields == NULL
               ? GZ_MEMORY
               : manual_docket_entry_add_in_transaction(x->desk, &order, &suit, x->why);
}

static enum gz_err store_mediation_terms(void *ctx, struct filing_row *suit)
{
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    const struct mediation_issuance_context     *x = ctx;
    TRY(decoded_suit_init(&c, x->desk, suit));
    TRY(operative_part_store(&c, &x->mediation->prepared, suit));
    return x->mediation->is_in_force_at_once ? add_mediation_effective_date_to_docket(x) : GZ_OK;
}

enum gz_err mediation_statement_issue(struct court_staff_context *d, struct bytes reference,
                                      const struct mediation_statement *m, struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    struct mediation_issuance_context        x = {d, reference, m, why};
    const char *reason = json_member_str(m->prepared.form.values, "reason");
    if (m->lacks_consent)
        return refuse(why, GZ_CONFLICT,
                      "条款与原告申请的方案不同：请由原告重新申请，或先登记原告当庭同意");
    struct paper_reasons reasons;
    TRY(paper_reasons_decode(m->form.body, &reasons, why));
    DEFER(json_unref) json_t *entry_fields =
        JSON_OBJECT_OF(PUT("code", "decision"), PUT("result", "mediation"), PUT("on", m->on),
                       PUT_IF(reason[0] != 0, "reason", reason),
                       PUT(PAPER_REASON_KEY, (const char *)reasons.for_paper));
    const struct staff_action_request order = {"docket", reference, .pdf = m->pdf,
                                               .version = m->prepared.version,
                                               .docket_fields = entry_fields};
    if (entry_fields == NULL) return GZ_MEMORY;
    return manual_docket_entry_add_with_hook(
        d, &order, (struct docket_entry_hook){store_mediation_terms, &x}, &suit, why);
}
