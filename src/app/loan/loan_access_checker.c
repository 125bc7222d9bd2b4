#include "app/loan/loan_access_checker.h"

bool loan_access_checker_may_see(struct loan_access_checker *v, int64_t matter_id)
{
    if (permission_target_is_in_scope(v->permit, &(struct permission_target){0})) return true;
    if (v->last_matter_id != matter_id)
        v->may_see_last = loan_check_user_access(v->bank, v->db, v->permit, matter_id) == GZ_OK;
    v->last_matter_id = matter_id;
    return v->may_see_last;
}
