/* The motion by which the bank asks the court to confirm an agreed repayment plan in a court
 * settlement (调解书).
 * LAW 民事诉讼法#100 */
#include <stdio.h>

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/draft/generated_exhibit.h"
#include "app/litigation/draft/record_printout.h"
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/views/suit_papers.h"
#include "app/litigation/motion/kinds/motion_builder.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "app/requested_settlement_json.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/filing_settlement_plan.h"

#define AGREEMENT_TITLE "和解协议"

enum { PUBLISH_WAIT_MS = 30000, LIABLE_KEY_SIZE = 24 };
/* A defendant whom the court's list of parties lacks gets a number above this value, so that it
 * cannot clash with a number that the court has assigned. */
enum { UNLISTED_PLACES = 1000 };

struct settlement_defendant {
    struct sued_party sued;
    int               party_position;
    /* The borrower has agreed to the plan, so the form does not ask about his liability. */
    bool              is_borrower;
    char key[LIABLE_KEY_SIZE]; /* The key of the form field for this defendant's liability. */
};
/* The repayment plan and the defendants, from which both the motion's form and its text are
 * built. */
struct settlement_motion_data {
    struct repayment_settlement  settlement;
    struct settlement_instalment instalment_storage[OWED_INSTALMENTS_MAX];
    /* The agreed repayment plan. Its total is adjusted if a payment made before the offer was later
     * reversed, or was reported late. */
    struct settlement_offer      adjusted_plan;
    const char *collateral_claim; /* the complaint's claim to mortgaged assets, or "" */
    struct {
        struct settlement_defendant *all;
        size_t                       n;
    } defendants;
};

static void settlement_motion_data_fini(struct settlement_motion_data *x)
{
    repayment_settlement_fini(&x->settlement);
}

static int defendant_position_in_court_list(
    const struct loan_history *h, const struct participant_list_as_filed *participant_list,
    const char *party_key)
{
    for (size_t i = 0; i < participant_list->n; i++) {
        const struct party_as_filed *p = &participant_list->all[i];
        const char                  *own =
            party_key_by_number_or_name(h, bytes_str(p->id_number), bytes_str(p->name));
        if (p->role == ON_FILE_DEFENDANT && own != NULL && strcmp(own, party_key) == 0)
            return (int)i + 1;
    }
    return 0;
}

/* Reads the repayment plan and the suit's defendants. For a suit filed on paper the court's party
 * numbers are unknown, so the defendants are numbered locally, for the form only. */
static enum gz_err read_settlement_motion_data(const struct motion_suit_context *m,
                                               struct settlement_motion_data    *x)
{
    DEFER(suit_as_filed_fini) struct suit_as_filed held = {0};
    struct filed_claim                             asked;
    const char                                    *borrower = loan_history_borrower_key(m->history);
    TRY(repayment_settlement_read(m->l->bank, m->l->db, m->facts->matter_id, &x->settlement));
    x->adjusted_plan = settlement_offer_raise_last_instalment(
        &x->settlement.agreed,
        m->history->plan.standing.total - money_fen(x->settlement.agreed.sum),
        x->instalment_storage);
    x->adjusted_plan = settlement_offer_deduct_paid(
        &x->adjusted_plan, m->history->plan.paid_before_cut_off, x->instalment_storage);
    TRY(filed_claim_read(m->l, m->loaded, m->history, &x->settlement.pool, &asked));
    x->collateral_claim = asked.collateral_claim;
    const enum gz_err e = suit_as_filed_read(m->loaded, &held);
    if (e != GZ_MISSING) TRY(e);
    POOL_EACH(party, asked.liable) {
        const int place =
            e == GZ_OK ? defendant_position_in_court_list(
                             m->history, suit_as_filed_participants_at(&held, NULL), party->key)
                       : 0;
        struct settlement_defendant one = {
            *party, place, .is_borrower = borrower != NULL && strcmp(party->key, borrower) == 0};
        if (place == 0) one.party_position = UNLISTED_PLACES + (int)x->defendants.n + 1;
        (void)snprintf(one.key, sizeof one.key, "liable.%d", one.party_position);
        POOL_APPEND(&x->settlement.pool, x->defendants, &one);
    }
    return pool_check_for_failed_allocation(&x->settlement.pool);
}

/* --- building the motion's form --------------------------------------------------------------- */

/* Adds the form field for one defendant's liability. No option is preselected, so that nobody is
 * released or bound unnoticed. */
