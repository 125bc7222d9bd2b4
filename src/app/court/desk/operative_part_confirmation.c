#include "app/court/desk/operative_part_confirmation.h"

#include "app/court/filing_file_storage.h"
#include "app/court/desk/ancillary_form.h"
#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/judicial_findings.h"
#include "app/court/desk/proposed_operative_part.h"
#include "app/court/filing_status.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/court_chain_records.h"
#include "app/form/interest_period_form.h"
#include "app/form/operative_part_form.h"
#include "app/operative_part_json.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/judged/paper_orders.h"
#include "litigation/loan_event.h"
#include "store/court/status_webhook_queue.h"

enum { REASON_MAX = 200 /* the most characters in a judge's reason */ };

/* --- loading the judgment or mediation statement and the text of its PDF ---------------------- */

void decision_document_fini(struct decision_document *p)
{
    wiped_buf_fini(&p->text);
}

/* An unreadable PDF is treated as having no text, so that the judge can still confirm the operative
 * part. */
enum gz_err decision_document_from_pdf(enum decision_document_kind kind, struct date on,
                                       struct bytes pdf, struct decision_document *out)
{
    out->kind = kind;
    out->decided_on = on;
    if (pdf.n == 0) return GZ_OK;
    const struct hash sm3 = hash_of(SUITE_GM, pdf);
    text_to_hex(BYTES_OF(sm3.b), out->sm3);
    const enum gz_err e = pdf_tool_extract_plain_text(pdf, &out->text);
    if (e != GZ_OK || !text_says_something(buf_bytes(&out->text))) out->text.n = 0;
    return e == GZ_BUSY || e == GZ_MEMORY ? e : GZ_OK;
}

static enum decision_document_kind classify_judgment_or_settlement(
    struct case_decision d, enum decision_document_kind appeal_outcome_kind)
{
    if (d.result == RESULT_SETTLED) return DECIDED_BY_SETTLEMENT;
    const bool is_second =
        d.newest_entry->code == DOCKET_APPEAL_DECISION && d.result != RESULT_CHANGED;
    if (is_second && appeal_outcome_kind != DECIDED_BY_UNKNOWN) return appeal_outcome_kind;
    const struct docket_entry *e =
        is_second && d.operative_part_entry != NULL ? d.operative_part_entry : d.newest_entry;
    return e->result == RESULT_MEDIATION ? DECIDED_BY_SETTLEMENT : DECIDED_BY_JUDGMENT;
}

enum gz_err decision_document_load_from_case(const struct decoded_suit  *c,
                                             enum decision_document_kind wanted,
                                             struct decision_document *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf pdf = {0};
    const struct docket             *docket = &c->status.progress.docket;
    const struct case_decisions      list = case_decisions_read(docket);
    const struct case_decision       d = list.result == RESULT_UPHELD ? list.orders : list.title;
    const struct docket_entry       *paper =
        list.result == RESULT_UPHELD
                  ? d.paper
                  : docket_find_entry_with_decision_pdf(c->status.stored, docket);
    const char *obstacle = case_operative_part_why_not_confirmable(c);
    if (obstacle != NULL) return refuse(why, GZ_CONFLICT, obstacle);
    const enum gz_err e = case_docket_file_read(c, docket_entry_file_hash(paper), SIZE_MAX, &pdf);
    if (e != GZ_MISSING) TRY(e);
    if (d.correction != NULL) out->correction = d.correction->file_hash;
    out->replaces_operative_part = d.operative_part_entry != NULL;
    return decision_document_from_pdf(classify_judgment_or_settlement(d, wanted),
                                      docket_entry_event_date(d.newest_entry), buf_bytes(&pdf),
                                      out);
}

/* --- building the form in which a judge confirms the operative part --------------------------- */

/* Adds the form's fields for reasons. A judge who corrects an operative part, or confirms one in a
 * colleague's case, must say why. */
