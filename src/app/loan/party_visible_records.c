#include "app/loan/party_visible_records.h"

#include "app/kept_holder.h"
#include "app/loan/court_visible_fields.h"
#include "app/loan/loan_paper.h"
#include "app/loan/party_named_in_record.h"
#include "app/record/issue_certificate.h"
#include "litigation/suit_field_schema.h"

#define IS_AMONG(word, words) spaced_list_contains_word(BYTES_LIT(words), word)

static bool is_borrower(const struct person_role_in_loan *me)
{
    return me->role == PERSON_BORROWER || me->role == PERSON_OWNER;
}

static bool person_has_field_value(const struct loan_facts          *f,
                                   const struct person_role_in_loan *person, const char *field,
                                   struct bytes value)
{
    return value.n > 0 && bytes_eq(value, loan_field_value(f, person->party, field));
}

static bool is_person_data_subject_of_record(const struct loan_facts          *f,
                                             const struct person_role_in_loan *person,
                                             const struct voucher_record      *r)
{
    const struct bytes number = loan_field_value(f, r, "subject.id_number");
    if (number.n > 0) return bytes_eq(number, person->id_number);
    return person_has_field_value(f, person, "credit_code",
                                  loan_field_value(f, r, "subject.credit_code"));
}

static bool is_notice_addressed_to_person(const struct loan_facts          *f,
                                          const struct person_role_in_loan *me,
                                          const struct voucher_record      *r)
{
    const enum record_person_match naming = record_match_against_person(f, r, me);
    return naming == RECORD_NAMES_NOBODY ? is_borrower(me) : naming == RECORD_NAMES_PERSON;
}

static bool paper_concerns_person(const struct loan_facts *f, const struct person_role_in_loan *me,
                                  const struct voucher_record *r)
{
    const struct bytes    number = loan_field_value(f, r, "subject.number");
    const enum loan_paper paper = loan_paper_in_force(f, r);
    /* Nobody has said whom a further paper concerns. */
    if (paper == LOAN_PAPERS || paper == LOAN_PAPER_OTHER) return false;
    return paper < LOAN_PAPER_IDENTITY || (number.n > 0 && bytes_eq(number, me->id_number));
}

static bool record_concerns_person(const struct loan_facts *f, const struct person_role_in_loan *me,
                                   const struct voucher_record *r)
{
    if (voucher_is_replaced(&f->rows, r)) return false;
    if (IS_AMONG(r->kind, "loan.party"))
        return me->id_number.n > 0 && bytes_eq(loan_field_value(f, r, "id_number"), me->id_number);
    if (IS_AMONG(r->kind, KEPT_KIND))
        return bytes_eq(voucher_recorded(r, BYTES_LIT("holder.id_number")), me->id_number);
    if (IS_AMONG(r->kind, "consent.grant consent.withdrawal identity.check image.recognition "
                          "credit.personal_inquiry credit.enterprise_inquiry"))
        return is_person_data_subject_of_record(f, me, r);
    if (me->has_no_record) return false;
    if (IS_AMONG(r->kind, LOAN_PAPER_KIND)) return paper_concerns_person(f, me, r);
    if (IS_AMONG(r->kind, "loan.notice")) return is_notice_addressed_to_person(f, me, r);
    if (IS_AMONG(r->kind, "loan.settlement")) return is_borrower(me);
    return IS_AMONG(r->kind,
                    "loan.contract loan.drawdown loan.repayment_plan loan.repayment loan.rate");
}

bool party_may_see_record(const struct loan_facts *f, const struct person_role_in_loan *me,
                          const struct voucher_record *r)
{
    if (!IS_AMONG(r->kind, "evidence.correction")) return record_concerns_person(f, me, r);
    for (const struct voucher_record *old = f->rows.records; old < r; old++)
        if (bytes_eq(old->id, r->corrects))
            return record_concerns_person(f, me, old) &&
                   party_may_see_record_field(old->kind, r->corrected_name);
    return false;
}

bool party_may_see_record_field(struct bytes record_kind, struct bytes field)
{
    /* Hide occurred_at of a customer's upload: it is the upload time, which a reader would mistake
     * for the time when the evidence was created. */
    if (IS_AMONG(record_kind, KEPT_KIND)) return !IS_AMONG(field, "occurred_at");
    /* These fields could expose another person, so they stay hidden:
     * - the borrower's identity number, because guarantors see the contract too;
     * - a repayment's channel, which reveals who paid;
     * - the addressee's identity number on a letter, which may belong to a namesake. */
    if (IS_AMONG(field, "borrower.id_number channel " PARTY_NUMBER_FIELD)) return false;
    return court_may_see_record_field(record_kind, field) ||
           bytes_starts(field, BYTES_LIT("file/")) ||
           IS_AMONG(field, "amount owed plan deadline query_purpose subject.name version purposes "
                           "scope valid_from valid_until guarantee.mode guarantee.months "
                           "guarantee.max");
}

enum gz_err issue_record_certificate_for_party(const struct bank *bank, struct db *db,
                                               struct bytes record_id, struct buf *out)
{
    DEFER(issued_certificate_fini) struct issued_certificate issued = {0};
    const struct certificate_choice choice = {.shows = party_may_see_record_field};
    const char                     *why;
    TRY(issue_certificate(bank, db, record_id, &choice, &issued, &why));
    return buf_add(out, buf_bytes(&issued.gzcert));
}
