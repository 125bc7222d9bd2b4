#include "app/loan/books_claim.h"

#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/loan_event.h"

struct books_claim books_claim_summarise(const struct loan_calc_result *a)
{
    struct books_claim all = {.is_complete = true};
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (n->books == NULL || n->overdue_since == LOAN_NEVER) continue;
        const struct book_balance *b = &n->books->balance;
        if (b->day > days_since_1970_or_zero(all.day)) all.day = date_of_days(b->day);
        all.is_lump |= b->is_lump;
        all.is_complete &= b->is_complete;
        all.is_estimate |= n->books->is_estimate;
        all.lacks_default_day |= !n->books->is_default_day_known;
        if (!n->is_sued) all.unclaimed += book_balance_interest(b);
    }
    return all;
}

/* A source system that reports the note's repayments vouches for them itself. */
bool books_claim_lacks_balance(const struct loan_note *n)
{
    for (size_t i = 0; i < n->payments_n; i++)
        if (!n->payments[i]->record->is_typed) return false;
    return n->is_sued && n->balance == NULL && loan_entry_is_imported(n->drawdown);
}

bool books_claim_is_only_written_off(const struct loan_note *n)
{
    return n->is_sued && loan_entry_is_imported(n->drawdown) && n->balance != NULL &&
           n->balance->day >= n->written_off_on && n->payments_n == 0;
}

bool books_claim_is_calculation_title(struct bytes title)
{
    return bytes_eq(title, BYTES_LIT(CALCULATION_TITLE)) ||
           bytes_eq(title, BYTES_LIT(BOOKS_CLAIM_TITLE));
}

json_t *books_claim_encode_balance(const struct loan_calc_result *a, const struct loan_note *n)
{
    if (n->books == NULL) return NULL;
    const struct book_balance *b = &n->books->balance;
    const bool is_rate_current = loan_entry_is_imported(n->drawdown) &&
                                 !loan_entry_text_is(a->contract, LOAN_RATE_TYPE, "固定利率");
    const bool lacks_compound =
        !b->is_lump && !b->is_complete && !loan_entry_has_field(b->entry, LOAN_BALANCE_COMPOUND);
    return JSON_OBJECT_OF(
        PUT("as_of", date_of_days(b->day)), PUT("principal", money_of_fen(b->principal)),
        PUT_IF(b->overdue_principal > 0 &&
                   (b->overdue_principal < b->principal || !n->is_due_by_complaint),
               "overdue_principal", money_of_fen(b->overdue_principal)),
        PUT_IF(n->books->is_default_day_known, "default_on", date_of_days(n->overdue_since)),
        PUT("is_lump", b->is_lump), PUT("is_complete", b->is_complete),
        PUT("is_rate_current", is_rate_current),
        PUT_IF(lacks_compound, "lacks_compound", lacks_compound));
}

static void join_lump_rows_of_note(json_t *steps, size_t note_number)
{
    json_t *first = NULL;
    for (size_t i = 0; i < json_array_size(steps); i++) {
        json_t *step = json_array_get(steps, i);
        if (!json_member_is(step, "kind", "books") ||
            json_integer_value(json_object_get(step, "note")) != (json_int_t)note_number)
            continue;
        if (first == NULL) {
            json_object_set_new(first = step, "name", json_string("利息"));
            continue;
        }
        const int64_t fen = money_fen(json_member_money(first, "amount")) +
                            money_fen(json_member_money(step, "amount"));
        json_object_set_new(first, "amount", json_of_money(money_of_fen(fen)));
        json_array_remove(steps, i--);
    }
}

void books_claim_join_lump_rows(const struct loan_calc_result *a, json_t *result)
{
    size_t number = 0;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        number += n->is_sued;
        if (n->is_sued && n->books != NULL && n->books->balance.is_lump)
            join_lump_rows_of_note(json_object_get(result, "steps"), number);
    }
}

enum gz_err books_claim_add_basis(const struct loan_calc_result *a, json_t *suit)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(loan_basis_encode(a, &text));
    return text.n == 0 ? GZ_OK : json_put(suit, "basis", json_of_bytes(buf_bytes(&text)));
}

enum gz_err books_claim_keep_basis(const json_t *suit, struct loan_facts *f)
{
    const json_t     *claim = json_object_get(suit, "claim");
    const struct date cutoff = json_member_date(claim, "cutoff");
    if (cutoff.year == 0 || json_array_size(json_object_get(claim, "notes")) == 0) return GZ_OK;
    f->basis_text.n = 0;
    TRY(buf_add(&f->basis_text, json_member_bytes(suit, "basis")));
    f->basis = (struct loan_basis){LOAN_BASIS_OF_SUIT, buf_bytes(&f->basis_text),
                                   days_since_1970_or_zero(cutoff)};
    return GZ_OK;
}

int32_t books_claim_all_due_day(const json_t *suit)
{
    int32_t last = 0;
    bool    is_on_books = false;
    JSON_EACH(note, json_path_get(suit, "claim/notes")) {
        const int32_t early = days_since_1970_or_zero(json_member_date(note, "accelerated_on"));
        const int32_t due =
            early != 0 ? early : days_since_1970_or_zero(json_member_date(note, "maturity"));
        is_on_books |= json_member_bool(note, "from_books");
        if (due > last) last = due;
    }
    return is_on_books ? last : 0;
}

json_t *books_claim_encode_for_defendant(const json_t *suit)
{
    int32_t newest = 0;
    bool    is_lump = false;
    JSON_EACH(note, json_object_get(suit, "notes")) {
        const json_t *balance = json_object_get(note, "balance");
        const int32_t day = days_since_1970_or_zero(json_member_date(balance, "as_of"));
        if (day > newest) newest = day;
        is_lump |= json_member_bool(balance, "is_lump");
    }
    return newest == 0 ? NULL
                       : JSON_OBJECT_OF(PUT("on", date_of_days(newest)), PUT("is_lump", is_lump));
}

bool books_claim_is_drafted_as_complete(const json_t *suit)
{
    JSON_EACH(note, json_object_get(suit, "notes"))
        if (json_is_false(json_path_get(note, "balance/is_complete"))) return false;
    return json_object_get(suit, "basis") != NULL;
}

void books_claim_append_split_payments(const json_t *claim, json_t *list)
{
    static const char *const parts[] = {"principal", "interest", "penalty", "compound"};
    JSON_EACH(note, json_object_get(claim, "notes"))
        JSON_EACH(payment, json_object_get(note, "split_payments")) {
            int64_t fen = 0;
            for (size_t i = 0; i < COUNT_OF(parts); i++)
                fen += money_fen(json_member_money(payment, parts[i]));
            json_array_append_new(list, JSON_OBJECT_OF(PUT("on", json_member_date(payment, "date")),
                                                       PUT("amount", money_of_fen(fen))));
        }
}

bool books_claim_is_filed_as_lump(const json_t *elements)
{
    return json_object_get(elements, "term_interest") == NULL;
}
