#include "app/litigation/motion/kinds/motion_draft.h"

static enum gz_err refuse_amendment(struct motion_draft *d)
{
    return motion_refuse(d, GZ_CONFLICT, "这种申请书还不能在这里起草");
}

const struct motion_rules amendment_rules = {"amendment", "变更诉讼请求申请书", "变更诉讼请求",
                                             refuse_amendment, refuse_amendment};
