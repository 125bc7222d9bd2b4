#include "app/litigation/judged/officer_form.h"

#include <stdio.h>

#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/paper_doubts.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/claim_beside_paper.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/views/suit_papers.h"
#include "app/litigation/judged/officer_fees.h"
#include "app/litigation/judged/parse_operative_part_form.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/json_value_parsers.h"
#include "store/litigation/court_document.h"

#define OPTIONAL .is_optional = true
#define TEXT     .type = TYPED_TEXT, .max = JUDGED_LINE_MAX

void officer_form_fini(struct officer_form *f)
{
    json_decref(f->earlier);
    json_decref(f->amended);
    json_decref(f->statement);
    json_decref(f->initial_values);
    json_decref(f->notes);
    buf_fini(&f->papers_seen);
    pool_fini(&f->pool);
}

/* --- finding the paper ------------------------------------------------------------------------ */

struct expected_paper officer_form_expected_paper(const struct decided_suit_context *s,
                                                  enum decision_document_kind        kind)
{
    const struct decision_shelf shelf = decided_suit_shelf(s);
    const bool is_of_appeal = received_decision_instance(&shelf) == DECIDED_IN_SECOND_INSTANCE;
    const enum docket_entry_outcome title = kind == DECIDED_BY_SETTLEMENT ? RESULT_MEDIATION
                                            : kind == DECIDED_BY_JUDGMENT ? RESULT_JUDGMENT
                                                                          : RESULT_ABSENT;
    return (struct expected_paper){is_of_appeal ? DOCKET_APPEAL_DECISION : DOCKET_DECISION,
                                   .kind = title};
}

static bool is_uploaded_by(const struct suit_in_history *suit, const char *record,
                           const char *officer)
{
    POOL_EACH(e, suit->entries)
        if (e->kind == ENTRY_IS_PAPER && strcmp(e->record, record) == 0)
            return strcmp(e->entered.account, officer) == 0;
    return false;
}

/* GZ_MISSING: the docket names the court's PDF, but it is not yet downloaded. */
static enum gz_err check_is_held(struct db *db, const struct received_decision *paper)
{
    DEFER(court_document_fini) struct court_document document = {0};
    struct hash                                      sm3;
    if (paper->filing_id == 0) return GZ_OK;
    if (text_from_hex(bytes_str(paper->key), sm3.b, sizeof sm3.b) != GZ_OK) return GZ_MISSING;
    return court_document_get(db, paper->filing_id, sm3, &document);
}

enum gz_err officer_form_add_paper_names(const struct decided_suit_context *s, const char *officer,
                                         struct buf *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct decision_shelf         shelf = decided_suit_shelf(s);
    const struct received_decisions     papers =
        received_decision_list(&shelf, received_decision_instance(&shelf), &pool);
    POOL_EACH(paper, papers) {
        const enum gz_err e = check_is_held(s->db, paper);
        if (e == GZ_MISSING || is_uploaded_by(s->debt->suit, paper->key, officer)) continue;
        TRY(e);
        TRY(buf_add_all(out, paper->key, " "));
    }
    return pool_check_for_failed_allocation(&pool);
}

/* The court may have sent any file. GZ_MALFORMED: the form's note says what is wrong. */
static enum gz_err check_court_pdf(struct officer_form *f, struct decision_paper *paper)
{
    DEFER(wiped_buf_fini) struct buf why = {0}, note = {0};
    const struct decision_shelf      shelf = decided_suit_shelf(f->suit);
    const struct expected_paper      step =
        officer_form_expected_paper(f->suit, f->beside.definition.document_kind);
    const enum gz_err e = received_decision_check(&shelf, step, paper, &why);
    if (e != GZ_MALFORMED) return e;
    TRY(buf_add_str(&note, "法院发来的文书未用于填表。"));
    TRY(buf_add(&note, buf_bytes(&why)));
    if (f->notes == NULL) f->beside.form.notes = f->notes = json_array();
    TRY(json_append(f->notes, json_of_bytes(buf_bytes(&note))));
    return GZ_MALFORMED;
}

