/* Compares the ledger's loan notes (借据) with the recorded drawdowns. */
#include "app/litigation/collected/data_conflict_report.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "app/loan/loan_claim_calculation.h"
#include "base/money.h"
#include "host/json_type_conversions.h"

struct loan_note_vs_ledger_context {
    const struct loan_facts  *f;
    const json_t             *collected_value_sets;
    struct screening_results *out;
};

static bool is_same_amount(struct bytes recorded, struct bytes external)
{
    struct money a, b;
    return money_decode(recorded, &a) == GZ_OK && money_decode(external, &b) == GZ_OK &&
           money_cmp(a, b) == 0;
}

static bool is_same_day(struct bytes recorded, struct bytes external)
{
    struct date a, b;
    return loan_parse_beijing_date(recorded, &a) == GZ_OK &&
           loan_parse_beijing_date(external, &b) == GZ_OK && date_to_days(a) == date_to_days(b);
}

static const struct compared_loan_note_field {
    /* The value's display label, its field in the drawdown's record, and its name in the data read
     * from the loan ledger. */
    const char *label, *record_field, *ledger_key;
    const char *heading; /* in the list of what was compared */
    bool (*is_same)(struct bytes recorded, struct bytes external);
} note_values[] = {
    {"金额", "amount", "借据金额", "借据金额", is_same_amount},
    {"发放日", "occurred_at", "发放日", "放款日", is_same_day},
    {"到期日", "term.end", "借据到期日", "借据到期日", is_same_day},
};

static enum gz_err compare_loan_note_field(const struct loan_note_vs_ledger_context *x,
                                           const struct voucher_record              *r,
                                           const json_t                             *ledger_note,
                                           const struct compared_loan_note_field    *field)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_NOTE,
                                                        .mask = MASK_NONE};
    const struct bytes recorded = loan_field_value(x->f, r, field->record_field),
                       external = collected_value_by_name(ledger_note, field->ledger_key),
                       note_number = loan_field_value(x->f, r, "note_no");
    if (recorded.n == 0 || external.n == 0) return GZ_OK;
    screening_results_note_compared(x->out, field->heading);
    if (field->is_same(recorded, external)) return GZ_OK;
    TRY(data_conflict_add_fact(&c, note_number));
    TRY(data_conflict_add_fact(&c, bytes_str(field->record_field)));
    TRY(buf_addf(&c.message, "借据%.*s的%s不一致", (int)note_number.n, (const char *)note_number.p,
                 field->label));
    TRY(data_conflict_add_source_value(&c, recorded, describe_record_as_source_of_value(x->f, r)));
    TRY(data_conflict_add_source_value(&c, external,
                                       origin_of_robot_or_scan_values_json(ledger_note)));
    if (!external_value_is_outdated(x->f, r, field->record_field, external, field->is_same))
        return data_conflict_add_to_screening(x->out, &c, NULL);
    c.is_warning_only = true;
    return data_conflict_add_to_screening(x->out, &c, conflict_outdated_remedy);
}

static enum gz_err compare_loan_note(const struct loan_note_vs_ledger_context *x,
                                     const struct voucher_record *r, const json_t *ledger_note)
{
    for (size_t i = 0; i < COUNT_OF(note_values); i++)
        TRY(compare_loan_note_field(x, r, ledger_note, &note_values[i]));
    return GZ_OK;
}

static const struct voucher_record *find_drawdown(const struct loan_note_vs_ledger_context *x,
                                                  struct bytes note_number)
{
    for (size_t i = 0; i < x->f->rows.records_n; i++) {
        const struct voucher_record *r = &x->f->rows.records[i];
        if (record_is_current_and_of_kind(x->f, r, "loan.drawdown") &&
            bytes_eq(loan_field_value(x->f, r, "note_no"), note_number))
            return r;
    }
    return NULL;
}

/* A loan's only note is the ledger's only note, whatever number a sheet has given it. Returns its
 * drawdown, or NULL if either side has another number of notes. */
static const struct voucher_record *find_only_drawdown(const struct loan_note_vs_ledger_context *x)
{
    const struct voucher_record *only = NULL;
    if (collected_count_items_of_type(x->collected_value_sets, CARD_NOTE) != 1) return NULL;
    LOAN_RECORD_EACH(r, x->f) {
        if (!record_is_current_and_of_kind(x->f, r, "loan.drawdown")) continue;
        if (only != NULL) return NULL;
        only = r;
    }
    return only;
}

