#include "app/operation/service_shutdown_notice.h"

#include "app/procedure/compliance_case_text.h"

enum gz_err service_shutdown_write_notice(const struct bank *bank, struct db *db, struct buf *out)
{
    DEFER(compliance_case_fini) struct compliance_case f = {0};
    TRY(procedure_row_of_exit(db, &f.row));
    TRY(compliance_case_load(bank, db, &f));
    return compliance_draft_service_shutdown_notice(&f, out);
}
