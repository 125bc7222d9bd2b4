#include "app/court/desk/operative_part_confirmation.h"

#include "app/court/filing_file_storage.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/judicial_findings.h"
#include "app/court/desk/proposed_operative_part.h"
#include "app/court/filing_status.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/court_chain_records.h"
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
#include "litigation/loan_event.h"
#include "store/court/status_webhook_queue.h"

#define UNCOMPARED_KEY   "uncompared_reason"
#define UNCOMPARED_LABEL "未与文书核对一致的理由"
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
    struct docket_entries_of_court_decision d, enum decision_document_kind appeal_outcome_kind)
{
    const bool is_second = d.newest_entry->code == DOCKET_APPEAL_DECISION;
    if (is_second && appeal_outcome_kind != DECIDED_BY_UNKNOWN) return appeal_outcome_kind;
    const struct docket_entry *e =
        is_second && d.operative_part_entry != NULL ? d.operative_part_entry : d.newest_entry;
    return e->result == RESULT_MEDIATION ? DECIDED_BY_SETTLEMENT : DECIDED_BY_JUDGMENT;
}

enum gz_err decision_document_load_from_case(const struct decoded_suit  *c,
                                             enum decision_document_kind wanted,
                                             struct decision_document *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf              pdf = {0};
    const struct docket                          *docket = &c->status.progress.docket;
    const struct docket_entries_of_court_decision d = docket_find_standing_court_decision(docket);
    const struct docket_entry                    *paper =
        docket_find_entry_with_decision_pdf(c->status.stored, docket);
    const char *obstacle = case_operative_part_why_not_confirmable(c);
    if (obstacle != NULL) return refuse(why, GZ_CONFLICT, obstacle);
    const enum gz_err e = case_docket_file_read(c, docket_entry_file_hash(paper), SIZE_MAX, &pdf);
    if (e != GZ_MISSING) TRY(e);
    out->replaces_operative_part = d.operative_part_entry != NULL;
    return decision_document_from_pdf(classify_judgment_or_settlement(d, wanted),
                                      docket_entry_event_date(d.newest_entry), buf_bytes(&pdf),
                                      out);
}

enum gz_err operative_part_describe_pdf_comparison(const struct operative_part_pdf_check *check,
                                                   const struct decision_document        *decision,
                                                   struct buf                            *out)
{
    const bool is_agreed = decision->kind == DECIDED_BY_SETTLEMENT;
    if (check->match == ORDERS_MATCH_PDF)
        return buf_add_str(out, "所填金额、利率和日期均见于文书主文；各被告的责任须人工核对");
    if (check->match == ORDERS_PDF_HAS_NO_TEXT)
        return buf_add_str(out, decision->sm3[0] == 0 ? "本案未上传文书，无法核对"
                                                      : "文书为扫描件或无法读取，无法核对");
    if (check->match == ORDERS_HEADING_NOT_IN_PDF)
        return buf_add_all(out, "文书中未找到“", is_agreed ? "达成如下协议" : "判决如下",
                           "”，无法核对");
    TRY(buf_add_str(out, "文书主文中未找到"));
    POOL_EACH(one, check->missing)
        TRY(buf_add_all(out, one == check->missing.all ? "" : "、", *one));
    return GZ_OK;
}

/* --- building the form in which a judge confirms the operative part --------------------------- */

static const struct form_field fee_fields[] = {
    {"fee_total", "诉讼费", TYPED_MONEY, .may_be_zero = true,
     .hint = "本案应收的受理费、保全费合计。减半收取的，填减半后的金额。"},
    {"fee", "被告负担的诉讼费", TYPED_MONEY, .may_be_zero = true},
    {"fee_direct", "交纳方式", TYPED_CHOICE,
     .choices = FORM_CHOICES({FEE_TO_COURT, NULL}, {FEE_TO_PLAINTIFF, NULL}),
     .hint = "向法院交纳的，原告预交的该部分由法院退还。"},
    {0}};

/* Adds the form's fields for reasons. A judge who corrects an operative part, or confirms one in a
 * colleague's case, must say why. */
static void add_judge_justification_fields(struct form *form, const struct decoded_suit *c,
                                           const struct decision_document *decision)
{
    const struct form_field reason = {
        "reason", decision->replaces_operative_part ? "更正理由" : "代为确认的理由", TYPED_TEXT,
        .max = REASON_MAX, .hint = "记入流程记录，原告可见。"};
    const struct form_field uncompared = {
        UNCOMPARED_KEY,    UNCOMPARED_LABEL,
        TYPED_TEXT,        .is_optional = decision->text.n > 0 || decision->is_draft,
        .max = REASON_MAX, .hint = "系统无法核对，或文书的写法不同的，请填写。"};
    if (decision->is_draft && form->body != NULL) return;
    if (decision->replaces_operative_part ||
        case_is_assigned_to_other_judge(c->desk, &c->status.progress.docket))
        form_declare_and_read_field(form, &reason, NULL);
    form_declare_and_read_field(form, &uncompared, NULL);
}

static struct operative_part_form build_operative_part_form(
    const struct decoded_suit *c, const struct decision_document *decision,
    struct memory_pool *pool)
{
    struct operative_part_form f = {decision->kind, days_since_1970_or_zero(decision->decided_on),
                                    .day_base = 360, .fee_fields = fee_fields,
                                    .other_hint = "如优先受偿权、继承人的责任范围。请照文书填写。"};
    POOL_EACH(one, c->filing.parties) {
        const struct operative_part_form_defendant d = {one->position, one->label, "",
                                                        LIABLE_UNNAMED};
        if (one->role == CASE_DEFENDANT && court_case_has_party(&c->status.progress, one->position))
            POOL_APPEND(pool, f.defendants, &d);
    }
    return f;
}

