#include "app/litigation/motion/kinds/recalculate_filed_suit.h"

#include <stdio.h>

#include "app/litigation/draft/plan_differences.h"
#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/draft/generated_exhibit.h"
#include "app/litigation/draft/add_loan_problems_to_screening.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/loan/books_claim.h"
#include "base/refusal.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"

enum { SIGNING_WAIT_MS = 15000 };

void recalculated_suit_fini(struct recalculated_suit *r)
{
    json_decref(r->suit);
    loan_claim_fini(&r->claim);
    loan_facts_fini(&r->facts);
    *r = (struct recalculated_suit){0};
}

/* Maps errors caused by the loan's data to GZ_CONFLICT, because they are not errors in the
 * request. */
static enum gz_err map_loan_data_error_to_conflict_code(enum gz_err e)
{
    return e == GZ_MISSING || e == GZ_MALFORMED || e == GZ_LIMIT ? GZ_CONFLICT : e;
}

/* --- keeping the choices that staff made for the filed draft ---------------------------------- */

enum edit_timing { EDITED_BEFORE_FILING, EDITED_AFTER_FILING };

/* Returns a new array of the manual edits made before, or since, the filed draft. */
static json_t *edits_before_or_after_filing(const struct court_case_file *file, const json_t *edits,
                                            enum edit_timing timing)
{
    json_t *list = json_array();
    JSON_EACH(edit, edits) {
        const bool is_later = json_member_int(edit, "id") > file->last_edit_id;
        if (is_later == (timing == EDITED_AFTER_FILING)) json_array_append(list, edit);
    }
    return list;
}

/* Returns a new array of the filed suit's costs, with later edits applied. */
static json_t *filed_costs_with_later_edits(const struct court_case_file *file, const json_t *edits)
{
    DEFER(json_unref) json_t *later =
        edits_before_or_after_filing(file, edits, EDITED_AFTER_FILING);
    return suit_manual_edits_apply_to_costs(later, json_path_get(file->sent, "claim/costs"));
}

/* Returns whether a manual edit by staff adds the defendant at `index`, or sets whether he is
 * sued. */
static bool did_staff_decide_on_suing_defendant(const struct loan_facts *f, const json_t *edits,
                                                const json_t *defendants, size_t index)
{
    JSON_EACH(edit, edits)
        JSON_EACH(step, json_object_get(edit, "steps"))
            if ((json_member_is(step, "member", "sued") ||
                 json_object_get(step, "joins") != NULL) &&
                defendant_find_index(f, defendants, json_member_str(step, "party")) == index)
                return true;
    return false;
}

/* Removes from the recalculated suit the liable parties whom the filed suit did not sue, unless a
 * later manual edit adds them. */
static enum gz_err drop_parties_not_sued_in_filed_suit(const struct motion_builder *d,
                                                       const json_t                *edits,
                                                       struct recalculated_suit    *r)
{
    const struct litigation_context         *l = d->context->l;
    DEFER(loan_facts_fini) struct loan_facts then = {0};
    DEFER(json_unref) json_t                *earlier =
        edits_before_or_after_filing(&d->file, edits, EDITED_BEFORE_FILING);
    DEFER(json_unref) json_t *later =
        edits_before_or_after_filing(&d->file, edits, EDITED_AFTER_FILING);
    DEFER(loan_obligations_fini) struct loan_obligations liable = {0};
    const json_t *sent = json_object_get(d->file.sent, "defendants");
    json_t       *now = json_object_get(r->suit, "defendants");
    bool          has_more = false;
    JSON_EACH(one, now)
        has_more |= defendant_find_index(&r->facts, sent, defendant_id_number_or_name(one)) ==
                    json_array_size(sent);
    if (!has_more || d->file.seen_seq == 0) return GZ_OK;
    TRY(loan_facts_read_up_to_record(l->bank, l->db, bytes_str(r->facts.matter), d->file.seen_seq,
                                     &then));
    TRY(suit_compose_obligations(&then, l->settings, NULL,
                                 (struct suit_staff_input){.edits = earlier}, &liable));
    POOL_EACH(one, liable.persons) {
        const size_t place = defendant_find_index(&r->facts, now, one->key);
        if (one->is_only_in_contract || loan_obligations_is_succeeded(&liable, one)) continue;
        if (defendant_find_index(&then, sent, one->key) == json_array_size(sent) &&
            !did_staff_decide_on_suing_defendant(&r->facts, later, now, place))
            json_array_remove(now, place);
    }
    return GZ_OK;
}

