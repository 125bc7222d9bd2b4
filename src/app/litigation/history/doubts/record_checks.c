#include "app/litigation/history/doubts/record_checks.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/loan/party_named_in_record.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"

struct payment_verification_context {
    const struct loan_facts       *facts;
    const struct loan_calc_input  *input;
    const struct loan_calc_result *calculation;
    struct loan_history           *history;
};

/* --- finding manually entered repayments and payoffs ------------------------------------------ */

static bool is_manually_entered_record(const struct voucher_record *r)
{
    return r != NULL &&
           bytes_eq(voucher_recorded(r, BYTES_LIT("source_system")), BYTES_LIT(ENTERED_SYSTEM));
}

/* Returns the newest manual correction of the record's amounts or status. Without such a
 * correction, returns the record itself if it was entered by hand, and otherwise NULL. */
static const struct voucher_record *find_manual_record_or_correction(
    const struct loan_facts *f, const struct voucher_record *record)
{
    static const char *const fields[] = {"principal", "interest", "penalty", "compound", "status"};
    const struct voucher_record *newest = is_manually_entered_record(record) ? record : NULL;
    for (size_t i = 0; record->corrected_by.n > 0 && i < COUNT_OF(fields); i++) {
        const struct voucher_record *by =
            loan_field_value_and_its_correction(f, record, fields[i]).by;
        if (is_manually_entered_record(by) && (newest == NULL || by->seq > newest->seq))
            newest = by;
    }
    return newest;
}

static bool is_valid_note_repayment(const struct loan_entry *e)
{
    return e->kind == LOAN_KIND_REPAYMENT && e->note != NULL &&
           (e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE);
}

/* For a repayment or a paid-off status (结清), returns the newest hand-entered record that created
 * or corrected it. Returns NULL if there is none, or if `e` is another kind of entry. */
static const struct voucher_record *find_manual_payoff_record(const struct loan_facts *f,
                                                              const struct loan_entry *e)
{
    const bool is_settled = e->kind == LOAN_KIND_STATUS && e->use == LOAN_USE_COUNTS &&
                            loan_entry_text_is(e, LOAN_STATUS, "结清");
    return is_settled || is_valid_note_repayment(e)
               ? find_manual_record_or_correction(f, &f->rows.records[e->record_index])
               : NULL;
}

bool loan_has_manual_payment_entry(const struct loan_facts *f, const struct loan_calc_result *a)
{
    for (size_t i = 0; i < a->entries_n; i++)
        if (find_manual_payoff_record(f, &a->entries[i]) != NULL) return true;
    return false;
}

static enum gz_err append_yuan(int64_t amount_fen, const char *suffix, struct buf *out)
{
    TRY(buf_add_str(out, " "));
    TRY(money_add_grouped(money_of_fen(amount_fen), out));
    return buf_add_all(out, " 元", suffix);
}

static enum gz_err flag_manual_payoff_for_review(struct loan_history *h, const char *suit,
                                                 struct bytes                   record,
                                                 const struct received_payment *m)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_add_all(&text, "手工登记的", date_in_chinese(m->on).text, m->channel));
    TRY(append_yuan(m->amount, "使欠款结清。", &text));
    discrepancy_add_to_history(h,
                               (struct discrepancy_to_verify){CHECK_SETTLED, suit,
                                                              pool_copy_string(&h->pool, record),
                                                              .since = m->on},
                               buf_bytes(&text));
    return GZ_OK;
}

/* --- verifying the payments for a decided suit ------------------------------------------------ */

