#include "app/litigation/collected/ledger_repayments.h"

#include <stdlib.h>

#include "app/litigation/collected/data_conflict_report.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "app/loan/loan_claim_calculation.h"
#include "base/money.h"
#include "host/json_type_conversions.h"

enum { NO_DAY = INT32_MIN };

/* The repayments of one note, or of the whole loan. */
struct comparison {
    const struct loan_facts       *f;
    const struct loan_calc_result *claim;
    const struct loan_calc_result *calculation; /* of all records, whatever their days */
    const json_t                  *cards;
    struct screening_results      *out;
    struct bytes                   note; /* empty for the whole loan */
    int32_t books_day; /* Repayments up to this day are already in the books; or NO_DAY. */
};
struct repaid {
    int64_t fen;
    int32_t last_day; /* or NO_DAY */
};

static bool concerns(const struct comparison *x, struct bytes note)
{
    return x->note.n == 0 || bytes_eq(x->note, note);
}

static void add_repayment(const struct comparison *x, struct repaid one, int32_t until,
                          struct repaid *sum)
{
    if (one.last_day <= x->books_day || one.last_day > until) return;
    sum->fen += one.fen;
    if (one.last_day > sum->last_day) sum->last_day = one.last_day;
}

static int64_t parse_signed_fen(struct bytes text)
{
    struct money m;
    const bool   is_negative = text.n > 0 && text.p[0] == '-';
    if (is_negative) text = bytes_slice(text, 1, text.n);
    if (money_decode(text, &m) != GZ_OK) return 0;
    return is_negative ? -money_fen(m) : money_fen(m);
}

/* A reversal (冲正) is subtracted, whichever sign the ledger gives it. A row without a readable day
 * may be new. */
static struct repaid read_ledger_row(const json_t *card)
{
    static const char *const parts[] = {"还本", "还息", "还罚息", "还复利"};
    const bool is_reversal = bytes_eq(collected_value_by_name(card, "交易类型"), BYTES_LIT("冲正"));
    struct repaid row = {0, LOAN_NEVER};
    struct date   day;
    if (loan_parse_beijing_date(collected_value_by_name(card, "还款日期"), &day) == GZ_OK)
        row.last_day = (int32_t)date_to_days(day);
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        const int64_t fen = parse_signed_fen(collected_value_by_name(card, parts[i]));
        row.fen += is_reversal ? -llabs(fen) : fen;
    }
    return row;
}

static struct repaid sum_in_ledger(const struct comparison *x, int32_t until)
{
    struct repaid sum = {0, NO_DAY};
    JSON_EACH(card, x->cards)
        if (collected_item_has_type(card, CARD_REPAYMENT) &&
            concerns(x, collected_value_by_name(card, "借据编号")))
            add_repayment(x, read_ledger_row(card), until, &sum);
    return sum;
}

/* A row without a sum is one whose amounts the robot could not read. */
static bool has_unread_row(const struct comparison *x)
{
    JSON_EACH(card, x->cards) {
        if (!collected_item_has_type(card, CARD_REPAYMENT)) continue;
        const struct repaid row = read_ledger_row(card);
        if (row.fen == 0 && row.last_day > x->books_day) return true;
    }
    return false;
}

static struct repaid sum_in_records(const struct comparison *x, int32_t until)
{
    struct repaid sum = {0, NO_DAY};
    for (size_t i = 0; i < x->calculation->entries_n; i++) {
        const struct loan_entry *e = &x->calculation->entries[i];
        if (e->kind != LOAN_KIND_REPAYMENT || e->use == LOAN_USE_DUPLICATE ||
            !concerns(x, e->note != NULL ? e->note->no : loan_entry_text(e, LOAN_NOTE_NO)))
            continue;
        const int64_t fen = loan_sums_total(loan_sums_of_repayment(e));
        add_repayment(x,
                      (struct repaid){loan_entry_has_field(e, LOAN_REVERSES) ? -fen : fen, e->day},
                      until, &sum);
    }
    return sum;
}

static json_t *source_in_records(const struct comparison *x)
{
    return describe_record_as_source_of_value(x->f,
                                              loan_newest_record_of_kind(x->f, "loan.contract", 0));
}

static json_t *source_in_ledger(const struct comparison *x)
{
    return origin_of_robot_or_scan_values_json(collected_first_item_of_type(x->cards, CARD_LOAN));
}

static enum gz_err name_subject(const struct comparison *x, struct data_conflict *c)
{
    TRY(data_conflict_add_fact(c, x->note));
    TRY(buf_add_str(&c->message, x->note.n > 0 ? "借据" : "该笔贷款"));
    return buf_add(&c->message, x->note);
}

