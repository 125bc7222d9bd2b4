#include "app/litigation/suit/compose_suit.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "app/litigation/settings/contract_title.h"
#include "app/litigation/settings/electronic_service.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/apply_record_corrections.h"
#include "app/litigation/suit/recorded_collateral.h"
#include "app/litigation/suit/stated_security.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/suit_parties_from_records.h"
#include "app/litigation/suit/suit_selection.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_paper.h"
#include "base/refusal.h"
#include "base/words.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_remainder.h"
#include "litigation/suit_derived_values.h"

/* --- merging the data that staff have entered ------------------------------------------------- */

/* Merges the data that staff have entered into a defendant. The identity number or credit code in
 * the field `id_field` keeps its recorded spelling. */
static enum gz_err merge_input_into_defendant(json_t *defendant, const json_t *input,
                                              const char *id_field)
{
    DEFER(json_unref) json_t *recorded = json_incref(json_object_get(defendant, id_field));
    TRY(defendant_merge(defendant, input));
    return json_object_set(defendant, id_field, recorded) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Merges the data that staff have entered for one defendant into the defendant who has the same
 * identity number or credit code, or had it before a correction. Without a match, adds a new
 * one. */
static enum gz_err merge_or_add_entered_defendant(const struct loan_facts *f, json_t *defendants,
                                                  json_t *answer)
{
    static const char *const numbers[] = {"credit_code", "id_number"};
    struct bytes             entered[COUNT_OF(numbers)];
    for (size_t k = 0; k < COUNT_OF(numbers); k++)
        entered[k] = json_member_bytes(answer, numbers[k]);
    JSON_EACH(d, defendants) {
        for (size_t k = 0; k < COUNT_OF(numbers); k++)
            if (entered[k].n > 0 && id_numbers_match(json_member_bytes(d, numbers[k]), entered[k]))
                return merge_input_into_defendant(d, answer, numbers[k]);
    }
    JSON_EACH(d, defendants) {
        for (size_t k = 0; k < COUNT_OF(numbers); k++)
            if (entered[k].n > 0 &&
                defendant_had_id_before_correction(f, d, numbers[k], entered[k]))
                return merge_input_into_defendant(d, answer, numbers[k]);
    }
    return json_array_append(defendants, answer) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Whether the suit's field comes from records or the calculation, so that staff may not enter
 * it. */
static bool is_suit_field_filled_automatically(const char *member)
{
    static const char *const members[] = {"notes",       "claim",    "result",  "overdue_since",
                                          "reminded_on", "books",    "annexes", "plan_differences",
                                          "signers",     "reserved", "basis",   "wording"};
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (strcmp(member, members[i]) == 0) return true;
    return false;
}

static enum gz_err merge_staff_input_into_suit(const struct loan_facts *f, json_t *suit,
                                               const json_t *answers, struct buf *why)
{
    /* The staff's input is copied, because later steps modify the suit into which it is merged. */
    DEFER(json_unref) json_t *own = json_deep_copy(answers);
    const char               *member;
    json_t                   *value;
    json_object_foreach(own, member, value) {
        json_t *there = json_object_get(suit, member);
        /* Two entered fields are not copied: contract_no only identifies the loan, and the
         * calculated claim already includes the costs. */
        if (strcmp(member, "contract_no") == 0 || strcmp(member, "costs") == 0) continue;
        if (is_suit_field_filled_automatically(member))
            return refusef(why, GZ_MALFORMED,
                           "%s 由存证记录和计算得出，不能填写：请删除该项，或更正记录", member);
        if (strcmp(member, "defendants") == 0) {
            JSON_EACH(item, value) TRY(merge_or_add_entered_defendant(f, there, item));
            continue;
        }
        const int failed = json_is_object(there) && json_is_object(value)
                               ? json_object_update_recursive(there, value)
                               : json_object_set(suit, member, value);
        if (failed != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

/* --- what only an earlier draft knows --------------------------------------------------------- */

/* The person's number may have changed since the draft. His name is the last resort. */
static json_t *find_drafted_person(const struct loan_facts *f, const json_t *everybody,
                                   const json_t *all_drafted, const json_t *drafted)
{
    const char *key = defendant_id_number_or_name(drafted);
    json_t     *known = json_array_get(everybody, defendant_find_index(f, everybody, key));
    if (known != NULL) return known;
    JSON_EACH(person, everybody)
        JSON_EACH(former, defendant_former_keys(person))
            if (bytes_equal_c_string(json_string_bytes(former), key)) return person;
    known = json_array_get(everybody, defendant_find_index(f, everybody, defendant_name(drafted)));
    const size_t own = defendant_find_index(f, all_drafted, defendant_id_number_or_name(known));
    return own < json_array_size(all_drafted) ? NULL : known;
}

static bool has_collateral(const json_t *list, json_t *item)
{
    const char *object = loan_obligations_decode_collateral(item).object;
    JSON_EACH(known, list)
        if (strcmp(loan_obligations_decode_collateral(known).object, object) == 0) return true;
    return false;
}

/* Values that staff typed for one call are stored in its draft and nowhere else. */
static enum gz_err fill_gaps_from_draft(const struct loan_facts *f, const json_t *draft,
                                        json_t *suit)
{
    DEFER(json_unref) json_t *drafted = json_deep_copy(json_object_get(draft, "defendants"));
    json_t                   *everybody = json_object_get(suit, "defendants");
    JSON_EACH(d, drafted) {
        json_t *known = find_drafted_person(f, everybody, drafted, d);
        if (known == NULL) TRY(json_append(everybody, json_incref(d)));
        (void)json_object_update_missing(known, d);
        (void)json_object_update_missing(json_object_get(known, "guarantee"),
                                         json_object_get(d, "guarantee"));
    }
    DEFER(json_unref) json_t *known = json_copy(json_object_get(suit, "collateral"));
    DEFER(json_unref) json_t *all = json_is_array(known) ? json_copy(known) : json_array();
    JSON_EACH(item, json_object_get(draft, "collateral"))
        if (!has_collateral(known, item)) TRY(json_append(all, json_deep_copy(item)));
    return json_array_size(all) == 0 ? GZ_OK : json_put(suit, "collateral", json_incref(all));
}

/* --- adding the loan notes to the suit -------------------------------------------------------- */

/* Appends a loan note to the suit's list, with the principal and interest paid so far. The bank's
 * books may have applied more of a late payment to principal than the claim's calculation does. The
 * calculated principal is used if the bank has stated a current balance, or if the books agree
 * apart from rounding. Otherwise the booked principal is used. */
static enum gz_err append_loan_note_to_suit(json_t *list, const struct loan_calc_result *a,
                                            const struct loan_note *n)
{
    const int64_t    judged = n->remainder == NULL ? 0 : n->remainder->awarded;
    struct loan_sums paid = n->paid_before;
    bool             is_unsplit = false; /* the books then have no principal of their own */
    for (size_t i = 0; i < n->payments_n; i++) {
        paid = loan_sums_add(paid, loan_sums_of_repayment(n->payments[i]));
        is_unsplit |= !loan_entry_has_field(n->payments[i], LOAN_PRINCIPAL);
    }
    const int64_t counted = n->drawn - judged - n->claimed.principal;
    const bool    is_as_counted = n->remainder != NULL || is_unsplit ||
                                  loan_note_has_current_balance(n) ||
                                  llabs(counted - paid.principal) <= LOAN_LITTLE_FEN;
    const int64_t principal = !is_as_counted ? paid.principal : counted > 0 ? counted : 0;
    /* The books also show principal whose repayment is not recorded. */
    const int64_t interest =
        loan_sums_total(paid) - (n->books != NULL ? paid.principal : principal);
    json_t *note = json_pack("{s:s%, s:o, s:o, s:{s:o, s:o}}", "no", n->no.p, n->no.n, "drawn_on",
                             json_of_date(date_of_days(n->drawn_on)), "amount",
                             json_of_money(money_of_fen(n->drawn)), "paid", "principal",
                             json_of_money(money_of_fen(principal)), "interest",
                             json_of_money(money_of_fen(interest > 0 ? interest : 0)));
    json_object_set_new(note, "due_on", json_of_date(date_of_days(n->maturity)));
    if (n->books != NULL) json_object_set_new(note, "balance", books_claim_encode_balance(a, n));
    if (loan_note_first_maturity(n) < n->maturity && loan_note_first_maturity(n) > n->drawn_on)
        json_object_set_new(note, "first_due_on",
                            json_of_date(date_of_days(loan_note_first_maturity(n))));
    if (judged > 0) json_object_set_new(note, "judged", json_of_money(money_of_fen(judged)));
    if (n->is_due_by_complaint) json_object_set_new(note, "due_by_complaint", json_true());
    return json_append(list, note);
}

static enum gz_err set_suit_loan_notes(json_t *suit, const struct loan_calc_result *a)
{
    const struct loan_entry *reminder = loan_latest_payment_reminder(a);
    int32_t                  since = LOAN_NEVER;
    json_t                  *notes = json_array();
    json_object_set_new(suit, "notes", notes);
    for (size_t i = 0; i < a->notes_n; i++) {
        if (!a->notes[i].is_sued) continue;
        TRY(append_loan_note_to_suit(notes, a, &a->notes[i]));
        if (a->notes[i].overdue_since < since) since = a->notes[i].overdue_since;
    }
    if (since != LOAN_NEVER)
        json_object_set_new(suit, "overdue_since", json_of_date(date_of_days(since)));
    if (reminder != NULL)
        json_object_set_new(
            suit, "reminded_on",
            json_of_date(date_of_days(loan_entry_day(reminder, LOAN_DELIVERED_AT))));
    return GZ_OK;
}

static enum gz_err set_suit_claim(json_t *suit, const struct loan_claim *claim)
{
    DEFER(json_unref) json_t *input = NULL, *result = NULL;
    TRY(loan_claim_encode_for_complaint(claim, &input, &result));
    json_object_set(suit, "claim", input);
    json_object_set(suit, "result", result);
    books_claim_join_lump_rows(&claim->calculation, result);
    return books_claim_add_basis(&claim->calculation, suit);
}

/* A repayment plan may show the contract's days in a year. The books do not. */
static bool lacks_day_base(const struct loan_calc_result *a)
{
    if (loan_entry_has_field(a->contract, LOAN_DAY_BASE)) return false;
    return date_is_known(books_claim_summarise(a).day) ||
           loan_find_screening_result(a, SCREENING_LOAN_DAY_BASE) != NULL;
}

/* Sets the contract's amount and end date as amended by supplementary agreements, and the repayment
 * method from the plan of the first note sued on. */
static void set_amended_contract_terms(json_t *contract, const struct loan_calc_result *a)
{
    const struct loan_note *n = a->notes;
    if (a->claim.notes_n == 0) return;
    while (!n->is_sued) n++;
    json_object_set_new(
        contract, "amount",
        json_of_money(money_of_fen(loan_entry_numeric_value(a->contract, LOAN_AMOUNT))));
    json_object_set_new(contract, "to",
                        json_of_date(date_of_days(loan_entry_day(a->contract, LOAN_TERM_END))));
    if (lacks_day_base(a)) json_object_set_new(contract, "lacks_day_base", json_true());
    if (n->repayment_method.n > 0)
        json_object_set_new(contract, "method", json_of_bytes(n->repayment_method));
}

/* --- completing and tidying the suit's defendants --------------------------------------------- */

/* A guarantee that its record places in the loan contract takes that contract's title. */
static void give_title_to_guarantee_clauses(json_t *defendants, json_t *title)
{
    JSON_EACH(d, defendants) {
        json_t *guarantee = json_object_get(d, "guarantee");
        if (json_object_del(guarantee, "in_contract") == 0)
            (void)json_object_set(guarantee, "title", title);
    }
}

/* After all sources are merged, the title alone says whether a guarantee is part of the loan
 * contract. Court documents then cite that contract's clauses for it, and it is filed only once. A
 * guarantee without a title is a paper of its own, which the evidence must hold. */
static void complete_guarantees(json_t *defendants, const json_t *contracts_title)
{
    JSON_EACH(d, defendants) {
        json_t *g = json_object_get(d, "guarantee");
        (void)json_object_update_missing_new(
            g, json_pack("{s:s}", "title", loan_paper_labels[LOAN_PAPER_GUARANTEE]));
        const struct guarantee_terms terms = loan_obligations_decode_terms(g);
        const bool                   is_clause = json_equal(terms.title, contracts_title);
        if (is_clause) json_object_set_new(g, "in_contract", json_true());
        else (void)json_object_del(g, "in_contract");
        if (terms.has_max) (void)json_object_del(g, "lacks_max");
        else if (!is_clause &&
                 words_any_in(json_string_bytes(terms.title), WORDS(SECURITY_MAXIMUM_WORD)))
            json_object_set_new(g, "lacks_max", json_true());
    }
}

/* Moves the first borrower to the front, because lists name a suit after its first defendant. Also
 * drops a defendant's "as_printed" copy of an identity number or credit code that has since been
 * corrected. */
static void normalise_edited_defendants(json_t *defendants)
{
    static const char *const numbers[] = {"credit_code", "id_number", "operator/id_number",
                                          "head/id_number"};
    bool                     has_borrower = false;
    json_t                  *d;
    size_t                   i;
    json_array_foreach(defendants, i, d) {
        bool is_current = false;
        for (size_t k = 0; k < COUNT_OF(numbers); k++)
            is_current |=
                json_equal(json_object_get(d, "as_printed"), json_path_get(d, numbers[k]));
        if (!is_current) (void)json_object_del(d, "as_printed");
        if (has_borrower || strcmp(json_member_str(d, "role"), "borrower") != 0) continue;
        has_borrower = true;
        if (json_array_insert(defendants, 0, d) == 0) json_array_remove(defendants, i + 1);
    }
}

/* --- composing the whole suit ----------------------------------------------------------------- */

/* A complaint must not deny a clause that the contract's record names, only because the settings
 * lack its text. */
static void cite_recorded_jurisdiction_clause(const struct loan_facts *f, json_t *contract)
{
    const struct bytes no = loan_field_value(f, loan_first_contract(f), "clause.jurisdiction");
    if (no.n == 0 || bytes_eq(no, BYTES_LIT("无"))) return;
    (void)json_object_update_missing_new(json_object_get(contract, "clauses"),
                                         json_pack("{s:{s:o, s:s}}", "jurisdiction", "no",
                                                   json_of_bytes(no), "text", CLAUSE_TEXT_UNKNOWN));
}

/* Sets the suit's "contract" from the settings for the contract template, overridden by the values
 * in the contract's record. *out is that member, borrowed. */
static enum gz_err set_suit_contract(json_t *suit, const struct loan_facts *f,
                                     const json_t *settings, json_t **out)
{
    json_t *recorded = NULL;
    json_t *text = suit_settings_contract_template(settings, f);
    TRY(suit_contract_from_record(f, &recorded));
    json_t *contract = text == NULL ? json_object() : json_deep_copy(text);
    json_member_set(contract, "title", contract_title_find(settings, f));
    const int failed = json_object_update_recursive(contract, recorded);
    json_decref(recorded);
    cite_recorded_jurisdiction_clause(f, contract);
    TRY(json_put(suit, "contract", contract));
    *out = contract;
    return failed != 0 ? GZ_MEMORY : GZ_OK;
}

static enum gz_err copy_branch_settings_to_suit(json_t *suit, const struct loan_facts *f,
                                                const json_t *settings, struct buf *why)
{
    static const char *const members[] = {"form", "court", "mediation", "plaintiff"};
    const json_t            *branch = suit_settings_for_branch(settings, f);
    if (branch == NULL)
        return refuse(why, GZ_MISSING,
                      "该支行的原告和受诉法院尚未设置：请分行复核人在“设置”中补填");
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        json_t *value = json_object_get(branch, members[i]);
        if (value != NULL) json_object_set_new(suit, members[i], json_deep_copy(value));
    }
    return GZ_OK;
}

/* Merges all sources into `suit`, which has the records' contract and persons. Staff's values that
 * cannot be used are reported after the rest has been merged. */
static enum gz_err merge_sources(const struct loan_facts *f, const json_t *settings,
                                 const json_t *collected, struct suit_staff_input input,
                                 json_t *suit, struct buf *why)
{
    DEFER(json_unref) json_t *edit_seqs = json_object();
    static const char *const  of_records[] = {"defendants", "contract"};
    DEFER(json_unref) json_t *recorded = json_object();
    if (edit_seqs == NULL || recorded == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < COUNT_OF(of_records); i++)
        (void)json_object_set_new(recorded, of_records[i],
                                  json_deep_copy(json_object_get(suit, of_records[i])));
    TRY(recorded_collateral_add(f, json_object_get(suit, "defendants"), suit));
    TRY(fill_suit_from_robot_data(collected, suit, NULL));
    enum gz_err e = merge_staff_input_into_suit(f, suit, suit_settings_for_loan(settings, f), why);
    if (e == GZ_OK) e = merge_staff_input_into_suit(f, suit, input.field_values, why);
    TRY(suit_manual_edits_apply(f, input.edits, suit, edit_seqs));
    TRY(suit_reapply_record_corrections(f, recorded, collected, edit_seqs, suit));
    TRY(fill_gaps_from_draft(f, input.draft, suit));
    return e;
}

enum gz_err suit_compose(const struct loan_facts *f, const struct loan_claim *claim,
                         const json_t *settings, const json_t *collected,
                         const struct suit_staff_input *answers, struct date today, json_t **out,
                         struct buf *why)
{
    DEFER(json_unref) json_t                            *suit = json_object();
    DEFER(loan_obligations_fini) struct loan_obligations obligations = {0};
    const struct suit_staff_input input = answers != NULL ? *answers : (struct suit_staff_input){0};
    if (suit == NULL) return GZ_MEMORY;
    TRY(copy_branch_settings_to_suit(suit, f, settings, why));
    DEFER(json_unref) json_t *defendants = suit_defendants_from_records(f);
    json_t                   *contract = NULL;
    json_object_set_new(suit, "date", json_of_date(today));
    json_object_set_new(suit, "wording", json_integer(SUIT_WORDING));
    TRY(json_put(suit, "defendants", json_incref(defendants)));
    const enum gz_err e = set_suit_contract(suit, f, settings, &contract);
    if (e == GZ_MALFORMED) (void)buf_add_str(why, "借款合同记录的日期不可用：请先更正该记录");
    TRY(e);
    set_amended_contract_terms(contract, &claim->calculation);
    give_title_to_guarantee_clauses(defendants, json_object_get(contract, "title"));
    TRY(set_suit_loan_notes(suit, &claim->calculation));
    TRY(set_suit_claim(suit, claim));
    json_object_set_new(suit, "evidence", json_array());
    TRY(merge_sources(f, settings, collected, input, suit, why));
    TRY(electronic_service_mark_unsaid(suit));
    complete_guarantees(defendants, json_path_get(suit, "contract/title"));
    TRY(loan_obligations_decode(f, collected, suit, &obligations));
    TRY(suit_selection_write(&obligations, suit));
    if (json_array_size(input.edits) > 0)
        normalise_edited_defendants(json_object_get(suit, "defendants"));
    *out = suit;
    suit = NULL;
    return GZ_OK;
}

enum gz_err suit_compose_obligations(const struct loan_facts *f, const json_t *settings,
                                     const json_t *collected, struct suit_staff_input input,
                                     struct loan_obligations *out)
{
    DEFER(json_unref) json_t *suit =
        json_pack("{s:o}", "defendants", suit_defendants_from_records(f));
    DEFER(buf_fini) struct buf why = {0};
    if (suit == NULL || merge_sources(f, settings, collected, input, suit, &why) == GZ_MEMORY)
        return GZ_MEMORY;
    return loan_obligations_decode(f, collected, suit, out);
}