static void add_judge_justification_fields(struct form *form, const struct decoded_suit *c,
                                           const struct decision_document *decision)
{
    const struct form_field reason = {
        "reason", decision->replaces_operative_part ? "更正理由" : "代为确认的理由", TYPED_TEXT,
        .max = REASON_MAX, .hint = "记入流程记录，原告可见。"};
    if (decision->replaces_operative_part ||
        case_is_assigned_to_other_judge(c->desk, &c->status.progress.docket))
        form_declare_and_read_field(form, &reason, NULL);
    paper_check_declare_fields(form, decision->text.n == 0 && !decision->is_draft);
}

static struct operative_part_form build_operative_part_form(
    const struct case_with_defendants *c, const struct decision_document *decision,
    struct memory_pool *pool)
{
    struct operative_part_form f = {decision->kind,
                                    days_since_1970_or_zero(decision->decided_on),
                                    .day_base = 360,
                                    .has_contract_rates = true,
                                    .fee_fields = ancillary_form_fee_fields(decision->kind),
                                    .other_hint = "其他栏目没有的判项，请照文书填写，每项一行。",
                                    .collateral = ancillary_form_collateral(c, pool)};
    POOL_EACH(one, c->decoded.filing.parties) {
        const struct operative_part_form_defendant d = {one->position, one->label, "",
                                                        LIABLE_UNNAMED};
        if (one->role == CASE_DEFENDANT &&
            court_case_has_party(&c->decoded.status.progress, one->position))
            POOL_APPEND(pool, f.defendants, &d);
    }
    return f;
}

void prefilled_operative_form_fini(struct prefilled_operative_part_form *o)
{
    json_decref(o->fields);
    pool_fini(&o->pool);
}

static void declare_order_fields(struct form *form, const struct operative_part_form *f)
{
    operative_part_form_declare_fields(form, f);
    if (f->document_kind == DECIDED_BY_JUDGMENT) ancillary_form_declare(form, f->initial_values);
}

static enum gz_err compare_with_papers(const struct case_with_defendants *c,
                                       const struct decision_document    *decision,
                                       const struct operative_part *p, struct memory_pool *pool,
                                       struct paper_check *out)
{
    TRY(paper_check_make(c, p, buf_bytes(&decision->text), pool, out));
    if (decision->correction != NULL) paper_check_allow_for_correction(out);
    return GZ_OK;
}

/* The proposal may be a stored part, which becomes an unconfirmed one again. */
static enum gz_err propose_form_values(const struct case_with_defendants *c,
                                       const struct decision_document    *decision,
                                       struct case_operative_part        *out)
{
    struct operative_part *p = &out->part;
    TRY(operative_part_propose(&c->decoded, decision->kind, out));
    if (out->stored != NULL && !p->is_text_compared)
        ancillary_orders_recover(
            c, paper_orders_find(buf_bytes(&decision->text), decision->kind, &out->pool),
            &out->pool, p);
    p->other = ancillary_orders_own_words(c, p);
    p->pdf_hash = decision->sm3;
    p->is_compared = false;
    return pool_check_for_failed_allocation(&out->pool);
}

enum gz_err prefilled_operative_form_build(const struct case_with_defendants    *c,
                                           const struct decision_document       *decision,
                                           struct prefilled_operative_part_form *out)
{
    DEFER(case_operative_part_fini) struct case_operative_part proposed = {0};
    DEFER(form_fini) struct form                               form = {0};
    const enum gz_err e = propose_form_values(c, decision, &proposed);
    if (e != GZ_MISSING) TRY(e);
    DEFER(json_unref)
    json_t *known = e == GZ_OK ? operative_part_form_answers(&proposed.part) : NULL;
    if (e == GZ_OK) interest_period_form_prefill_undated(&proposed.part, known);
    if (e == GZ_OK) TRY(ancillary_form_prefill(&proposed.part, known));
    struct operative_part_form f = build_operative_part_form(c, decision, &out->pool);
    if (proposed.part.day_base == 0) (void)json_object_del(known, "day_base");
    f.initial_values = known;
    declare_order_fields(&form, &f);
    add_judge_justification_fields(&form, &c->decoded, decision);
    TRY(form.failure);
    out->fields = json_incref(form.fields);
    out->is_checked = e == GZ_OK && (proposed.part.counted_until != 0 || proposed.stored != NULL) &&
                      !decision->is_draft;
    if (out->is_checked)
        TRY(compare_with_papers(c, decision, &proposed.part, &out->pool, &out->check));
    return pool_check_for_failed_allocation(&out->pool);
}

