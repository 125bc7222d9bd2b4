/* Compares the complaint's amounts with the court's own calculation from the disclosed records. */
#include <stdio.h>
#include <stdlib.h>

#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/money_amount_in_text.h"
#include "app/court/filing_json_helpers.h"
#include "app/loan/books_claim.h"
#include "app/pleaded_declaration.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_remainder.h"

enum { LABEL_SIZE = 256, COST_DAYS_MAX = 24 };

static int64_t sum_claimed_amounts_in_fen(const struct complaint_comparison_context *c,
                                          const char                                *element)
{
    return sum_numbered_fields_in_fen(json_object_get(c->filing_json, "elements"), element);
}

static bool is_on_books(const struct complaint_comparison_context *c)
{
    return c->books.day.year != 0;
}

/* --- selecting the records that concern this suit --------------------------------------------- */

static bool suit_has_one_contract(const struct complaint_comparison_context *c)
{
    return json_member_str(c->elements, "contract_number.2")[0] == 0;
}

static bool suit_names_loan_note(const struct complaint_comparison_context *c, struct bytes note)
{
    JSON_EACH(subject, json_object_get(c->filing_json, "subject"))
        if (json_is_string(subject) &&
            id_numbers_match(bytes_str(json_string_value(subject)), note))
            return true;
    return false;
}

struct loan_notes_outside_suit {
    struct bytes *all;
    size_t        n;
};

/* Lists the loan notes that the suit does not name. A suit that names no loan note covers all of
 * them, so the list is then empty. */
static struct loan_notes_outside_suit list_loan_notes_outside_suit(
    const struct complaint_comparison_context *c, const struct bank_records_proved_by_evidence *p,
    struct memory_pool *pool)
{
    struct loan_notes_outside_suit others = {0};
    bool                           names_notes = false;
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++) {
        if (!proved_record_is_current_and_of_kind(p, r, "loan.drawdown")) continue;
        const struct bytes note = proved_record_field(p, r, "note_no");
        if (suit_names_loan_note(c, note)) names_notes = true;
        else if (note.n > 0) POOL_APPEND(pool, others, &note);
    }
    return names_notes ? others : (struct loan_notes_outside_suit){0};
}

/* Whether the bank record belongs to one of the loan notes in `others`, which the suit does not
 * cover. A record with an unknown note number gives false, and is left to the claim calculation. */
static bool is_for_loan_note_outside_suit(struct loan_notes_outside_suit                others,
                                          const struct bank_records_proved_by_evidence *p,
                                          const struct voucher_record                  *r)
{
    const struct bytes note = proved_record_field(p, r, "note_no");
    POOL_EACH(other, others)
        if (note.n > 0 && id_numbers_match(*other, note)) return true;
    return false;
}

static struct voucher select_suit_records_from_evidence(
    const struct complaint_comparison_context *c, struct voucher_record *storage,
    struct memory_pool *pool)
{
    const struct bank_records_proved_by_evidence *p = c->evidence;
    const struct loan_notes_outside_suit          others = list_loan_notes_outside_suit(c, p, pool);
    size_t                                        n = 0;
    if (proved_record_field(p, c->contract, "contract_no").n == 0) return (struct voucher){0};
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++)
        if ((!suit_has_one_contract(c) || comparison_record_is_for_sued_contract(c, r)) &&
            !is_for_loan_note_outside_suit(others, p, r))
            storage[n++] = *r;
    return (struct voucher){.records_n = n, .records = storage};
}

/* Selects the records from which the claim is recalculated: all that the court holds for the loan
 * notes being sued on. As at the bank, a record counts whatever contract number it shows. The
 * exhibits' own records are added, because only they contain the parameters that the bank used for
 * its calculation. */
static struct voucher select_suit_records_held_by_court(
    const struct complaint_comparison_context *c, const struct voucher *cited,
    struct voucher_record *storage, struct memory_pool *pool)
{
    const struct bank_records_proved_by_evidence *p = &c->loan_records->counted;
    size_t                                        n = 0;
    if (p->rows.records_n == 0) return (struct voucher){0};
    const struct loan_notes_outside_suit others = list_loan_notes_outside_suit(c, p, pool);
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++)
        if (!is_for_loan_note_outside_suit(others, p, r)) storage[n++] = *r;
    for (size_t i = 0; i < cited->records_n; i++)
        if (bytes_eq(cited->records[i].kind, BYTES_LIT("case.exhibit")))
            storage[n++] = cited->records[i];
    return (struct voucher){.records_n = n, .records = storage};
}