static void restore_fields_from_filed_suit(const json_t *filed, json_t *suit)
{
    json_object_update_missing(json_object_get(suit, "contract"),
                               json_object_get(filed, "contract"));
    if (json_object_get(suit, "preserved") == NULL)
        (void)json_object_set(suit, "preserved", json_object_get(filed, "preserved"));
    /* A suit that was rebuilt from the court's data lacks "form", the name of the complaint's
     * template. Its plaintiff is then not copied either. */
    json_t *form = json_object_get(filed, "form");
    if (form == NULL) return;
    json_object_set(suit, "form", form);
    json_object_set(suit, "plaintiff", json_object_get(filed, "plaintiff"));
}

/* --- recalculating a claim whose principal and interest are paid off -------------------------- */

static void zero_claim_amounts(json_t *sums, const char *extra_field)
{
    const char *const members[] = {"principal", "interest", "penalty", "compound", extra_field};
    for (size_t i = 0; i < COUNT_OF(members); i++)
        json_object_set_new(sums, members[i], json_of_money(money_of_fen(0)));
}

/* Sets the claim's calculation result to the costs alone. The bank's books record no payments of
 * costs, so all costs count as unpaid. */
static void set_claim_result_to_costs_only(json_t *claim_result, const json_t *costs)
{
    json_t *steps =
        json_pack("[{s:s, s:i, s:s}]", "kind", "principal", "note", 1, "amount", "0.00");
    int64_t sum = 0;
    JSON_EACH(cost, costs) {
        struct money amount = {0};
        (void)input_money_decode(json_member_bytes(cost, "amount"), &amount);
        sum += money_fen(amount);
        json_array_append_new(steps, json_pack("{s:s, s:s, s:o}", "kind", "cost", "name",
                                               json_member_str(cost, "name"), "amount",
                                               json_of_money(amount)));
    }
    json_object_set_new(claim_result, "steps", steps);
    json_object_set_new(claim_result, "costs", json_of_money(money_of_fen(sum)));
    json_object_set_new(claim_result, "total", json_of_money(money_of_fen(sum)));
}

/* A claim cannot be calculated when nothing is owed, so this copies the filed claim and zeroes its
 * amounts. */
static void set_suit_claim_to_fully_repaid(const json_t *filed, const json_t *costs,
                                           struct date cutoff, json_t *suit)
{
    static const char *const members[] = {"notes", "claim", "result", "overdue_since"};
    for (size_t i = 0; i < COUNT_OF(members); i++)
        json_object_set_new(suit, members[i], json_deep_copy(json_object_get(filed, members[i])));
    json_t *result = json_object_get(suit, "result");
    json_object_set_new(json_object_get(suit, "claim"), "cutoff", json_of_date(cutoff));
    json_object_del(result, "warnings");
    zero_claim_amounts(result, "total");
    set_claim_result_to_costs_only(result, costs);
    JSON_EACH(note, json_object_get(result, "notes")) zero_claim_amounts(note, "overdue");
    JSON_EACH(note, json_object_get(suit, "notes"))
        json_object_set(json_object_get(note, "paid"), "principal",
                        json_object_get(note, "amount"));
}

/* --- composing the recalculated suit ---------------------------------------------------------- */

static enum gz_err compose_recalculated_suit(struct motion_builder *d, const json_t *edits,
                                             struct recalculated_suit *r)
{
    const struct litigation_context *l = d->context->l;
    DEFER(json_unref) json_t        *collected = NULL;
    DEFER(json_unref) json_t        *sent = json_deep_copy(d->file.sent);
    TRY(loan_collected_data_read(l, &r->facts, &collected));
    TRY(suit_compose(&r->facts, &r->claim, l->settings, collected,
                     &(struct suit_staff_input){.edits = edits, .draft = sent}, d->day, &r->suit,
                     d->why));
    TRY(drop_parties_not_sued_in_filed_suit(d, edits, r));
    restore_fields_from_filed_suit(sent, r->suit);
    json_object_set(r->suit, "court", json_object_get(d->file.parties, "court"));
    return plan_differences_add_to_suit(&r->claim, r->suit, NULL);
}

