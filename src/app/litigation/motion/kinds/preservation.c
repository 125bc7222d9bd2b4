#include "app/litigation/motion/kinds/motion_draft.h"

static enum gz_err refuse_preservation(struct motion_draft *d)
{
    return motion_refuse(d, GZ_CONFLICT, "这种申请书还不能在这里起草");
}

const struct motion_rules preservation_rules = {
    "preservation", "财产保全申请书", "申请保全或者续行", refuse_preservation, refuse_preservation};
