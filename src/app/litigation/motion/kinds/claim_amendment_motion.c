/* The motion to amend the claim (变更诉讼请求). LAW 民事诉讼法#54 民诉解释#232 */
#include <stdlib.h>

#include "app/case_participant_roster.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/filing/court_filing_json.h"
#include "app/litigation/motion/kinds/corrected_defendants.h"
#include "app/litigation/motion/kinds/defendant_contact_changes.h"
#include "app/litigation/motion/kinds/motion_document_json.h"
#include "app/litigation/motion/kinds/unsubmitted_evidence.h"
#include "app/loan/books_claim.h"
#include "base/refusal.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

static const struct form_field reason_field = {
    "reason", "变更原因", TYPED_LINES, .is_optional = true,
    .hint = "接在“因”字之后，最多 1000 个字。未填写的，由系统按记录生成。"};

/* The amounts of a claim: for each, its field name in the filing data for the court, and its
 * display label. */
static const struct {
    const char *element, *name;
} sums[] = {{"principal", "本金"},         {"interest", "利息合计"},
            {"term_interest", "期内利息"}, {"penalty_interest", "罚息"},
            {"compound_interest", "复利"}, {"costs", "实现债权的费用"}};

/* A claim has its interest in one sum if the books do not divide it. */
static bool is_total_of_stated_parts(const json_t *elements, size_t sum)
{
    return strcmp(sums[sum].element, "interest") == 0 && !books_claim_is_filed_as_lump(elements);
}

/* --- recalculating the claim as of today ------------------------------------------------------ */

static bool is_claim_fully_paid(const struct recalculated_suit *r)
{
    return r->only_costs_remain &&
           money_fen(json_member_money(json_object_get(r->suit, "result"), "total")) == 0;
}

/* Removes the collateral and every defendant who is not a borrower. Used when the debt is paid and
 * only the court fee is still claimed. */
static void drop_collateral_and_guarantors(json_t *suit)
{
    json_t *defendants = json_object_get(suit, "defendants");
    json_object_del(suit, "collateral");
    for (size_t i = json_array_size(defendants); i-- > 0;)
        if (!json_member_is(json_array_get(defendants, i), "role", "borrower"))
            json_array_remove(defendants, i);
}

/* Builds the filing data for the recalculated suit. The field "claims_text" comes from the newest
 * complaint template, because only that template states the claims in full. */
static enum gz_err build_amendment_data(struct motion_builder *d, const struct recalculated_suit *r,
                                        json_t **out)
{
    static const char *const  unknown[] = {"interest_paid", "interest_paid_until", "overdue_days"};
    DEFER(json_unref) json_t *bare = suit_copy_with_placeholder_evidence(r->suit),
                             *suit = json_deep_copy(bare);
    DEFER(json_unref) json_t *line = NULL, *newest = NULL;
    enum gz_err               e = suit_to_court_filing_json(suit, &line);
    json_member_set(suit, "form", complaint_template_newest_version());
    if (is_claim_fully_paid(r)) drop_collateral_and_guarantors(suit);
    if (json_equal(suit, bare)) newest = json_incref(line);
    else if (e == GZ_OK) e = suit_to_court_filing_json(suit, &newest);
    if (e == GZ_MALFORMED)
        return refuse(d->why, GZ_CONFLICT,
                      "案件信息不全，无法生成诉讼请求：请先在“当事人和担保”中补填");
    TRY(e);
    json_t *elements = json_object_get(line, "elements");
    json_object_set(elements, "claims_text", json_path_get(newest, "elements/claims_text"));
    if (is_claim_fully_paid(r)) json_object_del(elements, "security_claim");
    for (size_t i = 0; r->only_costs_remain && i < COUNT_OF(unknown); i++)
        json_object_del(elements, unknown[i]);
    *out = json_incref(line);
    return GZ_OK;
}

/* --- finding what has changed in the claim ---------------------------------------------------- */

static struct money amount_of_claim(const json_t *filing_json)
{
    return json_member_money(filing_json, "amount");
}

