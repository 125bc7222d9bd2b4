#include "app/litigation/motion/kinds/motion_draft.h"

static enum gz_err refuse_enforcement(struct motion_draft *d)
{
    return motion_refuse(d, GZ_CONFLICT, "这种申请书还不能在这里起草");
}

const struct motion_rules enforcement_rules = {"enforcement", "强制执行申请书", "申请执行",
                                               refuse_enforcement, refuse_enforcement};
