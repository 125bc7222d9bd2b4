#include "app/litigation/notice/compose_debtor_letter.h"

#include <string.h>

#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/settings/contract_title.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_selection.h"
#include "app/loan/books_claim.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/party_named_in_record.h"
#include "app/loan/terms_from_note.h"
#include "base/wiped_buf.h"
#include "document/court_document_pdf.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "litigation/lenient_text_compare.h"

/* The repayment plan state stored with a letter when the debtor is paying instalments under a court
 * settlement (调解书). No real repayment plan has this value. */
enum { LETTER_UNDER_MEDIATION = -1 };

static struct bytes text_at_path(const json_t *root, const char *path)
{
    const char *text = json_string_value(json_path_get(root, path));
    return bytes_str(text == NULL ? "" : text);
}

static struct money money_or_zero(struct bytes text)
{
    struct money sum = {0};
    return money_decode(text, &sum) == GZ_OK ? sum : money_of_fen(0);
}

static struct bytes contract_record_field(const struct loan_data_for_letters *loan,
                                          const char                         *field)
{
    const struct loan_facts *f = &loan->facts;
    return loan_field_value(f, loan_contract_or_ledger(f), field);
}

/* --- finding the addressees of a letter to debtors -------------------------------------------- */

static bool is_borrower_named_in_contract(const struct loan_data_for_letters *loan,
                                          const json_t                       *party)
{
    const struct bytes key = bytes_str(defendant_id_number_or_name(party));
    const struct bytes code = contract_record_field(loan, "borrower.credit_code");
    if (strcmp(json_member_str(party, "role"), "borrower") != 0) return false;
    const struct bytes name = bytes_str(defendant_name(party));
    return (texts_compare_leniently(contract_record_field(loan, "borrower.name"), name) ==
                TEXTS_SAME &&
            !loan_has_two_parties_named(&loan->facts, name)) ||
           id_numbers_match(key,
                            code.n > 0 ? code : contract_record_field(loan, "borrower.id_number"));
}

/* A guarantor of unknown mode has no guarantee in a suit's JSON, but his maximum still binds. */
static json_t *addressee_of(const struct loan_obligations *o, const struct loan_person *p)
{
    const struct loan_obligation *promise = loan_obligations_find(o, p, GROUND_GUARANTOR);
    json_t                       *addressee = suit_selection_defendant(o, p);
    if (promise != NULL && promise->guarantee.json == NULL && promise->guarantee.max_fen > 0)
        json_object_set_new(
            addressee, "guarantee",
            json_pack("{s:o}", "max", json_of_money(money_of_fen(promise->guarantee.max_fen))));
    return addressee;
}

static enum gz_err build_list_of_letter_addressees(const struct litigation_context *l,
                                                   struct loan_data_for_letters    *loan)
{
    DEFER(json_unref) json_t                            *mendings = NULL, *collected = NULL;
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    TRY(suit_manual_edits_read(l->bank, l->db, loan->facts.matter_id, &mendings));
    TRY(loan_collected_data_read(l, &loan->facts, &collected));
    TRY(suit_compose_obligations(&loan->facts, l->settings, collected,
                                 (struct suit_staff_input){.edits = mendings}, &o));
    loan->parties_and_collateral = json_copy(o.merged);
    TRY(json_put(loan->parties_and_collateral, "defendants", loan->parties = json_array()));
    POOL_EACH(p, o.persons)
        if (!p->is_mistaken && !loan_obligations_is_succeeded(&o, p))
            TRY(json_append(loan->parties, addressee_of(&o, p)));
    return GZ_OK;
}

const char *letter_party_address(const json_t *party)
{
    static const char *const paths[] = {"service_address", "address", "operator/address"};
    for (size_t i = 0; i < COUNT_OF(paths); i++)
        if (text_at_path(party, paths[i]).n > 0)
            return json_string_value(json_path_get(party, paths[i]));
    return "";
}