/* Without these repayments or reversals the suit would claim too much or too little. */
static enum gz_err report_unrecorded(const struct comparison *x, int64_t fen)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_REPAYMENT,
                                                        .mask = MASK_NONE};
    TRY(name_subject(x, &c));
    TRY(buf_add_str(&c.message, "有新的还款或冲正尚未存证"));
    TRY(data_conflict_add_source_value(&c, (struct bytes){0}, source_in_records(x)));
    TRY(data_conflict_add_amount(&c, fen, source_in_ledger(x)));
    return data_conflict_add_to_screening(
        x->out, &c,
        x->books_day != NO_DAY
            ? "请补录该笔还款，或录入当日的账面余额；台账有误的，说明理由后继续"
            : "请先将核心系统的还款文件导入存证，再重新起草；台账有误的，说明理由后继续");
}

static enum gz_err compare_up_to(const struct comparison *x, int32_t until)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_REPAYMENT,
                                                        .mask = MASK_NONE};
    const int64_t own = sum_in_records(x, until).fen, read = sum_in_ledger(x, until).fen;
    char          day[DATE_TEXT_SIZE];
    if (own == read) return GZ_OK;
    TRY(name_subject(x, &c));
    TRY(data_conflict_add_fact(&c, bytes_str(date_encode(date_of_days(until), day))));
    TRY(buf_add_all(&c.message, "到", date_encode(date_of_days(until), day), "为止的还款不一致"));
    TRY(data_conflict_add_amount(&c, own, source_in_records(x)));
    TRY(data_conflict_add_amount(&c, read, source_in_ledger(x)));
    return data_conflict_add_to_screening(x->out, &c, NULL);
}

/* Compares up to the last day that both sides cover. Later repayments that only the records have
 * are harmless. */
static enum gz_err compare(struct comparison x, struct bytes note)
{
    const struct loan_calc_result *a = x.claim;
    x.note = note;
    x.books_day = NO_DAY;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++)
        if (concerns(&x, n->no) && n->books != NULL && n->books->balance.day > x.books_day)
            x.books_day = n->books->balance.day;
    const struct repaid read = sum_in_ledger(&x, LOAN_NEVER), own = sum_in_records(&x, LOAN_NEVER);
    if (read.last_day == NO_DAY) return GZ_OK;
    if (!has_unread_row(&x)) screening_results_note_compared(x.out, "还款");
    const int64_t unrecorded = read.fen - sum_in_ledger(&x, own.last_day).fen;
    if (unrecorded != 0) return report_unrecorded(&x, unrecorded);
    return compare_up_to(&x, read.last_day < own.last_day ? read.last_day : own.last_day);
}

/* A sum that lacks a doubtful value would be wrong. */
static bool has_doubtful_repayment(const json_t *cards)
{
    JSON_EACH(card, cards)
        if (collected_item_has_type(card, CARD_REPAYMENT) && collected_item_has_doubts(card))
            return true;
    return false;
}

/* A repayment without a note belongs to the loan. */
static bool can_compare_by_note(const json_t *cards)
{
    JSON_EACH(card, cards)
        if (collected_item_has_type(card, CARD_REPAYMENT) &&
            collected_value_by_name(card, "借据编号").n == 0)
            return false;
    return collected_count_items_of_type(cards, CARD_NOTE) > 1;
}

enum gz_err ledger_repayments_compare(const struct loan_facts       *f,
                                      const struct loan_calc_result *claim, const json_t *cards,
                                      struct screening_results *out)
{
    DEFER(loan_claim_fini) struct loan_claim records = {0};

    const struct comparison x = {
        .f = f, .claim = claim, .calculation = &records.calculation, .cards = cards, .out = out};
    if (collected_first_item_of_type(cards, CARD_LOAN) == NULL ||
        collected_count_items_of_type(cards, CARD_REPAYMENT) == 0 || has_doubtful_repayment(cards))
        return GZ_OK;
    TRY(loan_claim_classify_records_by_loan_note(f, &records));
    if (!can_compare_by_note(cards)) {
        /* A ledger may have dropped the loan's other notes, with their repayments. */
        const struct bytes only = collected_value_by_name(
            collected_first_item_of_type(cards, CARD_REPAYMENT), "借据编号");
        const bool is_named =
            records.calculation.notes_n > 1 && collected_count_items_of_type(cards, CARD_NOTE) == 1;
        return compare(x, is_named ? only : (struct bytes){0});
    }
    JSON_EACH(card, cards) {
        const struct bytes note = collected_value_by_name(card, "借据编号");
        if (collected_item_has_type(card, CARD_NOTE) && note.n > 0) TRY(compare(x, note));
    }
    return GZ_OK;
}
