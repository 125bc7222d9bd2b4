#include "api/litigation/progress/receipt_entry.h"

#include <string.h>

#include "api/litigation/progress/equal_repayment.h"
#include "api/litigation/record_edit_actions.h"
#include "api/ui_action_button.h"
#include "app/form/input_form.h"
#include "app/litigation/deadline/property_pick.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/judged/payment_source.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/party_named_in_record.h"
#include "app/record/intake_closed.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

#define OTHER_MONEY    "另一笔"
#define ASK(form, ...) form_declare_and_read_field(form, &(struct form_field){__VA_ARGS__}, NULL)

/* --- the form --------------------------------------------------------------------------------- */

static const struct loan_event *find_filing(const struct receipt_entry_context *c)
{
    return suit_last_event_of_kinds(c->loan->history, c->reference, ON(FILED));
}

json_t *receipt_entry_list_defendants(const struct loan_history *h, const char *reference)
{
    json_t *names = json_array();
    POOL_EACH(party, h->parties)
        if (suit_has_current_defendant(h, reference, party->key))
            json_array_append_new(names, json_string(party->label));
    return names;
}

/* A filing that lists no notes claims them all. */
static json_t *list_sued_notes(const struct receipt_entry_context *c)
{
    DEFER(json_unref) json_t    *all = record_edit_notes_to_repay(&c->loan->facts);
    const struct identifier_list sued = find_filing(c)->notes;
    json_t                      *numbers = json_array();
    JSON_EACH(number, all) {
        const struct note_asset_or_party_key key =
            note_asset_or_party_key_from_name(json_string_bytes(number));
        if (identifier_list_contains(sued, bytes_str(key.text))) json_array_append(numbers, number);
    }
    if (json_array_size(numbers) == 0) json_array_extend(numbers, all);
    return numbers;
}

/* Under a decision, every payment goes to the fees that it awards. Only the enforcement's outlays
 * stand apart. */
static bool takes_repaid_fee(const struct receipt_entry_context *c)
{
    const struct loan_history *h = c->loan->history;
    const struct fee_account *fees = &loan_history_suit_by_reference(h, c->reference)->fees.account;
    if (suit_has_known_decision(h, c->reference)) return fees->advanced > fees->returned;
    return fees->borne > 0 || fees->is_due_unknown;
}

static void define_form(struct form *form, const struct receipt_entry_context *c)
{
    static const struct form_field_display_condition by_court = {"payer", {RECEIPT_BY_COURT}};
    static const struct form_choice ways[] = {{"还款", NULL}, {COSTS_FROM_PAYER, NULL}, {0}};
    static const struct form_choice sameness[] = {{"同一笔", NULL}, {OTHER_MONEY, NULL}, {0}};
    DEFER(json_unref) json_t       *defendants =
                                 receipt_entry_list_defendants(c->loan->history, c->reference),
                             *notes = list_sued_notes(c);
    DEFER(json_unref) json_t *payers = json_copy(defendants);
    if (c->takes_transfers) json_array_insert_new(payers, 0, json_string(RECEIPT_BY_COURT));
    ASK(form, "on", "到账日", .type = TYPED_DAY);
    ASK(form, "amount", "金额", .type = TYPED_MONEY);
    ASK(form, "payer", "付款方", TYPED_CHOICE, .options = payers);
    if (takes_repaid_fee(c))
        ASK(form, "way", "款项类型", TYPED_CHOICE, .is_optional = true, .choices = ways,
            .hint = suit_has_known_decision(c->loan->history, c->reference)
                        ? "未选择时视为还款。被告支付本行在执行中垫付的费用的，先抵该费用。"
                        : "未选择时视为还款。被告补偿本行诉讼费用的，不减少欠款。");
    if (json_array_size(notes) > 1)
        ASK(form, "note_no", "借据编号", TYPED_CHOICE,
            .is_optional = c->takes_transfers || takes_repaid_fee(c), .options = notes,
            .hint = c->takes_transfers ? "被告还款的，须按核心系统的入账选择。法院划转的不必选择。"
                                       : NULL);
    if (c->takes_transfers)
        payment_source_declare_fields(
            form, (struct payment_source_form){c->loan->history, c->loan->today, PICK_SOURCES,
                                               .when = &by_court});
    if (c->takes_transfers && json_array_size(defendants) > 1)
        ASK(form, "party", "被执行人", TYPED_CHOICE, .is_optional = true, .options = defendants,
            .when = &by_court, .hint = "款项来源的财产已登记所有人的，不必选择。");
    if (c->takes_transfers && equal_repayment_may_exist(c))
        ASK(form, "equal_repayment", "与已登记的等额还款", TYPED_CHOICE, .is_optional = true,
            .choices = sameness, .when = &by_court, .hint = "没有等额还款的，不必选择。");
    ASK(form, "voucher_no", "核心交易流水号", TYPED_TEXT, .is_optional = true, .max = 40);
}

