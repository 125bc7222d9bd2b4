/* Checks a suit's parties before filing: their identity numbers, and whether they are still
 * liable. */
#include "base/chinese_date.h"
#include "base/identity_document.h"
#include "litigation/security_wording.h"
#include "litigation/suit_check_rules.h"
#include "litigation/suit_claim_amounts.h"
#include "litigation/suit_derived_values.h"
#include "litigation/suit_field_schema.h"
#include "litigation/working_day_calendar.h"

enum {
    GUARANTEE_MONTHS = 6,       /* LAW 民法典#692: the guarantee period if none was agreed */
    LIMITATION_MONTHS = 3 * 12, /* LAW 民法典#188: the general limitation period */
    SOON_DAYS = 30,
};

/* --- validating the parties' identity numbers and company credit codes ------------------------ */

static enum gz_err check_party_identity_number(const struct suit_facts       *s,
                                               struct suit_document_problems *d,
                                               struct bytes json_pointer, struct bytes id_number)
{
    const struct date today = s->date.year > 0 ? s->date : (struct date){9999, 12, 31};
    if (id_number.n == 0 || identity_document_check(DOCUMENTS, id_number, today) == CHECK_DIGIT_OK)
        return GZ_OK;
    return suit_problem_add_for_field(d, SCREENING_PAPER_NUMBER, json_pointer, "id_number", NULL);
}

static enum gz_err check_company_credit_code(struct suit_document_problems *d,
                                             struct bytes json_pointer, struct bytes code)
{
    if (code.n == 0 || check_digit_passes(credit_code_check(code))) return GZ_OK;
    return suit_problem_add_for_field(d, SCREENING_PAPER_NUMBER, json_pointer, "credit_code", NULL);
}

static bool are_same_nonempty_text(struct bytes a, struct bytes b)
{
    return a.n > 0 && bytes_eq(a, b);
}

static bool has_duplicate_party(const struct suit_facts *s)
{
    const struct suit_party *p = s->defendants.first;
    for (size_t i = 0; i < s->defendants.n; i++) {
        if (s->plaintiff != NULL &&
            are_same_nonempty_text(p[i].credit_code, s->plaintiff->credit_code))
            return true;
        for (size_t k = 0; k < i; k++)
            if (are_same_nonempty_text(p[i].id_number, p[k].id_number) ||
                are_same_nonempty_text(p[i].credit_code, p[k].credit_code))
                return true;
    }
    return false;
}

enum gz_err suit_check_party_id_numbers(const struct suit_facts       *s,
                                        struct suit_document_problems *d)
{
    const struct suit_party     *parties = s->defendants.first;
    const struct suit_plaintiff *plaintiff = s->plaintiff;
    if (plaintiff != NULL) {
        const struct suit_person *head = plaintiff->head, *agents = plaintiff->agents.first;
        TRY(check_company_credit_code(d, plaintiff->at, plaintiff->credit_code));
        if (head != NULL) TRY(check_party_identity_number(s, d, head->at, head->id_number));
        for (size_t i = 0; i < plaintiff->agents.n; i++)
            TRY(check_party_identity_number(s, d, agents[i].at, agents[i].id_number));
    }
    for (size_t i = 0; i < s->defendants.n; i++) {
        const struct suit_party  *p = &parties[i];
        const struct suit_person *who = p->shop_operator != NULL ? p->shop_operator : p->head;
        const struct bytes        id = who != NULL ? who->id_number : p->id_number;
        if (!are_same_nonempty_text(p->as_printed, p->credit_code))
            TRY(check_company_credit_code(d, p->at, p->credit_code));
        if (!are_same_nonempty_text(p->as_printed, id))
            TRY(check_party_identity_number(s, d, who != NULL ? who->at : p->at, id));
    }
    return has_duplicate_party(s)
               ? suit_problem_add(d, SCREENING_PAPER_SAME_PARTY, (struct bytes){0}, NULL)
               : GZ_OK;
}

