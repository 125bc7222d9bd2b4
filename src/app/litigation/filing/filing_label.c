#include "app/litigation/filing/filing_label.h"

#include "host/json_ref.h"
#include "host/json_value.h"
#include "store/litigation/filing_todo.h"

static enum gz_err note_site_doubt(void *ctx, const struct filing_todo *t)
{
    *(bool *)ctx |= t->task == FILING_TASK_DOUBLE || t->task == FILING_TASK_UNCHECKED;
    return GZ_OK;
}

enum gz_err filing_label(struct db *db, const struct filing *f, const char **out)
{
    *out = filing_state_label(f->context.state);
    if (f->context.state != FILING_FILED || f->receipt.n > 0) return GZ_OK;
    DEFER(json_unref) json_t *status = json_loadb((const char *)f->status.p, f->status.n, 0, NULL);
    const json_t             *site = json_object_get(status, "site");
    bool                      is_in_doubt = site == NULL || json_member_flag(site, "unseen");
    TRY(filing_todo_list(db, f->id, note_site_doubt, &is_in_doubt));
    if (is_in_doubt) *out = "已提交，请到法院网站核对";
    return GZ_OK;
}