/* --- validating the operative part that the judge has entered --------------------------------- */

void validated_operative_part_fini(struct validated_operative_part *p)
{
    form_fini(&p->form);
    json_decref(p->answers);
    pool_fini(&p->pool);
}

/* Answers the ancillary fields for a program that does not know them. The paper goes before the
 * proposal, unless its orders cannot be read or a ruling has corrected them. */
static enum gz_err answer_ancillary_fields(const struct case_with_defendants *c,
                                           const struct decision_document    *decision,
                                           json_t                            *answers)
{
    DEFER(case_operative_part_fini) struct case_operative_part proposed = {0};
    const enum gz_err e = propose_form_values(c, decision, &proposed);
    if (e != GZ_MISSING) TRY(e);
    const struct bytes orders =
        paper_orders_find(buf_bytes(&decision->text), decision->kind, &proposed.pool);
    TRY(pool_check_for_failed_allocation(&proposed.pool));
    if (orders.n > 0 && decision->correction == NULL)
        ancillary_orders_follow_paper(orders, &proposed.part);
    else if (e == GZ_MISSING) return GZ_OK;
    return ancillary_form_prefill(&proposed.part, answers);
}

static enum gz_err begin_reading(const struct case_with_defendants *c,
                                 const struct decision_document *decision, const json_t *answers,
                                 struct validated_operative_part *out)
{
    out->answers = json_is_object(answers) ? json_deep_copy(answers) : json_object();
    out->form = (struct form){.body = out->answers, .today = c->decoded.today};
    if (out->answers == NULL) return GZ_MEMORY;
    if (decision->kind != DECIDED_BY_JUDGMENT || ancillary_form_is_answered(answers)) return GZ_OK;
    return answer_ancillary_fields(c, decision, out->answers);
}

static enum gz_err read_and_compare(const struct case_with_defendants *c,
                                    const struct decision_document    *decision,
                                    struct validated_operative_part *out, struct buf *why)
{
    const struct operative_part_form f = build_operative_part_form(c, decision, &out->pool);
    struct operative_part           *p = &out->part;
    declare_order_fields(&out->form, &f);
    *p = operative_part_form_read(&out->form, &f, &out->pool);
    TRY(form_finish_and_report_errors(&out->form, why));
    TRY(ancillary_form_read(&out->form, p, why));
    ancillary_orders_finish(c, &out->pool, p);
    p->case_number = pool_copy_string(&out->pool, bytes_str(c->decoded.status.case_number));
    p->pdf_hash = pool_copy_string(&out->pool, bytes_str(decision->sm3));
    return compare_with_papers(c, decision, p, &out->pool, &out->check);
}

enum gz_err operative_part_compare(const struct case_with_defendants *c,
                                   const struct decision_document *decision, const json_t *answers,
                                   json_t **out, struct buf *why)
{
    DEFER(validated_operative_part_fini) struct validated_operative_part typed = {0};
    TRY(begin_reading(c, decision, answers, &typed));
    TRY(read_and_compare(c, decision, &typed, why));
    return json_assign_or_fail_if_null(out, paper_check_json(&typed.check));
}

/* The page sends an empty answer if the complaint gave no day base and the judge chose none. A
 * program that omits the field gets 360 days. */
static enum gz_err check_day_base_is_chosen(const struct operative_part *p, const json_t *answers,
                                            struct buf *why)
{
    const char *typed = json_string_value(json_object_get(answers, "day_base"));
    if (typed == NULL || typed[0] != 0 || (p->periods.n == 0 && p->late_rate[0] == 0)) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "“一年的计息天数”未选择：请照文书或合同选择");
}