static enum gz_err select_loan_records_relevant_to_suit(
    const struct complaint_comparison_context *c, struct memory_pool *pool,
    struct suit_loan_records *out)
{
    const size_t           cited_n = c->evidence->rows.records_n;
    struct voucher_record *room = pool_alloc(
        pool, (2 * cited_n + c->loan_records->counted.rows.records_n + 1) * sizeof *room);
    if (room == NULL) return GZ_MEMORY;
    out->in_evidence = select_suit_records_from_evidence(c, room, pool);
    out->delivered_by_bank =
        select_suit_records_held_by_court(c, &out->in_evidence, room + cited_n, pool);
    return pool_check_for_failed_allocation(pool);
}

/* Returns the first bank record of this kind in the evidence, or NULL. An exhibit's records are
 * searched only if the plaintiff has filed every record that the exhibit cites. */
static const struct voucher_record *find_record_in_fully_backed_exhibit(
    const struct complaint_comparison_context *c, const char *kind)
{
    for (size_t i = 0; i < c->evidence->rows.records_n; i++)
        if (proved_record_is_current_and_of_kind(c->evidence, &c->evidence->records[i], kind) &&
            c->evidence->origins[i].has_all_cited_records)
            return &c->evidence->records[i];
    return NULL;
}

/* Adds up one field of all records of a kind, in fen. Returns -1 if there is no such record, or if
 * one does not disclose the amount. */
static int64_t sum_record_amounts_in_fen(const struct voucher *rows, const char *kind,
                                         const char *field)
{
    int64_t sum = -1;
    for (size_t i = 0; i < rows->records_n; i++) {
        const struct voucher_record *r = &rows->records[i];
        struct money                 m;
        if (!bytes_eq(r->kind, bytes_str(kind)) || voucher_is_replaced(rows, r)) continue;
        if (!input_money_decode(voucher_value(rows, r, field).text, &m)) return -1;
        sum = (sum < 0 ? 0 : sum) + money_fen(m);
    }
    return sum;
}

/* --- recalculating the claim ------------------------------------------------------------------ */

/* Returns one part of the recalculated claim in fen, or -1 if it was not recalculated. */
static int64_t recalculated_amount_in_fen(const json_t *claim, const char *part)
{
    struct money m;
    return money_decode(bytes_str(json_member_str(claim, part)), &m) == GZ_OK ? money_fen(m) : -1;
}

static enum gz_err recalculate_claim_including_costs(const struct complaint_comparison_context *c,
                                                     const struct voucher *rows, json_t *costs,
                                                     json_t **out)
{
    struct date last;
    if (!input_date_decode(bytes_str(json_member_str(c->elements, "interest_until")), &last))
        return GZ_OK;
    const enum gz_err e =
        c->recalculate(rows, date_of_days(date_to_days(last) + 1),
                       pleaded_declaration_read(c->elements).served_on, costs, out);
    /* if no claim can be calculated from the records, the amounts are left unchecked */
    return e == GZ_MEMORY ? e : GZ_OK;
}

/* Returns the total in fen of the costs that the complaint itemises. It may exceed the complaint's
 * field `costs`, which is only the part still unpaid. */
static int64_t sum_itemised_costs(const struct complaint_comparison_context *c)
{
    const char  *list = json_member_str(c->elements, "costs_detail");
    struct money sum = {0};
    for (struct money one; parse_next_amount_in_text(&list, &one);)
        if (money_add(sum, one, &sum) != GZ_OK) return 0;
    return money_fen(sum);
}

/* Recalculates a claim in which repayments have covered part of the plaintiff's costs. The
 * complaint does not say when the costs arose, so the function tries each repayment date until the
 * result matches the complaint. *out stays NULL if no date does. */
static enum gz_err recalculate_claim_with_costs_partly_paid(
    const struct complaint_comparison_context *c, const struct voucher *rows, json_t **out)
{
    const json_t *steps = json_object_get(c->recalculated_claim, "steps");
    size_t        tried = 0;
    for (size_t i = json_array_size(steps); i > 0 && tried < COST_DAYS_MAX; i--) {
        DEFER(json_unref) json_t *costs = NULL, *claim = NULL;
        const json_t             *step = json_array_get(steps, i - 1);
        if (!json_member_is(step, "kind", "payment")) continue;
        tried++;
        costs = json_pack("[{s:s, s:o, s:s}]", "name", "费用", "amount",
                          json_of_money(money_of_fen(sum_itemised_costs(c))), "date",
                          json_member_str(step, "date"));
        TRY(recalculate_claim_including_costs(c, rows, costs, &claim));
        if (recalculated_amount_in_fen(claim, "costs") == sum_claimed_amounts_in_fen(c, "costs") &&
            recalculated_amount_in_fen(claim, "total") ==
                money_fen(json_member_money(c->filing_json, "amount")))
            return json_assign_or_fail_if_null(out, json_incref(claim));
    }
    return GZ_OK;
}