static enum gz_err recalculate_filed_claim(struct motion_builder *d, struct date cutoff,
                                           struct recalculated_suit *r)
{
    const struct litigation_context *l = d->context->l;
    DEFER(json_unref) json_t        *edits = NULL;
    const char                      *sentence = "";

    enum gz_err e = loan_facts_read_with_unpublished_records(
        l->bank, l->db, false, bytes_str(d->context->history->id), &r->facts, &sentence);
    if (e == GZ_OK)
        e = loan_facts_set_remainder(&r->facts, judgment_remainder_terms(d->context->history));
    if (e == GZ_OK) e = due_by_complaint_apply(d->context->history, &r->facts);
    if (e == GZ_OK) e = books_claim_keep_basis(d->file.sent, &r->facts);
    if (e == GZ_OK)
        e = loan_claim_calculate(&r->facts, suit_settings_interest_rules(l->settings, &r->facts),
                                 cutoff, &r->claim);
    if (e == GZ_LIMIT) sentence = "记录或借据过多，无法重新计算：请自行起草申请书并提交法院";
    if (e != GZ_OK) return refuse(d->why, e, sentence);
    TRY(suit_manual_edits_read(l->bank, l->db, r->facts.matter_id, &edits));
    DEFER(json_unref) json_t *costs = filed_costs_with_later_edits(&d->file, edits);
    TRY(loan_claim_restrict_to_notes(&r->claim, json_object_get(d->file.claim, "subject"), costs,
                                     d->why));
    TRY(compose_recalculated_suit(d, edits, r));
    r->only_costs_remain = r->claim.notes_n == 0;
    if (r->only_costs_remain) set_suit_claim_to_fully_repaid(d->file.sent, costs, cutoff, r->suit);
    return GZ_OK;
}

enum gz_err suit_recalculate_until(struct motion_builder *d, struct date cutoff,
                                   struct recalculated_suit *out)
{
    DEFER(recalculated_suit_fini) struct recalculated_suit r = {0};
    TRY(map_loan_data_error_to_conflict_code(recalculate_filed_claim(d, cutoff, &r)));
    *out = r;
    r = (struct recalculated_suit){0};
    return GZ_OK;
}

enum gz_err suit_recalculate(struct motion_builder *d, struct recalculated_suit *out)
{
    char day[DATE_TEXT_SIZE];
    TRY(motion_read_payments(d));
    const bool is_paid = money_fen(motion_sum_repayments_since(d, date_encode(d->day, day))) > 0;
    return suit_recalculate_until(d, date_of_days(date_to_days(d->day) + is_paid), out);
}

/* The courts cosign records in order, so it is enough to wait for the loan's newest record. */
enum gz_err suit_recalculate_and_await_cosigning(struct motion_builder    *d,
                                                 struct recalculated_suit *out)
{
    TRY(suit_recalculate(d, out));
    const struct voucher_record *last = &out->facts.rows.records[out->facts.rows.records_n - 1];
    struct generated_exhibit     newest = {0};
    if (out->facts.rows.unpublished == 0) return GZ_OK;
    (void)snprintf(newest.id, sizeof newest.id, "%.*s", (int)last->id.n, (const char *)last->id.p);
    const enum gz_err e = exhibits_wait_for_cosigning(d->context->l, &newest, 1, SIGNING_WAIT_MS);
    if (e != GZ_BUSY) TRY(e);
    recalculated_suit_fini(out);
    TRY(suit_recalculate(d, out));
    return out->facts.rows.unpublished == 0
               ? GZ_OK
               : refuse(d->why, GZ_BUSY, exhibits_cosigning_delay_reason(d->context->l));
}

/* --- running the pre-filing checks on the recalculated suit ----------------------------------- */

/* The advice that is shown when the calculated claim differs from the bank's books. The usual cause
 * is that the books applied a payment to principal before interest.
 * LAW 民法典#561 */
