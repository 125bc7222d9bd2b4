#include "app/litigation/board/duty_way.h"

static const struct duty_way named_ways[WAYS] = {
    [WAY_SUE] = {"sue", "还没有起草诉讼。", "起诉", .place = PLACE_DRAFT},
    [WAY_MEND] = {"mend", "记录还有问题，补上才能起诉。", "补上", .place = PLACE_DRAFT},
    [WAY_SENDING] = {"sending", "起诉材料正在送往法院，法院收到才算数。", "看进度",
                     .place = PLACE_CASE, .page = "/filings?stage=sending"},
    [WAY_AWAIT_REVIEW] = {"await_review", "起诉材料在等复核，法院收到才算数。", "看材料",
                          .place = PLACE_SUIT},
    [WAY_DECIDE] = {"decide", "起诉还是放弃，要有人决定。", "决定", .place = PLACE_LOAN},
    [WAY_WAIVED] = {"waived", "已申请放弃，等复核人确认。", "查看", .place = PLACE_LOAN},
    [WAY_CONFIRM_WAIVER] = {"confirm_waiver", "经办申请放弃，等您确认。", "看理由",
                            .place = PLACE_LOAN},
    [WAY_CALL] = {"call", "提前到期的通知送达才算数。", "写通知", .place = PLACE_LETTER,
                  .page = "call"},
    [WAY_ASK_GUARANTOR] = {"ask_guarantor", "要书面请求保证人，送达才算数。", "写催告",
                           .place = PLACE_LETTER, .page = "guarantor"},
    [WAY_PROVE_DEMAND] = {"prove_demand", "催告发过了，还没有送达的回执。", "办送达",
                          .place = PLACE_LETTER, .page = "guarantor"},
    [WAY_UNKNOWN_GUARANTEE] = {"unknown_guarantee",
                               "保证方式没有记录：连带保证要催告保证人，一般保证要起诉借款人。",
                               "去办", .place = PLACE_LOAN},
    [WAY_HELD] = {"held", "这项权利此后只靠在办的案件维持。", "看案件", .place = PLACE_DAYS},
    [WAY_HELD_DEBTOR] = {"held_debtor", "此后只靠在办的诉讼维持，及时催告就不再依赖它。", "写催告",
                         .place = PLACE_LETTER, .page = "demand"},
    [WAY_HELD_GUARANTOR] = {"held_guarantor", "此后只靠在办的诉讼维持，及时催告就不再依赖它。",
                            "写催告", .place = PLACE_LETTER, .page = "guarantor"},
    [WAY_SUPPLEMENTED] = {"supplemented", "补正材料已经交出，法院还没有确认收到。", "看进度",
                          .place = PLACE_CASE},
    [WAY_ASK_COURT] = {"ask_court", NULL, "去问", .place = PLACE_DAYS},
    [WAY_HEARING] = {"hearing", "还没有定谁去。", "定谁去", PLACE_COURSE, "/hearings", "开庭"},
    [WAY_ATTENDED] = {"attended", "", "看案件", PLACE_COURSE, "/hearings", "开庭"},
    [WAY_CLASH] = {"clash", "一个人去不了两处。", "换人", PLACE_COURSE, "/hearings", "开庭"},
    [WAY_WRITE_MOTION] = {"motion", NULL, "去办", .place = PLACE_MOTION},
    [WAY_APPEAL] = {"appeal", NULL, "决定", .place = PLACE_DAYS},
    [WAY_UNCOUNTED] = {"uncounted", "记录读不出来，不知道哪一天到期。", "查看",
                       .place = PLACE_LOAN},
    [WAY_OF_SUIT] = {"of_suit", NULL, "去办", .place = PLACE_DAYS},
    [WAY_OF_LOAN] = {"of_loan", NULL, "去办", .place = PLACE_LOAN},
};

