/* The side effects that a state machine can request, such as notifying a customer. The caller
 * carries them out in order, in the transaction that stores the new state. Callers use a switch
 * without `default`, so that the compiler reports a forgotten effect. */
#pragma once
#include <assert.h>
#include <stddef.h>

#define ACCOUNT_EFFECTS(X)                                                                         \
    X(HAND_CODE, "hand code")                                                                      \
    X(END_SESSIONS, "end sessions")                                                                \
    X(HAND_BACK_TASKS, "hand back tasks")                                                          \
    X(TELL_ALLOWER_ASKED, "tell allower asked")                                                    \
    X(TELL_HOUSE_RESCUED, "tell house rescued")                                                    \
    X(TELL_SECURITY_LOCKED, "tell security locked")

#define ENTRY_EFFECTS(X)                                                                           \
    X(HAND_ACCESS_CODE, "hand code")                                                               \
    X(END_AGENT_SESSIONS, "end sessions")

#define PARTY_EFFECTS(X)                                                                           \
    X(RECEIPT_PARTY, "receipt party")                                                              \
    X(FIX_PARTY_EXHIBIT, "fix party.exhibit")                                                      \
    X(INVITE_PARTY, "invite party")                                                                \
    X(SUMMON_PARTY, "summon party")                                                                \
    X(SEND_PLAINTIFF_ANSWER, "send plaintiff answer")                                              \
    X(SEND_PLAINTIFF_CHALLENGE, "send plaintiff challenge")                                        \
    X(SEND_PLAINTIFF_DISPUTE, "send plaintiff dispute")                                            \
    X(SEND_PLAINTIFF_EVIDENCE, "send plaintiff evidence")                                          \
    X(SEND_PLAINTIFF_OFFER, "send plaintiff offer")                                                \
    X(SEND_PLAINTIFF_REQUEST, "send plaintiff request")                                            \
    X(SEND_PLAINTIFF_SETTLEMENT, "send plaintiff settlement_reply")                                \
    X(SEND_PLAINTIFF_APPEAL, "send plaintiff appeal")                                              \
    X(TELL_PARTY_SERVED, "tell party served")                                                      \
    X(TELL_PARTY_DAY, "tell party day")                                                            \
    X(TELL_PARTY_DECIDED, "tell party decided")                                                    \
    X(TELL_CLERK_SERVICE, "tell clerk service")                                                    \
    X(TELL_JUDGE_WAY, "tell judge way")                                                            \
    X(TELL_JUDGE_JURISDICTION, "tell judge jurisdiction")                                          \
    X(TELL_JUDGE_APPEAL, "tell judge appeal")                                                      \
    X(TELL_JUDGE_MEDIATION, "tell judge mediation")                                                \
    X(TELL_JUDGE_REQUEST, "tell judge request")

#define CONSENT_EFFECTS(X)                                                                         \
    X(RECORD_GRANT, "record consent.grant")                                                        \
    X(RECORD_WITHDRAWAL, "record consent.withdrawal")                                              \
    X(STOP_ENTERPRISE_INQUIRY, "stop credit.enterprise_inquiry")                                   \
    X(STOP_PERSONAL_INQUIRY, "stop credit.personal_inquiry")                                       \
    X(STOP_RECOGNITION, "stop image.recognition")                                                  \
    X(STOP_IDENTITY_CHECK, "stop identity.check")                                                  \
    X(TELL_PROTECTION_ASKED, "tell protection asked")                                              \
    X(TELL_CUSTOMER_ANSWERED, "tell customer answered")                                            \
    X(MARK_CREDIT, "mark credit disputed")                                                         \
    X(UNMARK_CREDIT, "unmark credit disputed")

#define SETTLEMENT_EFFECTS(X)                                                                      \
    X(RECORD_SETTLEMENT, "record settlement")                                                      \
    X(CLOSE_LOAN, "close loan")                                                                    \
    X(OPEN_LOAN, "open loan")                                                                      \
    X(DROP_SUIT, "drop suit")                                                                      \
    X(ASK_COURT, "ask court")                                                                      \
    X(TELL_CUSTOMER_OFFER, "tell customer offer")                                                  \
    X(TELL_CUSTOMER_REFUSED, "tell customer refused")                                              \
    X(TELL_CUSTOMER_LAPSED, "tell customer lapsed")                                                \
    X(TELL_CUSTOMER_KEPT, "tell customer kept")                                                    \
    X(TELL_REVIEWER_OFFER, "tell reviewer offer")                                                  \
    X(TELL_OFFICER_REFUSED, "tell officer refused")                                                \
    X(TELL_OFFICER_LAPSED, "tell officer lapsed")                                                  \
    X(TELL_OFFICER_BROKEN, "tell officer broken")

#define EFFECT_NAME(name, code) DO_##name,
#define EFFECT_CODE(name, code) (code),
enum account_event_side_effect { ACCOUNT_EFFECTS(EFFECT_NAME) };
enum party_sign_in_side_effect { ENTRY_EFFECTS(EFFECT_NAME) };
enum defendant_event_side_effect { PARTY_EFFECTS(EFFECT_NAME) };
enum consent_event_side_effect { CONSENT_EFFECTS(EFFECT_NAME) };
enum settlement_side_effect { SETTLEMENT_EFFECTS(EFFECT_NAME) };

enum { STEP_EFFECTS_MAX = 3 };
struct account_event_side_effects {
    size_t                         n;
    enum account_event_side_effect of[STEP_EFFECTS_MAX];
};
struct party_sign_in_side_effects {
    size_t                         n;
    enum party_sign_in_side_effect of[STEP_EFFECTS_MAX];
};
struct defendant_event_side_effects {
    size_t                           n;
    enum defendant_event_side_effect of[STEP_EFFECTS_MAX];
};
struct consent_event_side_effects {
    size_t                         n;
    enum consent_event_side_effect of[STEP_EFFECTS_MAX];
};
struct settlement_side_effects {
    size_t                      n;
    enum settlement_side_effect of[STEP_EFFECTS_MAX];
};
#define EFFECT_ADD(list, effect)                                                                   \
    (assert((list)->n < STEP_EFFECTS_MAX), (list)->of[(list)->n++] = (effect))
