#include "app/litigation/notice/debtor_letter_delivery_state.h"

#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/loan/party_named_in_record.h"
#include "host/json_type_conversions.h"
#include "litigation/loan/loan_record_fields.h"
#include "litigation/lenient_text_compare.h"

static enum letter_delivery_status parse_letter_delivery_status(struct bytes delivery)
{
    static const struct {
        const char                 *word;
        enum letter_delivery_status state;
    } states[] = {{"已送达", LETTER_ARRIVED},
                  {"已签收", LETTER_ARRIVED},
                  {"拒收", LETTER_REFUSED},
                  {"未送达", LETTER_RETURNED}};
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (bytes_eq(delivery, bytes_str(states[i].word))) return states[i].state;
    return LETTER_SENT;
}

/* Whether a party of this name has this number. It need not be the one on the letter: a sole trader
 * has two, and a number may have been corrected since. */
static bool is_number_of_party_named(const struct loan_facts *f, struct bytes number,
                                     struct bytes name)
{
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (record_is_current_and_of_kind(f, r, "loan.party") &&
            texts_compare_leniently(loan_field_value(f, r, "name"), name) == TEXTS_SAME &&
            (id_numbers_match(loan_field_value(f, r, "id_number"), number) ||
             id_numbers_match(loan_field_value(f, r, "credit_code"), number)))
            return true;
    return false;
}

/* Whether the delivery record `r` matches the letter's addressee and kind. A record that names
 * nobody is taken to be about the borrower. */
static bool delivery_record_matches_letter(const struct loan_facts     *f,
                                           const struct voucher_record *r, const json_t *letter)
{
    const struct bytes name = loan_field_value(f, r, "party.name"),
                       number = record_party_id_number(f, r);
    const bool is_call = bytes_eq(loan_field_value(f, r, "notice_kind"), BYTES_LIT("宣布提前到期"));
    if (debtor_letter_kind_of_json(letter) == NOTICE_ACCELERATION && !is_call) return false;
    const struct bytes key = json_member_bytes(letter, "party"),
                       to = json_member_bytes(letter, "to");
    if (id_numbers_match(key, number) && number.n > 0) return true;
    if (number.n > 0 && !bytes_eq(key, to) && !is_number_of_party_named(f, number, to))
        return false;
    if (name.n == 0) return number.n == 0 && json_member_bool(letter, "is_borrower");
    return texts_compare_leniently(to, name) == TEXTS_SAME && !loan_has_two_parties_named(f, name);
}

struct date notice_delivery_or_record_date(const struct loan_facts     *f,
                                           const struct voucher_record *r)
{
    const struct bytes delivered = loan_field_value(f, r, "delivered_at");
    struct date        day = {0};
    (void)loan_parse_beijing_date(
        delivered.n > 0 ? delivered : loan_field_value(f, r, "occurred_at"), &day);
    return day;
}

/* Derives a letter's delivery state from the loan's records. Once a letter is reported delivered,
 * later reports are ignored. A late report of "pending" (待回执) does not undo a refusal or a
 * return. */
struct letter_delivery letter_delivery_of(const struct loan_facts *f, const json_t *letter)
{
    struct letter_delivery c = {.state = LETTER_WRITTEN, .since = letter_written_date(letter)};
    for (const struct voucher_record *r = f->rows.records;
         r < f->rows.records + f->rows.records_n && c.state != LETTER_ARRIVED; r++) {
        if (!record_is_current_and_of_kind(f, r, NOTICE_RECORD_KIND) ||
            !bytes_eq(loan_field_value(f, r, "notice_no"), json_member_bytes(letter, "number")))
            continue;
        const enum letter_delivery_status reported =
            parse_letter_delivery_status(loan_field_value(f, r, "delivery"));
        if (c.sending == NULL) c = (struct letter_delivery){.state = LETTER_SENT, .sending = r};
        if (reported == LETTER_ARRIVED && !delivery_record_matches_letter(f, r, letter))
            c.unmatched_report = r;
        else if (reported != LETTER_SENT) c.state = reported, c.outcome = r;
    }
    if (c.sending != NULL)
        c.since = notice_delivery_or_record_date(f, c.outcome != NULL ? c.outcome : c.sending);
    return c;
}

const char *letter_addressee_key(const struct loan_history *history, const json_t *letter)
{
    return party_key_by_number_or_name(history, json_member_bytes(letter, "party"),
                                       json_member_bytes(letter, "to"));
}

bool letter_is_outdated(const struct loan_facts *f, const struct loan_history *history,
                        const json_t *letter)
{
    static const char *const kinds[] = {"loan.repayment", "loan.status", "evidence.correction",
                                        "case.judgment", "loan.settlement"};
    const size_t             then = (size_t)json_member_int(letter, "records");
    for (size_t i = then; i < f->rows.records_n; i++)
        for (size_t k = 0; k < COUNT_OF(kinds); k++)
            if (bytes_eq(f->rows.records[i].kind, bytes_str(kinds[k]))) return true;
    const char *addressee = letter_addressee_key(history, letter);
    if (addressee != NULL && loan_history_party_by_key(history, addressee)->is_mistaken)
        return true;
    return json_member_int(letter, "suit") != letter_fingerprint_of_suit_status(history) ||
           repayment_plan_changed_since_letter(letter, history);
}