static enum gz_err try_stored_paper(const struct received_decision *stored, struct officer_form *f)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    const struct decision_shelf                      shelf = decided_suit_shelf(f->suit);
    if (paper_form_is_readable(&f->beside.form)) return GZ_OK;
    enum gz_err e = received_decision_read(&shelf, stored, SCANS_ARE_RECOGNISED, &paper);
    if (e == GZ_OK && stored->filing_id != 0 && paper.text.n > 0) e = check_court_pdf(f, &paper);
    /* A paper that is only doubted stays unseen, so that it is still held against the entry. */
    if (e == GZ_MISSING || paper.needs_reason) return GZ_OK;
    if (e != GZ_MALFORMED) {
        TRY(e);
        TRY(claim_beside_paper_read(&f->beside, &paper));
        if (f->stored_paper == NULL || paper_form_is_readable(&f->beside.form))
            f->stored_paper = stored;
    }
    return buf_add_all(&f->papers_seen, f->papers_seen.n == 0 ? "" : " ", stored->key);
}

static enum gz_err find_readable_paper(struct officer_form *f)
{
    const struct decision_shelf     shelf = decided_suit_shelf(f->suit);
    const struct received_decisions papers =
        received_decision_list(&shelf, received_decision_instance(&shelf), &f->pool);
    TRY(received_decision_gather(&shelf, SCANS_ARE_RECOGNISED, &f->pool, &f->beside.further));
    POOL_EACH(stored, papers)
        if (stored->filing_id != 0) TRY(try_stored_paper(stored, f));
    POOL_EACH(stored, papers)
        if (stored->filing_id == 0) TRY(try_stored_paper(stored, f));
    return GZ_OK;
}

/* --- values that do not come from the paper --------------------------------------------------- */

/* What the answers say of a defendant whom `named` lacks. */
enum unnamed_defendant { UNNAMED_AS_SUED, UNNAMED_LEFT_OPEN };
static void add_liabilities(const struct filed_claim *claim, struct liable_parties named,
                            enum unnamed_defendant unnamed, json_t *answers)
{
    POOL_EACH(sued, claim->liable) {
        struct money max = {0};
        if (sued->max_liability != NULL)
            (void)input_money_decode(bytes_str(sued->max_liability), &max);
        struct liable_party party = {sued->key,
                                     unnamed == UNNAMED_AS_SUED ? sued->liability : LIABLE_UNNAMED,
                                     .limit = money_fen(max)};
        POOL_EACH(one, named)
            if (strcmp(one->key, sued->key) == 0) party = *one;
        party.party_number = (int)(sued - claim->liable.all) + 1;
        operative_part_form_prefill_party_liability(&party, answers);
    }
}

static json_t *answers_of_part(const struct decided_suit_context *s, const json_t *stored,
                               const struct operative_part *part, enum unnamed_defendant unnamed)
{
    json_t *answers = json_deep_copy(stored);
    operative_part_form_prefill_interest(part->periods, answers);
    operative_part_form_prefill_priorities(part->priorities, answers);
    add_liabilities(&s->debt->claim, part->liable, unnamed, answers);
    return answers;
}

static json_t *answers_of_plan(const struct decided_suit_context *s)
{
    struct operative_part planned = *s->debt->plan_terms;
    planned.liable.n = 0;
    json_t *answers = operative_part_form_answers(&planned);
    add_liabilities(&s->debt->claim, s->debt->plan_terms->liable, UNNAMED_LEFT_OPEN, answers);
    return answers;
}

static json_t *answers_in_full(const struct decided_suit_context *s, struct advanced_fees fees)
{
    const struct filed_claim *asked = &s->debt->claim;
    json_t                   *answers = filed_claim_encode(asked);
    fee_fields_propose_in_full(fees, answers);
    json_member_set(answers, "runs", bytes_str(later_interest_labels[CONTINUING_AT_CONTRACT_RATE]));
    add_liabilities(asked, (struct liable_parties){0}, UNNAMED_AS_SUED, answers);
    return answers;
}

