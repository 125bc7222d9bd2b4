/* The codes that say which step a docket entry records, with their Chinese labels. Pure. */
#pragma once
#include <assert.h>
#include <stdint.h>

#include "litigation/docket_entry_outcomes.h"

/* The kinds of docket entry. Columns: constant, stored name, Chinese label. If the label is empty,
 * docket_text.h supplies the text. */
#define DOCKET_CODES(X)                                                                            \
    X(RECEIVED, "received", "收件")                                                                \
    X(VERIFIED, "verified", "证据核验完毕")                                                        \
    X(RECORDS, "records", "核对全部记录")                                                          \
    X(SUPPLEMENT_DUE, "supplement_due", "要求补正")                                                \
    X(SUPPLEMENTED, "supplemented", "收到补正")                                                    \
    X(APPROVED, "approved", "同意立案，待分配案号")                                                \
    X(ACCEPTED, "accepted", "登记立案")                                                            \
    X(RETURNED, "returned", "退回")                                                                \
    X(FEE_PAID, "fee_paid", "诉讼费到账")                                                          \
    X(ASSIGNED, "assigned", "分案")                                                                \
    X(JOINED, "joined", "追加被告")                                                                \
    X(DROPPED, "dropped", "撤回对一名被告的起诉")                                                  \
    X(DOMICILE, "domicile", "登记住所")                                                            \
    X(SERVED, "served", "送达被告")                                                                \
    X(SERVICE_FAILED, "service_failed", "未能送达")                                                \
    X(PUBLISHED, "published", "刊登公告")                                                          \
    X(DEFENCE, "defence", "提出答辩状")                                                            \
    X(JURISDICTION_OBJECTION, "jurisdiction_objection", "提出管辖权异议")                          \
    X(JURISDICTION_WITHDRAWN, "jurisdiction_withdrawn", "撤回管辖权异议")                          \
    X(JURISDICTION_DECIDED, "jurisdiction_decided", "裁定管辖权异议")                              \
    X(JURISDICTION_FINAL, "jurisdiction_final", "管辖权异议二审裁定")                              \
    X(JURISDICTION_RULED, "jurisdiction_ruled", "管辖裁定送达")                                    \
    X(OBJECTION, "objection", "提出质证意见")                                                      \
    X(PARTY_EVIDENCE, "party_evidence", "当事人提交证据")                                          \
    X(SETTLEMENT_OFFER, "settlement_offer", "提出和解方案")                                        \
    X(PARTY_REQUEST, "party_request", "当事人提出申请")                                            \
    X(SETTLEMENT_REPLY, "settlement_reply", "答复调解方案")                                        \
    X(SETTLEMENT_CONSENT, "settlement_consent", "原告当庭同意调解方案")                            \
    X(MEDIATION, "mediation", "调解")                                                              \
    X(PROOF_DUE, "proof_due", "指定举证期限")                                                      \
    X(HEARING, "hearing", "开庭")                                                                  \
    X(HEARD, "heard", "出庭情况")                                                                  \
    X(DECISION, "decision", "作出裁判")                                                            \
    X(OPERATIVE, "operative", "确认判项")                                                          \
    X(DECISION_SERVED, "decision_served", "裁判文书送达")                                          \
    X(CORRECTING_RULING, "correcting_ruling", "补正裁定")                                          \
    X(RULING_SERVED, "ruling_served", "裁定送达")                                                  \
    X(APPEAL, "appeal", "当事人上诉")                                                              \
    X(APPEAL_SERVED, "appeal_served", "上诉状送达")                                                \
    X(APPEAL_ANSWERED, "appeal_answered", "提出二审答辩状")                                        \
    X(APPEAL_WITHDRAWN, "appeal_withdrawn", "撤回上诉")                                            \
    X(SENT_UP, "sent_up", "报送二审")                                                              \
    X(APPEAL_ACCEPTED, "appeal_accepted", "二审立案")                                              \
    X(APPEAL_DECISION, "appeal_decision", "二审裁判")                                              \
    X(FINAL_SERVED, "final_served", "二审裁判送达")                                                \
    X(EFFECTIVE, "effective", "裁判生效")                                                          \
    X(ENFORCEMENT, "enforcement", "强制执行")                                                      \
    X(ENFORCEMENT_ENDED, "enforcement_ended", "执行结束")                                          \
    X(PRESERVED, "preserved", "已查封、冻结")                                                      \
    X(RELEASED, "released", "解除查封、冻结")                                                      \
    X(STRUCK, "struck", "撤销登记")                                                                \
    X(CONCLUDED, "concluded", "结案")                                                              \
    X(DISMISSED, "dismissed", "")                                                                  \
    X(CORRECTED, "corrected", "")                                                                  \
    X(REFUSED, "refused", "")                                                                      \
    X(WITHDRAWN, "withdrawn", "")                                                                  \
    X(DEEMED_WITHDRAWN, "deemed_withdrawn", "")                                                    \
    X(TRANSFERRED, "transferred", "")                                                              \
    X(FINDING, "finding", "")                                                                      \
    X(NOTICE, "notice", "")                                                                        \
    X(AMENDMENT, "amendment", "")                                                                  \
    X(EVIDENCE, "evidence", "")                                                                    \
    X(SETTLEMENT, "settlement", "")                                                                \
    X(SUPPLEMENT, "supplement", "")

enum docket_entry_code {
    DOCKET_OTHER, /* any code that this version does not know; courts may add codes */
#define DOCKET_CODE_ENUM(constant, name, words) DOCKET_##constant,
    DOCKET_CODES(DOCKET_CODE_ENUM)
#undef DOCKET_CODE_ENUM
        DOCKET_CODES_N
};
/* A set of codes, written DOCKET_BIT(SERVED) | DOCKET_BIT(HEARING). Sets are never stored or sent.
 * The alignment is all that an arena provides. */
__extension__ typedef unsigned __int128 docket_code_set __attribute__((aligned(8)));
static_assert(DOCKET_CODES_N <= 8 * sizeof(docket_code_set), "a set has a bit for each code");
#define DOCKET_BIT_OF(code)  ((docket_code_set)1 << (code))
#define DOCKET_BIT(constant) DOCKET_BIT_OF(DOCKET_##constant)
#define DOCKET_ANY_CODE      (~(docket_code_set)0)

/* Converts space-separated names of docket entry kinds to a set with one bit per kind. */
docket_code_set        docket_code_mask_of_names(const char *names);
enum docket_entry_code docket_code_from_name(const char *name);
const char            *docket_code_name(enum docket_entry_code code);
const char            *docket_code_label(enum docket_entry_code code);