json_t *receipt_entry_action_json(const struct receipt_entry_context *c, const struct account *who)
{
    DEFER(form_fini) struct form form = {0};
    if (find_filing(c) == NULL || !account_role_allows(who, ACT_SUIT_AMEND)) return NULL;
    define_form(&form, c);
    return ui_action_button_json(&(struct ui_action_button){
        "receipt", .name = "登记回款", .says = intake_is_closed() ? REPAYMENT_NOT_SENT : NULL,
        .fields_json = json_incref(form.fields)});
}

/* --- storing the money ------------------------------------------------------------------------ */

static struct bytes answer_to(const struct form *form, const char *key)
{
    return json_member_bytes(form->values, key);
}

static enum gz_err decode_receipt(const struct form *form, struct receipt *out)
{
    struct money amount;
    *out = (struct receipt){{.note = answer_to(form, "note_no")},
                            answer_to(form, "payer"),
                            .voucher_no = answer_to(form, "voucher_no")};
    TRY(money_decode(answer_to(form, "amount"), &amount));
    out->paid.amount_fen = money_fen(amount);
    return date_decode(answer_to(form, "on"), &out->paid.day);
}

struct known_money {
    struct date on;
    int64_t     fen;
    const char *number;
    bool        is_transfer; /* staff have entered it as a court's */
};
typedef bool (*money_test)(struct known_money known, const struct receipt *r);

static bool is_among_receipts(struct suit_recovered_payments list, money_test is_same,
                              const struct receipt *r)
{
    POOL_EACH(m, list)
        if (!bytes_equal_c_string(r->corrected, m->record) &&
            is_same(
                (struct known_money){m->on, payment_breakdown_total(m->parts), m->number,
                                     m->payment[0] == 0 && strcmp(m->way, MONEY_FROM_COURT) == 0},
                r))
            return true;
    return false;
}

/* A suit's receipts lack the repayments that its imported balance allows for. */
static bool is_known_money(const struct receipt_entry_context *c, money_test is_same,
                           const struct receipt *r)
{
    const struct loan_history    *h = c->loan->history;
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, c->reference);
    POOL_EACH(m, suit->received_payments)
        if (!bytes_equal_c_string(r->corrected, m->record) &&
            is_same((struct known_money){m->on, m->amount, m->transaction_no,
                                         m->is_staff_entered_transfer &&
                                             strcmp(m->channel, MONEY_FROM_COURT) == 0},
                    r))
            return true;
    return is_among_receipts(suit->receipts, is_same, r) ||
           is_among_receipts(h->unsued_receipts, is_same, r);
}

/* A core system may use a number again on another day, but hardly for the same sum. */
static bool repeats_number_and_sum(struct known_money known, const struct receipt *r)
{
    const bool is_transfer = bytes_equal_c_string(r->payer, RECEIPT_BY_COURT);
    return known.is_transfer == is_transfer && r->voucher_no.n > 0 &&
           id_numbers_match(r->voucher_no, bytes_str(known.number)) &&
           known.fen == r->paid.amount_fen;
}

enum gz_err receipt_entry_check_number(const struct receipt_entry_context *c,
                                       const struct receipt *r, struct buf *why)
{
    if (!is_known_money(c, repeats_number_and_sum, r)) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "已登记流水号和金额都相同的回款：请核对流水号");
}

static enum gz_err enter_transfer(const struct receipt_entry_context *c, struct form *form,
                                  const struct receipt *r, struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t     *typed = json_array();
    struct equal_repayments       equal = {.typed = typed};
    const struct bytes            answer = answer_to(form, "equal_repayment");
    const struct reported_payment transfer = {days_since_1970_or_zero(r->paid.day),
                                              r->paid.amount_fen, r->voucher_no,
                                              .payer = answer_to(form, "party")};
    TRY(equal_repayment_find(c, transfer, &equal, x->why));
    if (json_array_size(typed) > 0 && answer.n == 0)
        return refuse(x->why, GZ_CONFLICT,
                      "到账日前后已登记金额相同的还款：请对照凭证，选择是同一笔还是另一笔");
    TRY(json_put(form->values, "way", json_string(MONEY_FROM_COURT)));
    x->form = form->values;
    TRY(enter_received_enforcement_money(x));
    if (equal.has_reported)
        TRY(buf_add_str(x->why, "到账日前后另有等额还款，两者按同一笔计算："
                                "不是同一笔的，请展开该笔回款，点击“标记为不同款项”。"));
    if (!bytes_equal_c_string(answer, OTHER_MONEY)) return GZ_OK;
    JSON_EACH(record, typed) TRY(equal_repayment_set_apart(*x, json_string_value(record)));
    return GZ_OK;
}

