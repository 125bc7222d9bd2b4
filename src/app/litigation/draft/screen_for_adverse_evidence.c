#include "app/litigation/draft/screen_for_adverse_evidence.h"

#include "app/loan/party_named_in_record.h"
#include "base/wiped_buf.h"
#include "document/identity_check_summary.h"
#include "document/imported_record.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/suit_field_schema.h"

/* Adds a screening result that links to the record `r`, so that the officer can open the record. */
static enum gz_err add_screening_result_for_record(struct screening_results    *out,
                                                   enum screening_finding_code  id,
                                                   const struct bytes          *message_args,
                                                   const struct voucher_record *r)
{
    TRY(screening_results_add(out, id, message_args));
    json_t *records = json_pack("[s%]", r->id.p, r->id.n);
    screening_results_last_added(out)->records = records;
    return records == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- finding failed and missing identity checks ----------------------------------------------- */

static bool is_id_number_of_defendant(const json_t *suit, struct bytes id_number)
{
    static const char *const places[] = {"id_number", "operator/id_number", "head/id_number"};
    JSON_EACH(defendant, json_object_get(suit, "defendants"))
        for (size_t k = 0; k < COUNT_OF(places); k++) {
            const char *own = json_string_value(json_path_get(defendant, places[k]));
            if (own != NULL && id_numbers_match(bytes_str(own), id_number)) return true;
        }
    return false;
}

static struct bytes borrower_id_number(const struct loan_facts *f)
{
    return loan_field_value(f, loan_first_contract(f), "borrower.id_number");
}

bool person_is_relevant_to_suit(const struct loan_facts *f, const json_t *suit,
                                struct bytes id_number)
{
    if (id_numbers_match(borrower_id_number(f), id_number) ||
        is_id_number_of_defendant(suit, id_number))
        return true;
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (record_is_current_and_of_kind(f, r, "loan.party") &&
            id_numbers_match(loan_field_value(f, r, "id_number"), id_number))
            return false;
    }
    return true;
}

static enum gz_err screen_failed_identity_checks(const struct loan_facts *f, const json_t *suit,
                                                 struct screening_results *out)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (!identity_check_is_persons_first(&f->rows, r)) continue;
        const struct bytes           number = loan_field_value(f, r, "subject.id_number");
        const struct voucher_record *failed = identity_checks_summarise(&f->rows, number).failed;
        if (failed == NULL || !person_is_relevant_to_suit(f, suit, number)) continue;
        const struct bytes message_args[] = {loan_field_value(f, failed, "subject.name"),
                                             loan_field_value(f, failed, "occasion")};
        TRY(add_screening_result_for_record(out, SCREENING_SCREEN_IDENTITY_FAILED, message_args,
                                            failed));
    }
    return GZ_OK;
}

static enum gz_err add_name_if_identity_unchecked(const struct loan_facts *f,
                                                  struct bytes id_number, struct bytes name,
                                                  struct buf *names)
{
    const struct identity_check_summary checks = identity_checks_summarise(&f->rows, id_number);
    if (checks.passed != NULL || checks.failed != NULL) return GZ_OK;
    if (names->n > 0) TRY(buf_add_str(names, "、"));
    return buf_add(names, name);
}

/* No sheet has an identity check. An imported contract is proved by its signed paper, which is
 * presumed genuine. LAW 最高人民法院关于民事诉讼证据的若干规定#92 */
static bool needs_identity_checks(const struct loan_facts *f)
{
    return !voucher_is_imported(loan_first_contract(f));
}

/* Warns of signers without an identity check. A guarantor with a separate guarantee contract did
 * not sign the loan contract, and is skipped. */