/* Whether the claim is known well enough that a person can state that all of it was granted. */
static bool may_state_in_full(const struct decided_suit_context *s)
{
    const struct filed_claim *asked = &s->debt->claim;
    return suit_summarise_decision(s->history, s->reference).document_kind == DECIDED_BY_JUDGMENT &&
           court_operative_part_to_prefill(s->debt->suit) == NULL &&
           s->debt->suit->course.corrections.n == 0 &&
           judgment_last_entered_operative_part(s->history, s->reference) == NULL &&
           asked->has_rates && !asked->has_unread_amendment && asked->interest_until.year != 0;
}

static void grant_priorities(const struct filed_claim *claim, json_t *answers)
{
    for (size_t i = 0; i < claim->collateral.n; i++)
        json_member_set(answers, operative_part_form_key("priority", (int)i + 1).key,
                        bytes_str(priority_labels[true]));
}

static void offer_statement(struct officer_form *f)
{
    const struct decided_suit_context *s = f->suit;
    const struct filed_claim          *claim = &s->debt->claim;
    const struct operative_part       *plan = s->debt->plan_terms;
    const bool is_agreed = f->beside.definition.document_kind == DECIDED_BY_SETTLEMENT;
    if (is_agreed ? plan == NULL : !may_state_in_full(s)) return;
    f->beside.form.statement = f->statement =
        is_agreed ? answers_of_plan(s) : answers_in_full(s, f->beside.form.advanced);
    f->beside.form.statement_label = is_agreed ? "与和解方案相同" : "全部支持";
    if (!is_agreed || strstr(plan->other, claim->collateral_claim) != NULL)
        grant_priorities(claim, f->statement);
}

static const struct court_operative_part *waiting_court_part(const struct officer_form *f)
{
    const struct court_operative_part *sent = court_operative_part_to_prefill(f->suit->debt->suit);
    return sent != NULL && sent->part.document_kind == f->beside.definition.document_kind ? sent
                                                                                          : NULL;
}

/* Whether a readable paper supplies the values, and not the court's data or an entry that stands.
 */
static bool begins_with_paper(const struct officer_form *f)
{
    const struct decided_suit_context *s = f->suit;
    if (waiting_court_part(f) != NULL) return false;
    return judgment_part_to_correct(s->history, s->reference) == NULL ||
           debt_stop_has_cause(s->debt->suit, STOP_PAPER_CONTRADICTS) ||
           debt_stop_has_cause(s->debt->suit, STOP_CORRECTION);
}

/* A settlement does not inherit the days of an earlier judgment, nor a changed judgment anything.
 */
static json_t *earlier_answers(const struct officer_form *f)
{
    const struct decided_suit_context *s = f->suit;
    const struct court_operative_part *sent = waiting_court_part(f);
    const struct judgment_entry       *last =
        judgment_last_entered_operative_part(s->history, s->reference);
    const bool is_agreed = f->beside.definition.document_kind == DECIDED_BY_SETTLEMENT;
    if (sent != NULL) return answers_of_part(s, sent->entry_json, &sent->part, UNNAMED_LEFT_OPEN);
    if (last == NULL || (is_agreed && s->debt->plan_terms != NULL)) return NULL;
    if (begins_with_paper(f) && paper_form_is_readable(&f->beside.form)) return NULL;
    if (s->debt->operative_part == NULL && s->debt->suit->course.appeal_result == RESULT_CHANGED)
        return NULL;
    json_t *answers = answers_of_part(s, last->stored, last->part, UNNAMED_AS_SUED);
    if (is_agreed && last->part->document_kind != DECIDED_BY_SETTLEMENT)
        json_object_del(answers, "days");
    return answers;
}