/* Recalculates the claim from the loan's records. Repayments go to the plaintiff's costs first, but
 * the complaint does not say when those costs arose. So the calculation is tried both without and
 * with the costs. */
static enum gz_err recalculate_claim(struct complaint_comparison_context *c,
                                     const struct voucher                *rows)
{
    DEFER(json_unref) json_t *costs = NULL, *other = NULL;
    const int64_t             principal = sum_claimed_amounts_in_fen(c, "principal");
    TRY(recalculate_claim_including_costs(c, rows, NULL, &c->recalculated_claim));
    if (sum_claimed_amounts_in_fen(c, "costs") <= 0) return GZ_OK;
    if (sum_itemised_costs(c) > sum_claimed_amounts_in_fen(c, "costs"))
        TRY(recalculate_claim_with_costs_partly_paid(c, rows, &other));
    if (other == NULL &&
        recalculated_amount_in_fen(c->recalculated_claim, "principal") != principal) {
        costs = json_pack("[{s:s, s:s}]", "name", "费用", "amount",
                          json_member_str(c->elements, "costs"));
        TRY(recalculate_claim_including_costs(c, rows, costs, &other));
    }
    if (other == NULL || recalculated_amount_in_fen(other, "principal") != principal) return GZ_OK;
    json_decref(c->recalculated_claim);
    c->recalculated_claim = json_incref(other);
    return GZ_OK;
}

/* --- comparing the claimed amounts ------------------------------------------------------------ */

struct claimed_amount_comparison {
    const char                  *label, *complaint_field, *source_label, *unchecked_message;
    /* the amount in fen that the court has proved or calculated; negative if unknown */
    int64_t                      proved_fen;
    /* the record that proves the figure; NULL if the court calculated it */
    const struct voucher_record *record;
};

static enum gz_err compare_claimed_amount(const struct complaint_comparison_context *c,
                                          const struct claimed_amount_comparison    *s)
{
    DEFER(buf_fini) struct buf gap = {0};
    const int64_t              filed = sum_claimed_amounts_in_fen(c, s->complaint_field);
    char                       place[LABEL_SIZE], message[LABEL_SIZE], texts[2][MONEY_TEXT_SIZE];
    struct complaint_field_comparison row = {
        .label = s->label, .json_pointer = place, .reason = "claims_unclear"};
    (void)snprintf(place, sizeof place, "/elements/%s", s->complaint_field);
    row.message = s->proved_fen < 0 ? s->unchecked_message : "起诉状要素未填写，未核对";
    if (s->proved_fen < 0 || filed < 0) return comparison_append_check(c, &row);
    TRY(money_add_grouped(money_of_fen(llabs(filed - s->proved_fen)), &gap));
    (void)snprintf(message, sizeof message, "比%s%s %.*s 元",
                   s->record == NULL ? s->source_label : "证据",
                   filed > s->proved_fen ? "多" : "少", (int)gap.n, (const char *)gap.p);
    /* The books are only the plaintiff's word, so agreeing with them earns no match. */
    if (filed == s->proved_fen && s->record == NULL && is_on_books(c)) return GZ_OK;
    row.result = filed == s->proved_fen ? COMPARISON_MATCHES : COMPARISON_DIFFERS;
    row.message = filed == s->proved_fen ? NULL : message;
    row.source_label =
        filed == s->proved_fen && s->record == NULL ? "本院重算，差额 0.00" : s->source_label;
    row.record = s->record;
    row.filed = bytes_str(money_encode(money_of_fen(filed), texts[0]));
    row.proved = bytes_str(money_encode(money_of_fen(s->proved_fen), texts[1]));
    return comparison_append_check(c, &row);
}

/* A suit for what an earlier judgment has left open is recalculated on the plaintiff's word about
 * that judgment, which a person must check. */