void prefilled_operative_form_fini(struct prefilled_operative_part_form *o)
{
    json_decref(o->fields);
    pool_fini(&o->pool);
}

/* Builds the form in which the judge confirms what a decision orders. The form is prefilled, and
 * the prefilled amounts are compared with the decision's text. Liabilities are not compared, so
 * this works even if a defendant's liability is still to be chosen. */
enum gz_err prefilled_operative_form_build(const struct decoded_suit            *c,
                                           const struct decision_document       *decision,
                                           struct prefilled_operative_part_form *out)
{
    DEFER(case_operative_part_fini) struct case_operative_part proposed = {0};
    DEFER(form_fini) struct form                               form = {0};
    const enum gz_err e = operative_part_propose(c, decision->kind, &proposed);
    if (e != GZ_MISSING) TRY(e);
    DEFER(json_unref)
    json_t *known = e == GZ_OK ? operative_part_form_answers(&proposed.part) : NULL;
    struct operative_part_form f = build_operative_part_form(c, decision, &out->pool);
    f.initial_values = known;
    operative_part_form_declare_fields(&form, &f);
    add_judge_justification_fields(&form, c, decision);
    TRY(form.failure);
    out->fields = json_incref(form.fields);
    out->is_checked = e == GZ_OK && proposed.part.counted_until != 0 && !decision->is_draft;
    if (out->is_checked)
        TRY(operative_part_check_against_pdf(&proposed.part, buf_bytes(&decision->text), &out->pool,
                                             &out->check));
    return pool_check_for_failed_allocation(&out->pool);
}

/* --- validating the operative part that the judge has entered --------------------------------- */

void validated_operative_part_fini(struct validated_operative_part *p)
{
    form_fini(&p->form);
    pool_fini(&p->pool);
}

static enum gz_err compare_operative_part_with_pdf_text(const struct decision_document  *decision,
                                                        struct validated_operative_part *p,
                                                        struct buf                      *why)
{
    struct operative_part_pdf_check check;
    TRY(operative_part_check_against_pdf(&p->part, buf_bytes(&decision->text), &p->pool, &check));
    p->part.is_compared = check.match == ORDERS_MATCH_PDF;
    if (p->part.is_compared) return GZ_OK;
    p->part.reason = json_member_str(p->form.values, UNCOMPARED_KEY);
    if (p->part.reason[0] != 0) return GZ_OK;
    TRY(operative_part_describe_pdf_comparison(&check, decision, why));
    return refuse_all(why, GZ_MALFORMED, "：以文书为准，请更正；确实无误的，请填写“",
                      UNCOMPARED_LABEL, "”");
}

enum gz_err operative_part_validate(const struct decoded_suit      *c,
                                    const struct decision_document *decision, const json_t *answers,
                                    struct validated_operative_part *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf remark = {0};
    const struct operative_part_form f = build_operative_part_form(c, decision, &out->pool);
    if (!account_role_allows(&c->desk->user, ACT_DESK_RULE))
        return refuse(why, GZ_DENIED, "判项须由法官确认");
    out->form = (struct form){.body = answers, .today = c->today};
    operative_part_form_declare_fields(&out->form, &f);
    add_judge_justification_fields(&out->form, c, decision);
    out->part = operative_part_form_read(&out->form, &f, &out->pool);
    TRY(form_finish_and_report_errors(&out->form, why));
    out->part.case_number = pool_copy_string(&out->pool, bytes_str(c->status.case_number));
    out->part.pdf_hash = pool_copy_string(&out->pool, bytes_str(decision->sm3));
    out->version = c->suit->version;
    if (!decision->is_draft) TRY(compare_operative_part_with_pdf_text(decision, out, why));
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

/* --- striking out operative parts ------------------------------------------------------------- */

/* Whether the entry to be struck has no PDF and merely repeats a decision that stays in the
 * docket. */
static bool is_duplicate_entry_of_decision(const struct decoded_suit *c,
                                           const struct docket_entry *entry)
{
    if (entry->file_hash[0] != 0) return false;
    const struct docket *docket = &c->status.progress.docket;
    const size_t         since = docket_find_standing_court_decision(docket).first_entry_index;
    DOCKET_EACH(e, docket)
        if (e->index >= since && e->index != entry->index && e->code == entry->code &&
            e->result == entry->result)
            return true;
    return false;
}

enum gz_err operative_part_strike_if_decision_struck(const struct decoded_suit *c,
                                                     const struct docket_entry *struck,
                                                     struct filing_row         *suit)
{
    if (!docket_entry_decides_claim(struck) || is_duplicate_entry_of_decision(c, struck))
        return GZ_OK;
    const bool is_void = settlement_is_void(&c->status.progress);
    DOCKET_EACH(e, &c->status.progress.docket) {
        const bool is_signature = is_void && e->code == DOCKET_DECISION_SERVED;
        if ((e->code != DOCKET_OPERATIVE && !is_signature) || e->index < struck->index) continue;
        DEFER(json_unref)
        json_t *members =
            docket_fields_to_cancel_entry(docket_entry_stored_json(c->status.stored, e));
        const struct docket_entry_draft strike = {
            account_role_allows(&c->desk->user, ACT_DESK_RULE) ? BY_JUDGE : BY_CLERK,
            docket_code_name(DOCKET_STRUCK), c->desk->now, .text = "所属裁判的登记已撤销",
            .extra_fields = members};
        TRY(members == NULL ? GZ_MEMORY
                            : filing_status_apply_change(suit, c->status.stored, &strike));
    }
    return GZ_OK;
}