static bool has_number_of_transfer(const struct suit_in_history *suit, const struct receipt *r)
{
    POOL_EACH(m, suit->received_payments)
        if (m->is_staff_entered_transfer && r->voucher_no.n > 0 &&
            id_numbers_match(r->voucher_no, bytes_str(m->transaction_no)))
            return true;
    return false;
}

static bool repeats_day_and_sum(struct known_money known, const struct receipt *r)
{
    return date_to_days(known.on) == date_to_days(r->paid.day) && known.fen == r->paid.amount_fen &&
           (r->voucher_no.n == 0 || bytes_equal_c_string(r->voucher_no, known.number));
}

/* A repayment that names nobody is the borrower's. Only a number tells namesakes apart. */
static void name_payer(const struct loan_history *h, struct bytes label, json_t *fields)
{
    const char *borrower = loan_history_borrower_key(h);
    POOL_EACH(party, h->parties) {
        if (!bytes_equal_c_string(label, party->label)) continue;
        if (borrower != NULL && strcmp(party->key, borrower) == 0) continue;
        json_member_set(fields, "party.name", bytes_str(party->name));
        if (strcmp(party->label, party->name) != 0)
            json_member_set(fields, PARTY_NUMBER_FIELD, bytes_str(party->key));
    }
}

enum gz_err receipt_entry_split(const struct receipt_entry_context *c, const struct loan_facts *f,
                                struct new_repayment paid, struct loan_sums *out)
{
    DEFER(buf_fini) struct buf  obstacle = {0};
    const struct interest_rules rules = suit_settings_interest_rules(c->l->settings, f);
    struct repayment_on_books   books;
    TRY(repayment_find_on_books(f, rules, c->loan->today, paid, &books));
    const enum gz_err e = books.is_left_unsplit
                              ? GZ_CONFLICT
                              : repayment_split_unrecorded_payment(f, rules, paid, out, &obstacle);
    if (e != GZ_CONFLICT) return e;
    *out = (struct loan_sums){0};
    return GZ_OK;
}