static enum gz_err screen_missing_identity_checks(const struct loan_facts *f, const json_t *suit,
                                                  struct screening_results *out)
{
    DEFER(wiped_buf_fini) struct buf names = {0};
    TRY(add_name_if_identity_unchecked(f, borrower_id_number(f),
                                       loan_field_value(f, loan_first_contract(f), "borrower.name"),
                                       &names));
    JSON_EACH(defendant, json_object_get(suit, "defendants")) {
        const struct bytes number = json_member_bytes(defendant, "id_number");
        if (number.n > 0 && json_is_true(json_path_get(defendant, "guarantee/in_contract")))
            TRY(add_name_if_identity_unchecked(f, number, json_member_bytes(defendant, "name"),
                                               &names));
    }
    const struct bytes message_args = buf_bytes(&names);
    return names.n == 0
               ? GZ_OK
               : screening_results_add(out, SCREENING_SCREEN_IDENTITY_UNCHECKED, &message_args);
}

/* --- finding notices that did not reach the debtor -------------------------------------------- */

bool records_report_same_notice(const struct loan_facts *f, const struct voucher_record *a,
                                const struct voucher_record *b)
{
    static const char *const fields[] = {"notice_no", "party.name", "notice_kind"};
    for (size_t i = 0; i < COUNT_OF(fields); i++)
        if (!bytes_eq(loan_field_value(f, a, fields[i]), loan_field_value(f, b, fields[i])))
            return false;
    return id_numbers_match(record_party_id_number(f, a), record_party_id_number(f, b)) ||
           !loan_has_two_parties_named(f, loan_field_value(f, a, "party.name"));
}

static bool is_undelivered_notice(const struct loan_facts *f, const struct voucher_record *r)
{
    return record_is_current_and_of_kind(f, r, "loan.notice") &&
           spaced_list_contains_word(BYTES_LIT("未送达 拒收"), loan_field_value(f, r, "delivery"));
}

/* Several records may report on the delivery of one notice. Returns the record that the suit uses
 * for the notice reported in `r`, or NULL. */
static const struct voucher_record *find_delivery_report_used_by_suit(
    const struct loan_facts *f, const struct loan_claim *claim, const struct voucher_record *r)
{
    const struct loan_calc_result *a = &claim->calculation;
    for (size_t i = 0; i <= a->notes_n; i++) {
        if (i < a->notes_n && !a->notes[i].is_sued) continue;
        const struct loan_entry *e =
            i < a->notes_n ? a->notes[i].acceleration : loan_latest_payment_reminder(a);
        if (e != NULL &&
            records_report_same_notice(f, loan_claim_source_record_of_entry(claim, e), r))
            return loan_claim_source_record_of_entry(claim, e);
    }
    return NULL;
}

bool is_relevant_undelivered_notice(const struct loan_facts *f, const struct loan_claim *claim,
                                    const struct voucher_record *r)
{
    return is_undelivered_notice(f, r) &&
           (spaced_list_contains_word(BYTES_LIT("催收函 上门催收 宣布提前到期 解除合同"),
                                      loan_field_value(f, r, "notice_kind")) ||
            find_delivery_report_used_by_suit(f, claim, r) != NULL);
}

static enum gz_err screen_returned_notices(const struct loan_facts  *f,
                                           const struct loan_claim  *claim,
                                           struct screening_results *out)
{
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        const struct voucher_record *relied =
            is_undelivered_notice(f, r) ? find_delivery_report_used_by_suit(f, claim, r) : NULL;
        if (relied == NULL || relied > r) continue;
        const struct bytes message_args[] = {loan_field_value(f, r, "notice_kind"),
                                             loan_field_value(f, r, "notice_no"),
                                             loan_field_value(f, r, "delivery")};
        TRY(add_screening_result_for_record(out, SCREENING_SCREEN_UNDELIVERED, message_args, r));
    }
    return GZ_OK;
}

enum gz_err screen_adverse_records(const struct loan_facts *f, const struct loan_claim *claim,
                                   const json_t *suit, struct screening_results *out)
{
    TRY(screen_failed_identity_checks(f, suit, out));
    TRY(screen_returned_notices(f, claim, out));
    return needs_identity_checks(f) ? screen_missing_identity_checks(f, suit, out) : GZ_OK;
}