static enum gz_err add_form_field_for_defendant_liability(
    struct motion_builder *d, const struct settlement_defendant *defendant)
{
    const enum liability      sued_as = defendant->sued.liability;
    DEFER(json_unref) json_t *label = json_sprintf("%s的责任", defendant->sued.name);
    DEFER(json_unref) json_t *hint = json_sprintf("起诉时主张：%s。", liability_labels[sued_as]);
    DEFER(json_unref) json_t *options =
        json_pack("[s, s*, s]", liability_labels[sued_as],
                  sued_as == LIABLE_JOINT ? NULL : liability_labels[LIABLE_JOINT],
                  liability_labels[LIABLE_NONE]);
    if (label == NULL || hint == NULL || options == NULL) return GZ_MEMORY;
    return motion_add_form_field(d,
                                 &(struct form_field){defendant->key, json_string_value(label),
                                                      TYPED_CHOICE, .options = options,
                                                      .hint = json_string_value(hint)},
                                 NULL);
}

static enum gz_err add_settlement_terms_fields(struct motion_builder               *d,
                                               const struct settlement_motion_data *x)
{
    const struct form_field on_default = {
        "on_default", "任一期未付", TYPED_CHOICE,
        .choices = FORM_CHOICES({on_default_labels[DEFAULT_ALL_DUE], NULL},
                                {on_default_labels[DEFAULT_EACH_DUE], NULL})};
    static const struct form_field other = {
        "other",
        "其他条款",
        TYPED_LINES,
        .is_optional = true,
        .max = FILING_PLAN_OTHER_MAX,
        .hint = "保留抵押权、质权的，请在此写明。还款金额和日期不能在此修改。"};
    POOL_EACH(one, x->defendants)
        if (!one->is_borrower) TRY(add_form_field_for_defendant_liability(d, one));
    TRY(motion_add_form_field(d, &on_default, on_default_labels[DEFAULT_ALL_DUE]));
    return motion_add_form_field(d, &other, x->collateral_claim);
}

static enum gz_err build_settlement_form(struct motion_builder *d)
{
    DEFER(settlement_motion_data_fini) struct settlement_motion_data x = {0};
    TRY(motion_check_suit_not_ended(d));
    if (motion_has_court_decided_suit(d))
        return refuse(d->why, GZ_CONFLICT, "法院已作出裁判或调解书，不能再申请调解");
    if (agreed_plan_from_offers(&d->context->history->plan)->standing.state !=
        INSTALMENT_PLAN_RUNNING)
        return refuse(d->why, GZ_CONFLICT, "没有履行中的和解方案：请先在“和解”中达成方案");
    if (motion_latest_suit_event(d, ON(ACCEPTED)) == NULL)
        return refuse(d->why, GZ_CONFLICT, "法院尚未立案：请在立案后申请，或撤回起诉");
    const bool waits = d->file.is_motion_pending[MOTION_SETTLEMENT];
    TRY(read_settlement_motion_data(d->context, &x));
    motion_watch_fact_for_changes(d, "和解方案",
                                  money_cmp(x.adjusted_plan.sum, x.settlement.agreed.sum) == 0
                                      ? json_integer(x.settlement.agreed.number)
                                      : json_pack("[I, o]", (json_int_t)x.settlement.agreed.number,
                                                  json_of_money(x.adjusted_plan.sum)));
    (void)motion_watch_bank_account_for_changes(d);
    json_object_set_new(
        d->form, "says",
        json_sprintf("%s按已达成的还款方案，请求法院制作调解书。调解书可以申请强制执行；"
                     "法院出具前，缴费、举证和开庭照常。",
                     waits ? "本申请将取代法院已收到的申请，各被告须重新表态。" : ""));
    return add_settlement_terms_fields(d, &x);
}

/* --- attaching the settlement agreement as evidence ------------------------------------------- */

static const struct voucher_record *find_settlement_agreement_record(const struct loan_facts *f,
                                                                     int64_t offer_number)
{
    char number[TEXT_U64_SIZE];
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (record_is_current_and_of_kind(f, r, "loan.settlement") &&
            bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE)) &&
            bytes_eq(loan_field_value(f, r, "offer_no"),
                     bytes_str(text_of_u64((uint64_t)offer_number, number))))
            return r;
    return NULL;
}

/* Attaches the settlement agreement as evidence. The agreement's record has no file, so the record
 * is printed as an exhibit. */
