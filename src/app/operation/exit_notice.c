#include "app/operation/exit_notice.h"

#include "app/procedure/procedure_text.h"

enum gz_err exit_notice_write(const struct bank *bank, struct db *db, struct buf *out)
{
    DEFER(procedure_file_fini) struct procedure_file f = {0};
    TRY(procedure_row_of_exit(db, &f.row));
    TRY(procedure_file_read(bank, db, &f));
    return procedure_add_exit_notice(&f, out);
}