static enum gz_err flag_missing_enforcement_proceeds(struct loan_history          *h,
                                                     const struct suit_in_history *suit,
                                                     const struct loan_event      *end,
                                                     const struct loan_debt       *debt)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const bool                       is_entered = end->record != NULL;
    struct discrepancy_to_verify     check = {
        CHECK_MONEY_AWAITED, suit->reference, is_entered ? end->record : "", .since = end->on,
        .amount = {suit->part != NULL, money_of_fen(debt->shortfall)}};
    TRY(buf_add_all(&text, is_entered ? "手工登记" : "法院告知",
                    end->on.year == 0 ? "" : date_in_chinese(end->on).text, "执行完毕"));
    if (suit->part == NULL) TRY(buf_add_str(&text, "，判项尚未登记，未到账金额不明。"));
    else if (debt->shortfall == 0) TRY(buf_add_str(&text, "，调解书的违约责任尚未登记。"));
    else {
        TRY(buf_add_str(&text, "，仍有"));
        TRY(append_yuan(debt->shortfall, "未到账。", &text));
    }
    discrepancy_add_to_history(h, check, buf_bytes(&text));
    check.kind = CHECK_ENFORCEMENT_ENDED;
    if (is_entered)
        discrepancy_add_to_history(h, check,
                                   BYTES_LIT("执行完毕为手工登记，法院未告知，现已停止催收。"));
    return GZ_OK;
}

/* Returns the evidence number of the manually entered record that created or corrected this
 * payment. The result is empty if there is none. */
static struct bytes manual_record_id_of_payment(const struct loan_facts       *f,
                                                const struct received_payment *m)
{
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        if (!bytes_eq(r->id, bytes_str(m->record))) continue;
        const struct voucher_record *manual = find_manual_record_or_correction(f, r);
        if (manual != NULL) return manual->id;
    }
    return (struct bytes){0};
}

/* Returns how many fen of the received payment `m` are known only from manual entries, with no
 * report from a banking system. */
static int64_t fen_known_only_from_manual_entries(const struct payment_verification_context *x,
                                                  const struct suit_in_history              *suit,
                                                  const struct received_payment             *m)
{
    const bool is_typed = m->is_staff_entered_transfer ||
                          manual_record_id_of_payment(x->facts, m).n > 0 ||
                          (m->other_contract != NULL &&
                           shared_case_author(x->history, suit->reference, m->record) != NULL);
    int64_t    rest = is_typed ? m->amount : 0;
    POOL_EACH(share, m->matching_repayments)
        if (manual_record_id_of_payment(x->facts, share).n == 0) rest -= share->amount;
    return rest > 0 ? rest : 0; /* A loan's share of a transfer may be less than its bookings. */
}

static enum gz_err flag_manual_payments_if_payoff_needs_them(
    const struct payment_verification_context *x, const struct suit_in_history *suit,
    int64_t overpaid)
{
    int64_t unreported = 0;
    POOL_EACH(m, suit->received_payments)
        unreported += fen_known_only_from_manual_entries(x, suit, m);
    if (unreported <= overpaid) return GZ_OK;
    POOL_EACH(m, suit->received_payments)
        if (fen_known_only_from_manual_entries(x, suit, m) > 0)
            TRY(flag_manual_payoff_for_review(x->history, suit->reference,
                                              m->is_staff_entered_transfer ||
                                                      m->other_contract != NULL
                                                  ? bytes_str(m->record)
                                                  : manual_record_id_of_payment(x->facts, m),
                                              m));
    return GZ_OK;
}

/* Returns whether the bank's books would still show overdue principal after booking all the money
 * that was received for the suit. */
static bool is_principal_overdue_after_suit_payments(const struct loan_history    *h,
                                                     const struct suit_in_history *suit)
{
    const struct loan_event *filed = suit_last_event_of_kinds(h, suit->reference, ON(FILED));
    int64_t                  left = 0;
    POOL_EACH(note, h->notes)
        if (filed == NULL || filed->notes.n == 0 ||
            identifier_list_contains(filed->notes, bytes_str(note->key)))
            left += note->overdue.principal;
    POOL_EACH(m, suit->received_payments) left -= m->amount - fen_of_payment_in_bank_books(m);
    return left > 0;
}

static enum gz_err flag_judgment_entered_as_leaving_no_debt(struct loan_history          *h,
                                                            const struct suit_in_history *suit)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct judgment_entry     *entry = judgment_current_operative_part(h, suit->reference);
    TRY(buf_add_str(&text, "登记的判项合计"));
    TRY(append_yuan(awarded_sums_total(suit->part->sums), "，据此已无欠款。", &text));
    discrepancy_add_to_history(h,
                               (struct discrepancy_to_verify){CHECK_SETTLED, suit->reference,
                                                              entry->record, .since = entry->on},
                               buf_bytes(&text));
    return GZ_OK;
}