static const json_t *elements_of_claim(const json_t *filing_json)
{
    return json_object_get(filing_json, "elements");
}

static bool is_same_party(const json_t *a, const json_t *b)
{
    return id_numbers_match(json_member_bytes(a, "id_number"), json_member_bytes(b, "id_number"));
}

/* Returns a new array of the defendants in `participants` who are not in `others`. */
static json_t *defendants_not_in(const json_t *participants, const json_t *others)
{
    json_t *list = defendants_of_participants(participants);
    for (size_t i = json_array_size(list); i-- > 0;) {
        size_t k = 0;
        while (k < json_array_size(others) &&
               !is_same_party(json_array_get(list, i), json_array_get(others, k)))
            k++;
        if (k < json_array_size(others)) json_array_remove(list, i);
    }
    return list;
}

/* Returns a new object that maps each defendant's number to his name, for comparing regardless of
 * order. */
static json_t *defendant_names(const json_t *filing_json)
{
    DEFER(json_unref) json_t *sued =
        defendants_of_participants(json_object_get(filing_json, "participants"));
    json_t *names = json_object();
    JSON_EACH(p, sued)
        json_object_set(names, json_member_str(p, "id_number"), json_object_get(p, "name"));
    return names;
}

static bool have_defendants_changed(const json_t *before, const json_t *now)
{
    DEFER(json_unref) json_t *a = defendant_names(before), *b = defendant_names(now);
    return !json_equal(a, b);
}

static int64_t principal_and_interest_paid_fen(const json_t *elements)
{
    return money_fen(json_member_money(elements, "principal_paid")) +
           money_fen(json_member_money(elements, "interest_paid"));
}

/* Returns a code for how two claims differ, or NULL if they do not. Amounts that differ by at most
 * one yuan count as equal. */
static const char *claim_difference_code(const json_t *before, const json_t *after)
{
    static const char *const text_fields[] = {"security_claim", "other_claims"};
    const json_t            *a = elements_of_claim(before);
    const json_t            *b = elements_of_claim(after);
    if (have_defendants_changed(before, after)) return "party";
    for (size_t i = 0; i < COUNT_OF(sums); i++)
        if (!is_total_of_stated_parts(b, i) &&
            llabs(money_fen(json_member_money(a, sums[i].element)) -
                  money_fen(json_member_money(b, sums[i].element))) > LOAN_LITTLE_FEN)
            return strcmp(sums[i].element, "costs") == 0 ? "other"
                   : principal_and_interest_paid_fen(b) > principal_and_interest_paid_fen(a)
                       ? "paid"
                       : "recount";
    for (size_t i = 0; i < COUNT_OF(text_fields); i++)
        if (!json_member_is(a, text_fields[i], json_member_str(b, text_fields[i]))) return "other";
    return NULL;
}

/* Money that only a newer balance shows counts as repaid on that balance's day. */
static int32_t last_day_of_money(const struct loan_note *n)
{
    const int32_t paid = n->payments_n == 0 ? 0 : n->payments[n->payments_n - 1]->day;
    const int32_t shown =
        n->books != NULL && n->books->departure == DEPARTURE_MONEY ? n->books->balance.day : 0;
    return paid > shown ? paid : shown;
}

/* Returns whether a loan note in the suit had a repayment on or after `day`. The notes are taken
 * from the claim that the court has, because a recalculated claim omits notes that are paid off. */
static bool has_payment_since(const struct motion_builder *d, const struct recalculated_suit *r,
                              struct date day)
{
    const struct loan_calc_result *a = &r->claim.calculation;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (last_day_of_money(n) >= date_to_days(day) &&
            court_case_file_claims_loan_note(&d->file, n->no))
            return true;
    return false;
}

static bool has_departed_since(const struct loan_calc_result *a, enum books_departure departure,
                               int64_t day)
{
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (n->books != NULL && n->books->departure == departure && n->books->balance.day >= day)
            return true;
    return false;
}

/* Sets *reason to a code for why the claim has changed, or to NULL if it has not. Interest accrued
 * since filing does not count, because the claim already asks for it. To exclude that interest, the
 * claim is recalculated as of the filed claim's cutoff date. */