static enum gz_err report_earlier_judgment(const struct complaint_comparison_context *c,
                                           const struct voucher                      *rows)
{
    struct loan_remainder r;
    char    message[4 * LABEL_SIZE], sums[3][MONEY_TEXT_SIZE], days[2][DATE_TEXT_SIZE];
    int64_t paid = 0;
    if (loan_remainder_decode(claim_from_disclosed_exhibit_field(rows, "remainder"), &r) != GZ_OK)
        return GZ_OK;
    for (size_t i = 0; i < r.judged_n; i++) paid += r.judged[i].amount;
    (void)snprintf(message, sizeof message,
                   "本院按原告所述重算：前案判决本金 %s 元，%s 之后到期的本金 %s 元未予处理；"
                   "%s 及此前的还款已在前案扣除，另有 %s 元用于履行前案判决。请对照前案判决书核对",
                   money_encode(money_of_fen(r.awarded), sums[0]),
                   date_encode(date_of_days(r.due_until), days[0]),
                   money_encode(money_of_fen(r.principal), sums[1]),
                   date_encode(date_of_days(r.deducted_until), days[1]),
                   money_encode(money_of_fen(paid), sums[2]));
    const struct complaint_field_comparison row = {.label = "前案判决",
                                                   .json_pointer = "/elements/principal",
                                                   .result = COMPARISON_DOUBTFUL,
                                                   .message = message};
    return comparison_append_check(c, &row);
}

/* Compares the amount lent and the principal in the complaint with the evidence. If the claim was
 * not recalculated, the principal is checked against drawdowns minus repayments. */
static enum gz_err compare_principal(const struct complaint_comparison_context *c,
                                     const struct voucher                      *rows)
{
    const struct voucher_record *drawdown = find_record_in_fully_backed_exhibit(c, "loan.drawdown");
    const struct voucher_record *repayment =
        find_record_in_fully_backed_exhibit(c, "loan.repayment");
    const int64_t drawn = sum_record_amounts_in_fen(rows, "loan.drawdown", "amount");
    const int64_t repaid = sum_record_amounts_in_fen(rows, "loan.repayment", "principal");
    const int64_t lent = c->recalculated_claim == NULL
                             ? drawn
                             : recalculated_amount_in_fen(c->recalculated_claim, "drawn");
    struct claimed_amount_comparison s = {.label = "放款金额",
                                          .complaint_field = "lent_amount",
                                          .source_label = "放款记录",
                                          .unchecked_message = "未读取到放款记录，未核对",
                                          .proved_fen = drawdown == NULL ? -1 : lent,
                                          .record = drawdown};
    TRY(compare_claimed_amount(c, &s));
    s = (struct claimed_amount_comparison){
        .label = "本金",
        .complaint_field = "principal",
        .source_label = "本院重算",
        .unchecked_message = "未读取到全部放款、还款记录，未重算",
        .proved_fen = recalculated_amount_in_fen(c->recalculated_claim, "principal")};
    const bool has_history = !is_on_books(c) && drawdown != NULL && repayment != NULL;
    if (c->recalculated_claim == NULL && has_history && repaid >= 0 && drawn >= repaid) {
        s.source_label = "放款减去还款";
        s.proved_fen = drawn - repaid;
        s.record = repayment;
    }
    return compare_claimed_amount(c, &s);
}

static int64_t all_interest_in_fen(const json_t *claim)
{
    return recalculated_amount_in_fen(claim, "interest") +
           recalculated_amount_in_fen(claim, "penalty") +
           recalculated_amount_in_fen(claim, "compound");
}

/* Compares the three kinds of interest. If the contract's penalty rate is not disclosed, the
 * calculation assumes the usual rate or the one that the plaintiff states, so penalty and compound
 * interest stay unchecked. A claim on the books can only differ, so it is always compared. */
static enum gz_err compare_interest(const struct complaint_comparison_context *c)
{
    static const struct {
        const char *label, *element, *part;
        bool        has_penalty_rate;
    } parts[] = {{"期内利息", "term_interest", "interest", false},
                 {"罚息", "penalty_interest", "penalty", true},
                 {"复利", "compound_interest", "compound", true}};
    const bool knows_rate = proved_record_field(c->evidence, c->contract, "penalty_rate").n > 0 &&
                            !claim_from_disclosed_uses_stated_surcharge(c->recalculated_claim);
    if (c->recalculated_claim == NULL)
        return comparison_append_check(
            c, &(struct complaint_field_comparison){
                   .label = "利息、罚息、复利",
                   .json_pointer = "/elements/interest",
                   .message = is_on_books(c) ? "所提交的记录或要素不足，未重算，请查阅欠款明细"
                                             : "所提交的记录或要素不足，未重算，请查阅利息计算表"});
    if (is_on_books(c) && books_claim_is_filed_as_lump(c->elements))
        return compare_claimed_amount(
            c, &(struct claimed_amount_comparison){.label = "利息",
                                                   .complaint_field = "interest",
                                                   .source_label = "本院重算",
                                                   .proved_fen =
                                                       all_interest_in_fen(c->recalculated_claim)});
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        const bool is_proved = knows_rate || !parts[i].has_penalty_rate || is_on_books(c);
        TRY(compare_claimed_amount(
            c, &(struct claimed_amount_comparison){
                   .label = parts[i].label,
                   .complaint_field = parts[i].element,
                   .source_label = "本院重算",
                   .unchecked_message = "未从合同中读取到罚息利率，未重算",
                   .proved_fen =
                       is_proved ? recalculated_amount_in_fen(c->recalculated_claim, parts[i].part)
                                 : -1}));
    }
    return GZ_OK;
}