/* --- loading a loan's data for letters -------------------------------------------------------- */

void letter_loan_data_fini(struct loan_data_for_letters *loan)
{
    json_decref(loan->parties_and_collateral);
    loan_history_free(&loan->history);
    loan_claim_fini(&loan->claim);
    loan_facts_fini(&loan->facts);
    *loan = (struct loan_data_for_letters){0};
}

enum gz_err letter_loan_data_load(const struct litigation_context *l, const char *handle,
                                  struct date today, struct loan_data_for_letters *out)
{
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {.today = today,
                                                                      .settings = l->settings};
    DEFER(buf_fini) struct buf                                why = {0};
    TRY(loan_facts_read_without_size_limit(l->bank, l->db, bytes_str(handle), &loan.facts));
    const struct loan_facts *f = &loan.facts;
    TRY(loan_history_build_from_records(l, f, today, &loan.history));
    TRY(loan_facts_set_remainder(&loan.facts, judgment_remainder_terms(loan.history)));
    TRY(due_by_complaint_apply(loan.history, &loan.facts));
    const enum gz_err e = loan_claim_calculate_and_encode_json(
        f, suit_settings_interest_rules(l->settings, f), today, NULL, &loan.claim, &why);
    if (e != GZ_LIMIT && e != GZ_MALFORMED) TRY(e);
    TRY(build_list_of_letter_addressees(l, &loan));
    loan.reason = "";
    *out = loan;
    loan = (struct loan_data_for_letters){0};
    return GZ_OK;
}

/* Whether some principal is not due yet and could be accelerated. If no loan notes are known, the
 * contract's end date decides. */
static bool can_accelerate_loan(const struct loan_data_for_letters *loan)
{
    const struct loan_calc_result *a = &loan->claim.calculation;
    const int64_t                  today = date_to_days(loan->today);
    struct date                    end = {0};
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (n->accelerated_on == LOAN_NEVER && n->moved_maturity > today &&
            value_timeline_value_on_day(&n->repaid, LOAN_NEVER - 1) < n->drawn)
            return true;
    return a->notes_n == 0 && date_decode(contract_record_field(loan, "term.end"), &end) == GZ_OK &&
           date_to_days(end) > today;
}

static const char *why_loan_cannot_be_accelerated(const struct loan_data_for_letters *loan)
{
    if (loan_first_contract(&loan->facts) == NULL)
        return "无借款合同记录，不能确定有无未到期的本金：请先补录借款合同，或起草催收函";
    return can_accelerate_loan(loan) ? NULL
                                     : "本金已全部到期，无需宣布提前到期：如需催收，请起草催收函";
}

/* Returns what the party owes, or the whole debt if `party` is NULL. The debt is marked unknown if
 * the orders of a judgment on the loan cannot be read. */
static struct loan_debt debt_of_party(const struct loan_data_for_letters *loan, const json_t *party)
{
    const struct loan_history *h = loan->history;

    struct debt_suit_and_party_filter scope = {
        .party = party_key_by_number_or_name(h, bytes_str(defendant_id_number_or_name(party)),
                                             bytes_str(defendant_name(party)))};
    struct loan_debt d;
    if (party != NULL && scope.party == NULL) scope.party = ""; /* a key that matches no party */
    return stopped_debt_demandable(h, scope, loan->today, &d) == GZ_OK ? d : (struct loan_debt){0};
}

static bool is_debt_fully_paid(const struct loan_debt *d)
{
    return d->basis != DEBT_UNKNOWN && d->sums.total == 0 && d->stop == NULL;
}

/* Returns the reference of the suit whose decision now determines the debt, or NULL if the loan
 * contract still determines the debt. */
static const char *reference_of_newest_suit_if_decided(const struct loan_history *h)
{
    const char *suit = loan_newest_suit_reference(h);
    return suit != NULL && suit_has_known_decision(h, suit) ? suit : NULL;
}

