#include "document/identity_check_summary.h"

#include "base/time.h"
#include "litigation/loan/loan_record_fields.h"
#include "litigation/lenient_text_compare.h"

static bool record_field_equals(const struct voucher *v, const struct voucher_record *r,
                                const char *field, const char *text)
{
    return bytes_eq(voucher_value(v, r, field).text, bytes_str(text));
}

static bool was_identity_checked_at_signing(const struct voucher *v, const struct voucher_record *r)
{
    return record_field_equals(v, r, "occasion", "签署借款合同");
}

static bool has_identity_check_failed(const struct voucher *v, const struct voucher_record *r)
{
    return record_field_equals(v, r, "result", "不通过") ||
           record_field_equals(v, r, "result", "异常") ||
           record_field_equals(v, r, "liveness", "不通过");
}

/* Returns true if the identity check `r` took place after `other`, or `other` is NULL. Compares the
 * times, or the days if either record lacks a time. In a tie, the order of recording decides. */
static bool is_later_identity_check(const struct voucher *v, const struct voucher_record *r,
                                    const struct voucher_record *other)
{
    if (other == NULL) return true;
    const struct bytes own = voucher_value(v, r, "occurred_at").text;
    const struct bytes its = voucher_value(v, other, "occurred_at").text;
    struct time        own_time, its_time;
    struct date        own_day, its_day;
    int64_t            gap = 0;
    if (time_decode(own, &own_time) == GZ_OK && time_decode(its, &its_time) == GZ_OK)
        gap = own_time.s - its_time.s;
    else if (loan_parse_beijing_date(own, &own_day) == GZ_OK &&
             loan_parse_beijing_date(its, &its_day) == GZ_OK)
        gap = date_to_days(own_day) - date_to_days(its_day);
    return gap == 0 ? r > other : gap > 0;
}

bool identity_check_is_of_person(const struct voucher *v, const struct voucher_record *r,
                                 struct bytes id_number)
{
    return bytes_eq(r->kind, BYTES_LIT("identity.check")) && id_number.n > 0 &&
           id_numbers_match(voucher_value(v, r, "subject.id_number").text, id_number) &&
           !voucher_is_replaced(v, r);
}

bool identity_check_is_persons_first(const struct voucher *v, const struct voucher_record *r)
{
    if (!bytes_eq(r->kind, BYTES_LIT("identity.check"))) return false;
    const struct bytes           number = voucher_value(v, r, "subject.id_number").text;
    const struct voucher_record *first = v->records;
    while (first <= r && !identity_check_is_of_person(v, first, number)) first++;
    return first == r;
}

struct identity_check_summary identity_checks_summarise(const struct voucher *v,
                                                        struct bytes          id_number)
{
    const struct voucher_record *const end = v->records + v->records_n;
    const struct voucher_record       *last_pass = NULL;
    struct identity_check_summary      found = {0};
    for (const struct voucher_record *r = v->records; r < end; r++) {
        if (!identity_check_is_of_person(v, r, id_number) || has_identity_check_failed(v, r) ||
            !record_field_equals(v, r, "result", "通过"))
            continue;
        if (is_later_identity_check(v, r, last_pass)) last_pass = r;
        if (was_identity_checked_at_signing(v, r) && is_later_identity_check(v, r, found.passed))
            found.passed = r;
    }
    for (const struct voucher_record *r = v->records; r < end; r++) {
        if (!identity_check_is_of_person(v, r, id_number) || !has_identity_check_failed(v, r))
            continue;
        found.has_failure = true;
        if (is_later_identity_check(
                v, r, was_identity_checked_at_signing(v, r) ? found.passed : last_pass) &&
            is_later_identity_check(v, r, found.failed))
            found.failed = r;
    }
    return found;
}