/* A note whose number is doubtful may be any. */
static const json_t *find_ledger_loan_note(const struct loan_note_vs_ledger_context *x,
                                           struct bytes                              note_number)
{
    JSON_EACH(card, x->collected_value_sets)
        if (collected_item_has_type(card, CARD_NOTE) &&
            (bytes_eq(collected_value_by_name(card, "借据编号"), note_number) ||
             !collected_item_has_value(card, "借据编号")))
            return card;
    return NULL;
}

/* Returns true unless the note is fully repaid. A repaid note is no part of the claim. */
static bool is_loan_note_outstanding(const json_t *ledger_note)
{
    struct money left;
    return money_decode(collected_value_by_name(ledger_note, "借据余额"), &left) != GZ_OK ||
           money_fen(left) > 0;
}

/* Reports an unpaid note that the ledger has and the records lack. The claim would omit it. */
static enum gz_err report_unrecorded_loan_note(const struct loan_note_vs_ledger_context *x,
                                               const json_t *ledger_note)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_NOTE,
                                                        .mask = MASK_NONE};
    const struct bytes note_number = collected_value_by_name(ledger_note, "借据编号");
    TRY(data_conflict_add_fact(&c, note_number));
    TRY(buf_addf(&c.message, "借据%.*s未存证", (int)note_number.n, (const char *)note_number.p));
    TRY(data_conflict_add_source_value(
        &c, (struct bytes){0},
        describe_record_as_source_of_value(x->f,
                                           loan_newest_record_of_kind(x->f, "loan.contract", 0))));
    TRY(data_conflict_add_source_value(&c, collected_value_by_name(ledger_note, "借据金额"),
                                       origin_of_robot_or_scan_values_json(ledger_note)));
    return data_conflict_add_to_screening(
        x->out, &c, "请先将该笔放款导入存证，再重新起草；台账有误的，说明理由后继续");
}

/* Reports a recorded note that the ledger lacks. Only notes in the suit are checked, because a
 * ledger may drop repaid ones. */
static enum gz_err report_note_not_in_ledger(const struct loan_note_vs_ledger_context *x,
                                             const struct voucher_record *r, const json_t *loan)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_NOTE,
                                                        .mask = MASK_NONE};
    const struct bytes note_number = loan_field_value(x->f, r, "note_no");
    TRY(data_conflict_add_fact(&c, note_number));
    TRY(buf_addf(&c.message, "台账中无借据%.*s", (int)note_number.n, (const char *)note_number.p));
    TRY(data_conflict_add_source_value(&c, loan_field_value(x->f, r, "amount"),
                                       describe_record_as_source_of_value(x->f, r)));
    TRY(data_conflict_add_source_value(&c, (struct bytes){0},
                                       origin_of_robot_or_scan_values_json(loan)));
    return data_conflict_add_to_screening(x->out, &c, NULL);
}

enum gz_err compare_notes_with_loan_ledger(const struct loan_facts *f, const json_t *suit,
                                           const json_t             *collected_value_sets,
                                           struct screening_results *out)
{
    const struct loan_note_vs_ledger_context x = {f, collected_value_sets, out};
    const json_t *first = collected_first_item_of_type(collected_value_sets, CARD_NOTE);
    const struct voucher_record *only = find_only_drawdown(&x);
    if (only != NULL) return compare_loan_note(&x, only, first);
    JSON_EACH(card, collected_value_sets) {
        const struct bytes loan_note_no = collected_value_by_name(card, "借据编号");
        if (!collected_item_has_type(card, CARD_NOTE) || loan_note_no.n == 0) continue;
        const struct voucher_record *r = find_drawdown(&x, loan_note_no);
        if (r == NULL && is_loan_note_outstanding(card)) TRY(report_unrecorded_loan_note(&x, card));
        if (r != NULL) TRY(compare_loan_note(&x, r, card));
    }
    for (size_t i = 0; first != NULL && i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        const struct bytes           note_number = loan_field_value(f, r, "note_no");
        if (record_is_current_and_of_kind(f, r, "loan.drawdown") &&
            suit_claims_loan_note(suit, note_number) &&
            find_ledger_loan_note(&x, note_number) == NULL)
            TRY(report_note_not_in_ledger(&x, r, first));
    }
    return GZ_OK;
}
