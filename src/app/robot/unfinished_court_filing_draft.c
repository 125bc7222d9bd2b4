#include "app/robot/unfinished_court_filing_draft.h"

#include <string.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/robot/robot_access.h"

struct search_for_previous_robot_task {
    const struct robot_task *new_task;
    /* The ID of the loan's newest other task that runs the same robot script. */
    int64_t                  earlier_task_id;
};

static enum gz_err find_latest_previous_task(void *ctx, const struct robot_task *t)
{
    struct search_for_previous_robot_task *s = ctx;
    if (t->id != s->new_task->id && t->id > s->earlier_task_id &&
        strcmp(t->script_name, s->new_task->script_name) == 0)
        s->earlier_task_id = t->id;
    return GZ_OK;
}

enum gz_err hand_over_court_draft_to_new_task(const struct robot_task_context *o,
                                              struct bytes system, struct robot_task *new_task)
{
    DEFER(robot_task_fini) struct robot_task before = {0};
    DEFER(json_unref) json_t                *earlier = NULL;
    DEFER(json_unref) json_t                *text = NULL;
    struct search_for_previous_robot_task    search = {.new_task = new_task};
    TRY(robot_task_list_of_loan(o->db, new_task->matter_id, find_latest_previous_task, &search));
    if (search.earlier_task_id == 0) return GZ_OK;
    TRY(robot_task_get(o->db, search.earlier_task_id, &before));
    TRY(robot_task_decrypt(o, &before, &earlier));
    json_t  *draft = json_object_get(json_object_get(earlier, "saved"), "draft");
    uint64_t accounts = 0, working = 0;
    if (draft == NULL || (new_task->external_login[0] != 0 &&
                          strcmp(new_task->external_login, before.external_login) != 0))
        return GZ_OK;
    TRY(robot_account_count(o->db, system, bytes_str(before.external_login), &accounts, &working));
    /* Only the account that created a draft on the court's site can continue it. If that account is
     * unusable, start a new draft instead of delaying the filing. */
    if (working == 0) return GZ_OK;
    TRY(robot_task_decrypt(o, new_task, &text));
    TRY(json_put(text, "saved", json_pack("{s:O}", "draft", draft)));
    memcpy(new_task->external_login, before.external_login, sizeof new_task->external_login);
    TRY(robot_task_encrypt(o, text, new_task));
    return robot_task_update(o->db, new_task);
}