enum gz_err operative_part_validate(const struct case_with_defendants *court_case,
                                    const struct decision_document *decision, const json_t *answers,
                                    struct validated_operative_part *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf remark = {0};
    const struct decoded_suit       *c = &court_case->decoded;
    if (!account_role_allows(&c->desk->user, ACT_DESK_RULE))
        return refuse(why, GZ_DENIED, "判项须由法官确认");
    TRY(begin_reading(court_case, decision, answers, out));
    if (!decision->is_draft) add_judge_justification_fields(&out->form, c, decision);
    TRY(read_and_compare(court_case, decision, out, why));
    out->version = c->suit->version;
    TRY(check_day_base_is_chosen(&out->part, answers, why));
    if (!decision->is_draft)
        TRY(paper_check_conclude(&out->check, &out->form, &out->pool, &out->part, why));
    /* The judge's reason is stored in the filing's status, which must not name anybody, so the
     * parties' names in it are masked. */
    TRY(buf_add(&remark, json_member_bytes(out->form.values, "reason")));
    if (remark.n > 0) TRY(merged_filing_mask_parties(c->desk, c->suit, c->filing.stored, &remark));
    out->remark = pool_copy_string(&out->pool, buf_bytes(&remark));
    return pool_check_for_failed_allocation(&out->pool);
}

/* --- entering the operative part in the docket ------------------------------------------------ */

/* The docket entry includes the payment period and instalment dates, so that deadlines can be
 * calculated from the docket alone. */
static json_t *operative_part_docket_fields(const struct operative_part *p)
{
    const struct dated_sums plan = p->instalments;
    return JSON_OBJECT_OF(
        PUT("result", p->document_kind == DECIDED_BY_SETTLEMENT ? "mediation" : "judgment"),
        PUT_IF(p->days_to_pay >= 0, "days", json_integer(p->days_to_pay)),
        PUT_IF(plan.n > 0, "first_due", date_of_days(plan.all[0].day)),
        PUT_IF(plan.n > 0, "until", date_of_days(plan.all[plan.n - 1].day)),
        PUT(DOCKET_ENTERED, json_true()));
}

enum gz_err operative_part_store(const struct decoded_suit             *c,
                                 const struct validated_operative_part *p, struct filing_row *suit)
{
    DEFER(wiped_buf_fini) struct buf file = {0};
    DEFER(json_unref)
    json_t *json = operative_part_to_json(&p->part),
           *members = operative_part_docket_fields(&p->part);
    const struct court_staff_context *d = c->desk;
    char                              now[TIME_TEXT_SIZE];
    if (json == NULL || members == NULL) return GZ_MEMORY;
    TRY(json_add_text(json, &file));
    const struct court_decision record = {
        .kind = p->part.document_kind == DECIDED_BY_SETTLEMENT ? "调解书" : "判决书",
        .filing_json = c->filing.stored,
        .status = c->status.stored,
        .when = time_encode(d->now, BEIJING_MINUTES, now),
        .attachment = court_attachment_of_operative_part(buf_bytes(&file))};
    struct docket_entry_draft entry = {BY_JUDGE, docket_code_name(DOCKET_OPERATIVE), d->now,
                                       .extra_fields = members};
    if (p->remark[0] != 0) entry.text = p->remark;
    TRY(court_decision_put_on_chain(d->court, d->db, suit, &record));
    TRY(court_document_link_to_filing(d->court, d->db, suit,
                                      court_file_from_content(buf_bytes(&file)), OPERATIVE_SLOT,
                                      "判项数据.json", &entry.files));
    TRY(filing_status_apply_change(suit, c->status.stored, &entry));
    TRY(filing_row_update(d->db, suit));
    TRY(staff_action_write_to_audit_log(d, suit, entry.code, (struct bytes){0}));
    return status_webhook_enqueue_for_filing(d->db, suit, d->now);
}

enum gz_err operative_part_store_and_commit(const struct court_staff_context      *d,
                                            struct bytes                           reference,
                                            const struct validated_operative_part *p,
                                            struct filing_row *out, struct buf *why)
{
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    DB_BEGIN(d->db);
    TRY(staff_find_accessible_filing(d, reference, out, why));
    if (!filing_has_no_major_change_since(out, p->version))
        return refuse(why, GZ_CONFLICT, OPERATIVE_OUTDATED);
    TRY(decoded_suit_init(&c, d, out));
    TRY(operative_part_store(&c, p, out));
    TRY(db_commit(d->db));
    d->court->recorded(d->court->ctx);
    return GZ_OK;
}