static enum gz_err attach_settlement_agreement(struct motion_builder *d, int64_t offer_number,
                                               int64_t evidence_number)
{
    const struct litigation_context *l = d->context->l;
    const struct loan_facts         *f = d->context->facts;
    const struct voucher_record     *r = find_settlement_agreement_record(f, offer_number);
    DEFER(generated_exhibit_fini) struct generated_exhibit e = {.title = AGREEMENT_TITLE};
    DEFER(buf_fini) struct buf                             cited = {0};
    if (r == NULL)
        return refuse(d->why, GZ_CONFLICT, "没有该和解方案的存证记录：请在“和解”中重新达成方案");
    TRY(write_citation_of_records(f, &r, 1, &cited, &e.records_n));
    e.cited_records = buf_bytes(&cited);
    TRY(record_printout_pdf(f, AGREEMENT_TITLE, &r, 1, l->fonts, &e.pdf));
    TRY(exhibits_record_as_evidence(l->bank, l->db, f, d->context->suit->reference, &e, 1, d->why));
    l->on_new_records(l->ctx);
    const enum gz_err waited = exhibits_wait_for_cosigning(l, &e, 1, PUBLISH_WAIT_MS);
    TRY(waited == GZ_BUSY ? refuse(d->why, waited, exhibits_cosigning_delay_reason(l)) : waited);
    json_t *item =
        JSON_OBJECT_OF(PUT("number", evidence_number), PUT("name", AGREEMENT_TITLE),
                       PUT("source", "原告提供"), PUT("proves", "原告与借款人已就还款方案达成和解"),
                       PUT("sm3", hash_of(SUITE_GM, buf_bytes(&e.pdf))), PUT("id", e.id));
    motion_set_filing_field(d, "evidence", json_pack("[o]", item));
    return item == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- writing the motion's text ---------------------------------------------------------------- */

/* Reads one defendant's liability from the form. A guarantor who stays liable keeps the maximum
 * amount from the guarantee contract. */
static struct liable_party read_defendant_liability_from_form(
    const struct motion_builder *d, const struct settlement_defendant *defendant)
{
    struct liable_party p = {"", LIABLE_DEBTOR, .party_number = defendant->party_position};
    struct money        max;
    if (!defendant->is_borrower)
        p.liability = liability_of_label(json_member_str(d->values, defendant->key));
    if (p.liability != LIABLE_NONE && p.liability != LIABLE_DEBTOR &&
        defendant->sued.max_liability != NULL &&
        money_decode(bytes_str(defendant->sued.max_liability), &max) == GZ_OK)
        p.limit = money_fen(max);
    return p;
}

/* Appends a clause on each defendant's liability to `clauses`, and adds a summary and a warning for
 * the reviewer about each defendant but the borrower. */
static enum gz_err write_liability_clauses(struct motion_builder         *d,
                                           struct settlement_motion_data *x,
                                           struct operative_part *terms, json_t *clauses)
{
    bool has_payer = false;
    POOL_EACH(one, x->defendants) {
        DEFER(wiped_buf_fini) struct buf clause = {0};
        const struct liable_party        p = read_defendant_liability_from_form(d, one);
        POOL_APPEND(&x->settlement.pool, terms->liable, &p);
        has_payer |= p.liability != LIABLE_NONE;
        TRY(buf_add_str(&clause, one->sued.name));
        TRY(liable_party_append_liability_text(p, &clause));
        TRY(json_append(clauses, json_of_bytes(buf_bytes(&clause))));
        if (one->is_borrower) continue;
        motion_show_figure_to_reviewer(d, one->sued.name,
                                       p.liability == one->sued.liability
                                           ? NULL
                                           : json_string(liability_labels[one->sued.liability]),
                                       json_string(liability_labels[p.liability]));
        motion_add_reviewer_warning(
            d, json_sprintf(p.liability == LIABLE_NONE
                                ? "本行放弃对%s的请求：调解书生效后，不能再向其主张。"
                                : "%s未参加和解：须经其向法院表示同意，调解书才能确定其责任。",
                            one->sued.name));
    }
    if (!has_payer) return refuse(d->why, GZ_MALFORMED, "须至少有一名被告承担责任：请重新选择");
    return pool_check_for_failed_allocation(&x->settlement.pool);
}

static void add_waiver_and_fee_warnings(struct motion_builder               *d,
                                        const struct settlement_motion_data *x)
{
    const int64_t waived = money_fen(x->adjusted_plan.owed) - money_fen(x->adjusted_plan.sum);
    if (waived > 0)
        motion_add_reviewer_warning(
            d, json_sprintf("方案比欠款少%s：调解书生效后，即使对方违约也不再恢复。",
                            format_yuan_for_display(money_of_fen(waived)).text));
    if (x->collateral_claim[0] != 0 && json_object_get(d->values, "other") == NULL)
        motion_add_reviewer_warning(
            d, json_string("申请未写明担保物的优先受偿权，调解书将不予确认。"));
    motion_add_reviewer_warning(d, json_string("方案未约定诉讼费的负担，由法院调解或决定。"));
}

/* Puts the repayment plan and the settlement agreement into the filing data, and appends the plan's
 * terms to `clauses` for the printed motion. */
static enum gz_err write_settlement_terms(struct motion_builder         *d,
                                          struct settlement_motion_data *x, json_t *clauses)
{
    struct dated_sum          days[OWED_INSTALMENTS_MAX];
    DEFER(json_unref) json_t *other = motion_form_field_as_sentence_fragment(d, "other");
    if (other == NULL) return GZ_MEMORY;
    const struct agreed_repayment_plan *agreed = &d->context->history->plan;
    struct requested_settlement_plan    plan = {
        operative_part_make_empty(DECIDED_BY_SETTLEMENT), .names_principal = true,
        .agreed_on = x->settlement.agreed_on,
        .agreement_exhibit_no = court_case_file_next_item_number(d->file.evidence)};
    plan.terms.sums = split_total_into_awarded_sums(
        money_fen(x->adjusted_plan.sum),
        (struct awarded_sums){.principal = agreed->overdue_principal});
    plan.terms.counted_until = agreed->cut_off_day;
    plan.terms.instalments = settlement_offer_instalments(&x->adjusted_plan, days);
    plan.terms.on_default =
        index_in_string_list(on_default_labels, json_member_str(d->values, "on_default"));
    plan.terms.other = json_string_value(other);
    TRY(write_liability_clauses(d, x, &plan.terms, clauses));
    TRY(json_append(clauses, json_string(settlement_missed_instalment_clause(&plan.terms))));
    motion_show_figure_to_reviewer(d, "任一期未付", NULL,
                                   json_incref(json_object_get(d->values, "on_default")));
    if (plan.terms.other[0] != 0) {
        TRY(json_append(clauses, json_incref(other)));
        motion_show_figure_to_reviewer(d, "其他条款", NULL, json_incref(other));
    }
    add_waiver_and_fee_warnings(d, x);
    motion_set_filing_field(d, REQUESTED_PLAN_MEMBER, requested_settlement_plan_encode(&plan));
    return attach_settlement_agreement(d, x->settlement.agreed.number, plan.agreement_exhibit_no);
}

static json_t *format_offer_instalments(const struct settlement_offer *o)
{
    json_t *lines = json_array();
    for (size_t i = 0; i < o->plan_n; i++)
        json_array_append_new(lines, json_sprintf("于%s前归还%s",
                                                  format_date_for_display(o->plan[i].on).text,
                                                  format_yuan_for_display(o->plan[i].amount).text));
    return lines;
}

static enum gz_err write_settlement_motion(struct motion_builder *d)
{
    DEFER(settlement_motion_data_fini) struct settlement_motion_data x = {0};
    DEFER(json_unref) json_t                                        *clauses = json_array();
    TRY(read_settlement_motion_data(d->context, &x));
    const int64_t reversed = money_fen(x.adjusted_plan.sum) - money_fen(x.settlement.agreed.sum);
    DEFER(json_unref) json_t *terms = json_sprintf(
        "%s分%zu期归还共计%s", reversed < 0 ? "扣除提出方案时尚未入账的还款后，尚应" : "约定",
        x.adjusted_plan.plan_n, format_yuan_for_display(x.adjusted_plan.sum).text);
    json_object_set_new(d->text, "says",
                        json_pack("s+", "请求制作调解书：", json_string_value(terms)));
    motion_show_figure_to_reviewer(d, "诉讼请求", NULL, motion_claimed_amount_text(d));
    motion_show_figure_to_reviewer(d, "和解方案", NULL, json_incref(terms));
    TRY(write_settlement_terms(d, &x, clauses));
    return motion_add_templated_document(
        d, "settlement_request", "forms/motion-settlement",
        JSON_OBJECT_OF(PUT("effective_on", x.settlement.agreed_on),
                       PUT("debtors", d->context->history->borrower),
                       PUT("words", json_incref(terms)),
                       PUT("requests", format_offer_instalments(&x.adjusted_plan)),
                       PUT("reasons", json_incref(clauses)),
                       PUT_IF(reversed > 0, "reason",
                              json_string(format_yuan_for_display(money_of_fen(reversed)).text))));
}

const struct motion_kind_definition settlement_rules = {
    "settlement", "调解申请书", "申请调解书", build_settlement_form, write_settlement_motion};
