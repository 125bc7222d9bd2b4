#include "app/litigation/filing/court_refusals.h"

#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/filing_package.h"
#include "app/loan/verify_evidence.h"
#include "base/content_type.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "litigation/filing_precheck.h"

struct court_refusal_search {
    const struct litigation_context *l;
    struct bytes                     rules;
    char                             court[COURT_CODE_MAX + 1]; /* "": it is not on the platform */
    uint64_t                         files_bytes;
    struct screening_results        *findings;
};

/* Intake accepts no ZIP but an OFD file, and no further format but TIFF. */
static struct bytes format_name(struct bytes file)
{
    const char *type = content_type_of(file);
    if (content_is_pdf(file)) return BYTES_LIT("PDF");
    if (type[0] != 0) return bytes_str(strcmp(type, "image/png") == 0 ? "PNG" : "JPEG");
    return bytes_str(bytes_starts(file, BYTES_LIT("PK")) ? "OFD" : "TIFF");
}

static enum gz_err check_evidence_file(struct court_refusal_search *x, const struct suit_exhibit *e,
                                       struct bytes name)
{
    DEFER(wiped_buf_fini) struct buf file = {0}, label = {0};
    const unsigned                   number = e->file > 1 ? (unsigned)e->file : 1;
    const enum gz_err read = evidence_read_file(x->l->bank, x->l->db, e->id, number, &file);
    /* Verifying the evidence has reported an original that cannot be read. */
    if (read != GZ_OK) return read == GZ_MEMORY ? read : GZ_OK;
    x->files_bytes += file.n;
    if (filing_precheck_accepts_type(x->rules, bytes_str(x->court),
                                     content_type_of(buf_bytes(&file))))
        return GZ_OK;
    TRY(buf_addf(&label, "证据%u（%.*s）", (unsigned)e->number, (int)name.n, (const char *)name.p));
    const struct bytes fill[] = {buf_bytes(&label), format_name(buf_bytes(&file))};
    return screening_results_add(x->findings, SCREENING_DRAFT_FILE_FORMAT, fill);
}

static enum gz_err check_evidence_files(struct court_refusal_search *x, struct parsed_suit *suit)
{
    const struct suit_struct_array evidence = parsed_suit_get_facts(suit)->evidence;
    const struct suit_exhibit     *items = evidence.first;
    struct paper                   list;
    TRY(suit_build_document_content(suit, PAPER_EVIDENCE, &list));
    for (size_t i = 0; i < evidence.n && i < list.rows_n; i++)
        TRY(check_evidence_file(x, &items[i], list.rows[i].cells[1]));
    return GZ_OK;
}

static enum gz_err check_filing_fields(const struct court_refusal_search *x,
                                       const struct loan_facts *f, struct parsed_suit *suit)
{
    DEFER(json_unref) json_t        *outline = NULL;
    DEFER(wiped_buf_fini) struct buf text = {0}, refusals = {0};
    TRY(filing_package_outline(x->l, suit, f, x->court, &outline));
    TRY(json_add_text(outline, &text));
    TRY(filing_precheck_list_refusals(
        &(struct filing_precheck){x->rules, buf_bytes(&text), x->files_bytes}, &refusals));
    for (struct bytes rest = buf_bytes(&refusals), line; bytes_take_line(&rest, &line);)
        TRY(screening_results_add(x->findings, SCREENING_DRAFT_COURT_LIMIT, &line));
    return GZ_OK;
}

enum gz_err court_refusals_report(const struct litigation_context *l, const struct loan_facts *f,
                                  struct parsed_suit *suit, struct screening_results *findings)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    struct court_refusal_search                          x = {.l = l, .findings = findings};
    if (l->has_court) TRY(court_sync_state_get(l->db, &feed));
    x.rules = buf_bytes(&feed.court_rules);
    const bool is_on_platform =
        l->has_court &&
        court_find_code_by_name(&feed, parsed_suit_get_facts(suit)->court, x.court) == GZ_OK;
    TRY(check_evidence_files(&x, suit));
    return is_on_platform ? check_filing_fields(&x, f, suit) : GZ_OK;
}