static enum gz_err flag_suit_payments_for_review(const struct payment_verification_context *x,
                                                 const struct suit_in_history              *suit)
{
    const struct loan_event *end = suit_enforcement_completed_event(x->history, suit->reference);
    struct loan_debt         debt;
    if (end == NULL && suit->part == NULL) return GZ_OK;
    const enum gz_err e =
        loan_debt_on_day(x->history, (struct debt_suit_and_party_filter){.suit = suit->reference},
                         x->history->day, &debt);
    if (e != GZ_OK || debt.is_all_sold || debt.stop != NULL) return e == GZ_CORRUPT ? GZ_OK : e;
    if (end != NULL && loan_debt_awaits_enforcement_proceeds(&debt))
        return flag_missing_enforcement_proceeds(x->history, suit, end, &debt);
    if (suit->part == NULL) return GZ_OK;
    const bool is_paid = debt.sums.paid_on != OWED_NEVER;
    if (suit->judged.balance == NULL &&
        (awarded_sums_total(suit->part->sums) == 0 ||
         (is_paid && !debt.is_enforced_with_shortfall && !debt.is_plan_fulfilled &&
          is_principal_overdue_after_suit_payments(x->history, suit))))
        TRY(flag_judgment_entered_as_leaving_no_debt(x->history, suit));
    return is_paid ? flag_manual_payments_if_payoff_needs_them(x, suit, debt.sums.overpaid) : GZ_OK;
}

/* --- flagging loans that are paid off only according to manual entries ------------------------ */

static bool loan_note_has_arrears(const struct loan_history *h, const struct loan_note *n)
{
    const struct note_asset_or_party_key key = note_asset_or_party_key_from_name(n->no);
    if (agreed_plan_has_settled_note(&h->plan, key.text, h->day)) return false;
    POOL_EACH(note, h->notes)
        if (strcmp(note->key, key.text) == 0) return loan_sums_total(note->overdue) > 0;
    return false;
}

static bool is_final_repayment_of_note(const struct loan_calc_result *a,
                                       const struct loan_entry       *last)
{
    int64_t left = last->note->drawn;
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        if (!is_valid_note_repayment(e) || e->note != last->note) continue;
        if (e->day > last->day) return false;
        left -= loan_entry_numeric_value(e, LOAN_PRINCIPAL);
    }
    return left <= 0;
}

/* Sets *out if this repayment may have paid off a debt: it is the last repayment on its loan note,
 * or the loan was in default that day. An ordinary punctual instalment needs no review. */
static enum gz_err could_repayment_have_paid_off_debt(const struct payment_verification_context *x,
                                                      const struct loan_entry *e, bool *out)
{
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct loan_calc_input           q = *x->input;
    struct loan_calc_result          then = {0};
    const char                      *why;
    *out = is_final_repayment_of_note(x->calculation, e);
    if (*out) return GZ_OK;
    q.day = date_of_days(e->day);
    if (loan_calculate_claim(&q, &memory, &then, &why) == GZ_MEMORY) return GZ_MEMORY;
    *out = then.default_status == LOAN_IN_DEFAULT;
    return GZ_OK;
}

/* Returns whether this repayment in the bank's books is the same money as a transfer that staff
 * entered by hand for a suit that is paid off. A reviewer then verifies the transfer instead of the
 * repayment. */
static bool is_repayment_also_entered_for_paid_suit(const struct loan_history *h,
                                                    struct bytes               repayment_record)
{
    POOL_EACH(suit, h->suits)
        POOL_EACH(m, suit->received_payments)
            POOL_EACH(share, m->matching_repayments)
                if (suit->paid_on.year != 0 && bytes_eq(bytes_str(share->record), repayment_record))
                    return true;
    return false;
}

