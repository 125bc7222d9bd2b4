#include "app/litigation/filing/filing_state_label.h"

#include "app/decoded_filing_status.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/hand_in_table.h"

static enum gz_err detect_task_to_check_website_filing(void *ctx, const struct filing_todo *t)
{
    *(bool *)ctx |= t->task == FILING_TASK_DOUBLE || t->task == FILING_TASK_UNCHECKED;
    return GZ_OK;
}

enum gz_err filing_display_state(struct db *db, const struct filing *f, const char **out)
{
    *out = filing_state_label(f->context.state);
    if (hand_in_owns_filing(f)) *out = "已登记提交";
    if (f->context.state != FILING_FILED || f->receipt.n > 0 || hand_in_owns_filing(f))
        return GZ_OK;
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(court_status_parse(buf_bytes(&f->status), NULL, &status));
    bool is_in_doubt =
        !status.website_flags.is_filed_on_website || status.website_flags.is_missing_from_site_list;
    TRY(filing_todo_list(db, f->id, detect_task_to_check_website_filing, &is_in_doubt));
    if (is_in_doubt) *out = "已提交，请到法院网站核对";
    return GZ_OK;
}