/* Returns the answers of the entry that a correcting ruling or a changed judgment amends. */
static json_t *amended_answers(const struct officer_form *f)
{
    const struct decided_suit_context *s = f->suit;
    const struct judgment_entry       *last =
        judgment_last_entered_operative_part(s->history, s->reference);
    if (last == NULL || !standing_papers_are_several(&f->beside.further)) return NULL;
    return answers_of_part(s, last->stored, last->part, UNNAMED_LEFT_OPEN);
}

/* --- the suit's form -------------------------------------------------------------------------- */

int64_t officer_form_ledger_rate(const struct judgment_debt_summary *d)
{
    struct debt_restart newest = {0};
    POOL_EACH(e, d->suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_BALANCE)) continue;
        const struct confirmed_balance b = confirmed_balance_of_entry(d->suit, e);
        if (confirmed_balance_is_from_sheet(e) && b.approval != NULL && b.restart.day >= newest.day)
            newest = b.restart;
    }
    const bool is_fixed = newest.interest == RESTART_AT_NAMED_RATE && newest.rate.term == LPR_NONE;
    return d->claim.lacks_complaint && is_fixed ? newest.rate.fixed_rate : 0;
}

static void offer_ledger_rate(struct officer_form *f)
{
    const int64_t rate = officer_form_ledger_rate(f->suit->debt);
    char          percent[RATE_TEXT_SIZE], text[256];
    if (rate == 0) return;
    (void)snprintf(text, sizeof text, "年利率%s%%", rate_format_as_percent(rate, percent));
    f->ledger_rate = pool_copy_string(&f->pool, bytes_str(text));
    (void)snprintf(text, sizeof text,
                   "“不含复利”按台账的%s计算。合同的罚息利率与此不同，或文书另有写明的，"
                   "请选“按另定的年利率”。",
                   f->ledger_rate);
    f->beside.definition.ledger_rate_advice = pool_copy_string(&f->pool, bytes_str(text));
}

/* Whether the earlier answers come from a statement of the judge or of an officer. */
static bool are_earlier_answers_stated(const struct officer_form *f)
{
    const struct court_operative_part *sent = waiting_court_part(f);
    if (f->earlier == NULL) return false;
    if (sent != NULL) return sent->part.outcome.mark == MARK_UNCOMPARED;
    return judgment_last_entered_operative_part(f->suit->history, f->suit->reference)
               ->statement[0] != 0;
}

static enum gz_err propose_values(struct officer_form *f)
{
    f->beside.form.earlier = f->earlier = earlier_answers(f);
    f->beside.form.starts_unchecked = are_earlier_answers_stated(f);
    f->beside.form.amended = f->amended = amended_answers(f);
    f->beside.definition.initial_values = f->initial_values = paper_form_propose(&f->beside.form);
    return f->initial_values == NULL ? GZ_MEMORY : pool_check_for_failed_allocation(&f->pool);
}

enum gz_err officer_form_open(const struct decided_suit_context *s,
                              enum decision_document_kind kind, struct officer_form *out,
                              struct buf *why)
{
    out->suit = s;
    claim_beside_paper_init(&out->beside, &s->debt->claim, kind, &out->pool);
    out->beside.definition.decided_on =
        days_since_1970_or_zero(suit_summarise_decision(s->history, s->reference).latest_on);
    out->beside.form.advanced = officer_fees_advanced(s, out->beside.definition.decided_on);
    offer_ledger_rate(out);
    offer_statement(out);
    const enum gz_err e = find_readable_paper(out);
    if (e == GZ_BUSY) return refuse(why, GZ_BUSY, "暂时无法读取本案的文书：请稍后重试");
    TRY(e);
    TRY(officer_fees_note_omitted(out));
    return propose_values(out);
}

static const struct form_choice payment_orders[] = {{INTEREST_FIRST_LABEL, NULL},
                                                    {PRINCIPAL_FIRST_LABEL, NULL},
                                                    {COSTS_THEN_PRINCIPAL_LABEL, NULL},
                                                    {"文书未写明", NULL},
                                                    {0}};