int64_t letter_fingerprint_of_suit_status(const struct loan_history *history)
{
    const char *suit = loan_newest_suit_reference(history);
    if (suit == NULL) return 0;
    int64_t stops = 0;
    POOL_EACH(one, history->suits) stops += (int64_t)one->judged.stops.n;
    return 1 + (stops << 32) + loan_history_suit_by_reference(history, suit)->is_end_unknown +
           days_since_1970_or_zero(suit_summarise_decision(history, suit).latest_on);
}

/* Whether the instalments of a court's mediation statement (调解书) are being paid on time, and
 * nothing else is overdue. */
static bool is_mediated_debt_paid_on_schedule(const struct loan_history *h)
{
    const char      *suit = reference_of_newest_suit_if_decided(h);
    struct loan_debt d;
    return suit != NULL &&
           judgment_instalment_status(h, &loan_history_suit_by_reference(h, suit)->judged, NULL)
                   .state == INSTALMENT_PLAN_RUNNING &&
           loan_debt_demandable_from_debtor(h, (struct debt_suit_and_party_filter){0}, h->day,
                                            &d) == GZ_OK &&
           d.sums.total > 0 && loan_sums_total(d.contract_debt) == 0;
}

static int64_t fingerprint_of_repayment_plan_status(const struct loan_history *history)
{
    if (agreed_plan_is_in_force(&history->plan)) return agreed_plan_version_number(&history->plan);
    return is_mediated_debt_paid_on_schedule(history) ? LETTER_UNDER_MEDIATION : 0;
}

bool letter_needs_justification_from_staff(const struct loan_data_for_letters *loan)
{
    return loan->reason[0] == 0 && (fingerprint_of_repayment_plan_status(loan->history) != 0 ||
                                    debt_of_party(loan, NULL).stop != NULL);
}

const char *why_party_gets_no_letter(const struct loan_data_for_letters *loan, const json_t *party)
{
    const struct loan_debt d = debt_of_party(loan, party);
    return reference_of_newest_suit_if_decided(loan->history) != NULL && is_debt_fully_paid(&d) &&
                   !d.is_plan_fulfilled
               ? "按裁判文书，收件人不承担责任或已履行完毕，无需起草通知"
               : NULL;
}

static const char *ask_for_justification(const struct loan_data_for_letters *loan)
{
    if (debt_of_party(loan, NULL).stop != NULL)
        return "欠款待核定，通知只能载明暂计金额，可能与实际欠款不符：确需发函的，请说明理由";
    if (!agreed_plan_is_in_force(&loan->history->plan))
        return "调解书的分期正在履行，尚无逾期：确需发函的，请说明理由";
    return loan->history->plan.standing.state == INSTALMENT_PLAN_FULFILLED
               ? "和解方案已履行完毕，借款人和保证人均无欠款：确需发函的，请说明理由"
               : "和解方案履行中，请按方案提醒还款：为保全保证期间等确需发函的，请说明理由";
}

static const char *why_paid_judgment_needs_no_letter(const struct loan_history *h, const char *suit,
                                                     const struct loan_debt *d)
{
    if (omitted_delay_lacks_interest(loan_history_suit_by_reference(h, suit)))
        return "已计入的欠款已付清，利息未核算：如需催收，请先核定含利息的余额";
    if (omitted_delay_lacks_rate(loan_history_suit_by_reference(h, suit)))
        return "已计入的欠款已付清，后续利息未核算：如需催收，请先核定含后续利息的余额";
    return omitted_delay_exists(loan_history_suit_by_reference(h, suit), d)
               ? "已计入的欠款已付清，加倍利息未核算：如需催收，请先核定含加倍利息的余额"
               : "按裁判文书已无欠款，无需起草通知";
}

