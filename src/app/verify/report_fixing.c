#include "app/verify/report_fixing.h"

#include "app/loan/loan_paper.h"
#include "app/verify/known_kinds.h"
#include "base/beijing.h"
#include "core/self_signed.h"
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
    if (r->has_occurred_at && !f.is_made && r->occurred_at.s < (int64_t)year_9999_s)
        f.happened = date_in_beijing(r->occurred_at);
    struct date day;
    if (!f.is_made && report_occurred_on(r, &day)) f.happened = day;
    return f;
}

json_t *recording_delay_to_json(const struct fixing *f)
{
    char    label[DELAY_LABEL_SIZE];
    json_t *basis = NULL;
    if (f->is_made)
        basis = json_pack("{s:o*, s:I, s:I, s:I, s:b}", "since",
                          json_of_date_unless_unset(f->basis.since), "records",
                          (json_int_t)f->basis.records, "at_once", (json_int_t)f->basis.at_once,
                          "days", (json_int_t)f->basis.days, "checked",
                          f->fixed.year != 0 && fixing_has_checked_basis(f));
    return json_pack(
        "{s:o*, s:o*, s:o*, s:s, s:s, s:b, s:o*, s:o*}", "happened",
        json_of_date_unless_unset(f->happened), "fixed", json_of_date_unless_unset(f->fixed),
        "basis", basis, "short", recording_delay_short_label(f, label), "tone",
        recording_delay_status_colour(f), "is_late", recording_delay_is_late(f), "is_self_signed",
        f->is_self_signed ? json_true() : NULL, "is_imported", f->is_imported ? json_true() : NULL);
}

struct fixing recording_delay_from_json(const json_t *json)
{
    const json_t *basis = json_object_get(json, "basis");
    struct fixing f = {.is_made = basis != NULL,
                       .is_imported = json_member_bool(json, "is_imported")};
    (void)!date_decode(json_member_bytes(json, "happened"), &f.happened);
    (void)!date_decode(json_member_bytes(json, "fixed"), &f.fixed);
    (void)!date_decode(json_member_bytes(basis, "since"), &f.basis.since);
    f.basis.is_checked = json_member_bool(basis, "checked");
    f.basis.records = (uint64_t)json_member_int(basis, "records");
    f.basis.at_once = (uint64_t)json_member_int(basis, "at_once");
    f.basis.days = json_member_int(basis, "days");
    return f;
}