/* --- checking that the limitation and guarantee periods have not expired ---------------------- */

static struct date later_of_two_dates(struct date a, struct date b)
{
    return b.year > 0 && date_to_days(b) > date_to_days(a) ? b : a;
}

/* Returns the earliest maturity or acceleration date of any loan note. Counting limitation and
 * guarantee periods from this day errs on the safe side. */
static struct date earliest_loan_note_due_date(const struct suit_facts *s)
{
    const struct suit_claim_note *notes = s->claim->notes.first;
    struct date                   due = notes[0].maturity;
    for (size_t i = 0; i < s->claim->notes.n; i++) {
        if (date_to_days(notes[i].maturity) < date_to_days(due)) due = notes[i].maturity;
        const struct date early = notes[i].accelerated_on;
        if (early.year > 0 && date_to_days(early) < date_to_days(due)) due = early;
    }
    return due;
}

static struct date guarantee_period_end_date(const struct suit_facts     *s,
                                             const struct suit_guarantee *g)
{
    return date_plus_months(earliest_loan_note_due_date(s),
                            g->months > 0 ? g->months : GUARANTEE_MONTHS);
}

/* Whether this is a joint guarantee and the bank demanded payment by the end of the guarantee
 * period. The guarantor then stays liable. LAW 民法典#694 */
static bool joint_guarantee_was_called_in_time(const struct suit_guarantee *g,
                                               struct date                  period_end)
{
    return bytes_eq(g->mode, BYTES_LIT("joint")) && g->demanded_on.year > 0 &&
           date_to_days(g->demanded_on) <= date_to_days(period_end);
}

static struct date limitation_period_end_date(const struct suit_facts *s)
{
    return date_plus_months(later_of_two_dates(earliest_loan_note_due_date(s), s->reminded_on),
                            LIMITATION_MONTHS);
}

static enum gz_err check_guarantee_period(const struct suit_facts *s, const struct suit_party *p,
                                          struct suit_document_problems *d)
{
    const struct date          end = guarantee_period_end_date(s, p->guarantee);
    const int64_t              left = date_to_days(end) - date_to_days(s->date);
    DEFER(buf_fini) struct buf day = {0};
    if (left > SOON_DAYS || joint_guarantee_was_called_in_time(p->guarantee, end)) return GZ_OK;
    TRY(date_append_in_chinese(end, &day));
    const struct bytes fill[] = {p->label, buf_bytes(&day)};
    return suit_problem_add(
        d, left < 0 ? SCREENING_PAPER_GUARANTEE_OVER : SCREENING_PAPER_GUARANTEE_SOON,
        (struct bytes){0}, fill);
}

enum gz_err suit_check_defendant_liability(const struct suit_facts       *s,
                                           struct suit_document_problems *d)
{
    const struct suit_party *guarantors = s->derived->guarantors.first;
    const struct bytes       none = {0};
    if (s->derived->borrowers.n == 0)
        TRY(suit_problem_add(d, SCREENING_PAPER_NO_BORROWER, none, NULL));
    for (size_t i = 0; i < s->derived->guarantors.n; i++)
        TRY(check_guarantee_period(s, &guarantors[i], d));
    const struct suit_collateral_item *collateral = s->collateral.first;
    for (size_t i = 0; i < s->collateral.n; i++)
        for (struct bytes rest = collateral[i].owner, one;
             security_wording_take_owner(&rest, &one);)
            if (suit_count_parties_with_name(s, one) > 1)
                TRY(suit_problem_add_for_field(d, SCREENING_PAPER_OWNER, collateral[i].at, "owner",
                                               &one));
    return date_to_days(limitation_period_end_date(s)) < date_to_days(s->date)
               ? suit_problem_add(d, SCREENING_PAPER_LIMITATION, none, NULL)
               : GZ_OK;
}