const char *why_no_letter_is_allowed_for_loan(const struct loan_data_for_letters *loan,
                                              enum debtor_letter_kind             kind)
{
    const struct loan_calc_result *a = &loan->claim.calculation;
    if (loan_contract_or_ledger(&loan->facts) == NULL) return "无借款合同记录：请先补录借款合同";
    if (loan_find_screening_result(a, SCREENING_LOAN_ASSIGNED) != NULL ||
        loan->history->notes.whole.is_sold)
        return "债权已转让，由受让人通知";
    const enum instalment_plan_state plan = loan->history->plan.standing.state;
    if (letter_needs_justification_from_staff(loan)) return ask_for_justification(loan);
    if (plan == INSTALMENT_PLAN_FULFILLED && kind != NOTICE_ACCELERATION) return NULL;
    const char            *suit = loan_newest_suit_reference(loan->history);
    const struct loan_debt d = debt_of_party(loan, NULL);
    const bool             is_decided = reference_of_newest_suit_if_decided(loan->history) != NULL;
    if (suit != NULL && loan_history_suit_by_reference(loan->history, suit)->is_end_unknown)
        return "案件已结案，结果尚未登记：请先在案件中登记裁判结果";
    if (loan_debt_awaits_enforcement_proceeds(&d) && is_debt_fully_paid(&d))
        return "本案已执行完毕，不能再向债务人催收：款项未到账的，请向法院领款";
    if (d.sums.lacks_late_penalty_figures && is_debt_fully_paid(&d))
        return "调解书的违约责任尚未登记：请先在案件中更正判项，填写逾期违约金或逾期利率";
    if (is_decided && is_debt_fully_paid(&d))
        return why_paid_judgment_needs_no_letter(loan->history, suit, &d);
    if (is_decided && kind == NOTICE_ACCELERATION && loan_sums_total(d.contract_debt) == 0)
        return "借款已经裁判，无需宣布提前到期：如需催收，请起草催收函";
    if (!is_decided && (a->default_status == LOAN_IN_ORDER || is_debt_fully_paid(&d)))
        return "无逾期未还款项，无需起草通知";
    return kind == NOTICE_ACCELERATION ? why_loan_cannot_be_accelerated(loan) : NULL;
}

/* --- calculating the amounts that a letter demands -------------------------------------------- */

/* Returns why the letter cannot state the amounts owed, or NULL if it can. */
static const char *why_amounts_are_unknown(const struct loan_data_for_letters *loan,
                                           const struct loan_debt             *d)
{
    const bool is_decided = reference_of_newest_suit_if_decided(loan->history) != NULL;
    if (d->is_plan_fulfilled && is_debt_fully_paid(d)) return "和解方案已履行完毕";
    if (d->stop != NULL && (d->sums.total == 0 || !is_decided)) return "欠款待核定";
    if (d->basis == DEBT_BALANCE) return "尚无裁判，欠款按核定的余额计算";
    if (d->basis == DEBT_UNKNOWN && is_decided) return "判项尚未登记，或未载明收件人的责任";
    if (!is_decided && loan_first_contract(&loan->facts) == NULL) return "无借款合同记录";
    if (d->basis != DEBT_UNKNOWN && !d->has_unreliable_records)
        return is_decided || loan->claim.result_json != NULL ? NULL : "无法计算欠款";
    return loan->history->doubt[0] != 0 ? loan->history->doubt : "无法计算欠款";
}

static void set_court_case_details_in_letter(const struct loan_history   *h,
                                             const struct loan_debt      *d,
                                             struct debtor_letter_values *out)
{
    const char *suit = loan_newest_suit_reference(h);
    if (suit == NULL) return;
    out->is_sued = true;
    out->court = bytes_str(loan_history_suit_by_reference(h, suit)->court);
    out->case_no = bytes_str(loan_history_suit_by_reference(h, suit)->case_number);
    if (reference_of_newest_suit_if_decided(h) == NULL) return;
    out->paper = bytes_str(d->basis == DEBT_SETTLEMENT ? decided_by_labels[DECIDED_BY_SETTLEMENT]
                                                       : decision_paper_name(h, suit));
    out->is_in_force = d->is_in_force;
    out->is_enforcing = loan_event_kind_is_in(
        suit_last_event_of_kinds(h, suit, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)),
        ON(ENFORCEMENT));
    out->has_undecided = loan_sums_total(d->contract_debt) > 0;
}

