#include "app/litigation/lists/todo_next_step.h"

#include "app/litigation/deadline/calculate_loan_deadlines.h"

static const struct todo_next_step named_steps[NEXT_STEPS] = {
    [NEXT_SUE] = {"sue", "尚未起草诉讼。", "起诉", .link_target = PLACE_DRAFT},
    [NEXT_EDIT] = {"mend", "贷款资料不全或有误，请补正后起诉。", "补填",
                   .link_target = PLACE_DRAFT},
    [NEXT_SENDING] = {"sending", "起诉材料正在提交法院，以法院收件为准。", "查看进度",
                      .link_target = PLACE_CASE, .page = "/filings?stage=sending"},
    [NEXT_AWAIT_REVIEW] = {"await_review", "起诉材料待复核，以法院收件为准。", "查看材料",
                           .link_target = PLACE_SUIT},
    [NEXT_DECIDE] = {"decide", "须决定起诉或放弃。", "作出决定", .link_target = PLACE_LOAN},
    [NEXT_WAIVED] = {"waived", "已申请放弃，待复核人确认。", "查看", .link_target = PLACE_LOAN},
    [NEXT_CONFIRM_WAIVER] = {"confirm_waiver", "经办人申请放弃，待您确认。", "查看理由",
                             .link_target = PLACE_LOAN},
    [NEXT_CALL] = {"call", "请寄送提前到期通知，送达后才生效。", "起草通知",
                   .link_target = PLACE_LETTER, .page = "call"},
    [NEXT_ASK_GUARANTOR] = {"ask_guarantor", "须书面请求保证人承担责任，以送达为准。", "起草催告函",
                            .link_target = PLACE_LETTER, .page = "guarantor"},
    [NEXT_LETTER_UNDER_PLAN] = {"letter_under_plan", PLAN_LETTER_ADVICE, "起草催告函",
                                .link_target = PLACE_LETTER, .page = "guarantor"},
    [NEXT_SUIT_UNDER_PLAN] = {"suit_under_plan", PLAN_SUIT_ADVICE, "查看期限",
                              .link_target = PLACE_LOAN},
    [NEXT_PROVE_DEMAND] = {"prove_demand", "催告函已发出，请登记送达回执。", "办理送达",
                           .link_target = PLACE_LETTER, .page = "guarantor"},
    [NEXT_UNKNOWN_GUARANTEE] =
        {"unknown_guarantee",
         "保证方式不详，请查合同：连带保证须催告保证人，一般保证须起诉借款人。", "办理",
         .link_target = PLACE_LOAN},
    [NEXT_HELD] = {"held", "案件在办，暂无须处理；撤诉或被驳回的，该项权利可能过期。", "查看案件",
                   .link_target = PLACE_DAYS},
    [NEXT_HELD_DEBTOR] = {"held_debtor", "请在到期前寄送催告函，以免撤诉或被驳回后权利过期。",
                          "起草催告函", .link_target = PLACE_LETTER, .page = "demand"},
    [NEXT_HELD_GUARANTOR] = {"held_guarantor", "请在到期前寄送催告函，以免撤诉或被驳回后权利过期。",
                             "起草催告函", .link_target = PLACE_LETTER, .page = "guarantor"},
    [NEXT_SUPPLEMENTED] = {"supplemented", "补正材料已发出，法院尚未确认收件。", "查看进度",
                           .link_target = PLACE_CASE},
    [NEXT_FEE_SENT] = {"fee_sent", NULL, "核实到账", .link_target = PLACE_DAYS},
    [NEXT_ASK_COURT] = {"ask_court", NULL, "询问法院", .link_target = PLACE_DAYS},
    [NEXT_CHOOSE_ATTENDEE] = {"hearing", "未指定出庭人员。", "指定出庭人员", PLACE_PROGRESS,
                              "/hearings", "开庭"},
    [NEXT_ATTENDED] = {"attended", "", "查看案件", PLACE_PROGRESS, "/hearings", "开庭"},
    [NEXT_CLASH] = {"clash", "同一人无法出席两处庭审。", "更换出庭人员", PLACE_PROGRESS,
                    "/hearings", "开庭"},
    [NEXT_WRITE_MOTION] = {"write_motion", NULL, "办理", .link_target = PLACE_MOTION},
    [NEXT_MOTION_DRAFTED] = {"motion_drafted", "申请已起草，尚未提交法院。", "继续办理",
                             .link_target = PLACE_PROGRESS},
    [NEXT_MOTION_IN_REVIEW] = {"motion_in_review", "申请待复核，以法院收件为准。", "查看申请",
                               .link_target = PLACE_PROGRESS},
    [NEXT_MOTION_SENDING] = {"motion_sending", "申请正在提交法院，以法院收件为准。", "查看进度",
                             .link_target = PLACE_PROGRESS},
    [NEXT_RENEWAL_ASKED] = {"renewal_asked", "已提交保全申请，法院尚未告知续行：请询问承办人。",
                            "查看申请", .link_target = PLACE_PROGRESS},
    [NEXT_APPEAL] = {"appeal", NULL, "作出决定", .link_target = PLACE_DAYS},
    [NEXT_INSTALMENT] = {"instalment", NULL, "查看回款", .link_target = PLACE_PROGRESS},
    [NEXT_UNCOUNTED] = {"uncounted", "记录无法读取，届满日不明。", "查看",
                        .link_target = PLACE_LOAN},
    [NEXT_OF_SUIT] = {"of_suit", NULL, "办理", .link_target = PLACE_DAYS},
    [NEXT_OF_LOAN] = {"of_loan", NULL, "办理", .link_target = PLACE_LOAN},
    [NEXT_TELL_COURT] = {"tell_court", "", "办理", .link_target = PLACE_DAYS,
                         .title = "记录有变更"},
    [NEXT_FREEZE_END] = {"freeze_end", "法院可能定有更短的期限，到期未续封即失效：请对照裁定补填。",
                         "补填到期日", PLACE_SUIT, .title = "查封到期日待补"},
    [NEXT_LIFT_FREEZE] = {"lift_freeze", "已清偿或撤诉：请申请法院解除，解除后登记。", "登记解除",
                          PLACE_SUIT, .title = "保全待解除"},
    [NEXT_JUDGMENT_RECEIPT] =
        {"judgment_receipt", "判决可能尚未生效。上诉期为收到判决书后 15 日，登记收到日后方可计算。",
         "登记收到日", PLACE_SUIT, .title = "上诉期不详"},
};

static const struct todo_next_step task_steps[] = {
#define TASK_STEP(constant, name, whose, title, consequence, act, ...) {name, __VA_ARGS__},
    DAY_TASKS(TASK_STEP)
#undef TASK_STEP
};

const struct todo_next_step *todo_next_step_by_id(enum todo_next_step_id name)
{
    return &named_steps[name];
}

const struct todo_next_step *todo_next_step_for_task_kind(enum daily_todo_kind kind)
{
    return &task_steps[kind];
}
