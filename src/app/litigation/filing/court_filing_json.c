#include "app/litigation/filing/court_filing_json.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/settings/suit_settings.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/award_elements.h"

enum { ELEMENTS_MAX = 400 }; /* The most elements that the courts accept in one filing. */

/* --- formatting field values ------------------------------------------------------------------ */

/* Removes the thousands separators: "240,000.00" becomes "240000.00". */
static void strip_thousands_separators(struct bytes text, char *out)
{
    size_t n = 0;
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] != ',') out[n++] = (char)text.p[i];
    out[n] = 0;
}

/* Converts a date in Chinese notation to ISO format: "2026年9月1日" becomes "2026-09-01". */
static void convert_chinese_date_to_iso(const char *text, char *out, size_t size)
{
    unsigned parts[3] = {0};
    size_t   n = 0;
    for (const char *c = text; *c != 0 && n < COUNT_OF(parts); c++) {
        const bool is_digit = *c >= '0' && *c <= '9';
        if (is_digit) parts[n] = parts[n] * 10 + (unsigned)(*c - '0');
        /* The Chinese word for year, month or day ends a number */
        else n += c > text && c[-1] >= '0' && c[-1] <= '9';
    }
    out[0] = 0;
    if (n == COUNT_OF(parts))
        (void)snprintf(out, size, "%04u-%02u-%02u", parts[0], parts[1], parts[2]);
}

static struct bytes complaint_row_text(const struct paper *complaint, struct bytes key)
{
    for (size_t i = 0; i < complaint->rows_n; i++) {
        const struct court_document_row *r = &complaint->rows[i];
        if (bytes_eq(r->cells[0], key)) return r->cells[r->cells_n - 1];
    }
    return (struct bytes){0};
}

json_t *filing_json_value_for_template_row(const struct paper              *complaint,
                                           const struct court_document_row *row)
{
    const struct bytes kind = row->cells[1];
    struct bytes       text = row->cells[2];
    char               plain[32];
    if (bytes_eq(kind, BYTES_LIT("row"))) text = complaint_row_text(complaint, text);
    if (text.n == 0 || bytes_eq(text, BYTES_LIT("不详"))) return NULL;
    const bool is_money = bytes_eq(kind, BYTES_LIT("money"));
    if (!is_money && !bytes_eq(kind, BYTES_LIT("date")))
        return json_stringn((const char *)text.p, text.n);
    if (text.n >= sizeof plain) return NULL;
    char given[sizeof plain];
    memcpy(given, text.p, text.n);
    given[text.n] = 0;
    if (is_money) strip_thousands_separators(text, plain);
    else convert_chinese_date_to_iso(given, plain, sizeof plain);
    return plain[0] == 0 ? NULL : json_string(plain);
}

/* --- setting the filing's JSON fields --------------------------------------------------------- */

static json_t *get_or_create_child(json_t *object, const char *name, json_t *(*make)(void))
{
    json_t *child = json_object_get(object, name);
    if (child != NULL) return child;
    json_object_set_new(object, name, make());
    return json_object_get(object, name);
}

/* Sets a field in `owner`'s JSON object "elements", which holds the standardised facts of a case.
 * The suffix ".1", as in "drawdown_date.1", is dropped, because the courts' API does not number the
 * first item. */
static enum gz_err set_case_fact_in_filing_json(json_t *owner, char *name, json_t *value)
{
    char *dot = strrchr(name, '.');
    if (dot != NULL && strcmp(dot, ".1") == 0) *dot = 0;
    return json_put(get_or_create_child(owner, "elements", json_object), name, value);
}

/* A filing's participants in order, and indexed by keys such as "defendant.2". */
struct filing_participants_by_key {
    json_t *list, *by_key;
};

static json_t *get_or_create_participant(struct filing_participants_by_key *p, const char *key,
                                         const char *role)
{
    json_t *one = json_object_get(p->by_key, key);
    if (one != NULL) return one;
    const char *type = strcmp(role, "plaintiff") == 0 ? "organisation" : "person";
    json_object_set_new(p->by_key, key, json_pack("{s:s, s:s}", "role", role, "type", type));
    one = json_object_get(p->by_key, key);
    (void)json_array_append(p->list, one);
    return one;
}

/* Sets a participant's field, such as "defendant.2.name", in the filing's JSON. Type, name,
 * identity number, address and phone are set directly; any other field goes into the participant's
 * nested object "elements". */
static enum gz_err set_participant_field(struct filing_participants_by_key *p, char *role,
                                         char *number_and_field, json_t *value)
{
    static const char *const members[] = {"type", "name", "id_number", "address", "phone"};
    char                     key[256];
    char                    *member = strchr(number_and_field, '.');
    if (member == NULL) return GZ_MALFORMED;
    *member++ = 0;
    (void)snprintf(key, sizeof key, "%s.%s", role, number_and_field);
    json_t *one = get_or_create_participant(p, key, role);
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (strcmp(member, members[i]) == 0) return json_put(one, member, value);
    return set_case_fact_in_filing_json(one, member, value);
}