static struct money amount_paid_under_judgment(const struct loan_history *h)
{
    const struct judged_debt_inputs *judged =
        &loan_history_suit_by_reference(h, reference_of_newest_suit_if_decided(h))->judged;
    int64_t paid = 0;
    POOL_EACH(one, judged->recoveries)
        if (one->day <= date_to_days(h->day)) paid += one->amount;
    return money_of_fen(paid);
}

/* Returns the distinct penalty rates of the claim's loan notes as a new JSON string. */
static json_t *format_penalty_rates(const struct loan_claim *c)
{
    DEFER(json_unref) json_t  *seen = json_object();
    DEFER(buf_fini) struct buf text_buffer = {0};
    JSON_EACH(note, json_object_get(c->result_json, "notes")) {
        const char *rate = json_member_str(note, "penalty_rate");
        if (rate[0] == 0 || json_object_get(seen, rate) != NULL) continue;
        json_object_set_new(seen, rate, json_true());
        if (buf_add_all(&text_buffer, text_buffer.n == 0 ? "" : "、", rate, "%") != GZ_OK)
            return NULL;
    }
    return json_of_bytes(buf_bytes(&text_buffer));
}

/* The total may cover several suits, so the letter names the latest day that any of them omits. */
static void reserve_omitted_delay(const struct loan_history *h, struct debtor_letter_values *out)
{
    POOL_EACH(suit, h->suits) {
        struct loan_debt d;
        if (stopped_debt_ignoring_stops(h, suit->reference, h->day, &d) != GZ_OK) continue;
        const struct date last = omitted_delay_last_day(suit, &d);
        out->omits_delay |= omitted_delay_is_statutory(suit, &d);
        out->lacks_rate |= omitted_delay_lacks_rate(suit) || omitted_delay_lacks_interest(suit);
        if (days_since_1970_or_zero(last) > days_since_1970_or_zero(out->omitted_until))
            out->omitted_until = last;
    }
}

/* Sets a letter's amounts from the debt under a court's decision. `parts` receives the text that
 * itemises the debt, and *out points into that text. */
static enum gz_err set_amounts_from_judgment(const struct loan_history *h,
                                             const struct loan_debt *d, struct buf *parts,
                                             struct debtor_letter_values *out)
{
    TRY(debt_append_breakdown_text(d, parts));
    out->parts = buf_bytes(parts);
    out->total = money_of_fen(d->sums.total);
    out->is_estimate = d->is_estimate;
    if (d->stop != NULL) out->stopped_on = d->stop->since;
    POOL_EACH(suit, h->suits) out->is_confirmed |= suit->judged.balance != NULL;
    if (out->is_confirmed) reserve_omitted_delay(h, out);
    if (!out->has_undecided && h->suits.n == 1) out->paid = amount_paid_under_judgment(h);
    if (!out->has_undecided) out->daily = money_of_fen(d->sums.daily_increase);
    if (d->sums.overdue < d->sums.total) out->due = money_of_fen(d->sums.overdue);
    return GZ_OK;
}

/* Sets a letter's amounts from the debt under the loan contract. `notes` receives the list of loan
 * note numbers, and *out points into that text. */
static void adapt_amounts_to_books(struct books_claim books, struct loan_sums owed,
                                   struct debtor_letter_values *out)
{
    out->books_on = books.day;
    out->is_lump = books.is_lump;
    out->is_estimate = books.is_estimate;
    out->reserves_interest = !books.is_complete;
    if (books.is_lump) out->interest = money_of_fen(loan_sums_total(owed) - owed.principal);
    if (books.lacks_default_day) out->overdue_since = (struct date){0};
}

