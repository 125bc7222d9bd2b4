#include "app/court/desk/operative_part_confirmation.h"

#include "app/court/filing_file_storage.h"
#include "app/court/desk/ancillary_form.h"
#include "app/court/desk/ancillary_orders.h"
#include "app/court/desk/deducted_repayments.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/judicial_findings.h"
#include "app/court/desk/proposed_operative_part.h"
#include "app/court/filing_status.h"
#include "app/court/docket_duplicate_detection.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/court_chain_records.h"
#include "app/decision_paper.h"
#include "app/operative_part_json.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "document/recognition/poppler_pdf_tools.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/correcting_ruling.h"
#include "litigation/judged/paper_orders.h"
#include "litigation/loan_event.h"
#include "store/court/status_webhook_queue.h"

enum { REASON_MAX = 200 /* the most characters in a judge's reason */ };

/* --- loading the judgment or mediation statement and the text of its PDF ---------------------- */

void decision_document_fini(struct decision_document *p)
{
    wiped_buf_fini(&p->text);
    case_operative_part_fini(&p->first);
    pool_fini(&p->pool);
}

static enum gz_err recognise_scan(struct bytes pdf, struct decision_document *out)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    DEFER(buf_fini) struct buf                       why = {0};
    TRY(decision_paper_read(pdf, &paper, &why));
    if (!paper.is_recognised) return GZ_OK;
    out->is_recognised = true;
    out->text.n = 0;
    return buf_add(&out->text, buf_bytes(&paper.text));
}

/* An unreadable PDF is treated as having no text, so that the judge can still confirm the operative
 * part. The file was checked when it came in, so one that has orders is opened only once. */
enum gz_err decision_document_from_pdf(enum decision_document_kind kind, struct date on,
                                       struct bytes pdf, struct decision_document *out)
{
    out->kind = kind;
    out->decided_on = on;
    if (pdf.n == 0) return GZ_OK;
    const struct hash sm3 = hash_of(SUITE_GM, pdf);
    text_to_hex(BYTES_OF(sm3.b), out->sm3);
    enum gz_err e = pdf_tool_extract_plain_text(pdf, &out->text);
    if (e != GZ_OK || !text_says_something(buf_bytes(&out->text))) out->text.n = 0;
    if (e == GZ_OK && judgment_first_order_position(buf_bytes(&out->text)).page == 0)
        e = recognise_scan(pdf, out);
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

/* Gives the text of a further paper, in the pool of the decision. */
static enum gz_err read_further_paper(const struct decoded_suit *c, const char *hash,
                                      struct decision_document *decision, struct bytes *out)
{
    DEFER(wiped_buf_fini) struct buf                       pdf = {0};
    DEFER(decision_document_fini) struct decision_document paper = {0};
    const enum gz_err e = case_docket_file_read(c, hash, SIZE_MAX, &pdf);
    if (e != GZ_MISSING) TRY(e);
    TRY(decision_document_from_pdf(DECIDED_BY_UNKNOWN, (struct date){0}, buf_bytes(&pdf), &paper));
    decision->papers.is_recognised |= paper.is_recognised;
    *out = bytes_str(pool_copy_string(&decision->pool, buf_bytes(&paper.text)));
    return GZ_OK;
}

static enum gz_err load_further_papers(const struct decoded_suit   *c,
                                       const struct case_decisions *list,
                                       struct decision_document    *out)
{
    struct standing_papers *papers = &out->papers;
    papers->is_changed = list->result == RESULT_CHANGED;
    *(papers->is_changed ? &papers->appeal : &papers->first) = buf_bytes(&out->text);
    if (papers->is_changed) {
        TRY(read_further_paper(c, docket_entry_file_hash(list->first.paper), out, &papers->first));
        TRY(case_operative_part_read(c, list->first.operative_part_entry, &out->first));
        papers->first_sums = out->first.part.sums;
    }
    const struct correcting_rulings rulings =
        correcting_ruling_list(&c->status.progress.docket, &out->pool);
    POOL_EACH(ruling, rulings) {
        struct bytes text = {0};
        if (!standing_papers_need_ruling(papers, ruling->on, out->decided_on)) continue;
        TRY(read_further_paper(c, ruling->pdf_hash, out, &text));
        POOL_APPEND(&out->pool, papers->rulings, &text);
    }
    return pool_check_for_failed_allocation(&out->pool);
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
    out->replaces_operative_part = d.operative_part_entry != NULL;
    TRY(decision_document_from_pdf(classify_judgment_or_settlement(d, wanted),
                                   docket_entry_event_date(d.newest_entry), buf_bytes(&pdf), out));
    return load_further_papers(c, &list, out);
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
        (case_is_assigned_to_other_judge(c->desk, &c->status.progress.docket) &&
         !staff_court_is_appeal_court_for(c->desk, c->suit)))
        form_declare_and_read_field(form, &reason, NULL);
}