static enum gz_err find_amendment_reason(struct motion_builder          *d,
                                         const struct recalculated_suit *now, const char **reason)
{
    DEFER(recalculated_suit_fini) struct recalculated_suit then = {0};
    DEFER(json_unref) json_t                              *members = NULL;
    const json_t *elements = elements_of_claim(d->file.claim);
    struct date   cutoff = d->day, last;
    if (date_decode(json_member_bytes(elements, "interest_until"), &last) == GZ_OK)
        cutoff = date_of_days(date_to_days(last) + 1);
    *reason = "recount";
    const struct loan_calc_result *a = &now->claim.calculation;
    if (has_departed_since(a, DEPARTURE_RISE, date_to_days(cutoff))) return GZ_OK;
    *reason = now->only_costs_remain ? "cleared" : "paid";
    if (has_payment_since(d, now, cutoff)) return GZ_OK;
    *reason = "recount";
    if (has_departed_since(a, DEPARTURE_LESS_PRINCIPAL, date_to_days(cutoff))) return GZ_OK;
    TRY(suit_recalculate_until(d, cutoff, &then));
    TRY(build_amendment_data(d, &then, &members));
    *reason = claim_difference_code(d->file.claim, members);
    /* Principal that the books lacked before the suit was no payment during it. */
    if (*reason != NULL && strcmp(*reason, "paid") == 0 &&
        has_departed_since(a, DEPARTURE_LESS_PRINCIPAL, INT32_MIN))
        *reason = "recount";
    if (now->only_costs_remain && money_fen(json_member_money(elements, "principal")) > 0)
        *reason = "cleared";
    return GZ_OK;
}

/* Returns true if the motion needs to state only changed contact details. While an earlier
 * amendment is pending, the result is false, because the whole claim must then be restated. */
static bool amendment_changes_only_contacts(const struct motion_builder *d)
{
    return json_member_is(d->kind_data, "reason", "contact") &&
           !d->file.is_motion_pending[MOTION_AMENDMENT];
}

static json_t *describe_amendment(const struct motion_builder *d, const json_t *filing_json)
{
    DEFER(json_unref) json_t *changed_labels =
        motion_join_texts(json_object_get(d->kind_data, "changed"), "text", "、");
    if (amendment_changes_only_contacts(d))
        return json_sprintf("变更%s，诉讼请求不变", json_string_value(changed_labels));
    return json_sprintf("诉讼请求由%s变更为%s",
                        format_yuan_for_display(amount_of_claim(d->file.claim)).text,
                        format_yuan_for_display(amount_of_claim(filing_json)).text);
}

static enum gz_err build_amendment_form(struct motion_builder *d)
{
    DEFER(recalculated_suit_fini) struct recalculated_suit now = {0};
    DEFER(json_unref) json_t                              *notices = NULL, *line = NULL;
    const char                                            *reason;
    TRY(motion_check_suit_not_ended(d));
    if (motion_has_court_decided_suit(d))
        return refuse(d->why, GZ_CONFLICT,
                      "法院已作出裁判，不能再变更诉讼请求：此后的还款在执行时扣减");
    TRY(suit_recalculate(d, &now));
    TRY(recalculated_suit_run_pre_filing_checks(d, &now, &notices));
    TRY(find_amendment_reason(d, &now, &reason));
    TRY(build_amendment_data(d, &now, &line));
    DEFER(json_unref) json_t *contacts = defendant_contact_changes_find(&d->file, now.suit, line);
    if (reason == NULL && json_array_size(contacts) == 0)
        return refuse(d->why, GZ_CONFLICT,
                      "无需变更：法院现有的请求与记录一致，后续利息已包含在请求中");
    TRY(motion_watch_repayments_for_changes(d));
    motion_watch_fact_for_changes(d, "法院现有的请求",
                                  json_incref(json_object_get(d->file.claim, "amount")));
    motion_watch_fact_for_changes(d, "欠款的计算",
                                  json_incref(json_path_get(line, "elements/claims_text")));
    motion_watch_fact_for_changes(
        d, "要起诉的被告", defendants_of_participants(json_object_get(line, "participants")));
    motion_watch_fact_for_changes(d, "被告的地址或者电话", json_incref(contacts));
    d->kind_data = json_pack("{s:s, s:O, s:O}", "reason", reason != NULL ? reason : "contact",
                             "notices", notices, "changed", contacts);
    DEFER(json_unref) json_t *says = describe_amendment(d, line);
    json_object_set_new(d->form, "says",
                        json_sprintf("按当前记录：%s。%s", json_string_value(says),
                                     now.only_costs_remain ? "本息已还清，仅余费用。" : ""));
    return motion_add_form_field(d, &reason_field, NULL);
}