/* A lower principal of a loan whose term had not ended may be just the part that was due. */
static bool may_leave_principal_open(const struct filed_claim    *claim,
                                     const struct operative_part *p)
{
    const int32_t day = filed_claim_judged_sums(claim, p).day;
    if (p->document_kind != DECIDED_BY_JUDGMENT ||
        p->sums.principal + LOAN_LITTLE_FEN >= claim->sums.principal)
        return false;
    POOL_EACH(note, claim->notes)
        if (date_to_days(note->terms.maturity) > day + 1) return true;
    return false;
}

struct operative_part officer_form_read(struct officer_form *f, struct form *form)
{
    static const struct form_field last[] = {
        {"payment_order", "抵充顺序", TYPED_CHOICE, OPTIONAL, .choices = payment_orders,
         .hint = "文书未写明的，按合同约定的顺序抵充。"},
        {"grounds", "裁判理由", TEXT, OPTIONAL, .hint = "与请求不一致的，请写明原因。"},
        {0}};
    static const struct form_field     reason = {"reason", "理由", TEXT};
    const struct decided_suit_context *s = f->suit;
    f->beside.definition.last_fields = last;
    operative_part_form_declare_fields(form, &f->beside.definition);
    if (judgment_part_to_correct(s->history, s->reference) != NULL)
        form_declare_and_read_field(
            form, &reason,
            court_operative_part_to_prefill(s->debt->suit) != NULL ? "按法院确认的判项更正" : NULL);
    const struct operative_part p = operative_part_form_read(form, &f->beside.definition, &f->pool);
    f->beside.form.may_leave_principal_open =
        (p.sums.principal > 0 || json_object_size(form->errors) == 0) &&
        may_leave_principal_open(&s->debt->claim, &p);
    return p;
}

static json_t *declared_fields(struct officer_form *f)
{
    DEFER(form_fini) struct form form = {0};
    (void)officer_form_read(f, &form);
    return form.failure == GZ_OK ? json_incref(form.fields) : NULL;
}

static json_t *untouched_request(struct officer_form *f)
{
    DEFER(json_unref) json_t *fields = declared_fields(f);
    json_t                   *request = json_object();
    JSON_EACH(field, fields)
        json_object_set(request, json_member_str(field, "key"), json_object_get(field, "known"));
    return request;
}

static json_t *normalised_answers(struct officer_form *f, const json_t *request)
{
    DEFER(form_fini) struct form form = {.body = request, .today = f->suit->today};
    const struct operative_part  part = officer_form_read(f, &form);
    return operative_part_form_answers(&part);
}

bool officer_form_adopts_court_part(struct officer_form *f, const json_t *request)
{
    const struct court_operative_part *sent = waiting_court_part(f);
    if (sent == NULL || !paper_doubts_is_shown(&sent->part)) return false;
    DEFER(json_unref) json_t *typed = normalised_answers(f, request);
    DEFER(json_unref) json_t *untouched = untouched_request(f);
    DEFER(json_unref) json_t *offered = normalised_answers(f, untouched);
    return json_equal(offered, typed);
}

json_t *officer_form_json(struct officer_form *f, const json_t *request)
{
    DEFER(json_unref) json_t    *untouched = request == NULL ? untouched_request(f) : NULL;
    const json_t                *answers = request == NULL ? untouched : request;
    DEFER(form_fini) struct form form = {.body = answers, .today = f->suit->today};
    const struct operative_part  typed = officer_form_read(f, &form);
    json_t                      *beside = paper_form_json(&f->beside.form, &form, &typed);
    if (officer_form_adopts_court_part(f, answers))
        json_object_update_new(
            beside, JSON_OBJECT_OF(PUT("says", "以下为法官对照文书确认的判项：请核对后采用"),
                                   PUT("reasons", json_array()), PUT("sentences", json_array())));
    if (f->ledger_rate != NULL)
        json_object_set_new(beside, "ledger_rate", json_string(f->ledger_rate));
    return JSON_OBJECT_OF(PUT("fields", declared_fields(f)), PUT("paper_form", beside),
                          PUT_IF_ANY("deduction", parse_operative_part_question(f, answers)));
}