static void begin_check(const struct case_with_defendants *c,
                        const struct decision_document *decision, struct memory_pool *pool,
                        struct paper_check *out)
{
    const struct operative_part_form paper = {
        decision->kind, .decided_on = days_since_1970_or_zero(decision->decided_on)};
    paper_check_init(out, c, paper, buf_bytes(&decision->text), pool);
    if (standing_papers_are_several(&decision->papers)) out->papers = &decision->papers;
    out->paper.has_paper = decision->sm3[0] != 0;
    out->paper.is_recognised = decision->is_recognised || decision->papers.is_recognised;
}

void prefilled_operative_form_fini(struct prefilled_operative_part_form *o)
{
    json_decref(o->fields);
    json_decref(o->paper_form);
    json_decref(o->deduction);
}

/* Reads out->part from what may be an incomplete form. Wrong fields are left in out->form, which
 * borrows `answers`. */
static enum gz_err read_answers(const json_t *answers, struct validated_operative_part *out)
{
    const struct case_with_defendants *c = out->check.court_case;
    struct operative_part             *p = &out->part;
    form_fini(&out->form);
    out->form = (struct form){.body = answers, .today = c->decoded.today};
    operative_part_form_declare_fields(&out->form, &out->check.definition);
    *p = operative_part_form_read(&out->form, &out->check.definition, &out->pool);
    ancillary_form_read(&out->form, p);
    ancillary_orders_finish(c, &out->pool, p);
    return out->form.failure;
}

static enum gz_err read_and_compare(const json_t *answers, struct validated_operative_part *out)
{
    TRY(read_answers(answers, out));
    if (json_object_size(out->form.errors) == 0)
        return paper_check_compare(&out->check, &out->part);
    out->check.comparison = (struct orders_comparison){.verdict = ORDERS_NOT_FOUND};
    out->check.paper.is_equal = false;
    return paper_check_read(&out->check);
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
    p->is_compared = false;
    p->deducted_until = 0;
    return pool_check_for_failed_allocation(&out->pool);
}

static enum gz_err answers_of_part(const struct operative_part *p, json_t **out)
{
    TRY(json_assign_or_fail_if_null(out, operative_part_form_answers(p)));
    if (p->day_base == 0) (void)json_object_del(*out, "day_base");
    return operative_part_form_prefill_ancillary(p, *out);
}

/* Returns the answers of the draft or the stored part. They are empty if there is neither. */
static enum gz_err answers_before_reading(const struct case_with_defendants *c,
                                          const struct decision_document    *decision,
                                          struct case_operative_part *proposed, json_t **out)
{
    const enum gz_err e = propose_form_values(c, decision, proposed);
    if (e == GZ_MISSING) return json_assign_or_fail_if_null(out, json_object());
    TRY(e);
    return answers_of_part(&proposed->part, out);
}