/* --- composing the amendment's text ----------------------------------------------------------- */

static void add_amount_change_for_review(struct motion_builder *d, const char *name,
                                         struct money before, struct money after)
{
    motion_show_figure_to_reviewer(d, name, json_string(format_yuan_for_display(before).text),
                                   json_string(format_yuan_for_display(after).text));
}

static void add_amendment_figures_for_review(struct motion_builder *d, const json_t *filing_json)
{
    static const char *const text_fields[][2] = {{"security_claim", "担保"},
                                                 {"other_claims", "其他请求"}};
    const json_t *a = elements_of_claim(d->file.claim), *b = elements_of_claim(filing_json);
    add_amount_change_for_review(d, "标的总额", amount_of_claim(d->file.claim),
                                 amount_of_claim(filing_json));
    for (size_t i = 0; i < COUNT_OF(sums); i++) {
        if (is_total_of_stated_parts(b, i)) continue;
        const struct money before = json_member_money(a, sums[i].element);
        const struct money after = json_member_money(b, sums[i].element);
        if (money_fen(before) + money_fen(after) > 0)
            add_amount_change_for_review(d, sums[i].name, before, after);
    }
    motion_show_figure_to_reviewer(
        d, "计算截止日",
        json_string(format_date_for_display(json_member_date(a, "interest_until")).text),
        json_string(format_date_for_display(json_member_date(b, "interest_until")).text));
    for (size_t i = 0; i < COUNT_OF(text_fields); i++) {
        const char *before = json_member_str(a, text_fields[i][0]),
                   *after = json_member_str(b, text_fields[i][0]);
        if (strcmp(before, after) != 0)
            motion_show_figure_to_reviewer(d, text_fields[i][1],
                                           json_string(before[0] == 0 ? "无" : before),
                                           json_string(after[0] == 0 ? "无" : after));
    }
}

static bool does_deadline_concern_party(const struct motion_builder *d, const json_t *party,
                                        const struct deadline *deadline)
{
    const char *key = corrected_defendants_key(d, party);
    return key != NULL && strcmp(key, deadline->party) == 0;
}

/* Warns the reviewer of the deadlines for claims against newly added defendants. Those deadlines
 * are still running, because the original suit did not name these parties. */
static enum gz_err warn_of_new_defendant_deadlines(struct motion_builder *d, const json_t *joined)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    TRY(deadline_rows_calculate(d->context->history, d->context->today, NULL, &rows));
    POOL_EACH(row, rows)
        JSON_EACH(party, joined)
            if (row->party[0] != 0 && does_deadline_concern_party(d, party, row))
                motion_add_reviewer_warning(d, motion_describe_deadline("追加前，", row));
    return GZ_OK;
}

/* Returns a copy of the suit's participants in which each name is replaced by a display label that
 * tells parties with the same name apart. */
static json_t *participants_with_display_labels(const json_t *participants)
{
    json_t *list = json_deep_copy(participants);
    JSON_EACH(one, list)
        json_object_set_new(one, "name", case_participant_display_name(participants, one));
    return list;
}

/* Adds changes of defendants to the amendment, and lists them as "joined" and "dropped" in the
 * template's `facts`. The comparison is with the defendants whom the court has accepted, because a
 * pending amendment may still be refused. */