static enum gz_err set_amounts_from_contract(const struct loan_claim *c, const struct loan_debt *d,
                                             struct buf *notes, struct debtor_letter_values *out)
{
    const struct loan_calc_result *a = &c->calculation;
    int32_t                        since = LOAN_NEVER, called = LOAN_NEVER;
    bool                           are_all_called = true;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (!n->is_sued) continue;
        if (n->overdue_since < since) since = n->overdue_since;
        if (called == LOAN_NEVER) called = n->accelerated_on;
        are_all_called &= n->accelerated_on != LOAN_NEVER && n->accelerated_on == called;
        if (c->notes_n == a->notes_n) continue;
        if (notes->n > 0) TRY(buf_add_str(notes, "、"));
        TRY(buf_add(notes, n->no));
    }
    out->notes = buf_bytes(notes);
    out->last = date_of_days(date_to_days(a->claim.cutoff) - 1);
    if (since != LOAN_NEVER) out->overdue_since = date_of_days(since);
    if (are_all_called && c->notes_n == a->notes_n) out->called_on = date_of_days(called);
    out->principal = money_of_fen(d->contract_debt.principal);
    out->interest = money_of_fen(d->contract_debt.interest);
    out->penalty = money_of_fen(d->contract_debt.penalty);
    out->compound = money_of_fen(d->contract_debt.compound);
    out->costs = money_of_fen(d->sums.balances[OWED_COSTS]);
    out->total = money_of_fen(d->sums.total);
    out->paid_today = money_of_fen(loan_sums_total(a->claimed) - loan_sums_total(d->contract_debt));
    adapt_amounts_to_books(books_claim_summarise(a), d->contract_debt, out);
    return GZ_OK;
}

static enum gz_err set_principal_not_due(const struct loan_claim *c, const struct loan_debt *d,
                                         struct debtor_letter_values *out)
{
    out->not_due = money_of_fen(c->calculation.claimed.principal);
    JSON_EACH(result, json_object_get(c->result_json, "notes"))
        TRY(money_subtract(out->not_due, money_or_zero(json_member_bytes(result, "overdue")),
                           &out->not_due));
    if (money_fen(out->not_due) > d->contract_debt.principal)
        out->not_due = money_of_fen(d->contract_debt.principal);
    return GZ_OK;
}

/* --- composing a letter ----------------------------------------------------------------------- */

static struct bytes first_nonempty_text(struct bytes one, struct bytes other)
{
    return one.n > 0 ? one : other;
}

/* Returns one term of the loan contract, chosen as for a suit: the value that staff have entered,
 * else the `recorded` value, else the value in the settings for the contract template. */
static struct bytes resolve_contract_term_for_letter(const struct loan_data_for_letters *loan,
                                                     const char *path, struct bytes recorded)
{
    const struct bytes entered =
        text_at_path(json_object_get(loan->parties_and_collateral, "contract"), path);
    return first_nonempty_text(
        first_nonempty_text(entered, recorded),
        text_at_path(suit_settings_contract_template(loan->settings, &loan->facts), path));
}

