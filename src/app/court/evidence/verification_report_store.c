#include "app/court/evidence/verification_report_store.h"

#include "app/court/filing_file_storage.h"
#include "app/court/filing_status.h"
#include "app/court/court_chain_records.h"
#include "host/host.h"

static const char *overall_result_label(enum evidence_verification_result worst)
{
    if (evidence_result_blocks_filing(worst)) return "无效";
    return worst == GATE_PENDING || worst == GATE_UNCERTIFIED ? "不完整" : "有效";
}

enum gz_err verification_report_store(const struct court *c, struct db *db,
                                      const struct court_filer                  *filer,
                                      const struct evidence_results_with_report *e,
                                      struct filing_row *filed, json_t *status)
{
    DEFER(buf_fini) struct buf              text = {0};
    const enum evidence_verification_result worst = worst_evidence_result(e);
    const struct time                       now = clock_now();
    struct upload                           paper;
    if (json_array_size(e->results) == 0) return GZ_OK;
    TRY(evidence_report_write(c, filed, now, e, &text));
    const struct court_file file = court_file_from_content(buf_bytes(&text));
    TRY(court_file_add_to_filer_uploads(c, db, filer, &file, &paper));
    TRY(upload_link_to_filing(db, paper.id, filed->id));
    TRY(verification_report_put_on_chain(c, db, filed, overall_result_label(worst),
                                         buf_bytes(&text), now));
    const struct docket_entry_draft verified = {
        .by = BY_PLATFORM,
        .code = "verified",
        .at = now,
        .files = json_pack("[o]", filing_document_json("report", "核验报告.txt", &paper.sm3))};
    TRY(filing_status_apply_change(filed, status, &verified));
    return filing_row_update(db, filed);
}
