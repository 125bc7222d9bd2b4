#include "app/litigation/import/import_comparison.h"

#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "litigation/import_source.h"

#define DIGITS "0123456789"

/* Returns the length of a text, without the zeros and the point that end a decimal. */
static size_t significant_length(const char *text)
{
    const char *point = text + strspn(text, DIGITS);
    size_t      n = strlen(text);
    if (point == text || *point != '.' || point[1 + strspn(point + 1, DIGITS)] != 0) return n;
    const size_t whole = (size_t)(point - text);
    while (n > whole + 1 && text[n - 1] == '0') n--;
    return n == whole + 1 ? whole : n;
}

enum import_difference import_comparison_of(const char *given, struct import_value in_force)
{
    const char *stored = in_force.text == NULL ? "" : in_force.text;
    if (given == NULL || given[0] == 0) return VALUE_EQUAL;
    const size_t n = significant_length(given);
    if (n == significant_length(stored) && memcmp(given, stored, n) == 0) return VALUE_EQUAL;
    if (in_force.setter == SET_BY_STAFF || in_force.setter == SET_BY_FEED) return VALUE_IN_CONFLICT;
    return stored[0] == 0 ? VALUE_ADDED : VALUE_CHANGED;
}

bool import_comparison_is_higher(const char *given, const char *in_force)
{
    struct money now, before;
    return money_decode(bytes_str(given), &now) == GZ_OK &&
           money_decode(bytes_str(in_force), &before) == GZ_OK &&
           money_fen(now) > money_fen(before);
}

const char *import_comparison_conflict(enum import_setter setter)
{
    return setter == SET_BY_FEED
               ? "以来源系统或法院的记录为准：有误的，请联系该系统的管理人员或法院更正"
               : "已有手工登记：有误的请在该案页面更正";
}

enum import_difference import_comparison_note(struct import_item *item, const char *label,
                                              const char *given, struct import_value in_force)
{
    const enum import_difference difference = import_comparison_of(given, in_force);
    struct memory_pool          *pool = &item->pool;
    if (difference == VALUE_EQUAL) return difference;
    const struct import_change change = {
        pool_copy_string(pool, bytes_str(label)),
        pool_copy_string(pool, bytes_str(in_force.text == NULL ? "" : in_force.text)),
        pool_copy_string(pool, bytes_str(given)),
        difference == VALUE_IN_CONFLICT ? import_comparison_conflict(in_force.setter) : NULL};
    POOL_APPEND(pool, item->changes, &change);
    return difference;
}

enum import_verdict import_comparison_verdict(const struct import_item *item)
{
    POOL_EACH(change, item->changes)
        if (change->conflict == NULL) return IMPORT_CHANGED;
    return item->changes.n > 0 ? IMPORT_CONFLICT : IMPORT_EQUAL;
}

bool import_comparison_is_routine(const struct import_item *item)
{
    return item->verdict == IMPORT_CHANGED && item->routine_changes_n == item->changes.n &&
           import_balances_are_routine(&item->balances);
}

/* A correction has the source of the record that it corrects, so only its system tells who made
 * it. */
enum import_setter import_comparison_setter(const struct voucher_record *r)
{
    if (r == NULL) return SET_BY_NOBODY;
    const struct bytes system = voucher_recorded(r, BYTES_LIT("source_system"));
    const bool         is_entered = bytes_eq(r->source, BYTES_LIT(ENTERED_SOURCE));
    if (is_entered && bytes_eq(system, BYTES_LIT(IMPORT_SOURCE_SYSTEM))) return SET_BY_IMPORT;
    return is_entered || bytes_eq(system, BYTES_LIT(ENTERED_SYSTEM)) ? SET_BY_STAFF : SET_BY_FEED;
}

struct import_value import_comparison_field(const struct loan_facts     *f,
                                            const struct voucher_record *r, const char *field,
                                            struct memory_pool *pool)
{
    const struct voucher_text value = loan_field_value_and_its_correction(f, r, field);
    if (value.by == NULL && value.text.n == 0) return (struct import_value){"", SET_BY_NOBODY};
    return (struct import_value){pool_copy_string(pool, value.text),
                                 import_comparison_setter(value.by != NULL ? value.by : r)};
}
