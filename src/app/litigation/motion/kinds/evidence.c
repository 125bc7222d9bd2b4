#include "app/litigation/motion/kinds/motion_draft.h"

static enum gz_err refuse_evidence(struct motion_draft *d)
{
    return motion_refuse(d, GZ_CONFLICT, "这种申请书还不能在这里起草");
}

const struct motion_rules evidence_rules = {"evidence", "补充证据清单", "提交补充证据",
                                            refuse_evidence, refuse_evidence};