/* The sums decide what is asked, so the question waits for the principal. */
static enum gz_err ask_about_repayments(const struct decision_document  *decision,
                                        struct validated_operative_part *form, json_t **out)
{
    struct deducted_repayments list;
    if (json_object_get(form->form.values, "principal") == NULL) return GZ_OK;
    TRY(deducted_repayments_find(&form->check.court_case->decoded, &form->part,
                                 decision->decided_on, &form->pool, &list));
    form->check.paper.may_leave_principal_open = list.may_leave_principal_open;
    return deducted_repayments_ask(&list, out);
}

/* The draft fills the form only if the paper has its text, or as the judge's own statement. A
 * stored part fills it for the paper that it was confirmed against, or if nothing can be read. */
static enum gz_err propose_beside_paper(const struct decision_document   *decision,
                                        const struct case_operative_part *proposed, json_t *draft,
                                        struct validated_operative_part *form, json_t **out)
{
    struct paper_form *paper = &form->check.paper;
    const bool         has_draft = json_object_size(draft) > 0;
    TRY(has_draft ? paper_check_compare(&form->check, &proposed->part)
                  : paper_check_read(&form->check));
    if (paper->is_equal) return json_assign_or_fail_if_null(out, json_incref(draft));
    const bool           is_readable = paper_form_is_readable(paper);
    const struct docket *docket = &form->check.court_case->decoded.status.progress.docket;
    if (proposed->stored == NULL) {
        paper->statement = has_draft ? draft : NULL;
        paper->statement_label = proposed->is_claim ? "与诉讼请求相同" : "与草稿相同";
    } else if (is_readable && correcting_ruling_outdates_part(docket)) {
        paper->amended = draft;
    } else if (!is_readable || strcmp(proposed->part.pdf_hash, decision->sm3) == 0) {
        paper->earlier = draft;
    }
    TRY(json_assign_or_fail_if_null(out, paper_form_propose(paper)));
    /* The judge may have changed only figures, so that the values read print the paper's text. */
    if (!is_readable || paper->earlier != NULL) return GZ_OK;
    return read_and_compare(*out, form);
}

enum gz_err prefilled_operative_form_build(const struct case_with_defendants    *c,
                                           const struct decision_document       *decision,
                                           struct prefilled_operative_part_form *out)
{
    DEFER(case_operative_part_fini) struct case_operative_part           proposed = {0};
    DEFER(validated_operative_part_fini) struct validated_operative_part offer = {0};
    DEFER(form_fini) struct form                                         form = {0};
    DEFER(json_unref) json_t *draft = NULL, *first = NULL, *known = NULL;
    struct paper_check       *check = &offer.check;
    begin_check(c, decision, &offer.pool, check);
    TRY(answers_before_reading(c, decision, &proposed, &draft));
    if (decision->first.stored != NULL) TRY(answers_of_part(&decision->first.part, &first));
    check->paper.amended = first;
    if (!decision->is_draft) TRY(propose_beside_paper(decision, &proposed, draft, &offer, &known));
    if (known != NULL && offer.form.body == NULL) TRY(read_answers(known, &offer));
    TRY(ask_about_repayments(decision, &offer, &out->deduction));
    check->definition.initial_values = decision->is_draft ? draft : known;
    operative_part_form_declare_fields(&form, &check->definition);
    add_judge_justification_fields(&form, &c->decoded, decision);
    TRY(form.failure);
    out->fields = json_incref(form.fields);
    TRY(json_assign_or_fail_if_null(&out->paper_form, paper_form_json(&check->paper, &form, NULL)));
    return pool_check_for_failed_allocation(&offer.pool);
}

/* --- validating the operative part that the judge has entered --------------------------------- */

void validated_operative_part_fini(struct validated_operative_part *p)
{
    form_fini(&p->form);
    pool_fini(&p->pool);
}

/* Beside a scan, the form starts with the newest stored part of its kind. */
static enum gz_err note_unchecked_start(const struct decoded_suit      *c,
                                        const struct decision_document *decision,
                                        struct paper_form              *paper)
{
    DEFER(case_operative_part_fini) struct case_operative_part earlier = {0};
    TRY(case_operative_part_read(c, court_status_newest_part(&c->status), &earlier));
    paper->starts_unchecked = earlier.stored != NULL &&
                              earlier.part.document_kind == decision->kind &&
                              earlier.part.outcome.mark == MARK_UNCOMPARED;
    return GZ_OK;
}