static void amend_defendants(struct motion_builder *d, json_t *filing_json, json_t *facts)
{
    json_t                   *accepted_defendants = json_object_get(d->file.parties, "defendants");
    json_t                   *participants = json_object_get(filing_json, "participants");
    DEFER(json_unref) json_t *had = json_pack("{s:O}", "participants", accepted_defendants);
    if (!have_defendants_changed(had, filing_json) &&
        !have_defendants_changed(d->file.claim, filing_json))
        return;
    DEFER(json_unref) json_t *sued = defendants_of_participants(participants);
    DEFER(json_unref) json_t *before = participants_with_display_labels(accepted_defendants);
    DEFER(json_unref) json_t *after = participants_with_display_labels(sued);
    DEFER(json_unref) json_t *dropped = defendants_not_in(before, sued);
    DEFER(json_unref) json_t *names = motion_join_texts(dropped, "name", "、");
    json_object_set_new(facts, "joined", defendants_not_in(sued, accepted_defendants));
    json_object_set(facts, "dropped", dropped);
    motion_set_filing_field(d, "participants", json_incref(participants));
    motion_show_figure_to_reviewer(d, "被告", motion_join_texts(before, "name", "、"),
                                   motion_join_texts(after, "name", "、"));
    if (json_array_size(dropped) > 0)
        motion_add_reviewer_warning(
            d, json_sprintf(
                   "不再起诉%s：对其的保证期间和诉讼时效不再因本案而得以维持，请先查看本案的期限。",
                   json_string_value(names)));
}

/* Adds the warnings for the amendment's reviewer, such as its effect on the court fee.
 * LAW 诉讼费用交纳办法#21 */
static void add_amendment_warnings(struct motion_builder *d, const struct recalculated_suit *r,
                                   const json_t *filing_json)
{
    const struct loan_event *hearing = motion_latest_suit_event(d, ON(HEARING));
    const int order = money_cmp(amount_of_claim(filing_json), amount_of_claim(d->file.claim));
    json_array_extend(json_object_get(d->text, "notices"),
                      json_object_get(d->kind_data, "notices"));
    if (r->only_costs_remain)
        motion_add_reviewer_warning(
            d, json_string(is_claim_fully_paid(r)
                               ? "欠款已还清，仅余诉讼费负担问题：也可以撤诉，诉讼费减半。"
                               : "本息已还清，仅请求费用：被告已另行支付该费用的，请改为撤诉。"));
    if (hearing != NULL && motion_is_date_before_today(d, hearing->until))
        motion_add_reviewer_warning(
            d, json_string("本案已开庭：增加请求须在法庭辩论结束前提出"
                           "（《最高人民法院关于适用〈中华人民共和国民事诉讼法〉的解释》"
                           "第232条）。"));
    const bool is_paid =
        motion_latest_suit_event(d, ON(FEE_PAID)) != NULL ||
        loan_history_suit_by_reference(d->context->history, d->context->suit->reference)
            ->fee_sent.is_whole;
    if (order != 0 && is_paid)
        motion_add_reviewer_warning(
            d, json_string(order > 0 ? "请求金额增加，法院将通知补交诉讼费。"
                                     : "法庭调查终结前减少请求的，多交的诉讼费可以退还。"));
    if (d->file.is_motion_pending[MOTION_AMENDMENT])
        motion_add_reviewer_warning(
            d, json_string("法院尚未答复上一份变更申请：本申请载明全部请求，取代上一份申请。"));
}

static json_t *split_lines(struct bytes text)
{
    json_t *lines = json_array();
    while (text.n > 0) {
        const size_t end = bytes_find(text, '\n');
        json_array_append_new(lines, json_stringn((const char *)text.p, end));
        text = bytes_slice(text, end + (end < text.n), text.n);
    }
    return lines;
}