static enum gz_err set_filing_field(json_t *filing, struct filing_participants_by_key *p,
                                    struct bytes key, json_t *value)
{
    char name[128];
    if (key.n >= sizeof name) return GZ_MALFORMED;
    memcpy(name, key.p, key.n);
    name[key.n] = 0;
    char *rest = strchr(name, '.');
    if (rest == NULL) return json_put(filing, name, value);
    *rest++ = 0;
    if (strcmp(name, "elements") == 0) return set_case_fact_in_filing_json(filing, rest, value);
    if (strcmp(name, "subject") != 0) return set_participant_field(p, name, rest, value);
    json_t *list = get_or_create_child(filing, "subject", json_array);
    return json_append(list, value);
}

enum gz_err filing_add_suit_fields(struct parsed_suit *s, json_t *filing)
{
    struct paper                      complaint, rows;
    struct filing_participants_by_key p = {.by_key = json_object()};
    enum gz_err e = suit_build_document_content(s, PAPER_COMPLAINT, &complaint);
    if (e == GZ_OK) e = suit_build_document_content(s, PAPER_FILING, &rows);
    for (size_t i = 0; e == GZ_OK && i < rows.rows_n; i++) {
        json_t *value = filing_json_value_for_template_row(&complaint, &rows.rows[i]);
        if (bytes_starts(rows.rows[i].cells[0], BYTES_LIT("plaintiff")))
            p.list = get_or_create_child(filing, "participants", json_array);
        if (value != NULL) e = set_filing_field(filing, &p, rows.rows[i].cells[0], value);
    }
    json_decref(p.by_key);
    return e;
}

static void remove_award_elements(json_t *elements)
{
    const char *key;
    json_t     *value;
    void       *next;
    json_object_foreach_safe(elements, next, key, value)
    {
        if (award_elements_find(bytes_str(key)) != AWARD_ELEMENTS) json_object_del(elements, key);
    }
}

static enum gz_err add_payee_elements(struct branch_repayment_account a, json_t *elements)
{
    if (a.phone.n > 0)
        TRY(json_put(elements, award_elements_name(AWARD_ELEMENT_PAYEE_PHONE),
                     json_of_bytes(a.phone)));
    if (a.number.n == 0) return GZ_OK;
    return json_put(elements, award_elements_name(AWARD_ELEMENT_PAYEE_ACCOUNT),
                    json_sprintf("户名：%.*s；账号：%.*s%s%.*s", (int)a.name.n, a.name.p,
                                 (int)a.number.n, a.number.p, a.bank.n > 0 ? "；开户行：" : "",
                                 (int)a.bank.n, a.bank.p));
}

enum gz_err filing_json_fit_elements(const struct litigation_context *l, const struct loan_facts *f,
                                     json_t *elements)
{
    TRY(add_payee_elements(suit_settings_repayment_account(l->settings, f), elements));
    if (json_object_size(elements) > ELEMENTS_MAX) remove_award_elements(elements);
    return GZ_OK;
}

/* --- comparing and merging filings ------------------------------------------------------------ */

static bool list_contains_file(const json_t *list, const json_t *item)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        if (json_equal(json_object_get(json_array_get(list, i), "sm3"),
                       json_object_get(item, "sm3")))
            return true;
    return false;
}

static bool is_file_list_member_name(const char *member)
{
    return strcmp(member, "documents") == 0 || strcmp(member, "evidence") == 0;
}

/* An upgrade of the bank or the platform adds elements, but gives the court nothing new. */
static bool adds_only_award_elements(const json_t *sent, json_t *elements)
{
    DEFER(json_unref) json_t *rest = json_copy(elements);
    remove_award_elements(rest);
    return json_equal(sent, rest);
}

json_t *filing_json_parts_not_yet_sent(const json_t *already_sent, const json_t *filing)
{
    static const char *const own[] = {"reference", "kind", "court", "about", "batch"};
    json_t                  *out = json_object();
    const char              *member;
    json_t                  *value;
    json_object_foreach((json_t *)(uintptr_t)filing, member, value) {
        bool          is_own = false;
        const json_t *had = json_object_get(already_sent, member);
        for (size_t i = 0; i < COUNT_OF(own); i++) is_own |= strcmp(member, own[i]) == 0;
        if (is_own || json_equal(had, value)) continue;
        if (strcmp(member, "elements") == 0 && adds_only_award_elements(had, value)) continue;
        if (!is_file_list_member_name(member)) {
            json_object_set(out, member, value);
            continue;
        }
        JSON_EACH(item, value)
            if (!list_contains_file(had, item))
                json_array_append(get_or_create_child(out, member, json_array), item);
    }
    return out;
}

enum gz_err filing_json_merge(json_t *target, const json_t *later_filing)
{
    const char *member;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)later_filing, member, value) {
        const int failed =
            is_file_list_member_name(member)
                ? json_array_extend(get_or_create_child(target, member, json_array), value)
                : json_object_set(target, member, value);
        if (failed != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

enum gz_err filing_serialise(const json_t *filing, struct buf *out)
{
    char *text = json_dumps(filing, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;
    const size_t      n = strlen(text);
    const enum gz_err e = n > FILING_LINE_MAX ? GZ_LIMIT : buf_add_str(out, text);
    explicit_bzero(text, n);
    free(text);
    return e;
}