enum gz_err operative_part_compare(const struct case_with_defendants *c,
                                   const struct decision_document *decision, const json_t *answers,
                                   json_t **out)
{
    DEFER(validated_operative_part_fini) struct validated_operative_part typed = {0};
    begin_check(c, decision, &typed.pool, &typed.check);
    TRY(read_and_compare(answers, &typed));
    json_t *deduction = NULL;
    TRY(ask_about_repayments(decision, &typed, &deduction));
    json_t *paper_form = paper_form_json(&typed.check.paper, &typed.form, &typed.part);
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("paper_form", paper_form), PUT_IF_ANY("deduction", deduction)));
}

/* A draft needs the days of a year too, although it is held against no paper. */
static enum gz_err check_day_base_is_chosen(const struct validated_operative_part *p,
                                            struct buf                            *why)
{
    const bool bears_interest = p->part.periods.n > 0 || p->part.late_rate[0] != 0;
    if (!bears_interest || json_object_get(p->form.values, "day_base") != NULL) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "“一年的计息天数”未选择：请照文书或合同选择");
}

/* Adds what the orders do not print, but the bank needs for its debt. */
static enum gz_err add_findings(const struct decision_document *decision, const json_t *answers,
                                struct validated_operative_part *p, struct buf *why)
{
    struct deducted_repayments list;
    TRY(deducted_repayments_find(&p->check.court_case->decoded, &p->part, decision->decided_on,
                                 &p->pool, &list));
    if (p->part.not_due < 0 && list.leaves_no_principal_open) p->part.not_due = 0;
    p->check.paper.may_leave_principal_open = list.may_leave_principal_open && !decision->is_draft;
    TRY(paper_form_check_open_principal(&p->check.paper, &p->part, why));
    return deducted_repayments_add_to_part(list, answers, &p->pool, &p->part, why);
}

enum gz_err operative_part_validate(const struct case_with_defendants *court_case,
                                    const struct decision_document *decision, const json_t *answers,
                                    struct validated_operative_part *out, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf remark = {0};
    const struct decoded_suit       *c = &court_case->decoded;
    if (!account_role_allows(&c->desk->user, ACT_DESK_RULE))
        return refuse(why, GZ_DENIED, "判项须由法官确认");
    begin_check(court_case, decision, &out->pool, &out->check);
    TRY(read_and_compare(answers, out));
    if (!decision->is_draft) add_judge_justification_fields(&out->form, c, decision);
    TRY(form_finish_and_report_errors(&out->form, why));
    out->version = c->suit->version;
    out->part.case_number = pool_copy_string(&out->pool, bytes_str(c->status.case_number));
    out->part.pdf_hash = pool_copy_string(&out->pool, bytes_str(decision->sm3));
    TRY(check_day_base_is_chosen(out, why));
    if (out->part.document_kind == DECIDED_BY_SETTLEMENT && out->part.counted_until == 0)
        return refuse(why, GZ_MALFORMED, "“计息截止日”未填写：请填写上述利息算到哪一天");
    TRY(note_unchecked_start(c, decision, &out->check.paper));
    if (!decision->is_draft) TRY(paper_check_conclude(&out->check, answers, &out->part, why));
    TRY(add_findings(decision, answers, out, why));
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
    DEFER(json_unref) json_t        *json = operative_part_to_json(&p->part),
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
    TRY(staff_find_filing_for_docket_entry(d, reference, DOCKET_OPERATIVE, out, why));
    if (!filing_has_no_major_change_since(out, p->version))
        return refuse(why, GZ_CONFLICT, OPERATIVE_OUTDATED);
    TRY(decoded_suit_init(&c, d, out));
    TRY(operative_part_store(&c, p, out));
    TRY(db_commit(d->db));
    d->court->recorded(d->court->ctx);
    return GZ_OK;
}