/* Says that the calculation starts from the books, and shows its sum beside the complaint's. */
static enum gz_err report_start_from_books(const struct complaint_comparison_context *c)
{
    const int64_t principal = sum_claimed_amounts_in_fen(c, "principal"),
                  interest = sum_claimed_amounts_in_fen(c, "interest");
    const int64_t own = recalculated_amount_in_fen(c->recalculated_claim, "principal") +
                        all_interest_in_fen(c->recalculated_claim);
    char          texts[2][MONEY_TEXT_SIZE];
    struct complaint_field_comparison row = {
        .label = "本金和利息",
        .json_pointer = "/elements/principal",
        .message = BOOKS_UNCHECKED_WORDS,
        .source_label = "本院从账面余额起算",
        .proved = bytes_str(money_encode(money_of_fen(own), texts[0]))};
    if (principal >= 0 && interest >= 0)
        row.filed = bytes_str(money_encode(money_of_fen(principal + interest), texts[1]));
    return comparison_append_check(c, &row);
}

/* Money that only a newer balance shows has no repayment record that the judge could adopt. The
 * calculation is therefore repeated up to the day of the newest records. */
static enum gz_err report_newer_balance(const struct complaint_comparison_context *c,
                                        const struct voucher                      *rows)
{
    DEFER(json_unref) json_t  *claim = NULL;
    DEFER(buf_fini) struct buf message = {0};
    const struct date          as_of = c->loan_records->completeness.as_of;
    if (as_of.year == 0 || date_to_days(as_of) <= date_to_days(c->books.day)) return GZ_OK;
    const enum gz_err e =
        c->recalculate(rows, date_of_days(date_to_days(as_of) + 1),
                       pleaded_declaration_read(c->elements).served_on, NULL, &claim);
    if (e == GZ_MEMORY) return e;
    const struct disclosed_books now = claim_from_disclosed_books(claim, rows);
    if (e == GZ_MISSING) {
        TRY(buf_add_str(&message, "按原告此后的记录已算不出欠款，请向原告核实"));
    } else if (money_cmp(now.unexplained, c->books.unexplained) > 0) {
        TRY(buf_add_all(&message, "原告", date_in_chinese(now.day).text, "的账面余额另有"));
        TRY(money_add_grouped(
            money_of_fen(money_fen(now.unexplained) - money_fen(c->books.unexplained)), &message));
        TRY(buf_add_str(&message, "元的变动没有对应的还款记录，重算未予计入，请向原告核实"));
    } else return GZ_OK;
    TRY(buf_add_byte(&message, 0));
    c->review->has_newer_balance = true;
    return comparison_append_check(
        c, &(struct complaint_field_comparison){.label = "此后的账面余额",
                                                .json_pointer = "/elements/principal",
                                                .result = COMPARISON_DOUBTFUL,
                                                .message = (const char *)message.p});
}

/* Compares the claimed amounts with the court's own calculation. A suit on several contracts is not
 * recalculated, because it claims one total that no single contract's records give. */
enum gz_err comparison_check_claim_amounts(struct complaint_comparison_context *c)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct suit_loan_records            rows;
    const bool                          is_continuous =
        verdict_says_loan_records_have_no_gap(c->loan_records->completeness.verdict);
    TRY(select_loan_records_relevant_to_suit(c, &pool, &rows));
    struct voucher used = is_continuous ? rows.delivered_by_bank : rows.in_evidence;
    if (!suit_has_one_contract(c)) used.records_n = 0;
    if (used.records_n > 0 && (is_continuous || exhibits_include_all_records_cited_in_claim(c)))
        TRY(recalculate_claim(c, &used));
    c->books = claim_from_disclosed_books(c->recalculated_claim, &rows.in_evidence);
    c->review->books_on = c->books.day;
    TRY(compare_principal(c, &used));
    TRY(compare_interest(c));
    if (is_on_books(c) && c->recalculated_claim != NULL) {
        TRY(report_start_from_books(c));
        TRY(report_newer_balance(c, &used));
    }
    TRY(report_earlier_judgment(c, &used));
    return comparison_check_repayments(c, &rows);
}