static enum gz_err flag_manually_entered_payoff(const struct payment_verification_context *x,
                                                const struct loan_entry                   *e)
{
    const struct voucher_record *manual = find_manual_payoff_record(x->facts, e);
    bool                         settles;
    if (manual == NULL || identifier_list_contains(x->history->built->verified_records, manual->id))
        return GZ_OK;
    if (e->kind == LOAN_KIND_STATUS) {
        discrepancy_add_to_history(
            x->history,
            (struct discrepancy_to_verify){CHECK_SETTLED, "",
                                           pool_copy_string(&x->history->pool, manual->id),
                                           .since = date_of_days(e->day)},
            BYTES_LIT("贷款状态手工登记为结清。"));
        return GZ_OK;
    }
    if (!x->history->is_counted || loan_note_has_arrears(x->history, e->note) ||
        is_repayment_also_entered_for_paid_suit(x->history,
                                                x->facts->rows.records[e->record_index].id))
        return GZ_OK;
    TRY(could_repayment_have_paid_off_debt(x, e, &settles));
    const struct received_payment m = {
        date_of_days(e->day), loan_sums_total(loan_sums_of_repayment(e)),
        .channel = loan_entry_text_is(e, LOAN_CHANNEL, "减免") ? "减免" : "还款"};
    return settles ? flag_manual_payoff_for_review(x->history, "", manual->id, &m) : GZ_OK;
}

enum gz_err flag_payments_for_verification(const struct loan_facts       *f,
                                           const struct loan_calc_input  *input,
                                           const struct loan_calc_result *calculation,
                                           struct loan_history           *h)
{
    const struct payment_verification_context x = {f, input, calculation, h};
    POOL_EACH(suit, h->suits) TRY(flag_suit_payments_for_review(&x, suit));
    for (size_t i = 0; i < calculation->entries_n; i++)
        TRY(flag_manually_entered_payoff(&x, &calculation->entries[i]));
    return GZ_OK;
}

static void add_ambiguous_party_record(struct loan_history *h, struct ambiguous_party_record record)
{
    POOL_APPEND(&h->pool, h->built->ambiguous_party_records, &record);
    if (h->unclear_on.year == 0 ||
        days_since_1970_or_zero(record.on) < days_since_1970_or_zero(h->unclear_on))
        h->unclear_on = record.on;
}

/* Returns whether the legal effect of a loan record depends on which party it names. A record of an
 * unanswered collection call, for example, affects nobody. */
static bool record_effect_depends_on_party(const struct loan_entry *e)
{
    if (e->use != LOAN_USE_COUNTS && e->use != LOAN_USE_AFTER_CALCULATION_DATE &&
        e->use != LOAN_USE_UNMATCHED)
        return false;
    if (e->kind == LOAN_KIND_STATUS)
        return loan_entry_text_is(e, LOAN_STATUS, "破产受理") ||
               loan_entry_text_is(e, LOAN_STATUS, "死亡") ||
               loan_entry_text_is(e, LOAN_STATUS, "注销");
    return e->kind == LOAN_KIND_REPAYMENT ||
           (e->kind == LOAN_KIND_NOTICE && !loan_entry_text_is(e, LOAN_DELIVERY, "无人接听"));
}

void find_records_naming_party_ambiguously(struct loan_history *h, const struct loan_facts *f,
                                           const struct loan_calc_result *a)
{
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        const struct voucher_record *r = &f->rows.records[e->record_index];
        if (!record_effect_depends_on_party(e) || key_of_party_named_in_record(h, f, r) != NULL)
            continue;
        const struct bytes name = loan_field_value(f, r, "party.name");
        if (match_parties_by_name_or_id(h, name).n < 2 && !loan_has_two_parties_named(f, name) &&
            !has_strangers_number(h, f, r))
            continue;
        add_ambiguous_party_record(
            h, (struct ambiguous_party_record){
                   pool_copy_string(&h->pool, r->id), pool_copy_string(&h->pool, r->kind_label),
                   pool_copy_string(&h->pool, name), .on = date_of_days(e->day)});
    }
    POOL_EACH(suit, h->suits)
        POOL_EACH(e, suit->entries)
            if (judgment_entry_is_in_force(e, ENTRY_IS_MONEY_RECEIVED) &&
                match_parties_by_name_or_id(h, bytes_str(e->party_name)).n > 1)
                add_ambiguous_party_record(h, (struct ambiguous_party_record){
                                                  e->record, "执行款", e->party_name, e->on, true});
}