static enum gz_err build_repayment_fields(const struct receipt_entry_context *c,
                                          const struct receipt *r, json_t **out)
{
    struct loan_sums split = {0};
    TRY(due_by_complaint_apply(c->loan->history, &c->loan->facts));
    TRY(receipt_entry_split(c, &c->loan->facts, r->paid, &split));
    *out = JSON_OBJECT_OF(
        PUT("note_no", r->paid.note), PUT("occurred_at", r->paid.day),
        PUT("principal", money_of_fen(split.principal)),
        PUT("interest", money_of_fen(split.interest)), PUT("penalty", money_of_fen(split.penalty)),
        PUT("compound", money_of_fen(split.compound)), PUT("transaction_no", r->voucher_no),
        PUT_IF(loan_sums_total(split) == 0, "unsplit", money_of_fen(r->paid.amount_fen)));
    name_payer(c->loan->history, r->payer, *out);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

enum gz_err receipt_entry_check_repayment(const struct receipt_entry_context *c,
                                          const struct receipt *r, struct buf *why)
{
    const struct loan_event *filing = find_filing(c);
    if (filing != NULL && date_to_days(r->paid.day) < days_since_1970_or_zero(filing->on))
        return refuse(why, GZ_MALFORMED, "“到账日”早于起诉日：起诉前的还款请在贷款页面补录");
    if (is_known_money(c, repeats_day_and_sum, r))
        return refuse(why, GZ_CONFLICT,
                      "该日已有一笔相同的回款：确为另一笔的，请填写其核心交易流水号");
    return GZ_OK;
}

static enum gz_err enter_repayment(const struct receipt_entry_context *c, struct receipt r,
                                   struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t     *notes = list_sued_notes(c), *fields = NULL;
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(c->loan->history, c->reference);
    if (json_array_size(notes) == 1) r.paid.note = json_string_bytes(json_array_get(notes, 0));
    if (r.paid.note.n == 0) return refuse(x->why, GZ_MALFORMED, "“借据编号”未选择");
    TRY(receipt_entry_check_repayment(c, &r, x->why));
    if (has_number_of_transfer(suit, &r))
        return refuse(x->why, GZ_CONFLICT, "该流水号已登记为执行款：请核对流水号和付款方");
    TRY(build_repayment_fields(c, &r, &fields));
    const struct manual_loan_record record = {x->loan_id, "loan.repayment", .fields = fields};
    TRY(enter_loan_record_by_hand(&x->by, &record, x->record, x->why));
    /* The officer could have named the court as the payer, so no transfer is this money. */
    return c->takes_transfers ? equal_repayment_set_apart(*x, x->record) : GZ_OK;
}

static enum gz_err enter_money_for_fees(const struct receipt_entry_context *c,
                                        const struct receipt *r, struct judgment_entry_request *x)
{
    if (bytes_equal_c_string(r->payer, RECEIPT_BY_COURT))
        return refuse(x->why, GZ_MALFORMED, "“付款方”须为被告：法院退还的，请登记“收到退费”");
    TRY(receipt_entry_check_repayment(c, r, x->why));
    return enter_repaid_fee(x, r->paid.day, r->paid.amount_fen, r->payer, r->voucher_no);
}

/* Returns the first balance that counts and is of that day or a later one, or NULL. */
static const struct judged_balance *find_balance_since(const struct suit_in_history *suit,
                                                       struct date                   day)
{
    POOL_EACH(b, suit->judged.balances)
        if (balance_verdict_counts(b) && b->day >= date_to_days(day)) return b;
    return NULL;
}

/* What one loan cannot take goes to the case's others. */
static struct optional_amount find_debt_of_case(const struct receipt_entry_context *c)
{
    const struct shared_case *shared = shared_case_of_suit(c->loan->history, c->reference);
    struct optional_amount    owed =
        debt_total_owed_on_day(c->loan->history, c->reference, c->loan->today);
    if (shared == NULL) return owed;
    POOL_EACH(loan, shared->loans) {
        if (strcmp(loan->reference, c->reference) == 0) continue;
        const struct optional_amount other =
            debt_total_owed_on_day(loan->alone, loan->reference, c->loan->today);
        owed.is_known &= other.is_known;
        owed.sum = money_of_fen(money_fen(owed.sum) + money_fen(other.sum));
    }
    return owed;
}

enum gz_err receipt_entry_add_warning(const struct receipt_entry_context *c,
                                      const struct receipt *r, struct buf *says)
{
    const struct optional_amount owed = find_debt_of_case(c);
    const struct judged_balance *balance = find_balance_since(
        loan_history_suit_by_reference(c->loan->history, c->reference), r->paid.day);
    if (balance != NULL && balance->last != NULL && balance->verdict != BALANCE_IS_CONFIRMED)
        TRY(buf_add_str(says, "其后的台账余额已计入该笔的，不重复扣除；未计入的，照常扣除。"));
    else if (balance != NULL)
        TRY(buf_add_str(says, "到账日不晚于余额基准日，不再从余额中扣除：未计入的，请核定余额。"));
    else if (owed.is_known && r->paid.amount_fen - r->corrected_fen > money_fen(owed.sum))
        TRY(buf_add_str(says, "金额多于欠款，请核对。"));
    return GZ_OK;
}

enum gz_err receipt_entry_enter(const struct receipt_entry_context *c,
                                struct judgment_entry_request *x, struct buf *says)
{
    DEFER(form_fini) struct form form = {.body = x->form, .today = c->loan->today};
    struct receipt               r;
    if (!account_role_allows(x->by.who, ACT_SUIT_AMEND))
        return refuse(x->why, GZ_DENIED, permission_refusal(ACT_SUIT_AMEND));
    if (find_filing(c) == NULL)
        return refuse(x->why, GZ_CONFLICT, "本案尚未起诉：请在贷款页面补录还款");
    define_form(&form, c);
    TRY(form_finish_and_report_errors(&form, x->why));
    TRY(decode_receipt(&form, &r));
    TRY(receipt_entry_check_number(c, &r, x->why));
    const bool is_for_fees = bytes_equal_c_string(answer_to(&form, "way"), COSTS_FROM_PAYER);
    TRY(is_for_fees                                       ? enter_money_for_fees(c, &r, x)
        : bytes_equal_c_string(r.payer, RECEIPT_BY_COURT) ? enter_transfer(c, &form, &r, x)
                                                          : enter_repayment(c, r, x));
    TRY(buf_add_str(says, "已登记回款 "));
    TRY(money_add_grouped(money_of_fen(r.paid.amount_fen), says));
    TRY(buf_add_str(says, " 元。"));
    if (!is_for_fees) TRY(receipt_entry_add_warning(c, &r, says));
    return buf_add(says, buf_bytes(x->why));
}
