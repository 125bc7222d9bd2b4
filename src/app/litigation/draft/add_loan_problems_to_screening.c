#include "app/litigation/draft/add_loan_problems_to_screening.h"

#include <stdlib.h>

#include "app/litigation/draft/choice_of_basis.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

/* --- finding out whether a party is sued ------------------------------------------------------ */

/* Returns true if this party is a defendant in the suit. Matches by identity number or credit code
 * if one is given, to tell people of the same name apart, and otherwise by name. */
static bool is_defendant(const json_t *suit, struct bytes name, struct bytes number)
{
    JSON_EACH(d, json_object_get(suit, "defendants"))
        if (number.n > 0
                ? id_numbers_match(number, bytes_str(defendant_id_number_or_name(d)))
                : texts_compare_leniently(name, bytes_str(defendant_name(d))) != TEXTS_DIFFER)
            return true;
    return false;
}

/* Returns true for a known party of the loan who is not a defendant. An unknown name or number
 * gives false, because it may be a typing error for a defendant. */
static bool is_known_party_not_sued(const struct loan_calc_result *a, const json_t *suit,
                                    struct bytes name, struct bytes number)
{
    for (size_t i = 0; suit != NULL && i < a->parties_n; i++)
        if (number.n > 0 ? id_numbers_match(number, a->parties[i].number)
                         : texts_compare_leniently(name, a->parties[i].name) == TEXTS_SAME)
            return !is_defendant(suit, name, number);
    return false;
}

/* Sets *name to the first dead or bankrupt party in a screening result who is still a defendant.
 * Returns false if there is none. */
static bool find_dead_or_bankrupt_defendant(const struct loan_calc_result      *a,
                                            const struct loan_screening_result *found,
                                            const json_t *suit, struct bytes *name)
{
    for (size_t i = 0; i < found->records_n; i++) {
        struct bytes own = loan_entry_text(found->records[i], LOAN_PARTY_NAME);
        if (own.n == 0) own = loan_entry_text(a->contract, LOAN_BORROWER_NAME);
        if (is_known_party_not_sued(a, suit, own,
                                    loan_entry_text(found->records[i], LOAN_PARTY_NUMBER)))
            continue;
        if (own.n > 0) *name = own;
        return true;
    }
    return false;
}

/* --- converting the loan's problems to screening results -------------------------------------- */

static enum gz_err add_loan_screening_result(const struct loan_claim            *c,
                                             const struct loan_screening_result *found,
                                             struct screening_results           *f)
{
    TRY(screening_results_add(f, found->code, found->message_args));
    struct screening_result *one = screening_results_last_added(f);
    one->records = json_array();
    for (size_t i = 0; i < found->records_n; i++)
        TRY(json_append(
            one->records,
            json_of_bytes(loan_claim_source_record_of_entry(c, found->records[i])->id)));
    TRY(choice_of_basis_describe(c, found, f));
    if (found->note != NULL) one->note = pool_copy_string(&f->pool, found->note->no);
    return one->records == NULL ? GZ_MEMORY : pool_check_for_failed_allocation(&f->pool);
}

/* The bank has stated the surcharge once for a contract text, as it states its other rules of
 * interest. Only a record that contradicts it needs the reviewer. */
static bool is_gap_filled_by_setting(const struct loan_calc_result      *a,
                                     const struct loan_screening_result *found)
{
    return found->code == SCREENING_LOAN_PENALTY_SET &&
           !loan_entry_has_field(a->contract, LOAN_PENALTY_RATE);
}

/* If nothing is overdue, that result comes first and has the code `not_overdue`, even for a fully
 * repaid loan. API clients rely on that code and position. */
enum gz_err loan_screening_results_add(const struct loan_claim *c, const json_t *suit,
                                       struct screening_results *f)
{
    const struct loan_calc_result *a = &c->calculation;
    if (a->default_status == LOAN_IN_ORDER)
        TRY(screening_results_add(f, SCREENING_SCREEN_NOT_OVERDUE, NULL));
    for (size_t i = 0; i < a->findings_n; i++) {
        struct loan_screening_result found = a->findings[i];
        const bool                   is_of_party =
            found.code == SCREENING_LOAN_PARTY_GONE || found.code == SCREENING_LOAN_PARTY_BANKRUPT;
        if (found.code == SCREENING_LOAN_SETTLED) continue;
        if (loan_result_is_flat_rate(&found)) found.code = SCREENING_SCREEN_FLAT_RATE;
        if (is_gap_filled_by_setting(a, &found)) found.code = SCREENING_SCREEN_PENALTY_SET;
        if (is_of_party &&
            !find_dead_or_bankrupt_defendant(a, &a->findings[i], suit, &found.message_args[0]))
            continue;
        TRY(add_loan_screening_result(c, &found, f));
        if (is_of_party)
            screening_results_last_added(f)->party =
                pool_copy_string(&f->pool, found.message_args[0]);
    }
    return pool_check_for_failed_allocation(&f->pool);
}

/* --- reporting differences between the bank's books and the claim ----------------------------- */

/* Returns the officer's reason for suing although the claim on this loan note differs from the
 * bank's books, or NULL. If both principal and interest differ, the reason given for the principal
 * is returned. */
static const char *reason_for_suing_despite_balance_gap(const struct screening_results *f,
                                                        const struct loan_note         *n)
{
    POOL_EACH(one, *f)
        if ((one->id == SCREENING_LOAN_BALANCE || one->id == SCREENING_LOAN_BOOKS_GAP ||
             one->id == SCREENING_LOAN_BOOKS_LESS) &&
            bytes_eq(bytes_str(one->note), n->no))
            return one->override_reason;
    return NULL;
}

static json_t *loan_note_balance_in_books_json(const struct loan_note *n, const char *reason)
{
    const struct bank_balance_comparison *b = &n->bank_balances;
    const int64_t gap = llabs(b->principal + b->interest - b->our_principal - b->our_interest);
    return json_pack("{s:o, s:o, s:o, s:o*, s:b, s:o, s:s}", "no", json_of_bytes(n->no), "as_of",
                     json_of_date(date_of_days(b->as_of)), "principal",
                     json_of_money(money_of_fen(b->principal)), "interest",
                     b->has_interest ? json_of_money(money_of_fen(b->interest)) : NULL,
                     "has_interest", b->has_interest, "difference",
                     json_of_money(money_of_fen(gap)), "reason", reason);
}

enum gz_err suit_add_differences_from_bank_books(const struct loan_claim        *c,
                                                 const struct screening_results *f, json_t *suit)
{
    DEFER(json_unref) json_t *list = json_array();
    for (size_t i = 0; suit != NULL && i < c->calculation.notes_n; i++) {
        const struct loan_note *n = &c->calculation.notes[i];
        const char             *reason =
            n->is_sued && n->books == NULL ? reason_for_suing_despite_balance_gap(f, n) : NULL;
        if (reason != NULL &&
            json_array_append_new(list, loan_note_balance_in_books_json(n, reason)) != 0)
            return GZ_MEMORY;
    }
    return json_array_size(list) == 0 || json_object_set(suit, "books", list) == 0 ? GZ_OK
                                                                                   : GZ_MEMORY;
}
