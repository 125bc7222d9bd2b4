#include "app/court/filing/stored_verification_reports.h"

#include "app/court/filing_file_storage.h"
#include "app/court/filing/merge_later_filings.h"
#include "app/court/filing_status.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { REPORT_MAX = 4 * 1024 * 1024 };

struct stored_report_reader {
    const struct court_staff_context   *desk;
    const struct court_filer           *filer;
    int64_t                             filing_id;
    struct stored_verification_reports *out;
};

void stored_verification_reports_fini(struct stored_verification_reports *r)
{
    json_decref(r->sections);
    buf_fini(&r->newest);
}

/* Removes one section of a report, up to the next empty line, from *rest and returns its lines. */
static json_t *take_report_section_lines(struct bytes *rest)
{
    json_t      *lines = json_array();
    struct bytes line;
    while (bytes_take_line(rest, &line) && line.n > 0)
        (void)json_array_append_new(lines, json_stringn((const char *)line.p, line.n));
    return lines;
}

/* Returns the item number in a heading such as "证据 4 …", or 0 for any other heading. */
static json_int_t evidence_number_in_heading(struct bytes heading)
{
    const struct bytes word = BYTES_LIT("证据 ");
    json_int_t         n = 0;
    if (!bytes_starts(heading, word)) return 0;
    for (size_t i = word.n; i < heading.n && heading.p[i] >= '0' && heading.p[i] <= '9'; i++)
        n = n * 10 + heading.p[i] - '0';
    return n;
}

/* Whether this is the heading of the report's section on what verification cannot prove. Stored
 * reports use two wordings for it. */
static bool is_heading_of_limitations_section(struct bytes heading)
{
    return bytes_eq(heading, BYTES_LIT("核验不能证明的事项")) ||
           bytes_eq(heading, BYTES_LIT("没有证明的"));
}

/* Splits a report (evidence_verification_report.c) into one section per item. A later report's
 * section replaces an earlier one with the same number. */
static enum gz_err split_report_into_sections(json_t *reports, struct bytes text)
{
    struct bytes heading;
    while (bytes_take_line(&text, &heading)) {
        char             name[TEXT_U64_SIZE];
        const bool       is_end = is_heading_of_limitations_section(heading);
        const json_int_t number = evidence_number_in_heading(heading);
        if (number == 0 && !is_end) continue;
        const char *key = is_end ? "unproved" : text_of_u64((uint64_t)number, name);
        TRY(json_put(reports, key, take_report_section_lines(&text)));
    }
    return GZ_OK;
}

static enum gz_err read_stored_verification_report(const struct stored_report_reader *x,
                                                   const struct filing_row *f, const json_t *entry,
                                                   const json_t *file)
{
    DEFER(buf_fini) struct buf text = {0};
    struct hash                digest;
    struct upload              u;
    struct time                at;
    TRY(text_from_hex(json_member_bytes(file, "sm3"), digest.b, sizeof digest.b));
    TRY(upload_find_in_filing(x->desk->db, x->filing_id, &digest, &u));
    TRY(court_file_read(x->desk->court, x->filer, &u, REPORT_MAX, &text));
    TRY(split_report_into_sections(x->out->sections, buf_bytes(&text)));
    TRY(time_decode(json_member_bytes(entry, "at"), &at));
    if (at.s < x->out->newest_at.s) return GZ_OK;
    x->out->newest_at = at;
    x->out->newest_filing_id = f->id;
    x->out->newest.n = 0;
    return buf_add(&x->out->newest, buf_bytes(&text));
}

/* Reads the evidence verification reports that are attached to the filing's docket entries. There
 * is one for each time that its evidence was verified. */
static enum gz_err read_reports_attached_to_docket(void *ctx, const struct filing_row *f)
{
    const struct stored_report_reader *x = ctx;
    if (f->id != x->filing_id && !filing_changes_suit(f)) return GZ_OK;
    DEFER(json_unref) json_t *status = filing_status_load(f);
    if (status == NULL) return GZ_CORRUPT;
    JSON_EACH(entry, json_object_get(status, "docket"))
        JSON_EACH(file, json_object_get(entry, "files"))
            if (json_member_is(file, "slot", "report"))
                TRY(read_stored_verification_report(x, f, entry, file));
    return GZ_OK;
}

enum gz_err stored_verification_reports_read(const struct court_staff_context   *d,
                                             const struct filing_row            *f,
                                             struct stored_verification_reports *out)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    struct stored_report_reader                x = {d, &filer, f->id, out};
    out->sections = json_object();
    TRY(court_filer_load_by_id(d->court, d->db, f->filer_id, &filer));
    TRY(read_reports_attached_to_docket(&x, f));
    return filing_row_list_follow_ups(d->db, f->id, read_reports_attached_to_docket, &x);
}