static const char other_order[] =
    "。原因通常是账务先冲本金，而计算先冲利息（合同没有约定时，"
    "《中华人民共和国民法典》第561条）。合同约定先本后息的，请更正合同记录的“还款顺序”；"
    "未约定的，请在贷款详情页的“补录记录”中按合同顺序重新拆分";

static bool is_check_result_about_unsued_loan_note(const struct motion_builder   *d,
                                                   const struct screening_result *finding)
{
    const struct bytes note = bytes_str(finding->note);
    return note.n > 0 && !court_case_file_claims_loan_note(&d->file, note);
}

/* Only the complaint's service is followed, so an amendment cannot declare a further note due. */
static bool claims_note_that_nothing_declares_due(const struct motion_builder    *d,
                                                  const struct recalculated_suit *r)
{
    const struct loan_calc_result *a = &r->claim.calculation;
    const struct suit_in_history  *suit =
        loan_history_suit_by_reference(d->context->history, d->context->suit->reference);
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (n->is_sued && n->is_due_by_complaint && n->accelerated_on == LOAN_NEVER &&
            !identifier_list_contains(suit->declaration.notes, n->no))
            return true;
    return false;
}

/* A stored draft is checked as of its own day. Whether a payment since then outdates it is decided
 * by comparing the payments (motion_kind_dispatch.c). */
static bool is_payment_after_stored_draft(const struct motion_builder   *d,
                                          const struct screening_result *finding)
{
    return d->answers == NULL && finding->id == SCREENING_LOAN_PAID_TODAY;
}

/* Nothing overdue is not nothing owed, and a paper that said so would be an admission.
 * LAW 最高人民法院关于民事诉讼证据的若干规定#3 */
static enum gz_err refuse_if_principal_is_left(struct motion_builder          *d,
                                               const struct recalculated_suit *r)
{
    const struct loan_calc_result *a = &r->claim.calculation;
    int64_t                        left = 0;
    if (!r->only_costs_remain) return GZ_OK;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (n->overdue_since == LOAN_NEVER && court_case_file_claims_loan_note(&d->file, n->no))
            left += n->drawn - value_timeline_value_on_day(&n->repaid, LOAN_NEVER);
    if (left <= LOAN_LITTLE_FEN) return GZ_OK;
    return refuse_all(d->why, GZ_CONFLICT, "已无逾期，尚欠未到期本金",
                      format_yuan_for_display(money_of_fen(left)).text,
                      "：继续诉讼的，请登记起诉状的送达日，次日起可以起草；否则请撤回起诉");
}

enum gz_err recalculated_suit_run_pre_filing_checks(struct motion_builder          *d,
                                                    const struct recalculated_suit *r,
                                                    json_t                        **warnings)
{
    DEFER(screening_results_fini) struct screening_results found = {0};
    DEFER(json_unref) json_t                              *warning_texts = json_array();
    TRY(refuse_if_principal_is_left(d, r));
    if (claims_note_that_nothing_declares_due(d, r))
        return refuse(d->why, GZ_CONFLICT,
                      "无法重新计算：有本金尚未到期：寄出提前到期通知，送达后再起草");
    TRY(loan_screening_results_add(&r->claim, r->suit, &found));
    if (!r->only_costs_remain) TRY(suit_validate_documents(r->suit, true, &found));
    POOL_EACH(one, found) {
        if (one->level == SCREENING_FIXED || one->id == SCREENING_SCREEN_NOT_OVERDUE ||
            one->id == SCREENING_LOAN_NOT_DUE || is_check_result_about_unsued_loan_note(d, one))
            continue;
        if (is_payment_after_stored_draft(d, one)) continue;
        const bool is_stop = one->level == SCREENING_STOP;
        if (is_stop && !one->can_override)
            return refuse_all(d->why, GZ_CONFLICT, "无法重新计算：", one->message,
                              one->id == SCREENING_PAPER_LEDGER ? other_order : "");
        json_array_append_new(warning_texts, json_string(is_stop ? one->reason : one->message));
    }
    *warnings = json_incref(warning_texts);
    return GZ_OK;
}
