#include "app/verify/report_fixing.h"

#include "app/loan/loan_paper.h"
#include "app/verify/known_kinds.h"
#include "base/beijing.h"
#include "core/self_signed.h"
#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"
#include "litigation/import_source.h"

bool is_record_kind_suit_exhibit(struct bytes kind)
{
    return bytes_eq(kind, BYTES_LIT("case.exhibit"));
}

static bool discloses(const struct verify_report *r, const char *name, const char *json)
{
    for (size_t i = 0; i < r->disclosures_n; i++)
        if (bytes_eq(r->disclosures[i].name, bytes_str(name)))
            return bytes_eq(r->disclosures[i].value, bytes_str(json));
    return false;
}

struct fixing report_fixing(const struct verify_report *r)
{
    /* The timestamp comes from an untrusted certificate, and the date type ends at the year
     * 9999. */
    static const uint64_t year_9999_s = 253370764800;
    struct fixing         f = {0};
    const bool            is_proven = r->proven_time != 0 && r->proven_time <= year_9999_s;
    if (!r->has_entry || (!is_proven && verify_stated_time(r) == 0)) return f;
    if (is_proven)
        f.fixed = date_in_beijing((struct time){(int64_t)verify_time_shown(r, r->proven_time), 0});
    /* A paper is older than the binding of its scans, whose certificate does not tell its day. */
    if (is_record_kind_suit_exhibit(r->entry.kind) &&
        discloses(r, "title", "\"" LOAN_PAPER_BINDING "\""))
        return f;
    /* An exhibit that cites no records is an existing document, which staff have uploaded. */
    f.is_made = is_record_kind_suit_exhibit(r->entry.kind) && !discloses(r, "records_n", "\"0\"");
    f.is_imported = discloses(r, "source_system", "\"" IMPORT_SOURCE_SYSTEM "\"");
    f.is_closing_balance = fixing_kind_is_closing_balance(r->entry.kind);
    if (r->has_occurred_at && !f.is_made && r->occurred_at.s < (int64_t)year_9999_s)
        f.happened = date_in_beijing(r->occurred_at);
    struct date day;
    if (!f.is_made && report_occurred_on(r, &day)) f.happened = day;
    return f;
}

static json_t *basis_to_json(const struct fixing *f)
{
    return JSON_OBJECT_OF(
        PUT_IF_ANY("since", json_of_date_unless_unset(f->basis.since)),
        PUT("records", f->basis.records), PUT("at_once", f->basis.at_once),
        PUT_IF(f->basis.next_day > 0, "next_day", f->basis.next_day), PUT("days", f->basis.days),
        PUT("checked", (bool)(f->fixed.year != 0 && fixing_has_checked_basis(f))));
}

json_t *recording_delay_to_json(const struct fixing *f)
{
    char label[DELAY_LABEL_SIZE];
    return JSON_OBJECT_OF(PUT_IF_ANY("happened", json_of_date_unless_unset(f->happened)),
                          PUT_IF_ANY("fixed", json_of_date_unless_unset(f->fixed)),
                          PUT_IF_ANY("scans_fixed", json_of_date_unless_unset(f->scans_fixed)),
                          PUT_IF_ANY("basis", f->is_made ? basis_to_json(f) : NULL),
                          PUT("short", recording_delay_short_label(f, label)),
                          PUT("tone", recording_delay_status_colour(f)),
                          PUT("is_late", recording_delay_is_late(f)),
                          PUT_IF(f->is_bound, "is_bound", json_true()),
                          PUT_IF(f->is_closing_balance, "is_closing_balance", json_true()),
                          PUT_IF(f->is_self_signed, "is_self_signed", json_true()),
                          PUT_IF(f->is_imported, "is_imported", json_true()));
}

struct fixing recording_delay_from_json(const json_t *json)
{
    const json_t *basis = json_object_get(json, "basis");
    struct fixing f = {.is_made = basis != NULL,
                       .is_bound = json_member_bool(json, "is_bound"),
                       .is_closing_balance = json_member_bool(json, "is_closing_balance"),
                       .is_imported = json_member_bool(json, "is_imported")};
    (void)!date_decode(json_member_bytes(json, "scans_fixed"), &f.scans_fixed);
    (void)!date_decode(json_member_bytes(json, "happened"), &f.happened);
    (void)!date_decode(json_member_bytes(json, "fixed"), &f.fixed);
    (void)!date_decode(json_member_bytes(basis, "since"), &f.basis.since);
    f.basis.is_checked = json_member_bool(basis, "checked");
    f.basis.records = (uint64_t)json_member_int(basis, "records");
    f.basis.at_once = (uint64_t)json_member_int(basis, "at_once");
    f.basis.next_day = (uint64_t)json_member_int(basis, "next_day");
    f.basis.days = json_member_int(basis, "days");
    return f;
}