static enum gz_err add_amendment_documents(struct motion_builder          *d,
                                           const struct recalculated_suit *r, json_t *filing_json)
{
    DEFER(json_unref) json_t *bare = suit_copy_with_placeholder_evidence(r->suit);
    const json_t             *elements = elements_of_claim(filing_json);
    /* The template's facts start as a copy of d->kind_data, which holds the reason for the
     * amendment and the changed contact details. */
    json_t                   *table = NULL, *facts = json_copy(d->kind_data);
    json_object_set_new(facts, "words", motion_form_field_as_sentence_fragment(d, "reason"));
    json_object_set_new(facts, "requests", split_lines(json_member_bytes(elements, "claims_text")));
    if (!r->only_costs_remain)
        json_object_set(facts, "counted_until", json_object_get(elements, "interest_until"));
    json_object_set(facts, "basis", json_object_get(r->suit, "basis"));
    json_t *amended = json_object_get(filing_json, "amount");
    json_t *claimed = json_object_get(d->file.claim, "amount");
    json_object_set(facts, "amount", amended);
    if (!json_equal(amended, claimed)) json_object_set(facts, "total", claimed);
    amend_defendants(d, filing_json, facts);
    DEFER(json_unref) json_t *joined = json_incref(json_object_get(facts, "joined"));
    TRY(motion_add_templated_document(d, "amendment_request", "forms/motion-amendment", facts));
    TRY(warn_of_new_defendant_deadlines(d, joined));
    if (r->only_costs_remain)
        return unsubmitted_evidence_add_to_motion(d, r, WITHOUT_CALCULATION, NULL);
    TRY(motion_document_from_suit(bare, PAPER_INTEREST, &table));
    TRY(motion_add_document(d, "interest_table", table));
    return unsubmitted_evidence_add_to_motion(d, r, WITH_CALCULATION, NULL);
}

static void add_changed_contacts(struct motion_builder *d, const json_t *filing_json)
{
    JSON_EACH(change, json_object_get(d->kind_data, "changed")) {
        motion_set_filing_field(d, "participants",
                                json_incref(json_object_get(filing_json, "participants")));
        motion_show_figure_to_reviewer(d, json_member_str(change, "text"),
                                       json_incref(json_object_get(change, "before")),
                                       json_incref(json_object_get(change, "after")));
    }
}

/* Puts the claim into the amendment's filing data. The court overwrites all of the claim's fields
 * ("elements") with the amendment's, so unchanged fields are sent too. */
static enum gz_err set_amendment_claim(struct motion_builder *d, const json_t *claim)
{
    json_t *elements = json_deep_copy(json_object_get(claim, "elements"));
    json_t *amount = json_object_get(claim, "amount");
    motion_set_filing_field(d, "amount", json_incref(amount));
    motion_set_filing_field(d, "elements", elements);
    TRY(filing_json_fit_elements(d->context->l, d->context->facts, elements));
    json_object_set(d->text, "amount", amount);
    return add_address_changes_to_remarks(&d->file, json_object_get(d->kind_data, "changed"),
                                          elements);
}

static enum gz_err compose_amendment(struct motion_builder *d)
{
    DEFER(recalculated_suit_fini) struct recalculated_suit now = {0};
    DEFER(json_unref) json_t                              *filing_json = NULL;
    TRY(suit_recalculate_and_await_cosigning(d, &now));
    TRY(build_amendment_data(d, &now, &filing_json));
    json_object_set_new(d->text, "says", describe_amendment(d, filing_json));
    if (amendment_changes_only_contacts(d)) {
        add_changed_contacts(d, filing_json);
        TRY(set_amendment_claim(d, d->file.claim));
        return motion_add_templated_document(
            d, "amendment_request", "forms/motion-contact",
            json_pack("{s:O, s:o}", "changed", json_object_get(d->kind_data, "changed"), "words",
                      motion_form_field_as_sentence_fragment(d, "reason")));
    }
    TRY(set_amendment_claim(d, filing_json));
    add_amendment_figures_for_review(d, filing_json);
    add_changed_contacts(d, filing_json);
    add_amendment_warnings(d, &now, filing_json);
    return add_amendment_documents(d, &now, filing_json);
}

const struct motion_kind_definition amendment_rules = {
    "amendment", "变更诉讼请求申请书", "变更诉讼请求", build_amendment_form, compose_amendment};