static struct debtor_letter_values letter_values_without_amounts(
    const struct loan_data_for_letters *loan, const struct letter_compose_request *request)
{
    const struct loan_facts     *f = &loan->facts;
    const struct voucher_record *contract = loan_first_contract(f);
    const json_t *branch = suit_settings_for_branch(loan->settings, f), *party = request->party;
    struct debtor_letter_values facts = {
        .number = bytes_str(request->number),
        .on = loan->today,
        .name = bytes_str(defendant_name(party)),
        .address = bytes_str(request->address),
        .is_person = strcmp(json_member_str(party, "kind"), "person") == 0 ||
                     json_object_get(party, "name") == NULL,
        .mode = text_at_path(party, "guarantee/mode"),
        .max = money_or_zero(text_at_path(party, "guarantee/max")),
        .lacks_max = json_is_true(json_path_get(party, "guarantee/lacks_max")),
        .lender = first_nonempty_text(text_at_path(branch, "plaintiff/name"),
                                      loan_lender_or_sub_branch_name(f, "lender")),
        .receiver = text_at_path(branch, "plaintiff/service/receiver"),
        .phone = text_at_path(branch, "plaintiff/service/phone"),
        .borrower = contract_record_field(loan, "borrower.name"),
        .contract_no = first_nonempty_text(loan_field_value(f, contract, "contract_no"),
                                           contract_record_field(loan, "contract_no")),
        .contract_title =
            resolve_contract_term_for_letter(loan, "title", contract_title_find(loan->settings, f)),
        .clause = resolve_contract_term_for_letter(
            loan, "clauses/acceleration", loan_field_value(f, contract, "clause.acceleration")),
        .amount = money_or_zero(terms_from_note_is_unconfirmed(f, contract, "amount")
                                    ? (struct bytes){0}
                                    : loan_field_value(f, contract, "amount"))};
    (void)loan_parse_beijing_date(loan_field_value(f, contract, "occurred_at"), &facts.signed_on);
    facts.is_secured = loan->history->things.n > 0;
    JSON_EACH(item, loan->parties) facts.is_secured |= !json_member_is(item, "role", "borrower");
    return facts;
}

/* Chooses the account into which the letter asks for payment. After a court's decision the bank's
 * own account is preferred, because the borrower's may be frozen. */
static void set_repayment_account(const struct loan_data_for_letters *loan, const json_t *party,
                                  struct debtor_letter_values *out)
{
    enum { TAIL = 4 };
    const struct branch_repayment_account bank =
        suit_settings_repayment_account(loan->settings, &loan->facts);
    const struct bytes own = contract_record_field(loan, "repay.account");
    if (own.n >= TAIL && is_borrower_named_in_contract(loan, party) &&
        !loan_has_conflicting_borrowers(&loan->facts) &&
        (out->paper.n == 0 || bank.number.n == 0)) {
        out->own_tail = bytes_slice(own, own.n - TAIL, own.n);
        return;
    }
    out->account_name = bank.name;
    out->account_number = bank.number;
    out->account_bank = bank.bank;
}

static enum gz_err write_letter_sections(enum debtor_letter_kind            kind,
                                         const struct debtor_letter_values *facts, json_t *rows)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct paper                     paper;
    TRY(buf_reserve(&memory, NOTICE_MEMORY));
    TRY(debtor_letter_make(kind, facts, &(struct arena){.p = memory.p, .cap = NOTICE_MEMORY},
                           &paper));
    for (const struct court_document_row *r = paper.rows; r < paper.rows + paper.rows_n; r++) {
        json_t *row = json_pack("[o, o]", json_of_bytes(r->cells[0]), json_of_bytes(r->cells[1]));
        TRY(json_append(rows, row));
    }
    return GZ_OK;
}

