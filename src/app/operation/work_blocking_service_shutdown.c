#include "app/operation/work_blocking_service_shutdown.h"

#include "app/operation/service_shutdown_export.h"
#include "app/procedure/compliance_case.h"
#include "store/litigation/filing.h"
#include "store/operation/metric_queries.h"

static enum gz_err add_shutdown_blockers(const char *label, int64_t n, int64_t *blocker_count,
                                         struct buf *description)
{
    *blocker_count += n;
    return n == 0 ? GZ_OK
                  : buf_addf(description, "%s%s %lld 项", description->n > 0 ? "，" : "", label,
                             (long long)n);
}

static enum gz_err increment_unfinished_filing_count(void *n, const struct filing *)
{
    ++*(int64_t *)n;
    return GZ_OK;
}

static enum gz_err count_unfinished_cases_and_filings(struct db *db, int64_t *blocker_count,
                                                      struct buf *description)
{
    struct compliance_case_totals totals;
    int64_t                       filings = 0, unpublished_ms;
    for (enum procedure_kind kind = 0; kind < PROCEDURE_EXIT; kind++) {
        TRY(compliance_case_totals_get(db, kind, &totals));
        TRY(add_shutdown_blockers(procedure_tables[kind].label, totals.open_count, blocker_count,
                                  description));
    }
    for (enum filing_state state = FILING_READY; state < FILING_FILED; state++)
        TRY(filing_list_in_state(db, state, increment_unfinished_filing_count, &filings));
    TRY(add_shutdown_blockers("法院未收件的申请", filings, blocker_count, description));
    TRY(metrics_time_of_oldest_record_not_cosigned(db, &unpublished_ms));
    return add_shutdown_blockers("未固证的记录至少", unpublished_ms != 0, blocker_count,
                                 description);
}

enum gz_err count_work_blocking_service_shutdown(const struct bank *bank, struct db *db,
                                                 struct bytes export_number, int64_t *blocker_count,
                                                 struct buf *description)
{
    struct procedure_row          row;
    struct shutdown_export_totals report;
    *blocker_count = 0;
    TRY(procedure_row_of_exit(db, &row));
    const unsigned step = row.state + 1;
    if (step == EXIT_SHUT)
        return count_unfinished_cases_and_filings(db, blocker_count, description);
    if (step != EXIT_EXPORTED && step != EXIT_DELETED) return GZ_OK;
    const enum gz_err e = service_shutdown_read_export_totals(bank, db, export_number, &report);
    if (e == GZ_MISSING || (e == GZ_OK && !report.is_final)) {
        *blocker_count = 1;
        return buf_add_str(description, "“依据编号”须为终止服务后的导出报告的编号");
    }
    TRY(e);
    if (step == EXIT_DELETED)
        return add_shutdown_blockers("未列入留存清单的贷款", report.loans_retention_unknown,
                                     blocker_count, description);
    TRY(add_shutdown_blockers("未通过核验的记录", report.unverified, blocker_count, description));
    return add_shutdown_blockers("未生成的证据包", report.failed_packages, blocker_count,
                                 description);
}