static const struct duty_way task_ways[DAY_TASK_KINDS] = {
    [DAY_FEE] = {"fee", "法院还没有收到诉讼费。", "看缴款码", PLACE_CASE, "/filings?stage=fee",
                 "缴费"},
    [DAY_SUPPLEMENT] = {"supplement", "法院要求的补正还没有交回。", "补正", PLACE_SUIT, NULL,
                        "补正"},
    [DAY_UNTAKEN] = {"untaken", "法院没有收起诉材料。", "看原因", PLACE_CASE,
                     "/filings?stage=unsent", "法院没收"},
    [DAY_CHANGED] = {"changed", "交给法院以后，记录变了。", "看变化", PLACE_CASE, NULL, "记录有变"},
    [DAY_CONFIRM] = {"confirm", "记录变了，经办要照原样继续，等复核人确认。", "看理由", PLACE_CASE,
                     NULL, "记录有变"},
    [DAY_STOPPED] = {"stopped", "案件被退回、驳回或撤诉。", "核对", PLACE_CASE, NULL, "案件停了"},
    [DAY_REQUEST_REFUSED] = {"request_refused", "法院没有准许撤诉。", "查看", PLACE_CASE, NULL,
                             "不准撤诉"},
    [DAY_DISPUTED] = {"disputed", "", "查看", PLACE_CASE, NULL, "和法院核对"},
    [DAY_TAKEN_THOUGH_DROPPED] = {"taken_though_dropped", "已经放弃的案件，法院仍收下了。", "决定",
                                  PLACE_CASE, NULL, "法院收下了"},
    [DAY_END_UNKNOWN] = {"end_unknown", "法院只说已经结案。", "登记结果", PLACE_SUIT, NULL, "结案"},
    [DAY_UNSERVED] = {"unserved", "法院的文书没有送到被告。", "核对地址", PLACE_SUIT, NULL, "送达"},
    [DAY_PART_DUE] = {"part_due", "法院平台不告知判了多少。", "登记判项", PLACE_SUIT, NULL, "判决"},
    [DAY_ENFORCEABLE] = {"enforceable", "履行期过了，对方没有付清。", "申请执行", PLACE_SUIT, NULL,
                         "执行"},
    [DAY_SET_BACK] = {"set_back", "", "接管", PLACE_PAGE, "/restored", "恢复"},
    [DAY_FOUND] = {"found", "", "核实", PLACE_PAGE, "/restored", "恢复"},
    [DAY_ROBOT_ASKS] = {"robot_asks", "", "回答", PLACE_PAGE, "/robots?answer=1", "机器人"},
    [DAY_APPROVE] = {"approve", "起诉材料在等复核。", "复核", PLACE_REVIEW, "/review", "复核"},
    [DAY_HAND_IN] = {"hand_in", "起诉材料已经复核，还没有交法院。", "提交", PLACE_CASE,
                     "/filings?stage=ready", "提交"},
    [DAY_REDRAFT] = {"redraft", "起草以后，记录变了。", "重新起草", PLACE_SUIT, NULL, "记录有变"},
    [DAY_REVISE] = {"revise", "复核人退回了起诉材料。", "修改", PLACE_SUIT, NULL, "退回的稿"},
    [DAY_COMPLETE] = {"complete", "起诉材料还缺内容。", "补上", PLACE_SUIT, NULL, "缺内容"},
    [DAY_SUE] = {"sue", "", "去起诉", PLACE_PAGE, "/suits?view=ready", "起诉"},
    [DAY_SCANS] = {"scans", "", "核对", PLACE_PAGE, "/robots/recognitions", "核对证照"},
    [DAY_ROBOT_STOPPED] = {"robot_stopped", "", "查看", PLACE_PAGE, "/robots?state=stopped",
                           "机器人"},
    [DAY_STUCK] = {"stuck", "起诉材料多次没有送到法院。", "查看", PLACE_CASE, NULL, "没有送到"},
    [DAY_UNKNOWN] = {"unknown", "提交以后，法院没有回音。", "查看", PLACE_CASE,
                     "/filings?stage=unknown", "没有回音"},
};

const struct duty_way *duty_way_named(enum duty_way_name name)
{
    return &named_ways[name];
}

const struct duty_way *duty_way_of_task(enum day_task_kind kind)
{
    return &task_ways[kind];
}