enum gz_err letter_compose(const struct loan_data_for_letters  *loan,
                           const struct letter_compose_request *request, json_t **out)
{
    DEFER(buf_fini) struct buf         text_buffer = {0};
    DEFER(json_unref) json_t          *rows = json_array();
    const struct loan_facts           *f = &loan->facts;
    const struct loan_debt             debt = debt_of_party(loan, request->party);
    const char                        *doubt = why_amounts_are_unknown(loan, &debt);
    const struct party_namesake_suffix mark =
        defendant_disambiguating_suffix(loan->parties, request->party);
    struct debtor_letter_values facts = letter_values_without_amounts(loan, request);
    DEFER(json_unref) json_t   *rates = format_penalty_rates(&loan->claim);
    facts.rates = json_string_bytes(rates);
    set_court_case_details_in_letter(loan->history, &debt, &facts);
    set_repayment_account(loan, request->party, &facts);
    if (doubt == NULL)
        TRY(facts.paper.n > 0
                ? set_amounts_from_judgment(loan->history, &debt, &text_buffer, &facts)
                : set_amounts_from_contract(&loan->claim, &debt, &text_buffer, &facts));
    if (doubt == NULL && (facts.paper.n == 0 || f->remainder != NULL))
        TRY(set_principal_not_due(&loan->claim, &debt, &facts));
    TRY(write_letter_sections(request->kind, &facts, rows));
    const int64_t plan = fingerprint_of_repayment_plan_status(loan->history);
    *out = JSON_OBJECT_OF(
        PUT("number", request->number), PUT("kind", debtor_letter_kind_name(request->kind)),
        PUT("on", facts.on), PUT("loan", f->matter), PUT("contract_no", facts.contract_no),
        PUT("borrower", facts.borrower), PUT("to", facts.name),
        PUT("party", defendant_id_number_or_name(request->party)),
        PUT_IF(mark.text[0] != 0, "to_mark", mark.text),
        PUT("is_borrower", is_borrower_named_in_contract(loan, request->party)),
        PUT("address", request->address), PUT("phone", json_member_str(request->party, "phone")),
        PUT("amount", doubt == NULL ? facts.total : facts.amount), PUT_IF_ANY("doubt", doubt),
        PUT("records", f->rows.records_n),
        PUT("suit", (json_int_t)letter_fingerprint_of_suit_status(loan->history)),
        PUT_IF(plan != 0, "plan", (json_int_t)plan),
        PUT_IF(plan != 0 || debt.stop != NULL, "reason", loan->reason),
        PUT("rows", json_incref(rows)));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

bool repayment_plan_changed_since_letter(const json_t *letter, const struct loan_history *history)
{
    return json_member_int(letter, "plan") != fingerprint_of_repayment_plan_status(history);
}

enum debtor_letter_kind debtor_letter_kind_of_json(const json_t *letter)
{
    enum debtor_letter_kind kind = NOTICE_DEMAND;
    (void)debtor_letter_kind_from_name(json_member_bytes(letter, "kind"), &kind);
    return kind;
}

struct date letter_written_date(const json_t *letter)
{
    struct date day = {0};
    (void)date_decode(json_member_bytes(letter, "on"), &day);
    return day;
}

static struct bytes letter_section_cell_text(const json_t *letter, enum debtor_letter_part section,
                                             size_t column)
{
    const json_t *text =
        json_array_get(json_array_get(json_object_get(letter, "rows"), section), column);
    return json_string_bytes(text);
}

struct bytes letter_section_text(const json_t *letter, enum debtor_letter_part section)
{
    return letter_section_cell_text(letter, section, 1);
}

static struct court_document_row letter_section_to_table_row(const json_t           *letter,
                                                             enum debtor_letter_part section)
{
    return (struct court_document_row){.cells_n = 2,
                                       .cells = {letter_section_cell_text(letter, section, 0),
                                                 letter_section_cell_text(letter, section, 1)}};
}

enum gz_err letter_section_pdf(struct fonts *fonts, const json_t *letter,
                               enum debtor_letter_part section, struct buf *out)
{
    const struct court_document_row one = letter_section_to_table_row(letter, section);
    return court_document_render_pdf(
        fonts, &(struct paper){.kind = PAPER_LETTER, .rows = &one, .rows_n = 1}, out);
}

enum gz_err letters_pdf(struct fonts *fonts, const json_t *letters, struct buf *out)
{
    DEFER(buf_fini) struct buf rows = {0};
    JSON_EACH(letter, letters) {
        const struct court_document_row two[] = {
            letter_section_to_table_row(letter, NOTICE_ROW_LETTER),
            letter_section_to_table_row(letter, NOTICE_ROW_RECEIPT)};
        TRY(buf_add(&rows, (struct bytes){(const uint8_t *)two, sizeof two}));
    }
    const struct paper paper = {
        .kind = PAPER_LETTER, .rows = (const void *)rows.p, .rows_n = rows.n / sizeof *paper.rows};
    return court_document_render_pdf(fonts, &paper, out);
}
